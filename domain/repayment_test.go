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

func TestRepaymentsOfSeveralSenders(t *testing.T) {
	const provider, customer, staff = repaidByProvider, SideCustomer, repaidByStaff
	const unclear = "ask REPLACEMENT_AT_RISK/paid_back:A"
	for _, c := range []struct{ first, second, answer string }{
		{staff, provider, unclear},
		{customer, provider, unclear},
		{provider, customer, unclear},
		{provider, staff, unclear},
		{provider, provider, "yes"},
	} {
		t.Run(c.first+" then "+c.second, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			a := w.payoutIn("paid")
			w.do(RecordRecovery{Payout: a, Money: *yuan(9), RepaidBy: c.first}, byPlatform)
			w.do(RecordRecovery{Payout: a, Money: *yuan(1), RepaidBy: c.second}, byPlatform)
			expect(t, "standing", w.standing(a), StandingUnpaid)
			w.wantAnswer(c.answer, []string{a}, replacing(a))
		})
	}
}

func TestCorrectionLowersTheRepaymentOfItsCase(t *testing.T) {
	for _, c := range []struct {
		first, second string
		corrected     int   // the case
		lowered       int64 // of 3 and 4
		standing      Standing
		repaid        int64
	}{
		{SideCustomer, repaidByProvider, 2, 4, StandingPaid, 3},
		{SideCustomer, repaidByProvider, 1, 3, StandingUnpaid, 4},
		{SideCustomer, repaidByProvider, 2, 5, StandingPaid, 2},
		{SideCustomer, repaidByProvider, 1, 5, StandingUnpaid, 2},
		{SideCustomer, repaidByStaff, 1, 2, StandingPaid, 1},
		{repaidByStaff, repaidByProvider, 1, 3, StandingUnpaid, 4},
	} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("paid")
		w.do(RecordRecovery{Payout: a, Money: *yuan(3), RepaidBy: c.first}, byPlatform)
		w.do(RecordRecovery{Payout: a, Money: *yuan(4), RepaidBy: c.second}, byPlatform)
		w.do(DebitWallet{Money: *yuan(c.lowered), Reference: DisputeID(a, c.corrected)}, byPlatform)
		summary := w.m.PromiseOf(w.m.Payouts[a]).Summary(w.now)
		if summary.Standing != c.standing || summary.Payouts[0].Repaid != *yuan(c.repaid) {
			t.Errorf("%+v: got %+v", c, summary)
		}
	}
}

func TestFeeIsNoPaymentOnceTheOtherPayoutIsBack(t *testing.T) {
	for name, end := range map[string]func(w chainWorld, b string){
		"failed": func(w chainWorld, b string) { w.report(b, "failed") },
		"returned": func(w chainWorld, b string) {
			w.report(b, "paid")
			w.report(b, "returned")
		},
		"repaid": func(w chainWorld, b string) {
			w.report(b, "paid")
			w.do(RecordRecovery{Payout: b, Money: *yuan(10), RepaidBy: SideCustomer}, byPlatform)
		},
	} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("sent")
		b := w.payoutIn("sent", replacing(a))
		w.report(a, "paid")
		w.do(RecordRecovery{Payout: a, Money: *yuan(9), RepaidBy: repaidByProvider}, byPlatform)
		end(w, b)
		expect(t, "standing after the other was "+name, w.standing(a), StandingUnpaid)
	}
}

func TestBanksReturnIsNotWhatStaffMadeGood(t *testing.T) {
	for _, c := range []struct {
		sender    string
		confirmed bool
		breaks    int
	}{
		{repaidByStaff, true, 1},
		{repaidByStaff, false, 0},
		{repaidByProvider, true, 0},
	} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("paid")
		w.do(RecordRecovery{Payout: a, Money: *yuan(10), RepaidBy: c.sender}, byPlatform)
		w.credit(a, c.confirmed)
		if len(w.m.Breaks) != c.breaks {
			t.Errorf("%+v: the breaks are %v", c, w.m.Breaks)
		}
	}
}

func TestSecondPaymentToAStrangerIsReportedUntilItIsBack(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	b := w.payoutIn("paid", replacing(a))
	w.report(a, "paid")
	w.do(RecordRecovery{Payout: a, Money: *yuan(4), RepaidBy: repaidByHolder}, byPlatform)
	expect(t, "break after a part", w.m.breakBetween(a, b) != "", true)
	w.do(RecordRecovery{Payout: a, Money: *yuan(6), RepaidBy: repaidByHolder}, byPlatform)
	expect(t, "break after the rest", w.m.breakBetween(a, b), "")
}
