package api

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/feed/published"
)

// replacement is a submitted payout in the place of another.
func (w *world) replacement(no, order, amount string) string {
	w.t.Helper()
	var got types.PayoutReceipt
	w.want(w.must(asAgent, "POST", m1+"/payouts", types.PayoutRequest{Money: cny(amount), Reason: "shipping", OrderNo: order, Replaces: no}), 201, &got)
	if got.Status == string(domain.AwaitingApproval) {
		w.must(asOwner, "POST", m1+"/payouts/"+got.PayoutNo+":approve", types.Deed{})
	}
	w.sendOn(asAgent, got.PayoutNo)
	return got.PayoutNo
}

// tangledPromises returns payouts with what is true of each: standing, promised, received and flags.
func (w *world) tangledPromises() map[string]string {
	closeUnpaid := func(no string) {
		w.must(asOwner, "POST", m1+"/payouts:close", types.UnpaidClose{Payouts: []string{no}, Why: "a voucher"})
	}
	ordinary := w.paid("o1")

	failed := w.failed("o2")
	smaller := w.replacement(failed, "o2", "3.00")
	w.process(domain.RecordPaid{Payout: smaller, RailID: "r2"}, "paid o2")

	toStranger := w.paid("o3")
	w.must(asPlatform, "POST", m1+"/payouts/"+toStranger+"/disputes", types.DisputeOpen{Kind: "wrong_payee", Side: "customer"})
	w.must(asPlatform, "POST", m1+"/payouts/"+toStranger+"/disputes/-:resolve", types.DisputeResolve{Outcome: "upheld", Reason: "a typo"})
	closeUnpaid(toStranger)

	slow, paidAnyway := w.submitted("o4", "sandbox"), w.submitted("o5", "sandbox")
	closeUnpaid(slow)
	closeUnpaid(paidAnyway)
	w.process(domain.RecordPaid{Payout: paidAnyway, RailID: "r5"}, "paid o5")

	corrected := w.paid("o6")
	w.must(asPlatform, "POST", m1+"/payouts/"+corrected+"/recoveries", types.Recovered{Money: cny("12.30")})
	w.must(asPlatform, "POST", m1+"/wallet/debits", types.Movement{Money: cny("10.00"), Reference: corrected + "-D1"})

	late := w.submitted("o8", "sandbox")
	early := w.replacement(late, "o8", "12.30")
	w.process(domain.RecordPaid{Payout: early, RailID: "r8"}, "paid early")
	w.process(domain.RecordPaid{Payout: late, RailID: "r9"}, "paid late")

	return map[string]string{
		late: "paid_twice 12.30 24.60", early: "paid_twice 12.30 24.60",
		ordinary: "paid 12.30 12.30", failed: "paid 12.30 3.00", smaller: "paid 12.30 3.00", toStranger: "closed 12.30 0.00 misdirected closed",
		slow: "closed 12.30 0.00 closed", paidAnyway: "paid_twice 12.30 12.30", corrected: "paid 12.30 10.00", w.failed("o7"): "unpaid 12.30 0.00",
	}
}

func TestEveryAccountOfAPayoutHasItsPromise(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	want := w.tangledPromises()
	var list types.Payouts
	w.want(w.send(asAuditor, "GET", m1+"/payouts", nil), 200, &list)
	standings := map[string]string{}
	for _, e := range w.cloudEvents("after=0") {
		if e.Standing != "" {
			standings[e.Promise] = e.Standing
		}
	}
	got := map[string]string{}
	for _, p := range list.Payouts {
		got[p.PayoutNo] = fmt.Sprint(p.Promise.Standing, " ", p.Promise.Promised.Amount, " ", p.Promise.Received.Amount)
		if p.Misdirected {
			got[p.PayoutNo] += " misdirected"
		}
		if p.Closed != nil {
			got[p.PayoutNo] += " closed"
		}
		var one types.Payout
		w.want(w.send(asAuditor, "GET", m1+"/payouts/"+p.PayoutNo, nil), 200, &one)
		if diff := cmp.Diff([]any{p.Promise, p.Misdirected, p.Closed}, []any{one.Promise, one.Misdirected, one.Closed}); diff != "" {
			t.Errorf("payout %s (-listed +retrieved):\n%s", p.PayoutNo, diff)
		}
		if standings[p.Promise.PromiseNo] != p.Promise.Standing {
			t.Errorf("the events have %+v as %q", p.Promise, standings[p.Promise.PromiseNo])
		}
		_, story := w.replayOf(asAuditor, p.PayoutNo)
		if story.Promise.Received.Amount() != p.Promise.Received.Amount || string(story.Promise.Standing) != p.Promise.Standing {
			t.Errorf("the replay has %+v as %+v", p.Promise, story.Promise)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	w.wantAttributesFromTheLogAlone()
}

func (w *world) wantAttributesFromTheLogAlone() {
	withViews, without := published.New(w.store, w.views), published.New(w.store, nil)
	for rec, err := range w.store.ReadAll(w.t.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			w.t.Fatal(err)
		}
		got, failed := withViews.Attributes(w.t.Context(), &rec)
		want, err := without.Attributes(w.t.Context(), &rec)
		if failed != nil || err != nil || !bytes.Equal(got, want) {
			w.t.Errorf("%s: got %s, %v; without views %s, %v", rec.Type, got, failed, want, err)
		}
	}
}

func (w *world) replayOf(token, no string) (replayed types.PayoutReplay, story replay.Story) {
	w.t.Helper()
	w.want(w.send(token, "GET", m1+"/payouts/"+no+"/replay", nil), 200, &replayed)
	if err := json.Unmarshal(replayed.Story, &story); err != nil {
		w.t.Fatal(err)
	}
	return replayed, story
}

func TestAgentReadsNoBreakOfAPromise(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	first := w.failed("o1")
	second := w.replacement(first, "o1", "12.30")
	w.process(domain.RecordPaid{Payout: first, RailID: "late"}, "paid late")
	for _, no := range []string{first, second} {
		for token, want := range map[string]bool{asOwner: true, asAgent: false} {
			replayed, _ := w.replayOf(token, no)
			parts := []string{string(replayed.Story), string(replayed.Conclusion), strings.Join(replayed.Summary, "\n")}
			got := slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(part, first+"-B") })
			if got != want {
				t.Errorf("%s reads a break in the replay of %s: %t", token, no, got)
			}
		}
	}
}

func TestPromiseThatJoinsAnotherEndsAsMerged(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	disputed := w.paid("o1")
	var second, followUp types.PayoutReceipt
	request := types.PayoutRequest{Money: cny("12.30"), Reason: "quality", OrderNo: "o1", AdditionalTo: &[]string{disputed}}
	w.want(w.must(asOwner, "POST", m1+"/payouts", request), 201, &second)
	w.must(asOwner, "POST", m1+"/payouts/"+second.PayoutNo+":cancel", node{"still_unpaid": true})
	w.must(asPlatform, "POST", m1+"/payouts/"+disputed+"/disputes", types.DisputeOpen{Kind: "not_received", Side: "customer"})
	both := node{"money": cny("12.30"), "reason": "quality", "order_no": "o1", "earlier_payout_no": disputed, "replaces": second.PayoutNo}
	w.want(w.must(asOwner, "POST", m1+"/payouts", both), 201, &followUp)
	w.wantStandings(map[string]string{disputed: "under_way", second.PayoutNo: "merged"})
}

func TestLinkedFollowUpEndsAsMerged(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	disputed := w.paid("o1")
	var second types.PayoutReceipt
	request := types.PayoutRequest{Money: cny("12.30"), Reason: "quality", OrderNo: "o1", AdditionalTo: &[]string{disputed}}
	w.want(w.must(asOwner, "POST", m1+"/payouts", request), 201, &second)
	w.must(asPlatform, "POST", m1+"/payouts/"+disputed+"/disputes", types.DisputeOpen{Kind: "not_received", Side: "customer"})
	w.sendOn(asOwner, second.PayoutNo)
	w.process(domain.RecordPaid{Payout: second.PayoutNo, RailID: "second"}, "paid second")
	outcome := node{"outcome": "upheld", "reason": "paid again", "follow_up": second.PayoutNo}
	w.must(asPlatform, "POST", m1+"/payouts/"+disputed+"/disputes/"+disputed+"-D1:resolve", outcome)
	w.wantStandings(map[string]string{disputed: "paid", second.PayoutNo: "merged"})
	w.wantAttributesFromTheLogAlone()
}

// wantStandings follows the recipe of docs/events.md.
func (w *world) wantStandings(want map[string]string) {
	w.t.Helper()
	got := map[string]string{}
	for _, e := range w.cloudEvents("after=0") {
		if e.Standing != "" {
			got[e.Promise] = e.Standing
		}
		if e.Merged != "" {
			got[e.Merged] = "merged"
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		w.t.Errorf("(-want +got):\n%s", diff)
	}
}
