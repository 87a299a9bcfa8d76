package audit

import (
	"math"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// replaced is what a request's chain means for its limits.
type replaced struct {
	counted int       // payouts of the chain that are still in the counts of the order and the customer
	since   time.Time // when the original was requested; zero if that is forgotten

	// What the payouts that the request leaves out add to its order, and to its customer's day.
	ofOrder    order
	ofCustomer int64
}

// requestInChain remembers a request, and checks it against the chain that it joins.
func (b *book) requestInChain(c *Checker, s *step, p *payout, v *domain.PayoutRequested) replaced {
	b.chains.sweep(p.at, b.returnable())
	m := &member{
		no: v.Payout, state: domain.Requested, order: p.order, changed: true, backfilled: domain.ImportedAfter(*v, false),
		needsApproval: v.Excess != nil,
		terms:         terms{requestedAt: p.at.UnixNano(), to: destinationOf(c, &v.PayoutTerms)},
	}
	if v.Confirm == domain.ConfirmRecovered && p.order == 0 { // its order may be named later
		m.terms, b.chains.forgot = terms{}, true
	}
	b.chains.add(m)
	b.noteUnlinked(m, v)
	b.noteFollowUp(c, s, v.Earlier, v.Payout)
	if v.Replaces == "" {
		return replaced{since: p.at}
	}
	last := b.member(c, s, v.Replaces)
	last.join(m)
	m.checkAlone(s, "requested")
	if last.requestedAt != 0 && last.order != m.order {
		s.fail(I3, "payout %s replaces payout %s of another order", m.no, last.no)
	}
	if chosen := v.Payee != "" || v.NewAccount != ""; !chosen && m.to.differs(last.to) {
		s.fail(I3, "payout %s goes to another account than payout %s, and nobody chose that", m.no, last.no)
	}
	if v.Unproven != "" {
		return replaced{since: p.at}
	}
	original := m.chain.members[0]
	if original.requestedAt == 0 { // any payout that is counted may be of this chain
		return replaced{counted: math.MaxInt32}
	}
	r := replaced{since: time.Unix(0, original.requestedAt)}
	for _, other := range m.chain.members {
		if other.atProvider() || other.state == domain.Paid || other.state == domain.Returned {
			r.counted++
		}
	}
	return r
}

// checkAlone requires that no other payout of the chain is paid or waiting.
func (m *member) checkAlone(s *step, action string) {
	for _, other := range m.chain.members {
		switch {
		case other == m:
		case other.state == domain.Paid && !other.disputed:
			s.fail(I3, "payout %s is %s while payout %s of its chain is paid", m.no, action, other.no)
		case other.waiting():
			s.fail(I3, "payout %s is %s while payout %s of its chain is waiting", m.no, action, other.no)
		}
	}
}

// checkSubmission requires an approval for each payout of the chain that may compensate the customer after all.
func (m *member) checkSubmission(s *step) {
	if m.chain == nil {
		return
	}
	m.checkAlone(s, "submitted")
	for _, other := range m.chain.members {
		accepted := func(risk string) bool {
			return slices.ContainsFunc(m.accepted, func(f domain.Failure) bool {
				return f.Rule == domain.RuleReplacementAtRisk && f.Name == risk && f.Earlier == other.no
			})
		}
		mayBePaid := other.atProvider() || other.inDoubt
		switch {
		case other == m:
		case mayBePaid && !accepted("provider"):
			s.fail(I4, "payout %s is submitted while a provider may still pay payout %s, and no approval names that", m.no, other.no)
		case other.state == domain.Paid && other.disputed && !m.chain.hasFollowUp() && !accepted("disputed"):
			s.fail(I4, "payout %s is submitted while payout %s is only disputed, and no approval names that", m.no, other.no)
		case other.wasWaived && !accepted("closed"):
			s.fail(I4, "payout %s is submitted after a person closed payout %s, and no approval names that", m.no, other.no)
		}
	}
}

// checkDeclined requires that cancelling or rejecting a payout of a chain does not hide its customer.
func (m *member) checkDeclined(s *step) {
	accountsForCustomer := func(other *member) bool {
		return other.unpaid || other.waived || other.state == domain.Paid || other.reachesBeyondChain() || other.requestedAt == 0
	}
	if m.chain != nil && m.chain.owes() && !slices.ContainsFunc(m.chain.members, accountsForCustomer) {
		s.fail(I3, "payout %s is declined, and the customer of its chain is neither paid, unpaid nor closed", m.no)
	}
}

// owes reports whether the chain has more than requests that were taken back. A rejection answers the
// approvals that had expired before it.
func (c *chain) owes() bool {
	unanswered := false
	for _, m := range c.members {
		switch {
		case m.agreed, m.state == domain.Failed, m.state == domain.Returned:
			return true
		case m.state == domain.Expired:
			unanswered = true
		case m.state == domain.Rejected:
			unanswered = false
		}
	}
	return unanswered
}

// endCommand requires an open break for each second payment that the command recorded.
func (c *chains) endCommand(s *step) {
	for _, m := range c.justPaid {
		for _, other := range m.chain.members {
			bothPaid := other != m && m.state == domain.Paid && other.state == domain.Paid
			if bothPaid && !m.disputed && !other.disputed && !m.chain.hasBreak(m.no, other.no) {
				s.fail(I3, "payouts %s and %s of one chain are both paid, and no break names them", other.no, m.no)
			}
		}
	}
	c.justPaid = nil
}

func (c *chain) hasFollowUp() bool {
	return slices.ContainsFunc(c.members, func(m *member) bool { return m.follows })
}

func (c *chain) hasBreak(a, b string) bool {
	for _, pair := range c.breaks {
		if pair == [2]string{a, b} || pair == [2]string{b, a} {
			return true
		}
	}
	return false
}

// closeUnpaid checks that the customer was unpaid, and that a person gave a reason or another payout
// takes the place of this one.
func (b *book) closeUnpaid(c *Checker, s *step, v domain.UnpaidClosed) {
	m := b.member(c, s, v.Payout)
	unpaid := (m.unpaid || m.atProvider()) && (v.Instead != "" || !m.backfilled)
	switch {
	case m.state != "" && !unpaid:
		s.fail(I3, "payout %s is closed as unpaid, but its customer did not count as unpaid", v.Payout)
	case v.Kept && m.state != domain.Returned && !m.isTangled():
		s.fail(I3, "payout %s stays closed, but has neither come back nor another payout that was closed", v.Payout)
	case v.Instead == v.Payout && m.missed:
		m.state, m.missed = domain.Paid, false
	case v.Instead == "" && v.Why == "" && !v.Kept:
		s.fail(I3, "payout %s is closed as unpaid without a reason", v.Payout)
	case v.Instead != "" && !b.member(c, s, v.Instead).standsInFor(m):
		s.fail(I3, "payout %s is closed in favour of payout %s, which does not take its place", v.Payout, v.Instead)
	}
	m.unpaid, m.waived = false, v.Instead == ""
	// Beside a payout that the customer has, a closing only removes the row.
	mayBePaid := func(other *member) bool { return other.state == domain.Paid || other.reachesBeyondChain() }
	if m.waived && !v.Kept && !slices.ContainsFunc(m.all(), mayBePaid) {
		m.wasWaived = true
	}
}

// takeArrival checks that the payout had not reached its customer, and that a person gave evidence.
func (b *book) takeArrival(c *Checker, s *step, v domain.UnpaidClosed) {
	m := b.member(c, s, v.Payout)
	switch {
	case m.state != "" && !m.missed:
		s.fail(I3, "payout %s is recorded as arrived, but no case had found that it did not", v.Payout)
	case v.Why == "":
		s.fail(I3, "payout %s is recorded as arrived without evidence", v.Payout)
	}
	m.set(domain.Paid, false)
	m.missed = false
	if m.chain != nil {
		b.chains.justPaid = append(b.chains.justPaid, m)
	}
}

// standsInFor is false if a payout is known neither to pay the customer of another, nor to keep them listed.
func (m *member) standsInFor(other *member) bool {
	forgotten := m.all()[0].requestedAt == 0 || other.all()[0].requestedAt == 0
	beyond := func(m *member) bool { return slices.ContainsFunc(m.all(), (*member).reachesBeyondChain) }
	sameChain := m.chain != nil && m.chain == other.chain
	related := m != other && (sameChain || beyond(m) && beyond(other))
	standing := m.state == domain.Paid || m.missed || m.waiting() || m.atProvider() || m.unpaid
	return forgotten || related && standing
}
