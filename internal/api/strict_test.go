package api

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
)

// What two readers could take for two things is taken for nothing.
func TestStrictBodies(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	const credits = "/v1/merchants/m1/wallet/credits"
	for _, body := range []string{
		``, ` `, `null`, `[]`, `{`, `{}`, `{"money":{"amount":"1.00","currency":"CNY"}}`,
		`{"money":{"amount":"1.00","currency":"CNY"},"reference":"r","note":"x"}`,
		`{"money":{"amount":"1.00","currency":"CNY","unit":"x"},"reference":"r"}`,
		`{"money":{"amount":"1.00","currency":"CNY"},"reference":"r","reference":"s"}`,
		`{"money":{"amount":"1.00","amount":"2.00","currency":"CNY"},"reference":"r"}`,
		`{"money":{"amount":"1.00","currency":"CNY"},"reference":"r","Reference":"s"}`,
		`{"Money":{"amount":"1.00","currency":"CNY"},"reference":"r"}`,
		`{"money":{"amount":"1.00","currency":"CNY"},"reference":"r"} {}`,
		`{"money":{"amount":"1.00","currency":"CNY"},"reference":"r"}x`,
		`{"money":{"amount":"1.00","currency":"CNY"},"reference":null}`,
		`{"money":{"amount":"1.00","currency":"CNY"},"reference":1}`,
		"{\"money\":{\"amount\":\"1.00\",\"currency\":\"CNY\"},\"reference\":\"\xc0\xee\xc0\xd7\"}", // GBK
		`{"money":` + strings.Repeat(`{"a":`, 100) + `1` + strings.Repeat(`}`, 101),
	} {
		p := w.refusedWith(w.send(asPlatform, "POST", credits, body, "Idempotency-Key", "strict"), 400, "INVALID_REQUEST")
		if len(p.Errors) == 0 && p.Detail == "" || p.RequestID == "" || strings.Contains(p.Detail, "validation") || len(p.Errors) > 0 && p.Errors[0].Message == "EOF" {
			t.Errorf("%s: the problem does not say what is wrong", body)
		}
	}
	// No amount but the documented grammar's: each is tried on every route for one.
	for _, amount := range []string{
		`"1e2"`, `"+1.00"`, `"-1.00"`, `" 1.00"`, `"1.00 "`, `"1,00"`, `"1.000"`, `".50"`, `"1."`, `"１.00"`, `"0x10"`, `"NaN"`, `""`, `"99999999999999.00"`, `1.00`, `100`, `true`, `"1_000"`,
	} {
		for _, route := range []string{"credits", "debits", "arrears"} {
			body := `{"money":{"amount":` + amount + `,"currency":"CNY"},"reference":"r"}`
			w.refusedWith(w.send(asPlatform, "POST", "/v1/merchants/m1/wallet/"+route, body, "Idempotency-Key", "amount"), 400, "INVALID_REQUEST")
		}
		body := `{"reason":"shipping","order_no":"o1","money":{"amount":` + amount + `,"currency":"CNY"}}`
		w.refusedWith(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", body, "Idempotency-Key", "amount"), 400, "INVALID_REQUEST")
	}
	// No list is not an empty one.
	w.refusedWith(w.send(asOwner, "PATCH", "/v1/merchants/m1/agents/amy", `{"permissions":null}`), 400, "INVALID_REQUEST")
	w.want(w.send(asOwner, "PUT", "/v1/merchants/m1/quotas/amy", `{"daily_count":5,"per_payout":null}`), 200, nil)
	// A limit that is misspelt is no limit, and the key of what was not understood is free.
	w.refusedWith(w.send(asPlatform, "PUT", "/v1/policies/p", `{"max_amout":"1.00"}`), 400, "INVALID_REQUEST")
	w.want(w.send(asPlatform, "POST", credits, types.Movement{Money: cny("1.00"), Reference: "r"}, "Idempotency-Key", "strict"), 201, nil)
	// Texts are those of files: with a mark before all of it, and blanks around each.
	marked := "\ufeff" + `{"money":{"amount":"1.00","currency":"CNY"},"reference":" r\u00a0"}`
	if again := w.send(asPlatform, "POST", credits, marked, "Idempotency-Key", "strict"); again.Header.Get("Idempotency-Replayed") != "true" {
		t.Errorf("%d: another request, though it says the same", again.StatusCode)
	}
}

// Who wrote something in another form is told which one is wanted.
func TestWantedForms(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	for body, want := range map[string]string{
		`{"reason":"shipping","money":{"amount":"1,288.50","currency":"CNY"}}`:                                                                                 route.AmountWanted,
		`{"reason":"shipping","money":{"amount":"1.00","currency":"rmb"}}`:                                                                                     route.CurrencyWanted,
		`{"reason":"shipping","money":{"amount":"1.00","currency":"CNY"},"order":{"total":{"amount":"1.00","currency":"CNY"},"placed_at":"2026-11-01 09:30"}}`: route.TimeWanted,
	} {
		p := w.refusedWith(w.send(asOwner, "POST", "/v1/merchants/m1/payouts", body, "Idempotency-Key", "form"), 400, "INVALID_REQUEST")
		if len(p.Errors) != 1 || p.Errors[0].Message != want {
			t.Errorf("%s: %+v, want %s", body, p.Errors, want)
		}
	}
	for query, want := range map[string]string{"month=12/2026": route.MonthWanted, "day=19.12.2026": route.DayWanted} {
		p := w.refusedWith(w.send(asOwner, "GET", "/v1/merchants/m1/payouts?"+query, nil), 400, "INVALID_REQUEST")
		if len(p.Errors) != 1 || p.Errors[0].Message != want {
			t.Errorf("%s: %+v, want %s", query, p.Errors, want)
		}
	}
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/payouts?from=2026-11-01T09:30:12+08:00", nil), 200, nil) // a + that nobody escaped
}

// What is wrong with the line or the header of a request is told before anything of it
// is used.
func TestStrictRequests(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	for path, location := range map[string]string{
		"/v1/merchants/m1/payouts?limit=1&limit=2":             "query.limit",
		"/v1/merchants/m1/payouts?status=PAID&status=NONE":     "query.status",
		"/v1/merchants/m1/payouts?agent=%00":                   "query",
		"/v1/merchants/m1/payouts?agent=%0A":                   "query",
		"/v1/merchants/m1/payouts?agent=%ff":                   "query",
		"/v1/merchants/m1/payouts?agent=%zz":                   "query",
		"/v1/merchants/m1/payouts?agent=a;b=c":                 "query",
		"/v1/merchants/m1/payouts?surprise=1":                  "query.surprise",
		"/v1/merchants/m1/payouts?limit=0":                     "query.limit",
		"/v1/merchants/m1/payouts?limit=1001":                  "query.limit",
		"/v1/merchants/m1/payouts?limit=x":                     "query.limit",
		"/v1/merchants/m1/payouts?from=yesterday":              "query.from",
		"/v1/merchants/m1/payouts?min_position=-1":             "query.min_position",
		"/v1/merchants/m1/payouts?status=GONE":                 "query.status",
		"/v1/merchants/m1/payouts?min_amount=1e3":              "query.currency",
		"/v1/merchants/m1/payouts?currency=CNY&min_amount=1e3": "query.min_amount",
		"/v1/merchants/m1/orders/%00":                          "path",
		"/v1/merchants/m1/orders/%ff":                          "path",
		"/v1/merchants/m1/orders/" + strings.Repeat("x", 200):  "path.order",
	} {
		p := w.refusedWith(w.send(asOwner, "GET", path, nil), 400, "INVALID_REQUEST")
		if len(p.Errors) == 0 || p.Errors[0].Location != location {
			t.Errorf("%s: %+v, want %s", path, p.Errors, location)
		}
	}
	ask := func(headers http.Header) reply {
		r, err := http.NewRequestWithContext(t.Context(), "POST", w.http.URL+"/v1/merchants/m1/wallet/credits", strings.NewReader(`{"money":{"amount":"1.00","currency":"CNY"},"reference":"r"}`))
		if err != nil {
			t.Fatal(err)
		}
		r.Header = headers
		r.Header.Set("Content-Type", "application/json")
		return w.done(r)
	}
	bearer := []string{"Bearer " + asPlatform}
	w.refusedWith(ask(http.Header{"Authorization": bearer, "Idempotency-Key": {"a", "b"}}), 400, "INVALID_REQUEST")
	w.refusedWith(ask(http.Header{"Authorization": bearer, "Idempotency-Key": {"ключ"}}), 400, "INVALID_REQUEST")
	w.refusedWith(ask(http.Header{"Authorization": bearer, "Idempotency-Key": {strings.Repeat("k", 129)}}), 400, "INVALID_REQUEST")
	w.refusedWith(ask(http.Header{"Authorization": bearer, "Idempotency-Key": {"a"}, route.ActorHeader: {"agent/" + strings.Repeat("a", 300)}}), 400, "INVALID_REQUEST")
	w.refusedWith(ask(http.Header{"Authorization": bearer, "Idempotency-Key": {"a"}, "Content-Encoding": {"gzip"}}), 415, "UNSUPPORTED_MEDIA_TYPE")
	w.refusedWith(ask(http.Header{"Authorization": append(bearer, "Bearer x"), "Idempotency-Key": {"a"}}), 401, "UNAUTHENTICATED")
	w.refusedWith(ask(http.Header{"Authorization": bearer, "Idempotency-Key": {"a"}, "If-Match": {`"x"`}}), 400, "INVALID_REQUEST")
	// Paths that net/http would mend with a redirect tell nobody anything.
	for _, path := range []string{"//v1/merchants", "/v1/../v1/merchants", "/v1/merchants/./m1", "/v1/merchants/", "/nowhere", "/v1/merchants/m1/payouts/P1:explode"} {
		r, err := http.NewRequestWithContext(t.Context(), "GET", w.http.URL, nil)
		if err != nil {
			t.Fatal(err)
		}
		r.URL.Path = path
		w.refusedWith(w.done(r), 401, "UNAUTHENTICATED")
		r.Header.Set("Authorization", bearer[0])
		w.refusedWith(w.done(r), 404, "NOT_FOUND")
	}
	// A path that exists names what it takes, to those who may know.
	for request, allow := range map[string]string{
		"DELETE /v1/merchants/m1/payouts": "GET, HEAD, POST, OPTIONS", "GET /v1/merchants/m1/phone": "PUT, OPTIONS",
		"PUT /v1/merchants/m1/payouts:batch": "POST, OPTIONS", "POST /healthz": "GET, HEAD, OPTIONS", "POST /v1/merchants/m1:close": "GET, HEAD, PUT, PATCH, OPTIONS", "POST /v1/merchants/m1/x:close": "",
	} {
		method, path, _ := strings.Cut(request, " ")
		w.refusedWith(w.send("", method, path, nil), 401, "UNAUTHENTICATED")
		if allow == "" {
			w.refusedWith(w.send(asOwner, method, path, nil), 404, "NOT_FOUND")
			continue
		}
		r := w.send(asOwner, method, path, nil)
		if p := w.refusedWith(r, 405, "METHOD_NOT_ALLOWED"); r.Header.Get("Allow") != allow || !strings.HasSuffix(p.Detail, request) {
			t.Errorf("%s: Allow %q, %+v", request, r.Header.Get("Allow"), p)
		}
		if r := w.want(w.send(asOwner, "OPTIONS", path, nil), 204, nil); r.Header.Get("Allow") != allow {
			t.Errorf("OPTIONS %s: %q", path, r.Header.Get("Allow"))
		}
	}
	w.refusedWith(w.send("", "POST", "/v1/merchants/m1/payouts", nil, "If-Match", "*"), 401, "UNAUTHENTICATED") // as elsewhere
	// An id that would forge lines of the log is replaced; a plain one is kept.
	if got := w.send("", "GET", "/v1/merchants", nil, "Request-Id", "mine-1").Header.Get("Request-Id"); got != "mine-1" {
		t.Errorf("the caller's request id became %q", got)
	}
	if got := w.send("", "GET", "/v1/merchants", nil, "Request-Id", "a b").Header.Get("Request-Id"); got == "a b" {
		t.Error("a request id with a blank was kept")
	}
}
