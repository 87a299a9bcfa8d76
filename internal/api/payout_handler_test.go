package api

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/network/limit"
)

// twice sends a payout request and repeats it. All that may differ is the header that marks a stored response.
func (w *world) twice(t *testing.T, token, key, body string, headers ...string) reply {
	t.Helper()
	send := func() reply {
		r := w.send(token, "POST", "/v1/merchants/m1/payouts", body, append([]string{"Idempotency-Key", key, "Request-Id", "r1"}, headers...)...)
		r.Header.Del("Date")
		return r
	}
	first, again := send(), send()
	if again.StatusCode != first.StatusCode || string(again.body) != string(first.body) {
		t.Fatalf("two responses to %s\n%d %s\n%d %s", body, first.StatusCode, first.body, again.StatusCode, again.body)
	}
	if first.StatusCode == http.StatusCreated || first.Header.Get("Ledger-Position") != "" { // a refusal is stored too
		if first.Header.Get("Idempotency-Replayed") != "" || again.Header.Get("Idempotency-Replayed") != "true" {
			t.Fatalf("replayed is %q and %q", first.Header.Get("Idempotency-Replayed"), again.Header.Get("Idempotency-Replayed"))
		}
		first.Header.Set("Idempotency-Replayed", "true")
		again.Header.Del("Idempotency-Decided") // of a refusal: when the first answer was given
	}
	if diff := cmp.Diff(first.Header, again.Header); diff != "" {
		t.Fatalf("the headers differ for %s: %s", body, diff)
	}
	return first
}

func TestOddPayoutBodies(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	for n := range 5 {
		w.order(fmt.Sprint("o", n+1))
	}
	for i, x := range oddBodies() {
		r := w.twice(t, x.token, fmt.Sprintf("key-%d", i), x.body)
		if r.StatusCode != x.status {
			t.Errorf("%s was answered with %d, not %d: %s", x.body, r.StatusCode, x.status, r.body)
		}
	}
}

func TestOddPayoutHeaders(t *testing.T) {
	t.Parallel()
	roundrobin.Skip(t, "each node has its own rate limits and gate")
	w := newWorld(t)
	w.open()
	const body = `{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","entry":"order_detail","customer_account":"c"}`
	for i, x := range []struct {
		token  string
		status int
		header []string
	}{
		{"nobody", 401, nil},
		{"", 401, nil},
		{asForeign, 404, nil},
		{asAuditor, 403, nil},
		{asPlatform, 403, nil},
		{asAgent, 403, []string{"Amends-Actor", "agent/amy"}},
		{asPlatform, 422, []string{"Amends-Actor", "agent/amy"}},
		{asPlatform, 403, []string{"Amends-Actor", "agent/nobody"}},
		{asAgent, 422, []string{"Accept-Language", "zh-Hans"}},
		{asAgent, 422, []string{"Content-Type", "application/json; charset=utf-8"}},
		{asAgent, 422, []string{"Accept", "application/json, text/plain, */*"}},
		{asAgent, 422, []string{"Accept", "text/html"}},
		{asAgent, 415, []string{"Content-Type", "application/json; a=b+c"}},
		{asAgent, 415, []string{"Content-Type", "text/plain"}},
		{asAgent, 400, []string{"Idempotency-Key", ""}},
		{asAgent, 400, []string{"Idempotency-Key", strings.Repeat("k", 129)}},
	} {
		if r := w.twice(t, x.token, fmt.Sprintf("who-%d", i), body, x.header...); r.StatusCode != x.status {
			t.Errorf("%s %v was answered with %d, not %d: %s", x.token, x.header, r.StatusCode, x.status, r.body)
		}
	}
	w.refusedWith(w.send(asAgent, "POST", "/v1/merchants/m1/payouts?dry_run=true", body, "Idempotency-Key", "query"), 400, "INVALID_REQUEST")
	w.refusedWith(w.send(asAgent, "POST", "/v1/merchants/m1/payouts?min_position=0", body, "Idempotency-Key", "query"), 422, "ORDER_MISSING")
	w.server.router.Gate = limit.NewGate(1, 1, time.Millisecond)
	if err := w.server.router.Gate.Enter(t.Context()); err != nil {
		t.Fatal(err)
	}
	if r := w.twice(t, asAgent, "gate", body); r.StatusCode != 503 || r.Header.Get("Retry-After") != "1" {
		t.Errorf("a full gate answers %d, to be tried again after %q", r.StatusCode, r.Header.Get("Retry-After"))
	}
	w.server.router.Gate.Leave()
	c := limit.Defaults
	c.Merchant = limit.Rate{Count: 1, Per: time.Hour, Burst: 1}
	w.server.router.Limits = limit.New(c)
	w.send(asAgent, "POST", "/v1/merchants/m1/payouts", body, "Idempotency-Key", "the hour's only one")
	r := w.send(asAgent, "POST", "/v1/merchants/m1/payouts", body, "Idempotency-Key", "k1")
	if r.StatusCode != 429 || r.Header.Get("Retry-After") == "" {
		t.Errorf("too many are answered with %d (%q)", r.StatusCode, r.Header.Get("Retry-After"))
	}
	if g := w.server.router.Gate.Stats(); g.InFlight != 0 {
		t.Errorf("%d places in the gate were not given back", g.InFlight)
	}
}

// oddBody is a body, who sends it, and how it is answered.
type oddBody struct {
	token, body string
	status      int
}

// oddBodies are requests that are fine, refused by a rule, or no requests.
func oddBodies() (all []oddBody) {
	const (
		ok     = `"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","entry":"order_detail"`
		money  = `"money":{"amount":"1.00","currency":"CNY"}`
		reason = `"reason":"shipping"`
	)
	add := func(status int, bodies ...string) {
		for _, b := range bodies {
			all = append(all, oddBody{asAgent, b, status})
		}
	}
	const onO = `"entry":"order_detail","order_no":"o`
	add(201,
		`{`+ok+`,"order_no":"o1"}`,
		` {"order_no" :	"o2" , "money":{"currency":"CNY","amount":"2"},"entry":"order_detail","reason":"shipping"}`+"\r\n",
		`{"money":{"amount":"3.10","currency":"CNY"},"reason":"shipping",`+onO+`3","buyer_note":"對不起 🙇","internal_note":"a\"b\\c<&>\n\u2028"}`,
		`{"money":{"amount":"4.10","currency":"CNY"},"reason":"shipping",`+onO+`4","rail_note":"<&> sorry","external":"E-1"}`,
		`{"money":{"amount":"5.1","currency":"CNY"},"reason":"shipp\u0069ng",`+onO+`5","customer_account":"buyer-o5"}`,
	)
	add(422, `{`+ok+`,"order_no":"none"}`, `{`+ok+`,"order_no":""}`, `{`+ok+`,"earlier_payout_no":"p1","order_no":"o1"}`, // as o1 was paid above
		`{"money":{"amount":"99999.00","currency":"CNY"},"reason":"<none>",`+onO+`1"}`)
	add(400, `{"money":{"amount":"05.1","currency":"CNY"},`+reason+`,`+onO+`1"}`, `{`+money+`,`+reason+`,"entry":"<elsewhere>"}`)
	add(400, ``, ` `, `{`, `}`, `null`, `[]`, `"{}"`, `0`, `{}`, `{`+money+`}`, `{`+reason+`}`, `{`+ok+`}{}`, `{`+ok+`}x`, `{`+ok+`,}`, `{,`+ok+`}`,
		`{`+ok+`,"reason":"shipping"}`, `{`+ok+`,"unknown":1}`, `{`+ok+`,"Reason":"shipping"}`, `{`+ok+`,"idempotency_key":"mine"}`,
		`{"Money":{"amount":"1.00","currency":"CNY"},`+reason+`}`,
		`{"money":{"amount":"1.00","currency":"CNY","amount":"1.00"},`+reason+`}`, `{"money":{"amount":"1.00","currency":"CNY","x":""},`+reason+`}`,
		`{"money":{"amount":1.00,"currency":"CNY"},`+reason+`}`, `{"money":{"amount":"1.0000","currency":"CNY"},`+reason+`}`,
		`{"money":{"amount":"","currency":"CNY"},`+reason+`}`, `{"money":{"amount":".5","currency":"CNY"},`+reason+`}`, `{"money":{"amount":"5.","currency":"CNY"},`+reason+`}`,
		`{"money":{"amount":"-5","currency":"CNY"},`+reason+`}`, `{"money":{"amount":"1e3","currency":"CNY"},`+reason+`}`, `{"money":{"amount":"1.2.3","currency":"CNY"},`+reason+`}`,
		`{"money":{"amount":"12345678901234","currency":"CNY"},`+reason+`}`, `{"money":{"amount":"1.001","currency":"CNY"},`+reason+`}`,
		`{"money":{"amount":"1.00"},`+reason+`}`, `{"money":{"currency":"CNY"},`+reason+`}`, `{"money":{"amount":"1","currency":"cny"},`+reason+`}`,
		`{"money":{"amount":"1","currency":"XXY"},`+reason+`}`, `{"money":{"amount":"1","currency":"CNYY"},`+reason+`}`, `{"money":null,`+reason+`}`, `{"money":"1.00",`+reason+`}`,
		`{`+money+`,"reason":""}`, `{`+money+`,"reason":7}`, `{`+money+`,"reason":["shipping"]}`, `{`+money+`,"reason":"`+strings.Repeat("r", 65)+`"}`,
		`{`+ok+`,"order_no":"a`+"\x00"+`"}`, `{`+ok+`,"order_no":"a`+"\n"+`"}`, `{`+ok+`,"order_no":"`+strings.Repeat("o", 129)+`"}`,
		`{`+ok+`,"buyer_note":"`+strings.Repeat("對", 61)+`"}`, `{`+ok+`,"buyer_note":"\q"}`, `{`+ok+`,"buyer_note":"\u5c0`, `{`+ok+`,"buyer_note":"a\"}`,
		`{`+ok+`,"buyer_note":"`+strings.Repeat(`\u5c0d`, 61)+`"}`, `{`+ok+`,"customer_account":"`+strings.Repeat("c", 257)+`"}`,
		`{`+ok+`,"order":{}}`, strings.Repeat("[", 40), `{`+ok+` "order_no":"o1"}`, `{`+ok+`,"order_no" "o1"}`, `{`+ok+`,order_no:"o1"}`)
	add(403, `{`+ok+`,"order_no":"o1","order":{"total":{"amount":"99.00","currency":"CNY"}}}`) // only a platform may
	return all
}

func TestPayoutBodyAtItsLimit(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	body := `{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","order_no":"o1"}`
	body += strings.Repeat(" ", 256<<10-len(body))
	w.refusedWith(w.twice(t, asAgent, "large", body), 413, "REQUEST_TOO_LARGE")
	w.want(w.twice(t, asAgent, "large", body[:len(body)-2]), 201, nil)
}

func TestRevokedTokenCannotRepeatAPayout(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	const body = `{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","entry":"order_detail","order_no":"o1"}`
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", body, "Idempotency-Key", "a"), 201, nil)
	for _, s := range w.servers {
		s.router.Tokens = revoked{}
	}
	w.refusedWith(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", body, "Idempotency-Key", "a"), 401, "UNAUTHENTICATED")
}

// revoked refuses everybody.
type revoked struct{}

func (revoked) Verify(_ context.Context, _ string) (identity.Principal, error) {
	return identity.Principal{}, &identity.Refusal{Kind: identity.Revoked}
}

func (revoked) VerifyLogin(context.Context, string) ([]identity.Principal, error) {
	return nil, &identity.Refusal{Kind: identity.UnknownIssuer}
}
