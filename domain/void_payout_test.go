package domain

import "testing"

func TestAnEarlierClaimAtARealRailIsNoTest(t *testing.T) {
	for rail, want := range map[string]bool{"bank": true, sandboxRail: false} {
		p := Payout{Rail: sandboxRail, Claim: &Claim{Submitted: []SubmittedTransfer{{Rail: rail}}}}
		if p.wasAtRealRail() != want {
			t.Errorf("after a claim at %s: want %t", rail, want)
		}
	}
}

func TestAVoidedTestCountsAsCancelled(t *testing.T) {
	for _, state := range []PayoutState{Paid, Returned} {
		m := NewMerchant("m1")
		m.Counts.Paid = 1
		if state == Returned {
			m.Counts.Returned = 1
		}
		m.uncount(&Payout{State: state, By: Actor{Role: RoleOwner}})
		if c := m.Counts; c.Paid != 0 || c.Returned != 0 || c.Cancelled != 1 {
			t.Errorf("%s: the counts are %+v", state, c)
		}
	}
}

func TestVoidingDropsAFinding(t *testing.T) {
	for _, kind := range []string{DisputeNotReceived, DisputeWrongPayee} {
		t.Run(kind, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			no := w.upheldAs(kind)
			hasFinding := func() bool {
				p := w.m.Payouts[no]
				return p.NotReceived || p.Delivery == DeliveryMisdirected || w.m.strangerOf(p).Finding != ""
			}
			expect(t, "a finding before", hasFinding(), true)
			paid := VoidedBooking{Category: CategoryPaid, Money: w.m.Payouts[no].Money, Day: w.m.Payouts[no].Day}
			w.do(VoidPayout{Payout: no, Bookings: &[]VoidedBooking{paid}}, byPlatform)
			w.recallAll()
			expect(t, "a finding afterwards", hasFinding(), false)
		})
	}
}

func (w chainWorld) voidTest(no string, maybeMeant bool) {
	w.t.Helper()
	c := VoidPayout{Payout: no, MaybeMeant: maybeMeant}
	if p := w.payout(no); p.State == Paid {
		c.Bookings = &[]VoidedBooking{{Category: CategoryPaid, Money: p.Money, Day: p.Day}}
	}
	w.do(c, byPlatform)
}

func TestVoidingKeepsTheRestOfARealCustomer(t *testing.T) {
	for maybeMeant, want := range map[bool]string{false: "", true: "10.00, rest 12.00"} {
		w := newChainWorld(t, Policy{})
		test := w.payoutIn("paid")
		w.upholdShortfall(test, 12)
		w.voidTest(test, maybeMeant)
		expect(t, "owed", w.debts(test), want)
		if maybeMeant {
			w.payoutIn("paid", naming(test), ofAmount(12))
			expect(t, "owed once the rest is paid", w.debts(test), "10.00")
			w.do(CloseUnpaid{Payouts: &[]string{test}, Why: "paid in cash"}, byOwner)
			expect(t, "owed in the end", w.debts(test), "")
		}
	}
}

func TestRealResendOutlastsItsVoidedTest(t *testing.T) {
	for _, maybeMeant := range []bool{false, true} { // 0.10.0 voided such a test as not meant
		w := newChainWorld(t, Policy{})
		test := w.disputed(DisputeNotReceived)
		resend := w.payoutIn("approval", replacing(test))
		w.voidTest(test, maybeMeant)
		expect(t, "listed beside its resend", w.payout(test).hasRow(), false)
		w.advance(resend, "paid")
		expect(t, "standing", w.standing(test), StandingPaid)
	}
	w := newChainWorld(t, Policy{})
	test := w.payoutIn("paid")
	w.voidTest(test, false)
	w.wantAnswer("no REPLACEMENT_FORBIDDEN/voided:A", []string{test}, replacing(test))
}

func TestDecliningTheResendOfAVoidedTestKeepsItsDebt(t *testing.T) {
	for name, c := range map[string]struct {
		test func(chainWorld) string
		want Standing
	}{
		"disputed":  {func(w chainWorld) string { return w.disputed(DisputeNotReceived) }, StandingUnpaid},
		"upheld":    {func(w chainWorld) string { return w.upheldAs(DisputeNotReceived) }, StandingUnpaid},
		"failed":    {func(w chainWorld) string { return w.payoutIn("failed") }, StandingUnpaid},
		"withdrawn": {func(w chainWorld) string { return w.payoutIn("cancelled") }, StandingClosed},
	} {
		w := newChainWorld(t, Policy{})
		test := c.test(w)
		resend := w.payoutIn("approval", replacing(test), func(t *PayoutTerms) { t.NewAccount = AccountConfirmed })
		w.voidTest(test, true)
		w.do(CancelPayout{Payout: resend}, byOwner)
		expect(t, name, w.standing(test), c.want)
	}
}

func TestVoidingListsNobodyWhoseResendWasClosed(t *testing.T) {
	w := newChainWorld(t, Policy{})
	test := w.payoutIn("failed")
	w.payoutIn("closed", replacing(test))
	expect(t, "events", w.eventsOf(VoidPayout{Payout: test, MaybeMeant: true}, byPlatform), "PayoutVoided")
	expect(t, "standing", w.standing(test), StandingClosed)
}
