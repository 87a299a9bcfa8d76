package domain

import (
	"slices"
	"time"
)

// A payout that was both requested and paid in a gap leaves no promise behind, so any request for an order
// of that time may repeat it. Such a request needs an approval until the gap's statements are read. A
// transfer that was still pending is only in a later statement, so those count once GapSettlesAfter has passed. From
// then on, a request needs an approval only if it has the amount of a lost payout whose order is unknown.

// GapSettlesAfter is how long after a restore a lost transfer may still be pending: over a weekend.
const GapSettlesAfter = weekendHours * time.Hour

// Names of those REPLACEMENT_AT_RISK failures.
const (
	riskGapUnread = "gap_unread"
	riskGapAmount = "gap_amount"
	riskGapLine   = "gap_line"
)

// maxNamedLost keeps an approval readable. Its advice is to check every transfer of the amount.
const maxNamedLost = 5

// CheckGap reports that a gap's payments were checked. The ledger issues it for every merchant.
type CheckGap struct {
	Since time.Time `json:"since,omitzero"` // the rails' statements were read from this time on
	// Manual is set if an administrator has checked the payments at the provider instead. That also
	// covers the lost payouts without an order.
	Manual bool `json:"manual,omitempty"`
}

// GapChecked records that requests for orders from before a restore are decided as usual again. Unless
// the check was manual, the amounts of lost payouts without an order still need an approval.
type GapChecked CheckGap

func (CheckGap) spec() spec { return spec{name: "CheckGap", kind: ordinary} }

func (c CheckGap) decide(m *Merchant, meta Meta) ([]Event, error) {
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	unread, unplaced := m.GapDoubts()
	inDoubt := unread || unplaced != nil
	hasSettled := !meta.EffectiveAt.Before(m.UnreadGap.RestoredAt.Add(GapSettlesAfter))
	switch {
	case c.Manual && inDoubt:
		return []Event{GapChecked{Manual: true}}, nil
	case unread && hasSettled && !c.Since.After(m.UnreadGap.Since):
		return []Event{GapChecked{Since: c.Since.UTC()}}, nil
	}
	return nil, nil
}

func (GapChecked) spec() eventSpec { return eventSpec{"GapChecked", 1, "", none} }

func (e GapChecked) apply(m *Merchant, _ Meta) {
	m.UnreadGap = GapRecorded{}
	if !e.Manual {
		return
	}
	for no, lost := range m.Orderless {
		lost.Checked = true
		m.Orderless[no] = lost
	}
}

// awaitStatements folds a gap whose statements are unread. An earlier one becomes a part of it.
func (m *Merchant) awaitStatements(gap GapRecorded) {
	if m.hasUnreadGap() && m.UnreadGap.Since.Before(gap.Since) {
		gap.Since = m.UnreadGap.Since
	}
	m.UnreadGap = gap
	for no, lost := range m.Orderless {
		if !lost.BookedAt.Before(gap.RestoredAt) { // in recovery mode
			lost.LostAt = gap.RestoredAt
			m.Orderless[no] = lost
		}
	}
}

func (m *Merchant) hasUnreadGap() bool { return !m.UnreadGap.RestoredAt.IsZero() }

// GapDoubts says why requests for orders from before a restore need an approval: a statement of its gap is
// unread, or these lost payouts have no order, and nobody has checked them.
func (m *Merchant) GapDoubts() (unread bool, unplaced []string) {
	for no, lost := range m.Orderless {
		if !lost.Checked {
			unplaced = append(unplaced, no)
		}
	}
	slices.Sort(unplaced)
	return m.hasUnreadGap(), unplaced
}

// checkLostRequest requires an approval for a request that may repeat one which a restore has lost. No policy
// turns it off, and naming the lost payout does not avoid it: the requester cannot know what that was for.
func checkLostRequest(r *request) {
	r.appliesIf(false) // in the table of checks, it shares the row of rule 2
	asked := func(f Failure) bool { return f.isAboutGap() || f == atRisk(riskLost, f.Earlier) }
	if r.recorded != nil || slices.ContainsFunc(r.failures, asked) {
		return
	}
	if r.m.hasUnreadGap() && r.terms.Order.mayPredate(r.m.UnreadGap.RestoredAt) {
		r.fail(Failure{Rule: RuleReplacementAtRisk, Name: riskGapUnread})
		return
	}
	_, unplaced := r.m.GapDoubts()
	alike := slices.DeleteFunc(unplaced, func(no string) bool { return !r.mayRepeat(r.m.Orderless[no]) })
	for _, no := range alike[:min(len(alike), maxNamedLost)] {
		r.fail(atRisk(riskGapAmount, no))
	}
	if r.m.Gap > 0 && r.mayRepeatUnbooked() {
		r.fail(Failure{Rule: RuleReplacementAtRisk, Name: riskGapLine})
	}
}

// mayRepeatUnbooked reports whether an open break shows a payment of the request's amount under a payout
// number that the ledger lacks.
func (r *request) mayRepeatUnbooked() bool {
	for _, b := range r.m.Breaks {
		line := b.Opened
		if b.Kind != BreakMissingHere || line == nil || line.Outcome != LinePaid || line.Theirs != r.terms.Money {
			continue
		}
		// A statement may give only the day.
		orderExisted := line.SettledAt.IsZero() || r.terms.Order.mayPredate(line.SettledAt.Add(day24))
		if orderExisted && IsPayoutNo(payoutOfReference(line.Reference)) {
			return true
		}
	}
	return false
}

func (r *request) mayRepeat(lost Orderless) bool {
	otherCustomer := lost.Customer != "" && r.hasCustomer() && !r.terms.Customer.knownAs(lost.Customer)
	return lost.Amount == r.terms.Money.Minor && !otherCustomer && r.terms.Order.mayPredate(lost.LostAt)
}

// mayPredate is true for an order that is unknown or has no date.
func (o *OrderFacts) mayPredate(t time.Time) bool { return o == nil || !o.PlacedAt.After(t) }
