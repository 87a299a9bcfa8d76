package api

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/network/limit"
)

// slowly makes a request go huma's way, and changes nothing of its answer.
const slowly = "?min_position=0"

// ask asks for a payout both ways: first in the given order, with a new key, and
// then once more each, which gets the stored answer if there is one. All that may
// differ between first and second time is the header that says so.
func (w *world) bothWays(t *testing.T, token, key, body string, headers ...string) reply {
	t.Helper()
	send := func(slow bool) reply {
		all := append([]string{"Idempotency-Key", key, "Request-Id", "r1"}, headers...)
		path := "/v1/merchants/m1/payouts"
		if slow {
			path += slowly
		}
		r := w.send(token, "POST", path, body, all...)
		r.Header.Del("Date")
		return r
	}
	quick := len(key)%2 == 0 // which way is first must not matter
	first, other, again := send(!quick), send(quick), send(!quick)
	for _, r := range []reply{other, again} {
		if r.StatusCode != first.StatusCode || string(r.body) != string(first.body) {
			t.Fatalf("both ways answer %s\n%d %s\n%d %s", body, first.StatusCode, first.body, r.StatusCode, r.body)
		}
	}
	if diff := cmp.Diff(other.Header, again.Header); diff != "" {
		t.Fatalf("the headers differ for %s: %s", body, diff)
	}
	if first.StatusCode == http.StatusCreated || first.Header.Get("Ledger-Position") != "" { // a refusal is stored too
		if first.Header.Get("Idempotency-Replayed") != "" || other.Header.Get("Idempotency-Replayed") != "true" {
			t.Fatalf("replayed is %q and %q", first.Header.Get("Idempotency-Replayed"), other.Header.Get("Idempotency-Replayed"))
		}
		first.Header.Set("Idempotency-Replayed", "true")
		other.Header.Del("Idempotency-Decided") // of a refusal: when the first answer was given
	}
	if diff := cmp.Diff(first.Header, other.Header); diff != "" {
		t.Fatalf("the headers differ for %s: %s", body, diff)
	}
	return first
}

// The quick way and huma's give the same answers, byte for byte. That the second way
// gets the stored answer of the first, and is not told that the key was used for
// another request, shows that both make the same command: its fingerprint covers
// every field.
func TestQuickIsTheSame(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	for n := range 5 {
		w.order(fmt.Sprint("o", n+1))
	}
	for i, x := range oddBodies() {
		r := w.bothWays(t, x.token, fmt.Sprintf("key-%d", i), x.body)
		if r.StatusCode != x.status {
			t.Errorf("%s was answered with %d, not %d: %s", x.body, r.StatusCode, x.status, r.body)
		}
	}
}

// Who may not, is answered in the same way too.
func TestQuickRefusesTheSame(t *testing.T) {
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
		if r := w.bothWays(t, x.token, fmt.Sprintf("who-%d", i), body, x.header...); r.StatusCode != x.status {
			t.Errorf("%s %v was answered with %d, not %d: %s", x.token, x.header, r.StatusCode, x.status, r.body)
		}
	}
	for i, name := range route.SingleHeaders { // whatever somebody makes a header mean, it means both ways
		w.bothWays(t, asAgent, fmt.Sprintf("header-%d", i), body, name, "x")
		w.bothWays(t, asAgent, fmt.Sprintf("header-odd-%d", i), body, name, "\u00e9")
	}
	w.server.router.Gate = limit.NewGate(1, 1, time.Millisecond)
	if err := w.server.router.Gate.Enter(t.Context()); err != nil {
		t.Fatal(err)
	}
	if r := w.bothWays(t, asAgent, "gate", body); r.StatusCode != 503 || r.Header.Get("Retry-After") != "1" {
		t.Errorf("a full gate answers %d, to be tried again after %q", r.StatusCode, r.Header.Get("Retry-After"))
	}
	w.server.router.Gate.Leave()
	c := limit.Defaults
	c.Merchant = limit.Rate{Count: 1, Per: time.Hour, Burst: 1}
	w.server.router.Limits = limit.New(c)
	w.send(asAgent, "POST", "/v1/merchants/m1/payouts", body, "Idempotency-Key", "the hour's only one")
	r := w.send(asAgent, "POST", "/v1/merchants/m1/payouts", body, "Idempotency-Key", "k1")
	slow := w.send(asAgent, "POST", "/v1/merchants/m1/payouts"+slowly, body, "Idempotency-Key", "k1")
	if r.StatusCode != 429 || slow.StatusCode != 429 || r.Header.Get("Retry-After") == "" || slow.Header.Get("Retry-After") == "" {
		t.Errorf("too many are answered with %d (%q) and %d (%q)", r.StatusCode, r.Header.Get("Retry-After"), slow.StatusCode, slow.Header.Get("Retry-After"))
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

// What a platform states of an order is read the same both ways.
func TestQuickReadsFactsTheSame(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	now := clocktest.Now().UTC().Truncate(time.Second)
	before := now.Add(-time.Hour).Format(time.RFC3339)
	for i, order := range []string{
		`{"total":{"amount":"99.00","currency":"CNY"},"state":"completed","customer_account":"b-1","placed_at":"` + before + `","completed_at":"` + before + `"}`,
		`{"total":{"amount":"99.00","currency":"CNY"},"state":"completed","customer_account":"b-2","refunded":{"amount":"1","currency":"CNY"},"placed_at":"` + now.Add(-time.Hour).In(time.FixedZone("", 8*3600)).Format(time.RFC3339Nano) + `","completed_at":"` + now.Add(-time.Minute).Format("2006-01-02T15:04:05.000Z") + `","version":"7","changed_at":"` + before + `"}`,
		`{"total":{"amount":"99.00","currency":"CNY"},"state":"completed","customer_account":"b-3","refunded":null,"placed_at":null}`,
		`{"total":{"amount":"99.00","currency":"CNY"},"placed_at":"2026-02-30T00:00:00Z"}`,
		`{"total":{"amount":"99.00","currency":"CNY"},"placed_at":"2026-02-03t00:00:00z"}`,
		`{"total":{"amount":"99.00","currency":"CNY"},"placed_at":"2026-02-03T00:00:00,5Z"}`,
		`{"total":{"amount":"99.00","currency":"CNY"},"placed_at":"2026-02-03T1:00:00Z"}`,
		`{"total":{"amount":"99.00","currency":"CNY"},"placed_at":"2026-02-03T00:00:00+24:00"}`,
		`{"total":{"amount":"99.00","currency":"CNY"},"state":"` + strings.Repeat("s", 65) + `"}`,
		`{"total":{"amount":"99.00","currency":"CNY"},"id":"x"}`,
		`{"total":{"amount":"9.900","currency":"CNY"}}`,
		`{"total":{"amount":"99.00","currency":"CNY"},"customer_account":"` + strings.Repeat("c", 257) + `"}`,
		`null`, `[]`, `7`,
	} {
		body := `{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","entry":"order_detail","order_no":"f` + strconv.Itoa(i) + `","order":` + order + `}`
		w.bothWays(t, asPlatform, fmt.Sprintf("facts-%d", i), body, "Amends-Actor", "agent/amy")
	}
}

// A body that arrives in pieces, ends early or is longer than it says is read as it
// would be without the quick way.
func TestQuickGivesTheBodyBack(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	long := `{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","entry":"order_detail","order_no":"o1","internal_note":"` +
		strings.Repeat(`\u0041`, 190) + `"}`
	if r := w.bothWays(t, asAgent, "escaped", long); r.StatusCode != 201 {
		t.Errorf("answered with %d: %s", r.StatusCode, r.body)
	}
	w.bothWays(t, asAgent, "huge", `{"money":`+strings.Repeat(" ", 300<<10)+`}`)
}

// A token that is void is refused on the quick way at once.
func TestQuickAsksWhoEachTime(t *testing.T) {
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
