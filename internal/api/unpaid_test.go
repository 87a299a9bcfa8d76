package api

import (
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

// sharedClock is the clock of a world's ledger, once that exists.
type sharedClock struct{ atomic.Pointer[earlierClock] }

func (c *sharedClock) Now() time.Time {
	if ledgers := c.Load(); ledgers != nil {
		return ledgers.Now()
	}
	return clocktest.Now()
}

// unpaidWorld is an open world whose ledger and server share a clock that nextDays moves.
func unpaidWorld(t testing.TB) *world {
	later := &sharedClock{}
	w := newWorldWith(t, func(o *Options) { o.Clock = later })
	later.Store(&w.clock)
	w.open()
	return w
}

func (w *world) nextDays(n int64) { w.clock.days.Add(-n) }

// failed is the agent's payout of 12.30 that its provider declined.
func (w *world) failed(order string) (no string) {
	no = w.submitted(order, "sandbox")
	w.process(domain.RecordFailed{Payout: no, Code: "ACCOUNT_CLOSED"}, "failed "+order)
	return no
}

// sendOn confirms a payout with its code, and submits it.
func (w *world) sendOn(token, no string) {
	w.t.Helper()
	code, err := w.inbox.Code(w.t.Context(), "m1", no)
	if err != nil {
		w.t.Fatal(err)
	}
	w.must(token, "POST", m1+"/payouts/"+no+":confirm", types.Deed{Code: code})
	w.process(domain.SubmitPayout{Payout: no, Rail: "sandbox"}, "submit "+no)
}

func (w *world) payout(no string) (p types.Payout) {
	w.t.Helper()
	w.want(w.send(asOwner, "GET", m1+"/payouts/"+no, nil), 200, &p)
	return p
}

func again(order, replaces string) types.PayoutRequest {
	return types.PayoutRequest{Money: cny("12.30"), Reason: "shipping", OrderNo: order, Replaces: replaces}
}

func (w *world) accepted(token string, q types.PayoutRequest) (r types.PayoutReceipt) {
	w.t.Helper()
	w.want(w.must(token, "POST", m1+"/payouts", q), 201, &r)
	return r
}

func TestReplacementsInEveryKindOfRequest(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	for name, request := range map[string]func(q types.PayoutRequest) (no string){
		"single": func(q types.PayoutRequest) string { return w.accepted(asAgent, q).PayoutNo },
		"batch": func(q types.PayoutRequest) string {
			return rowsIn(t, w.batch("batch", []types.BatchRequest{{PayoutRequest: q}}))[0].PayoutNo
		},
	} {
		order := strings.ReplaceAll(name, " ", "-")
		original := w.failed(order)
		if p := w.payout(original); p.UnpaidSince == nil || p.Replaceable != "yes" || p.Chain != nil {
			t.Errorf("%s: the failed payout is %+v", name, p)
		}
		q := again(order, strings.ToLower(original))
		q.Money = cny("11.00") // so that only the name can link it
		next := request(q)
		chain := &[]types.ChainPayout{{PayoutNo: original, Status: "FAILED", Money: cny("12.30")}, {PayoutNo: next, Status: "AWAITING_SMS", Money: cny("11.00")}}
		if p := w.payout(original); p.ReplacedBy != next || p.PaidAgain != next || p.UnpaidSince != nil || p.Replaceable != "" || !cmp.Equal(p.Chain, chain) {
			t.Errorf("%s: the replaced payout is %+v", name, p)
		}
		if p := w.payout(next); p.Replaces != original || !cmp.Equal(p.Chain, chain) {
			t.Errorf("%s: the replacement is %+v", name, p)
		}
		w.refusedWith(w.send(asAgent, "POST", m1+"/payouts:check", q), 422, "REPLACEMENT_FORBIDDEN")
	}
}

func TestAdditionalPayoutLeavesTheCustomerUnpaid(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	original, q := w.failed("o1"), again("o1", "")
	q.AdditionalTo = &[]string{strings.ToLower(original)}
	if p := w.payout(w.accepted(asAgent, q).PayoutNo); p.Replaces != "" || w.payout(original).UnpaidSince == nil {
		t.Errorf("the additional payout replaces %q, or the original is no longer unpaid", p.Replaces)
	}
}

// upgrade appends the event with which a service raises the ledger's level.
func (w *world) upgrade() {
	meta := domain.Meta{Key: "level", Actor: domain.Actor{Role: domain.RolePlatform}, EffectiveAt: clocktest.Now()}
	stored, err := domain.Encode(domain.NewerReleaseRequired{Level: domain.UnpaidLevel}, meta, 0, 1)
	if err != nil {
		w.t.Fatal(err)
	}
	event := eventstore.Event{ID: uuid.New(), Type: stored.Type, Version: stored.Version, RecordedAt: meta.EffectiveAt, Data: stored.Data, Meta: stored.Meta}
	policy := eventstore.At(0)
	if _, err := w.store.Append(w.t.Context(), eventstore.Write{Stream: domain.PlatformStream, Expect: policy, Events: []eventstore.Event{event}}); err != nil {
		w.t.Fatal(err)
	}
}

// Earlier releases linked nothing, which additional_to imitates for the views.
func TestPaidAgainBeforeTheUpgrade(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	original, q := w.failed("o1"), again("o1", "")
	q.AdditionalTo = &[]string{original}
	next := w.accepted(asAgent, q).PayoutNo
	w.upgrade()
	if p := w.payout(original); p.ReplacedBy != next || p.UnpaidSince != nil {
		t.Errorf("the payout that was paid again is %+v", p)
	}
	w.wantTasks(asAgent, "code! o1 AWAITING_SMS")
}

func TestAccountOfAReplacement(t *testing.T) {
	t.Parallel()
	w := payeeShop(t, func(p *domain.Policy) { p.PayeeNotOnOrder = domain.PayeeAllow })
	w.must(asOwner, "POST", m1+"/agents", types.Operator{ID: "ned", Phone: "+8613700137000"})
	w.must(asOwner, "PATCH", m1+"/agents/ned", types.AgentPatch{Permissions: []string{"view", "initiate", "export"}})
	w.must(asOwner, "PUT", m1+"/quotas/ned", types.QuotaPut{DailyAmount: new(cny("100.00"))})
	for i, tc := range []struct {
		token string
		keep  bool
	}{{asOwner, true}, {"agent:m1:ned", true}, {asAgent, false}} {
		order := fmt.Sprint("o", i)
		w.orderOf(order, "bea"+order, ownAccount)
		original := w.recordOf(w.requestTo(asAgent, order, types.PayoutRequest{OrderNo: order, Payee: friendAccount}))
		if original.Status == "AUTHORIZED" {
			w.process(domain.SubmitPayout{Payout: original.PayoutNo, Rail: "sandbox"}, "submit "+order)
		} else {
			w.sendOn(asAgent, original.PayoutNo)
		}
		w.process(domain.RecordFailed{Payout: original.PayoutNo, Code: "LIMIT"}, "failed "+order)
		q := types.PayoutRequest{OrderNo: order, Replaces: original.PayoutNo}
		w.refusedWith(w.requestTo(tc.token, order+" unchosen", q), 422, "REPLACEMENT_ACCOUNT_CHANGED")
		q.NewAccount = !tc.keep
		if tc.keep {
			q.PayeeOf = original.PayoutNo
			w.want(w.requestTo(tc.token, order+" unrelated", types.PayoutRequest{OrderNo: order, PayeeOf: q.PayeeOf}), 400, nil)
		}
		if next := w.recordOf(w.requestTo(tc.token, order+" chosen", q)); (next.PayeeID == original.PayeeID) != tc.keep {
			t.Errorf("%s: the replacement goes to %s, the original to %s", tc.token, next.Payee, original.Payee)
		}
	}
}

func TestCloseUnpaid(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	first, second, paid := w.failed("o1"), w.failed("o2"), w.paid("o3")
	w.must(asOwner, "POST", m1+"/agents", types.Operator{ID: "ned", Phone: "+8613700137000"})
	body := types.UnpaidClose{Payouts: []string{strings.ToLower(first), second, paid}, Why: "refunded <b>instead</b>"}
	w.want(w.send(asAuditor, "POST", m1+"/payouts:close", body), 403, nil)
	w.refusedWith(w.send("agent:m1:ned", "POST", m1+"/payouts:close", body), 403, "PERMISSION_MISSING")
	var closed types.Changed
	if w.want(w.must(asAgent, "POST", m1+"/payouts:close", body), 200, &closed); len(closed.Events) != 2 {
		t.Errorf("closing two unpaid payouts recorded %+v", closed.Events)
	}
	w.wantTasks(asOwner)
	p := w.payout(first)
	if c := p.Closed; c == nil || c.Why != body.Why || c.By != "agent/amy" || c.At.IsZero() || p.UnpaidSince != nil || p.Replaceable != "at_risk" {
		t.Errorf("the closed payout is %+v, closed %+v", p, c)
	}
}

func TestUnpaidPayoutsInListsExportsAndEvents(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	replaced, failed, pending := w.failed("o1"), w.failed("o2"), w.submitted("o3", "sandbox")
	w.paid("o4")
	replacement := w.accepted(asAgent, again("o1", "")).PayoutNo
	wantListed := func(want ...string) {
		t.Helper()
		var got []string
		for cursor, more := "", true; more; more = cursor != "" {
			var page types.Payouts
			w.want(w.send(asOwner, "GET", m1+"/payouts?unpaid=true&totals=true&limit=1&cursor="+cursor, nil), 200, &page)
			if page.Totals.Count != int64(len(want)) {
				t.Errorf("the totals count %d payouts, want %d", page.Totals.Count, len(want))
			}
			got, cursor = append(got, page.Payouts[0].PayoutNo), page.Next
		}
		if !slices.Equal(got, want) {
			t.Errorf("unpaid are %v, want %v", got, want)
		}
	}
	wantListed(failed)
	w.nextDays(1)
	wantListed(pending, failed)

	for unpaid, want := range map[bool][]string{
		true:  {failed + ",,,unpaid", pending + ",,,unpaid"},
		false: {replaced + ",," + replacement + ",", failed + ",,,unpaid", pending + ",,,unpaid", replacement + "," + replaced + ",,"},
	} {
		var e types.Export
		w.want(w.send(asOwner, "POST", m1+"/exports", types.ExportRequest{What: "payouts", Unpaid: unpaid}), 202, &e)
		w.awaitJob(w.server, asOwner, m1+"/exports/"+e.ID, &e)
		rows, err := csv.NewReader(strings.NewReader(string(w.must(asOwner, "GET", m1+"/exports/"+e.ID+"/file", nil).body))).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		first := slices.Index(rows[0], "replaces")
		for _, row := range rows[1:] {
			chain := row[first : first+3]
			if chain[2] != "" {
				chain[2] = "unpaid"
			}
			if text := strings.Join(chain, ","); text != ",," {
				got = append(got, row[0]+","+text)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("the export with unpaid=%v has %v, want %v", unpaid, got, want)
		}
	}
	w.want(w.send(asOwner, "POST", m1+"/exports", types.ExportRequest{What: "payouts", Unpaid: true, After: 1}), 400, nil)

	var published []string
	for _, e := range w.cloudEvents("type=PayoutRequested,PayoutReplaced,UnpaidClosed,PayoutReminded") {
		if e.OrderNo == "o1" {
			published = append(published, e.Type+" "+e.Replaces)
		}
	}
	if want := []string{"io.amends.PayoutRequested.v1 ", "io.amends.PayoutRequested.v1 " + replaced, "io.amends.PayoutReplaced.v1 "}; !slices.Equal(published, want) {
		t.Errorf("published %q, want %q", published, want)
	}
}

func TestPaidTwiceNamesBothPayouts(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	original := w.failed("o1")
	replacement := w.accepted(asOwner, again("o1", original)).PayoutNo
	w.sendOn(asOwner, replacement)
	w.process(domain.RecordPaid{Payout: replacement, RailID: "r2"}, "paid")
	if replay := string(w.must(asOwner, "GET", m1+"/payouts/"+original+"/replay", nil).body); !strings.Contains(replay, `"paid_by":"`+replacement+`"`) {
		t.Errorf("the original's replay does not name the payout that paid: %s", replay)
	}
	w.process(domain.RecordPaid{Payout: original, RailID: "r1", Rail: "sandbox"}, "paid late")
	for _, path := range []string{m1 + "/breaks", m1 + "/reconciliation", m1 + "/tasks", "/v1/tasks?kind=break"} {
		body := string(w.must(asPlatform, "GET", path, nil).body)
		if !strings.Contains(body, `"other_payout_no":"`+replacement+`"`) || !strings.Contains(body, `"payout_no":"`+original+`"`) {
			t.Errorf("%s returns %s", path, body)
		}
	}
}

func TestReplacementBesideAnOpenTransfer(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	original := w.submitted("o1", "sandbox")
	w.process(domain.RecordPayeeAsked{Payout: original, Link: "https://pay.example/1"}, "asked")
	replacement := w.accepted(asOwner, again("o1", original)).PayoutNo
	w.must(asPlatform, "POST", m1+"/payouts/"+replacement+":approve", types.Deed{})
	code, err := w.inbox.Code(t.Context(), "m1", replacement)
	if err != nil {
		t.Fatal(err)
	}
	w.must(asOwner, "POST", m1+"/payouts/"+replacement+":confirm", types.Deed{Code: code})
	if held := domain.Each(w.payout(replacement).HeldBack); len(held) != 1 || held[0].Name != "awaited" || held[0].Earlier != original {
		t.Errorf("the replacement is held back by %+v", held)
	}
	if waiting := w.payout(original).Waiting; waiting == nil || waiting.Link == "" {
		t.Errorf("the original of an unpaid promise waits for %+v", waiting)
	}

	w.process(domain.SubmitPayout{Payout: replacement, Rail: "sandbox"}, "submit the replacement")
	w.process(domain.RecordPaid{Payout: replacement}, "paid")
	if waiting := w.payout(original).Waiting; waiting != nil {
		t.Errorf("the original of a paid promise waits for %+v", waiting)
	}
}
