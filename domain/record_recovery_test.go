package domain

import "testing"

// After a restore, the bank's credit may be booked again before the case that it belongs to.
func TestRecoveryIsNotCreditedTwice(t *testing.T) {
	t.Parallel()
	for _, reversed := range []bool{false, true} {
		w := newWorld(t)
		w.open(Policy{}, "100.00")
		no, _ := w.request("p", byOwner, w.terms("10.00"))
		w.pay(no)
		w.do(CreditWallet{Money: w.money("3.00"), Reference: DisputeID(no, 1)}, byPlatform)
		if reversed {
			w.do(ReverseTopUp{Money: w.money("3.00"), Reference: DisputeID(no, 1), Why: "a repayment"}, byPlatform)
		}
		events, err := w.try(RecordRecovery{Payout: no, Money: w.money("3.00")}, byPlatform, w.nextName())
		if err != nil {
			t.Fatal(err)
		}
		if refused := failuresOf(events) != nil; refused == reversed || w.m.Wallet.Available != 93_00 {
			t.Errorf("reversed=%t: refused=%t, %d available", reversed, refused, w.m.Wallet.Available)
		}
	}
}
