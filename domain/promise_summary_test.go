package domain

import (
	"fmt"
	"testing"
)

func (w chainWorld) summary(no string) string {
	w.recallAll()
	s := w.m.PromiseOf(w.m.Payouts[no]).Summary(w.now)
	text := fmt.Sprint(s.Standing, " ", s.Received.Amount(), " of ", s.Promised.Amount(), ":")
	for _, p := range s.Payouts {
		text += " " + string(p.Result)
		if !p.PaidAt.IsZero() {
			text += "@"
		}
		if p.Repaid != (Money{}) {
			text += "-" + p.Repaid.Amount()
		}
	}
	return text
}

func TestSummaryOfOnePayout(t *testing.T) {
	for state, want := range map[string]string{
		"code":      "under_way 0.00 of 10.00: waiting",
		"sent":      "under_way 0.00 of 10.00: sent",
		"paid":      "paid 10.00 of 10.00: received@",
		"failed":    "unpaid 0.00 of 10.00: failed",
		"returned":  "unpaid 0.00 of 10.00: returned",
		"doubted":   "unpaid 0.00 of 10.00: in_doubt",
		"cancelled": "closed 0.00 of 10.00: not_sent",
	} {
		w := newChainWorld(t, Policy{})
		expect(t, state, w.summary(w.payoutIn(state)), want)
	}
}

func TestSummaryFollowsTheMoney(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	b := w.payoutIn("paid", replacing(a), ofAmount(3))
	w.do(RecordRecovery{Payout: b, Money: *yuan(1)}, byPlatform)
	expect(t, "a smaller replacement", w.summary(a), "paid 2.00 of 10.00: failed received@-1.00")

	w = newChainWorld(t, Policy{})
	a = w.disputed(DisputeWrongPayee)
	expect(t, "an open case", w.summary(a), "under_way 0.00 of 10.00: disputed@")
	w.uphold(a, ResolveDispute{Recovered: yuan(4), RepaidBy: repaidByHolder})
	expect(t, "a stranger's account", w.summary(a), "unpaid 0.00 of 10.00: misdirected")

	w = newChainWorld(t, Policy{})
	a = w.payoutIn("paid")
	w.credit(a, false)
	expect(t, "an unexplained credit", w.summary(a), "unpaid 0.00 of 10.00: credited")

	w = newChainWorld(t, Policy{})
	a = w.payoutIn("paid")
	w.do(RecordRecovery{Payout: a, Money: *yuan(10), RepaidBy: repaidByProvider}, byPlatform)
	expect(t, "the provider's repayment", w.summary(a), "unpaid 0.00 of 10.00: returned")
}

func TestSummaryAfterSecondThoughts(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("paid")
	w.do(RecordRecovery{Payout: a, Money: *yuan(10), RepaidBy: repaidByProvider}, byPlatform)
	w.do(DebitWallet{Money: *yuan(10), Reference: DisputeID(a, 1)}, byPlatform)
	expect(t, "the provider repaid nothing", w.summary(a), "paid 10.00 of 10.00: received@")
	expect(t, "listed", w.m.Payouts[a].hasRow(), false)

	w = newChainWorld(t, Policy{})
	a = w.payoutIn("paid")
	w.do(RecordRecovery{Payout: a, Money: *yuan(10)}, byPlatform)
	w.do(OpenDispute{Payout: a, Kind: DisputeWrongPayee}, byPlatform)
	w.do(ResolveDispute{Payout: a, Dispute: DisputeID(a, 2), Outcome: DisputeUpheld}, byPlatform)
	expect(t, "it was a stranger who repaid", w.summary(a), "unpaid 0.00 of 10.00: misdirected")

	w = newChainWorld(t, Policy{})
	a = w.disputed(DisputeNotReceived)
	b := w.payoutIn("failed", replacing(a))
	w.do(CloseUnpaid{Payouts: &[]string{b}, Why: "the money has turned up"}, byOwner)
	w.do(ResolveDispute{Payout: a, Dispute: DisputeID(a, 1), Outcome: DisputeDismissed}, byPlatform)
	expect(t, "it had arrived", w.summary(a), "paid 10.00 of 10.00: received@ failed")
}

func TestRequestAfterARepaymentIsAPromiseOfItsOwn(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("paid")
	w.do(RecordRecovery{Payout: a, Money: *yuan(10)}, byPlatform)
	w.recallAll()
	// Release 0.6.0 did not take a repayment for a closing, and so left nothing outstanding.
	later := &Payout{No: "later"}
	replaced := w.m.joinSurelyReplaced(w.m.Orders["O1"], &PayoutRequested{PayoutTerms: PayoutTerms{Money: *yuan(10)}}, later)
	expect(t, "replaced", replaced, "")
}

func TestRejectedAmountWasNotPromised(t *testing.T) {
	for state, want := range map[string]int64{"cancelled": 3, "expired": 10, "failed": 10} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn(state)
		promised := func() Money { return w.m.PromiseOf(w.m.Payouts[a]).Summary(w.now).Promised }
		expect(t, state+" alone", promised(), *yuan(10))
		w.payoutIn("paid", replacing(a), ofAmount(3))
		expect(t, state+" and replaced", promised(), *yuan(want))
	}
}
