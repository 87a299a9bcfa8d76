package domain

import (
	"strings"
	"testing"
)

func TestOnlyClosingEndsADebt(t *testing.T) {
	for chain, want := range map[string]bool{
		"cancelled":                  false,
		"failed cancelled":           true,
		"failed cancelled cancelled": true,
		"closed cancelled cancelled": true, // the approval has lifted the closing
		"closed rejected rejected":   false,
		"closed failed cancelled":    true,
		"failed closed rejected":     false,
	} {
		w, last := newChainWorld(t, Policy{}), ""
		for state := range strings.FieldsSeq(chain) {
			last = w.payoutIn(state, replacing(last))
		}
		if got := w.m.Payouts[last].IsUnpaid(w.now); got != want {
			t.Errorf("%s: the last payout is unpaid: %t", chain, got)
		}
	}
}

func TestClosingTheServiceHidesNoCustomer(t *testing.T) {
	w := newChainWorld(t, Policy{})
	first := w.payoutIn("code", ofAmount(3), forReason(ReasonOther))
	replacement := w.payoutIn("code", replacing(w.payoutIn("failed")))
	w.do(CloseService{}, byOwner)
	expect(t, "a first payout is unpaid", w.m.Payouts[first].IsUnpaid(w.now), true)
	expect(t, "a replacement is unpaid", w.m.Payouts[replacement].IsUnpaid(w.now), true)
}

func TestDecliningAfterACorrectionOfTheOrder(t *testing.T) {
	for name, c := range map[string]struct {
		correct func(*OrderFacts)
		unpaid  bool
	}{
		"unchanged":        {func(*OrderFacts) {}, false},
		"refunded":         {func(o *OrderFacts) { o.State = OrderRefunded }, false},
		"another account":  {func(o *OrderFacts) { o.Payee = "corrected" }, true},
		"another customer": {func(o *OrderFacts) { o.Customer = "corrected" }, true},
	} {
		w := newChainWorld(t, Policy{AmountMax: yuan(5), ApprovalRules: []Rule{RuleAmountAboveMax}})
		rejected := w.payoutIn("approval")
		cancelled := w.payoutIn("approval", ofAmount(11), forReason(ReasonOther))
		order := w.terms("10.00").Order
		c.correct(order)
		w.do(RejectPayout{Payout: rejected, Order: order}, byOwner)
		w.do(CancelPayout{Payout: cancelled, Order: order}, byOwner)
		w.recallAll()
		expect(t, name+", rejected", w.m.Payouts[rejected].IsUnpaid(w.now), c.unpaid)
		expect(t, name+", cancelled", w.m.Payouts[cancelled].IsUnpaid(w.now), c.unpaid)
	}
}

func TestCancellingWhileTheMoneyIsOwed(t *testing.T) {
	w := newChainWorld(t, Policy{})
	first := w.payoutIn("authorized", ofAmount(3), forReason(ReasonOther))
	w.do(CancelPayout{Payout: first, StillUnpaid: true}, byOwner)
	expect(t, "a first payout is unpaid", w.m.Payouts[first].IsUnpaid(w.now), true)
	replacement := w.payoutIn("approval", replacing(w.payoutIn("closed")))
	w.do(CancelPayout{Payout: replacement, StillUnpaid: true}, byOwner)
	expect(t, "the replacement of a closed payout is unpaid", w.m.Payouts[replacement].IsUnpaid(w.now), false)
}
