package domain

import (
	"cmp"
	"slices"
)

// checkRestRivals is rule 3 for a payout toward a rest. Whatever else its purchase was paid since the
// complaint may have been that rest, requested without a word about it.
func checkRestRivals(r *request) {
	r.appliesIf(false) // in the table of checks, it shares the row of rule 2
	c := r.candidate
	if named := r.terms.declared(); c.Payout == nil && named != nil { // the request of a new promise
		c = candidate{&Payout{Began: r.m.Rev + 1, AdditionalTo: named}, Promise{m: r.m}}
	}
	if r.recorded != nil || c.Payout == nil {
		return
	}
	if c.AdditionalTo == nil && c.others.payouts == nil { // the usual payout
		return
	}
	own := c.whole()
	for _, p := range own.payouts {
		for _, named := range Each(p.AdditionalTo) {
			for _, other := range r.m.rivalsOfRest(r.m.shortfallOf(named), own, r.purchase) {
				if f := atRisk(riskUnrecorded, other.No); !slices.Contains(r.failures, f) {
					r.fail(f)
				}
			}
		}
	}
}

// shortfallOf returns what an upheld case has left to pay of a payout, or what its open case asks for, or nil.
func (m *Merchant) shortfallOf(no string) *Shortfall {
	if k := m.openCase(no); k != nil && k.Kind == DisputeUnderpaid {
		return cmp.Or(m.owedFor(no), k.Shortfall)
	}
	return m.owedFor(no)
}

// rivalsOfRest returns the payouts of a purchase that may have paid a rest without counting toward it, as
// seen from a promise that pays toward it. s may be nil.
func (m *Merchant) rivalsOfRest(s *Shortfall, own Promise, purchase *Order) (all []*Payout) {
	if s == nil || own.first().Began < s.Since {
		return nil
	}
	_, disputed := m.disputedPromise(s)
	for _, other := range m.promisesOn(purchase) {
		p := other.newest(func(p *Payout) bool { return p.share() != shareNone })
		switch {
		case p == nil, own.includes(p.No), disputed.includes(p.No), s.isPaidBy(p, other, disputed):
		case other.wasPaidAt(s.Since), other.names(own): // the complaint, or its requester, knew of it
		default:
			all = append(all, p)
		}
	}
	for _, no := range purchase.elsewhereAfter(s.Since) {
		all = append(all, &Payout{No: no})
	}
	return all
}

// appendRests appends the keys that checkRestRivals and upheldCovering read besides the payouts of the purchase.
func (m *Merchant) appendRests(keys []ColdKey, t *PayoutTerms) []ColdKey {
	named := slices.Clone(Each(t.AdditionalTo))
	for _, no := range [...]string{t.Replaces, t.Earlier} {
		if p := m.findPayout(no); p != nil {
			for _, member := range m.PromiseOf(p).payouts {
				named = append(named, m.restsOf(member)...)
			}
		}
	}
	for _, no := range named {
		keys = m.appendPromiseOf(append(keys, disputeKeys(no)...), no)
	}
	return keys
}
