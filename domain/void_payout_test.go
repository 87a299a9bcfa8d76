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
			paid := VoidedBooking{Category: movedPaid, Money: w.m.Payouts[no].Money, Day: w.m.Payouts[no].Day}
			w.do(VoidPayout{Payout: no, Bookings: &[]VoidedBooking{paid}}, byPlatform)
			w.recallAll()
			expect(t, "a finding afterwards", hasFinding(), false)
		})
	}
}
