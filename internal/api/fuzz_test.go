package api

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
)

// answer asks the server directly: within a fuzz target there is no world to fail.
func answer(t *testing.T, s *Server, r *http.Request) *httptest.ResponseRecorder {
	t.Helper()
	held := httptest.NewRecorder()
	s.ServeHTTP(held, r)
	if held.Code >= 500 && !strings.Contains(held.Body.String(), `"code":"BUSY"`) { // exports are asked for faster than they are written
		t.Fatalf("%s %s: %d %s", r.Method, r.URL, held.Code, held.Body.Bytes())
	}
	if held.Code >= 400 {
		var p types.Problem
		if err := json.Unmarshal(held.Body.Bytes(), &p); err != nil || p.Status != held.Code || p.Code == "" || held.Header().Get("Content-Type") != "application/problem+json" {
			t.Fatalf("%s %s: not a problem: %d %s", r.Method, r.URL, held.Code, held.Body.Bytes())
		}
	}
	return held
}

// FuzzBody sends any body to routes of each kind: a command, a payout, a dry run, a
// batch, a policy. None is a fault, and what succeeds is one JSON value whose members
// are there once.
func FuzzBody(f *testing.F) {
	w := newWorld(f)
	w.open()
	routes := []struct{ token, method, path, kind string }{
		{asPlatform, "POST", "/v1/merchants/m1/wallet/credits", "application/json"},
		{asAgent, "POST", "/v1/merchants/m1/payouts", "application/json"},
		{asAgent, "POST", "/v1/merchants/m1/payouts:check", "application/json"},
		{asAgent, "POST", "/v1/merchants/m1/payouts:batch", route.NDJSON},
		{asPlatform, "PUT", "/v1/policies/fuzz", "application/json"},
		{asPlatform, "POST", "/v1/merchants/m1/statements", "application/json"},
		{asOwner, "PUT", "/v1/merchants/m1/quotas/amy", "application/json"},
		{asPlatform, "PUT", "/v1/merchants/m1/orders/o1", "application/json"},
		{asOwner, "POST", "/v1/merchants/m1/exports", "application/json"},
		{asOwner, "POST", "/v1/merchants/m1/service:resume", "application/json"},
	}
	policy, err := json.Marshal(route.JSON(map[string]any{"currency": "CNY"}))
	if err != nil {
		f.Fatal(err)
	}
	for target, body := range []string{
		`{"money":{"amount":"1.00","currency":"CNY"},"reference":"r"}`, `{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","order_no":"o1","customer_account":"客"}`,
		`{"money":{"amount":"1e9","currency":"CNY"},"reason":"shipping"}`, "{\"money\":{\"amount\":\"1.00\",\"currency\":\"CNY\"},\"reason\":\"shipping\"}\n{}\nx\n", string(policy),
		`{"statement":"s","rail":"sandbox","from":"2026-03-02T00:00:00Z","to":"2026-03-03T00:00:00Z","lines":[{"reference":"P1","money":{"amount":"1.00","currency":"CNY"},"outcome":"paid"}]}`,
		`{"daily_amount":{"amount":"9999999999999.99","currency":"CNY"},"daily_count":1000000000}`, `{"total":{"amount":"1.00","currency":"CNY"},"placed_at":"0001-01-01T00:00:00Z"}`,
		`{"what":"payouts","format":"csv","from":"9999-12-31T23:59:59Z"}`, ``, `{"why":"\u0000\ud800"}`, `{"a":1,"a":2}`, "\xff", `[[[[`, `{"money":{"amount":"1.00","currency":"CNY"},"reference":"r","Reference":"s"}`,
	} {
		f.Add(target%len(routes), body)
	}
	f.Fuzz(func(t *testing.T, which int, body string) {
		target := routes[uint(which)%uint(len(routes))]
		r, err := http.NewRequestWithContext(t.Context(), target.method, target.path, strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		r.Header = http.Header{"Authorization": {"Bearer " + target.token}, "Content-Type": {target.kind}}
		if target.path != "/v1/policies/fuzz" {
			r.Header.Set("Idempotency-Key", "fuzz-"+b64([]byte(body))[:min(100, len(b64([]byte(body))))])
		}
		if got := answer(t, w.server, r); got.Code < 300 && target.kind != route.NDJSON && body != "" && route.UniqueMembers([]byte(body)) != nil {
			t.Fatalf("%s took %q: %d", target.path, body, got.Code)
		}
	})
}

// FuzzCursor pages with any cursor: it is one that was given, or an error.
func FuzzCursor(f *testing.F) {
	w := newWorld(f)
	w.open()
	for n := range 5 {
		w.want(w.send(asPlatform, "POST", "/v1/merchants/m1/wallet/credits", types.Movement{Money: cny("1.00"), Reference: number(int64(n))}, "Idempotency-Key", number(int64(n))), 201, nil)
	}
	paths := []string{"/v1/merchants/m1/wallet/entries", "/v1/merchants/m1/payouts", "/v1/merchants/m1/quotas", "/v1/merchants/m1/refusals", "/v1/merchants/m1/wallet"}
	var page types.Entries
	w.want(w.send(asOwner, "GET", paths[0]+"?limit=2", nil), 200, &page)
	for n, cursor := range []string{page.Next, "", "AAAA", page.Next + "x", page.Next[1:], "=", "客", "\x00", strings.Repeat("A", 3_000), "e30", "W10", "bnVsbA"} {
		f.Add(n, cursor)
	}
	f.Fuzz(func(t *testing.T, which int, cursor string) {
		r, err := http.NewRequestWithContext(t.Context(), "GET", paths[uint(which)%uint(len(paths))]+"?limit=2&cursor="+url.QueryEscape(cursor), nil)
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Authorization", "Bearer "+asOwner)
		if got := answer(t, w.server, r); got.Code != 200 && got.Code != 400 {
			t.Fatalf("%d %s", got.Code, got.Body.Bytes())
		}
	})
}

// FuzzTarget asks for any path and query, with any header that says what to do.
func FuzzTarget(f *testing.F) {
	w := newWorld(f)
	w.open()
	for _, seed := range []string{
		"/v1/merchants/m1/payouts?status=PAID,REFUSED&from=2026-03-02T00:00:00Z&min_amount=1.00&currency=CNY", "/v1/merchants/m1/statistics?by=reason&from=2026-03-02",
		"/v1/merchants/m1/events?after=1&type=X&limit=1", "/v1/merchants/%2e%2e/service", "/v1/merchants/m1/orders/a%2Fb", "/v1/merchants/m1/payouts/P1:confirm", "//", "/v1/../metrics",
		"/v1/merchants/m1/refusals?actor=agent%2Famy&rule=X", "/v1/merchants/m1/exports/ex_1/file", "/openapi.json?x=1", "/docs/", "/v1/merchants/m1/wallet/entries?kind=hold&to=0001-01-01T00:00:00Z",
		"/v1/merchants/m1/payouts?search=%27%20OR%201%3D1&agent=%25", "/v1/merchants/m1/payouts?max_amount=9999999999999.99&currency=CNY&changed_after=9223372036854775807",
	} {
		f.Add("GET", seed, "agent/amy", `"x"`)
	}
	f.Fuzz(func(t *testing.T, method, target, actor, match string) {
		u, err := url.ParseRequestURI(target)
		if err != nil || u.Host != "" {
			t.Skip("no server gets it")
		}
		if method != "GET" {
			method = "POST"
		}
		if strings.Contains(u.RawQuery, "follow") {
			t.Skip("it does not end")
		}
		r := (&http.Request{Method: method, URL: u, Header: http.Header{}, Body: http.NoBody, Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1}).WithContext(t.Context())
		r.Header.Set("Authorization", "Bearer "+asPlatform)
		r.Header["If-None-Match"], r.Header["Idempotency-Key"] = []string{match}, []string{match}
		if len(actor)%2 == 0 {
			r.Header[route.ActorHeader] = []string{actor}
		}
		answer(t, w.server, r)
	})
}
