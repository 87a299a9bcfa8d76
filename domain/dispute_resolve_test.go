package domain

import "testing"

// The opening state of an evidence bundle may lack what the complaint claimed.
func TestOutcomeOwesNoRestThatItsCaseLacks(t *testing.T) {
	for kind, want := range map[string]bool{DisputeUnderpaid: true, DisputeNotReceived: false} {
		w := newChainWorld(t, Policy{})
		no := w.disputed(kind)
		DisputeResolved{Payout: no, Dispute: DisputeID(no, 1), RestOwed: true}.apply(w.m, Meta{EffectiveAt: w.now})
		expect(t, kind, w.m.changeDisputes(no).Owed != nil, want)
	}
}
