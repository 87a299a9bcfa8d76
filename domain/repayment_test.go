package domain

import "testing"

func TestTransferThatCameBackLessAFeeListsItsCustomer(t *testing.T) {
	for sender, want := range map[string]Standing{repaidByProvider: StandingUnpaid, SideCustomer: StandingPaid, repaidByStaff: StandingPaid} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("paid")
		w.do(RecordRecovery{Payout: a, Money: *yuan(9), RepaidBy: sender}, byPlatform)
		expect(t, "from "+sender, w.standing(a), want)
		if sender == repaidByProvider {
			expect(t, "came back", w.m.PromiseOf(w.m.Payouts[a]).Summary(w.now).Payouts[0].Repaid, *yuan(9))
			w.wantAnswer("ask REPLACEMENT_AT_RISK/paid_back:A", []string{a}, replacing(a))
		}
	}
}

func TestCorrectingAProvidersRepayment(t *testing.T) {
	for lowered, want := range map[int64]Standing{1: StandingUnpaid, 10: StandingPaid} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("paid")
		w.do(RecordRecovery{Payout: a, Money: *yuan(10), RepaidBy: repaidByProvider}, byPlatform)
		w.do(DebitWallet{Money: *yuan(lowered), Reference: DisputeID(a, 1)}, byPlatform)
		expect(t, "standing", w.standing(a), want)
	}
}

func TestPartialRepaymentHidesNoSecondPayment(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("sent")
	b := w.payoutIn("paid", replacing(a))
	w.report(a, "paid")
	w.do(RecordRecovery{Payout: a, Money: *yuan(1), RepaidBy: repaidByProvider}, byPlatform)
	expect(t, "break after 1.00 came back", w.m.breakBetween(a, b) != "", true)

	w = newChainWorld(t, Policy{})
	a = w.payoutIn("paid")
	w.do(RecordRecovery{Payout: a, Money: *yuan(10), RepaidBy: repaidByProvider}, byPlatform)
	b = w.payoutIn("paid", replacing(a))
	w.do(DebitWallet{Money: *yuan(9), Reference: DisputeID(a, 1)}, byPlatform)
	expect(t, "break after the correction", w.m.breakBetween(a, b) != "", true)
}
