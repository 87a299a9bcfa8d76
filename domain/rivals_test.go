package domain

import "testing"

func TestRepaidPayoutDoesNotSetPromisesApart(t *testing.T) {
	w := newChainWorld(t, Policy{NameUnsettled: true})
	a := w.payoutIn("sent")
	b := w.payoutIn("paid", replacing(a))
	w.report(a, "paid")
	w.do(RecordRecovery{Payout: a, Money: *yuan(10)}, byPlatform)
	w.do(RecordReturned{Payout: b, Evidence: "a letter"}, byPlatform)
	again := w.payoutIn("paid", ofAmount(7), forReason(ReasonOther))
	w.do(ReverseReturn{Payout: b, Evidence: "it was about another payout"}, byPlatform)
	expect(t, "break", w.m.breakBetween(b, again) != "", true)
}

func TestReversedReturnBesideAClosedRivalOpensABreak(t *testing.T) {
	for declared, want := range map[bool]int{false: 1, true: 0} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("failed")
		changes := []func(*PayoutTerms){ofAmount(7), forReason(ReasonOther)}
		if declared {
			changes = append(changes, onTopOf(a))
		}
		b := w.payoutIn("paid", changes...)
		w.do(RecordReturned{Payout: b, Evidence: "a letter"}, byPlatform)
		w.do(CloseUnpaid{Payouts: &[]string{a}, Why: "a voucher"}, byOwner)
		w.do(ReverseReturn{Payout: b, Evidence: "it was about another payout"}, byPlatform)
		expect(t, "breaks", len(w.m.Breaks), want)
		for _, open := range w.m.Breaks {
			expect(t, "kind", open.Kind, BreakPaidAfterClosed)
		}
	}
}
