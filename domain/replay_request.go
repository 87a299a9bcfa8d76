package domain

import "slices"

// ReplayRequest decides a recorded request again in the state before it. It returns the first event of
// the answer, or nil if the request is malformed, and the table of checks.
//
// What the rules found about other payouts is taken from recorded, the failures of the stored answer.
// So the replay reads only what [Needs] names and the payouts that the request replaces, and it does not
// depend on how the release of that time related payouts to one another.
func ReplayRequest(m *Merchant, terms *PayoutTerms, recorded []Failure, meta Meta) (Event, []Check) {
	meta.EffectiveAt = meta.EffectiveAt.UTC().Round(0)
	if meta.EffectiveAt.Before(m.At) {
		meta.EffectiveAt = m.At
	}
	checks := []Check{{Failure: Failure{Rule: RuleMerchantMissing}}}
	if m.Registered {
		r := m.replayedRequest(&meta, terms, &recorded)
		defer r.done()
		r.table = []Check{}
		r.evaluate(atRequest)
		checks = r.table
	}
	events, err := RequestPayout{PayoutTerms: *terms, Recorded: true}.answer(m, meta, &recorded)
	if err != nil || len(events) == 0 {
		return nil, checks
	}
	return nameUnknown(m, events)[0], checks
}

// replays reports whether the request is replayed, and then reports the recorded failures of a rule.
// hasRow says whether the rule is in the table of checks if it holds.
func (r *request) replays(rule Rule, hasRow bool) bool {
	if r.recorded == nil {
		return false
	}
	r.repeatRecorded(func(f Failure) bool { return f.Rule == rule })
	r.appliesIf(hasRow)
	return true
}

func (r *request) repeatRecorded(chosen func(Failure) bool) {
	for _, f := range *r.recorded {
		if chosen(f) && !slices.Contains(r.failures, f) {
			r.fail(f)
		}
	}
}
