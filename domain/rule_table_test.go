package domain

import (
	"github.com/google/go-cmp/cmp"
)

// checkTable compares the table of rules with the answer to a request: what does not hold in
// it are the answer's failures.
func (w *world) checkTable(m *Merchant, c Command, meta Meta, events []Event) {
	w.t.Helper()
	asked, ok := c.(RequestPayout)
	if !ok || len(events) == 0 || !m.Registered {
		return
	}
	var want, got []Failure
	for _, e := range events {
		switch e := e.(type) {
		case PayoutRefused:
			asked.PayoutTerms, want = e.PayoutTerms, e.Failures
		case PayoutRequested:
			asked.PayoutTerms, want = e.PayoutTerms, Each(e.Excess)
		case ApprovalRequested:
			want = e.Excess
		case CommandRefused:
			if e.Command != CommandName(c) { // the first step of a correction
				return
			}
			want = e.Failures
		}
	}
	policy := w.policy()
	for _, row := range PayoutChecks(m, &asked.PayoutTerms, meta, policy) {
		if !row.Holds {
			got = append(got, row.Failure)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		w.t.Fatalf("the table of rules differs from the answer (-answer +table):\n%s", diff)
	}
}
