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
		"closed cancelled cancelled": false,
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
	expect(t, "a first payout is unpaid", w.m.Payouts[first].IsUnpaid(w.now), false)
	expect(t, "a replacement is unpaid", w.m.Payouts[replacement].IsUnpaid(w.now), true)
}
