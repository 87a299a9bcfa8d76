package domain

import "testing"

func TestChecksListARuleWithoutFiguresOnce(t *testing.T) {
	w := newChainWorld(t, Policy{})
	rowsOfDuplicates := func() (holding, failing int) {
		terms := w.terms("10.00")
		for _, c := range PayoutChecks(w.m, &terms, Meta{Actor: byAgent("amy"), EffectiveAt: w.now}, nil) {
			switch {
			case c.Rule != RuleDuplicateSuspected:
			case c.Holds:
				holding++
			default:
				failing++
			}
		}
		return holding, failing
	}
	if holding, failing := rowsOfDuplicates(); holding != 1 || failing != 0 {
		t.Errorf("the first request has %d rows that hold and %d that fail", holding, failing)
	}
	w.payoutIn("paid")
	if holding, failing := rowsOfDuplicates(); holding != 0 || failing != 1 {
		t.Errorf("its duplicate has %d rows that hold and %d that fail", holding, failing)
	}
}
