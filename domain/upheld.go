package domain

import (
	"cmp"
	"slices"
)

// An approver can let a payout exceed its order's count and age to pay what a case has upheld. If the finding is
// the merchant's alone, that approver is the platform, or the owner could lift these limits at will.

// Upheld is what cases have upheld about a payout. A value is never changed.
type Upheld struct {
	Lost bool `json:",omitempty"` // somebody other than the merchant found that its money did not reach the customer
	// Rest outlasts its payment, which may come back. It ends if a person decides not to pay it.
	Rest *Shortfall `json:",omitempty"`
	// OwnRest is set if only the merchant has upheld Rest, so that only the platform lifts a limit for it.
	OwnRest bool `json:",omitempty"`
}

// noteUpheld folds the outcome of a case, which may be nil.
func (d *PayoutDisputes) noteUpheld(k *Case, e *DisputeResolved, by Actor) {
	if k == nil || e.Outcome != DisputeUpheld {
		return
	}
	fromOutside := SideOf(by) != SideMerchant // the merchant can resolve only a case of its own
	u := *cmp.Or(d.Upheld, &Upheld{})
	switch {
	case k.aboutArrival():
		u.Lost = u.Lost || fromOutside
	case e.upholdsShortfall(k): // it takes the place of an earlier one
		u.Rest, u.OwnRest = k.Shortfall.linking(e.FollowUp), !fromOutside
	}
	d.setUpheld(u)
}

func (d *PayoutDisputes) setUpheld(u Upheld) {
	d.Upheld = nil
	if u != (Upheld{}) {
		d.Upheld = &u
	}
}

func (m *Merchant) upheldOf(no string) Upheld {
	if d := m.findDisputes(no); d != nil && d.Upheld != nil {
		return *d.Upheld
	}
	return Upheld{}
}

// upheldFor returns PayoutTerms.Upheld and UpheldBy, if the request were for so many minor units.
func (m *Merchant) upheldFor(t *PayoutTerms, minor int64) (disputed, by string) {
	if t.Earlier == "" && t.AdditionalTo == nil && t.Replaces == "" {
		return "", ""
	}
	pays, promise := &Payout{Money: Money{Minor: minor}, Order: t.orderNo(), Began: m.Rev + 1, AdditionalTo: t.declared()}, m.candidateFor(t).others
	if no := m.upheldCovering(pays, promise, false); no != "" {
		return no, ""
	}
	if no := m.upheldCovering(pays, promise, true); no != "" {
		return no, SideMerchant
	}
	return "", ""
}

// needsCase reports whether only a case lets an approver lift a failure.
func (r *request) needsCase(f Failure) bool {
	return f.isLiftedByCase() && !slices.Contains(r.policy.ApprovalRules, f.Rule)
}

func (f Failure) isLiftedByCase() bool {
	return f.Rule == RuleOrderCountExceeded || f.Rule == RuleOrderWindowClosed
}

// dropUnusedOwnCase keeps a request from waiting for the platform unless it fails a limit that the merchant may not lift.
func (r *request) dropUnusedOwnCase(t *PayoutTerms) {
	if t.UpheldBy == "" {
		return
	}
	if r.followsOutsideCase() || !slices.ContainsFunc(r.failures, r.needsCase) {
		t.Upheld, t.UpheldBy = "", ""
	}
}

// upheldCovering returns the disputed payout for which the amount of a payout is owed, or "". promise may lack that
// payout. ownToo also counts what only the merchant has found.
func (m *Merchant) upheldCovering(pays *Payout, promise Promise, ownToo bool) string {
	minor, named, lost := pays.Money.Minor, slices.Clone(Each(pays.AdditionalTo)), ""
	for _, p := range promise.payouts {
		isLost := m.upheldOf(p.No).Lost
		if ownToo && p.IsMisdirected() {
			isLost = true
		}
		if isLost && minor <= p.Money.Minor {
			lost = cmp.Or(lost, p.No)
		}
		named = append(named, m.restsOf(p)...)
	}
	repeats := promise.has(func(p *Payout) bool { return p.No != pays.No })
	for _, no := range named {
		s, counts := m.upheldOf(no).Rest, ownToo || !m.upheldOf(no).OwnRest
		if s == nil || !counts || s.Order != pays.Order || promise.includes(no) {
			continue
		}
		if pays.Began < s.Since { // it was for an earlier case, and would not count toward this one
			continue
		}
		if m.owedFor(no) == nil && !repeats { // once a rest is settled, a payout that falls through carries the debt
			continue
		}
		committed := m.committedToward(s, promise)
		isFirstOfAny := s.Claimed == 0 && committed == 0
		if isFirstOfAny || minor <= s.Claimed-committed {
			return no
		}
		if committed > 0 { // other payouts have made up for a lost part of this rest
			lost = ""
		}
	}
	return lost
}

// committedToward adds up what has reached the customer for a rest, or may yet, apart from one promise.
func (m *Merchant) committedToward(s *Shortfall, except Promise) (minor int64) {
	for _, promise := range m.promisesNear(s) {
		p := promise.newest(func(p *Payout) bool { return p.share() != shareNone })
		if p != nil && !except.includes(p.No) {
			part, _ := m.partOfRest(s, p, promise)
			minor += part
		}
	}
	return minor
}

// checkStillUpheld stops a payout that exceeds its order's limits for a debt which has shrunk since its request.
func checkStillUpheld(r *request) {
	p := r.payout
	if p == nil || p.Basis.Upheld == "" {
		return
	}
	exceeds := slices.ContainsFunc(p.Excess, r.needsCase) || slices.ContainsFunc(Each(p.clearance().Granted), r.needsCase)
	if exceeds && r.m.upheldCovering(p, r.candidate.whole(), p.Basis.OwnCase) == "" {
		r.fail(forbidden("not_owed", p.Basis.Upheld))
	}
}

// checkRestKept refuses a replacement that would pay less of an upheld rest than the payout that fell through. Once the
// rest is settled, only that payout carries the debt, so the difference would be listed nowhere. Closing it ends the debt.
// Money that was paid elsewhere since the complaint may be that difference, which rule 3 puts to an approver.
func checkRestKept(r *request) {
	m, promise := r.m, r.candidate.others
	if r.step != atRequest || r.chain == nil {
		return
	}
	replaced := m.findPayout(r.terms.Replaces)
	less := replaced.Money.Minor - r.terms.Money.Minor
	if less <= 0 || promise.closingStands() {
		return
	}
	for _, p := range promise.payouts {
		for _, no := range m.restsOf(p) {
			s := m.upheldOf(no).Rest
			if s == nil || m.owedFor(no) != nil {
				continue
			}
			part, _ := m.partOfRest(s, replaced, promise)
			missing := s.Claimed - m.committedToward(s, promise)
			for _, record := range r.purchase.elsewhereAfter(s.Since) {
				missing -= r.purchase.entry(record).Amount
			}
			needed := min(part, missing)
			if max(0, part-less) < needed {
				r.fail(forbidden("less_than_owed", replaced.No))
				return
			}
		}
	}
}

// ElsewhereBeforeComplaint returns the records of payments elsewhere that are older than the complaint that a payout was
// too small. They cannot have settled its rest. Call it within [Merchant.WithRecords].
func (m *Merchant) ElsewhereBeforeComplaint(payoutNo string) (numbers []string) {
	s := cmp.Or(m.shortfallOf(payoutNo), m.upheldOf(payoutNo).Rest)
	if s == nil {
		return nil
	}
	for p := range m.linkedPurchase(s.Order).PaidElsewhere() {
		if p.Elsewhere.Began < s.Since {
			numbers = append(numbers, p.Payout)
		}
	}
	return numbers
}
