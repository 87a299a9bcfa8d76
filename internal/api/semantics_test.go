package api

import (
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/payouts"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

// Every route that moves money needs a key, and the document says which they are.
func TestKeyIsNeeded(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	var found []string
	for _, r := range routesOf(w.served()) {
		params, _ := r.op["parameters"].([]any)
		documented := slices.ContainsFunc(params, func(p any) bool { return p.(node)["name"] == "Idempotency-Key" && p.(node)["required"] == true })
		if !slices.ContainsFunc(params, func(p any) bool { return p.(node)["name"] == "Idempotency-Key" }) {
			continue
		}
		if len(r.roles) == 0 { // whoever has the ledger's folder
			continue
		}
		token := asOwner
		if !slices.Contains(r.roles, "owner") {
			token = r.roles[0] + ":m1:sandbox"
			if !strings.Contains(r.path, "{merchant}") {
				token = r.roles[0] + "::sandbox"
			}
		}
		got := w.send(token, r.method, r.at("m1"), r.body(t), "Content-Type", r.contentType())
		var p types.Problem
		_ = json.Unmarshal(got.body, &p) // there is none where it succeeded
		if missing := p.Code == "IDEMPOTENCY_KEY_MISSING"; missing != documented && r.id != "rail-callback" {
			t.Errorf("%s without a key: %d %s; documented as needed: %v", r.id, got.StatusCode, p.Code, documented)
		}
		if documented {
			found = append(found, r.id)
		}
	}
	if len(found) != len(route.KeyRequired) {
		t.Errorf("keys are needed by %v, want %v", found, route.KeyRequired)
	}
}

// A key has one answer: another body gets none, and the same one the same, refusals
// included, also after a restart.
func TestKeys(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	const payouts = "/v1/merchants/m1/payouts"
	good := types.PayoutRequest{Money: cny("12.30"), Reason: "shipping", OrderNo: "o1"}
	tooMuch := types.PayoutRequest{Money: cny("290.00"), Reason: "shipping", OrderNo: "o1"}
	asks := map[string]types.PayoutRequest{"k-good": good, "k-refused": tooMuch}
	first := map[string]reply{}
	for _, key := range []string{"k-good", "k-refused"} {
		first[key] = w.send(asAgent, "POST", payouts, asks[key], "Idempotency-Key", key)
	}
	if first["k-good"].StatusCode != 201 || first["k-refused"].StatusCode != 422 {
		t.Fatalf("%s\n%s", first["k-good"].body, first["k-refused"].body)
	}
	credit := types.Movement{Money: cny("1.00"), Reference: "bank-2"}
	first["k-credit"] = w.want(w.send(asPlatform, "POST", "/v1/merchants/m1/wallet/credits", credit, "Idempotency-Key", "k-credit"), 201, nil)
	again := func() {
		t.Helper()
		for key, before := range first {
			got := before
			if key == "k-credit" {
				got = w.send(asPlatform, "POST", "/v1/merchants/m1/wallet/credits", credit, "Idempotency-Key", key)
			} else {
				got = w.send(asAgent, "POST", payouts, asks[key], "Idempotency-Key", key)
			}
			if diff := cmp.Diff(plain(before.body), plain(got.body)); diff != "" || got.StatusCode != before.StatusCode {
				t.Errorf("%s: %d, first %d\n%s", key, got.StatusCode, before.StatusCode, diff)
			}
			if got.Header.Get("Idempotency-Replayed") != "true" {
				t.Errorf("%s: the repeat does not say that it is one: %v", key, got.Header)
			}
			if got.Header.Get("Ledger-Position") != before.Header.Get("Ledger-Position") {
				t.Errorf("%s: position %q, first %q", key, got.Header.Get("Ledger-Position"), before.Header.Get("Ledger-Position"))
			}
		}
	}
	again()
	w.refusedWith(w.send(asAgent, "POST", payouts, types.PayoutRequest{Money: cny("12.31"), Reason: "shipping", OrderNo: "o1"}, "Idempotency-Key", "k-good"), 422, "IDEMPOTENCY_KEY_REUSED")
	w.refusedWith(w.send(asPlatform, "POST", "/v1/merchants/m1/wallet/credits", types.Movement{Money: cny("2.00"), Reference: "bank-2"}, "Idempotency-Key", "k-credit"), 422, "IDEMPOTENCY_KEY_REUSED")
	w.restart()
	again()
	w.refusedWith(w.send(asAgent, "POST", payouts, types.PayoutRequest{Money: cny("12.31"), Reason: "shipping", OrderNo: "o1"}, "Idempotency-Key", "k-good"), 422, "IDEMPOTENCY_KEY_REUSED")
}

// plain is a body without the request's id, which differs each time.
func plain(body []byte) string {
	var v map[string]any
	if json.Unmarshal(body, &v) != nil {
		return string(body)
	}
	delete(v, "request_id")
	b, _ := json.Marshal(v) // it was JSON
	return string(b)
}

// Who gives up before the answer is there is told so, and gets it with the same key.
func TestInFlight(t *testing.T) {
	t.Parallel()
	var hasty *Server
	w := newWorldWith(t, func(o *Options) {
		few := *o
		few.Timeout, few.Metrics = time.Nanosecond, nil
		hasty = New(few)
	})
	w.open()
	r, err := http.NewRequestWithContext(t.Context(), "POST", "/v1/merchants/m1/wallet/credits", strings.NewReader(`{"money":{"amount":"1.00","currency":"CNY"},"reference":"bank-3"}`))
	if err != nil {
		t.Fatal(err)
	}
	r.Header = http.Header{"Authorization": {"Bearer " + asPlatform}, "Content-Type": {"application/json"}, "Idempotency-Key": {"slow"}}
	held := httptest.NewRecorder()
	// The merchant's loop is busy meanwhile, so the result cannot arrive before the timeout is noticed.
	if err := w.ledger.View(t.Context(), "m1", func(*domain.Merchant) { hasty.ServeHTTP(held, r) }); err != nil {
		t.Fatal(err)
	}
	var p types.Problem
	if err := json.Unmarshal(held.Body.Bytes(), &p); err != nil {
		t.Fatal(err)
	}
	if held.Code != 409 || p.Code != "IN_FLIGHT" || !p.Retryable || held.Header().Get("Retry-After") == "" {
		t.Errorf("%d %s", held.Code, held.Body.Bytes())
	}
	w.want(w.send(asPlatform, "POST", "/v1/merchants/m1/wallet/credits", types.Movement{Money: cny("1.00"), Reference: "bank-3"}, "Idempotency-Key", "slow"), 201, nil)
	var wallet types.Merchant
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1", nil), 200, &wallet)
	if wallet.Available != cny("1001.00") {
		t.Errorf("it was booked more or less than once: %v", wallet.Available)
	}
}

// A reader waits for its own write, for a bounded time; then it is told which view is
// behind, and by how much.
func TestMinPosition(t *testing.T) {
	t.Parallel()
	var behind *Server
	w := newWorldWith(t, func(o *Options) {
		late := *o
		views, err := projections.OpenMemory(projections.Options{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { views.Close() })
		if late.Runner, err = projections.NewRunner(o.Store, views, []*projections.View{wallet.View()}, projections.RunnerOptions{}); err != nil {
			t.Fatal(err)
		}
		late.Timeout, late.Metrics = 50*time.Millisecond, nil // nobody runs this runner
		behind = New(late)
	})
	w.open()
	var done types.Changed
	r := w.want(w.send(asPlatform, "POST", "/v1/merchants/m1/wallet/credits", types.Movement{Money: cny("1.00"), Reference: "bank-4"}, "Idempotency-Key", "p"), 201, &done)
	if r.Header.Get("Ledger-Position") != number(done.Position) || done.Position == 0 {
		t.Errorf("position %q, body %d", r.Header.Get("Ledger-Position"), done.Position)
	}
	var purse types.Wallet
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/wallet?min_position="+number(done.Position), nil), 200, &purse)
	if purse.Balances[0].Available != cny("1001.00") || purse.Position < done.Position {
		t.Errorf("the answer does not hold the write: %+v", purse)
	}
	w.refusedWith(w.send(asOwner, "GET", "/v1/merchants/m1/wallet?min_position=999999", nil), 409, "POSITION_AHEAD")
	late, err := http.NewRequestWithContext(t.Context(), "GET", "/v1/merchants/m1/wallet?min_position="+number(done.Position), nil)
	if err != nil {
		t.Fatal(err)
	}
	late.Header.Set("Authorization", "Bearer "+asOwner)
	// On a loaded machine the timeout can expire before the request has reached the view.
	poll.For(t, func() error {
		held := httptest.NewRecorder()
		behind.ServeHTTP(held, late)
		var p types.Problem
		if err := json.Unmarshal(held.Body.Bytes(), &p); err != nil {
			t.Fatal(err)
		}
		if held.Code != 503 || p.Code != "VIEW_BEHIND" || p.Lag == nil || p.Lag.Wanted != done.Position || p.Lag.View != "wallet" || !p.Retryable {
			return fmt.Errorf("%d %s", held.Code, held.Body.Bytes())
		}
		return nil
	})
}

// Pages together are the list, also while it grows, and a cursor goes with its filter.
func TestCursors(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	credit := func(n int) types.Changed {
		var done types.Changed
		w.want(w.send(asPlatform, "POST", "/v1/merchants/m1/wallet/credits", types.Movement{Money: cny("1.00"), Reference: fmt.Sprint("c", n)}, "Idempotency-Key", fmt.Sprint("c", n)), 201, &done)
		return done
	}
	var last types.Changed
	for n := range 7 {
		last = credit(n)
	}
	const path = "/v1/merchants/m1/wallet/entries"
	var whole types.Entries
	w.want(w.send(asOwner, "GET", path+"?min_position="+number(last.Position), nil), 200, &whole)
	if len(whole.Entries) != 8 || whole.Next != "" {
		t.Fatalf("%d entries, next %q", len(whole.Entries), whole.Next)
	}
	var paged []types.Entry
	cursor, cursors := "", []string{}
	for n := range 10 {
		var page types.Entries
		w.want(w.send(asOwner, "GET", path+"?limit=3&as_of_position="+number(whole.Position)+"&cursor="+cursor, nil), 200, &page)
		paged = append(paged, page.Entries...)
		if cursor = page.Next; cursor == "" {
			break
		}
		cursors = append(cursors, cursor)
		credit(100 + n)
	}
	if diff := cmp.Diff(whole.Entries, paged); diff != "" {
		t.Errorf("the pages are not the list:\n%s", diff)
	}
	for _, bad := range []string{path + "?limit=3&cursor=" + cursors[0] + "&kind=hold", path + "?limit=3&cursor=x" + cursors[0], path + "?cursor=AAAA", "/v1/merchants/m1/payouts?cursor=" + cursors[0]} {
		w.refusedWith(w.send(asOwner, "GET", bad, nil), 400, "CURSOR_INVALID")
	}
	// A cursor that is used again gives the same page.
	for range 2 {
		var page types.Entries
		w.want(w.send(asOwner, "GET", path+"?limit=3&as_of_position="+number(whole.Position)+"&cursor="+cursors[0], nil), 200, &page)
		if diff := cmp.Diff(whole.Entries[3:6], page.Entries); diff != "" {
			t.Errorf("the second page:\n%s", diff)
		}
	}
}

// A change with If-Match is made only to what its caller has seen.
func TestIfMatch(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	const path = "/v1/merchants/m1/quotas/amy"
	tag := func() string { return w.want(w.send(asOwner, "GET", path, nil), 200, nil).Header.Get("ETag") }
	put := func(count int, match string) reply {
		daily := cny("500.00")
		return w.send(asOwner, "PUT", path, types.QuotaPut{DailyAmount: &daily, DailyCount: count}, "If-Match", match)
	}
	w.want(w.send(asOwner, "GET", path, nil), 200, nil)
	seen := tag()
	w.want(put(10, seen), 200, nil)
	p := w.refusedWith(put(11, seen), 412, "CHANGED_MEANWHILE") // also right after, when the view is late
	if p.Hint == "" {
		t.Error("it does not say what to try")
	}
	w.want(put(12, "*"), 200, nil)
	var quota types.Quota
	w.want(w.send(asOwner, "GET", path, nil), 200, &quota)
	if *quota.DailyCount != 12 {
		t.Errorf("the quota is %d", *quota.DailyCount)
	}
	w.want(put(13, `"other", `+tag()), 200, nil)
	w.refusedWith(w.send(asOwner, "PUT", "/v1/merchants/m1/quotas/nobody", types.QuotaPut{DailyCount: 1}, "If-Match", "*"), 412, "CHANGED_MEANWHILE")
	w.refusedWith(w.send(asForeign, "PUT", path, types.QuotaPut{DailyCount: 1}, "If-Match", "*"), 404, "NOT_FOUND")
	w.refusedWith(w.send("", "PUT", path, types.QuotaPut{DailyCount: 1}, "If-Match", "*"), 401, "UNAUTHENTICATED")
}

// Long answers are compressed for who wants that.
func TestCompression(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	r := w.send(asOwner, "GET", "/v1/merchants/m1/events", nil, "Accept-Encoding", "gzip")
	if r.Header.Get("Content-Encoding") != "gzip" || !strings.Contains(r.Header.Get("Vary"), "Accept-Encoding") {
		t.Fatalf("%v", r.Header)
	}
	z, err := gzip.NewReader(strings.NewReader(string(r.body)))
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(z)
	if err != nil || !strings.Contains(string(text), "MerchantRegistered") {
		t.Errorf("%v: %.100s", err, text)
	}
	for _, r := range []reply{
		w.send(asOwner, "GET", "/v1/merchants/m1/events", nil, "Accept-Encoding", "identity"),
		w.send(asOwner, "GET", "/v1/merchants/m1/service", nil, "Accept-Encoding", "gzip"), // fits a packet
	} {
		if r.Header.Get("Content-Encoding") != "" {
			t.Errorf("%s is compressed", r.Request.URL)
		}
	}
}

// Limits on size, and on how often who may ask for what.
func TestLimits(t *testing.T) {
	t.Parallel()
	roundrobin.Skip(t, "each node has its own rate limits")
	w := newWorldWith(t, func(o *Options) {
		o.Limits = limit.New(limit.Config{
			Person: limit.Rate{Count: 1, Per: time.Hour, Burst: 40}, System: limit.Rate{Count: 1, Per: time.Hour, Burst: 1_000},
			Merchant: limit.Rate{Count: 1, Per: time.Hour, Burst: 120}, Routes: map[string]limit.Rate{"resend-payout": {Count: 1, Per: time.Hour, Burst: 2}},
		})
	})
	w.open()
	w.refusedWith(w.send(asPlatform, "POST", "/v1/merchants/m1/wallet/credits", `{"reference":"`+strings.Repeat("x", 256<<10)+`"}`, "Idempotency-Key", "x"), 413, "REQUEST_TOO_LARGE")
	w.refusedWith(w.send(asAgent, "POST", "/v1/merchants/m1/payouts:batch", strings.Repeat("x", payouts.MaxBatchBytes+1), "Idempotency-Key", "x", "Content-Type", route.NDJSON), 413, "REQUEST_TOO_LARGE")
	until := func(token, method, path string) (n int, p types.Problem, r reply) {
		for n = range 500 {
			if r = w.send(token, method, path, nil, "Idempotency-Key", "again"); r.StatusCode == 429 {
				return n, w.refusedWith(r, 429, "RATE_LIMITED"), r
			}
		}
		t.Fatalf("%s %s is never too often", method, path)
		return
	}
	n, p, r := until(asAgent, "POST", "/v1/merchants/m1/payouts/P1:resend")
	if n != 2 || !p.Retryable || r.Header.Get("Retry-After") == "" {
		t.Errorf("a route after %d: %+v, %v", n, p, r.Header)
	}
	w.want(w.send(asAgent, "GET", "/v1/merchants/m1/payouts", nil), 200, nil) // another route, and another person
	if n, _, _ := until(asAgent, "GET", "/v1/merchants/m1/service"); n < 30 || n > 40 {
		t.Errorf("a person after %d", n)
	}
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/service", nil), 200, nil)
	until(asPlatform, "GET", "/v1/merchants/m1/service") // all about one merchant
	if r := w.send(asOwner, "GET", "/v1/merchants/m1/service", nil); r.StatusCode != 429 {
		t.Errorf("the merchant's own: %d", r.StatusCode)
	}
	w.want(w.send(asPlatform, "GET", "/v1/merchants", nil), 200, nil)
	if r := w.send(asPlatform, "GET", "/v1/merchants/m2/service", nil); r.StatusCode != 404 {
		t.Errorf("another merchant: %d", r.StatusCode)
	}
}
