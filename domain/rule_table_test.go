package domain

import (
	"slices"

	"github.com/google/go-cmp/cmp"
)

// checkTable compares the table of rules with the answer to a request: what does not hold in
// it are the answer's failures, and what is measured of a limit is what its rule found.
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
			want = e.Failures
		case PayoutRequested:
			want = Each(e.Excess)
		case ApprovalRequested:
			want = e.Excess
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
	under := *m
	if policy != nil && !m.hasAdopted(policy) {
		under.Adopted = PolicyAdopted(*policy)
	}
	meta.EffectiveAt = slices.MaxFunc([]Meta{meta, {EffectiveAt: m.At}}, func(a, b Meta) int { return a.EffectiveAt.Compare(b.EffectiveAt) }).EffectiveAt
	r := under.request(&meta, &asked.PayoutTerms)
	defer r.done()
	for _, f := range want {
		if f.Limit == "" {
			continue
		}
		measured := append(r.measure(f.Rule), r.measureShare()...)
		measured = append(measured, r.measurePlatformApproval()...)
		i := slices.IndexFunc(measured, func(m Failure) bool { return m.Rule == f.Rule && m.Name == f.Name })
		if i < 0 {
			w.t.Fatalf("%s %s fails and is not measured", f.Rule, f.Name)
		}
		measured[i].ResetsAt = f.ResetsAt // when a window makes room is said of a full one
		if diff := cmp.Diff(f, measured[i]); diff != "" {
			w.t.Fatalf("a limit is measured otherwise than its rule did (-rule +measured):\n%s", diff)
		}
	}
}
