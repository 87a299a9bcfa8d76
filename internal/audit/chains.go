package audit

import (
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// chains is what the checker remembers of payouts that may replace one another: those that are open,
// ended unpaid or belong to a chain. A chain is forgotten as a whole, once none of its payouts is open
// and none has changed for the return window. Nothing is held against a payout that is forgotten.
type chains struct {
	members  map[string]*member
	swept    time.Time
	forgot   bool                 // a payout that the log has may be unknown
	onOrder  map[uint64][]*member // the members of each order
	justPaid []*member            // of chains, paid by the command that is being read
}

// member is a payout as its chain sees it.
type member struct {
	no    string
	state domain.PayoutState // Requested until it is submitted; "" if it was forgotten
	order uint64
	terms
	chain *chain // nil until it replaces a payout or is replaced

	unpaid, waived, inDoubt bool
	wasWaived               bool
	backfilled              bool
	agreed                  bool // it was submitted, the ledger stopped it, or it expired without needing an approval
	needsApproval           bool
	follows                 bool             // it may follow up a case about another payout
	disputed                bool             // a case about it is open
	unlinked                bool             // a release that recorded no replacements may have replaced it, or another with it
	missed                  bool             // it is PAID, but its customer does not have the money
	changed                 bool             // since the last sweep
	accepted                []domain.Failure // the risks that its approvers were shown
	followUps               []string         // the payouts that may settle a dispute about it
}

// terms is what a replacement is compared with. Every paid payout has it, in case it comes back.
type terms struct {
	requestedAt int64 // Unix nanoseconds; 0 if the terms are unknown
	to          destination
}

// destination is whom a payout pays. The hashes are short, since a collision only hides a fault.
type destination struct {
	payee, account uint32
	known          bool // false until the customer has claimed it
	customer       bool // the customer is paid as such
}

type chain struct {
	members []*member            // the original first
	breaks  map[string][2]string // the payouts of each open PAID_TWICE break
}

func (m *member) all() []*member {
	if m.chain == nil {
		return []*member{m}
	}
	return m.chain.members
}

func (m *member) waiting() bool    { return m.state == domain.Requested }
func (m *member) atProvider() bool { return m.state == domain.Submitted }

// set records a payout's state. A customer who is unpaid again is no longer covered by a closing.
func (m *member) set(state domain.PayoutState, unpaid bool) {
	m.state, m.unpaid, m.inDoubt = state, unpaid, false
	m.waived = m.waived && !unpaid
}

// sweep forgets the chains that have been quiet since the previous sweep.
func (c *chains) sweep(now time.Time, keep time.Duration) {
	if now.Sub(c.swept) < keep {
		return
	}
	c.swept = now
	inUse := func(m *member) bool { return m.changed || m.waiting() || m.atProvider() }
	for no, m := range c.members {
		if !slices.ContainsFunc(m.all(), inUse) {
			delete(c.members, no)
			c.forgot = true
		}
	}
	for _, m := range c.members {
		m.changed = false
	}
	for order, members := range c.onOrder {
		c.onOrder[order] = slices.DeleteFunc(members, func(m *member) bool { return c.members[m.no] != m })
		if len(c.onOrder[order]) == 0 {
			delete(c.onOrder, order)
		}
	}
}

// retire returns the terms of a payout that was just paid, and keeps no more of it unless it is tangled.
func (c *chains) retire(no string) terms {
	m := c.members[no]
	if m == nil || m.isTangled() || m.disputed {
		return terms{}
	}
	delete(c.members, no)
	c.onOrder[m.order] = slices.DeleteFunc(c.onOrder[m.order], func(other *member) bool { return other == m })
	if len(c.onOrder[m.order]) == 0 {
		delete(c.onOrder, m.order)
	}
	return m.terms
}

// member returns the payout that an event names, and remembers it from now on.
func (b *book) member(c *Checker, s *step, no string) *member {
	if m := b.chains.members[no]; m != nil {
		m.changed = true
		return m
	}
	m := &member{no: no, changed: true}
	key := c.key(no)
	if was, _ := b.settled.get(key); was.requestedAt != 0 {
		m.state, m.order, m.terms, m.agreed = domain.Paid, was.order, was.terms, true
		was.terms = terms{} // the member has them now, and may come back or join a chain
		b.settled.put(key, was)
	} else if !b.chains.forgot && !b.settled.forgot {
		s.fail(I3, "payout %s was never requested", no)
	}
	b.chains.add(m)
	return m
}

func (c *chains) add(m *member) {
	if c.members == nil {
		c.members, c.onOrder = map[string]*member{}, map[uint64][]*member{}
	}
	c.members[m.no] = m
	if m.order != 0 {
		c.onOrder[m.order] = append(c.onOrder[m.order], m)
	}
}

// join makes next the newest payout of the chain of m.
func (m *member) join(next *member) {
	if m.chain == nil {
		m.chain = &chain{members: []*member{m}}
	}
	if next.chain == nil {
		next.chain = m.chain
		m.chain.members = append(m.chain.members, next)
	}
}

func destinationOf(c *Checker, t *domain.PayoutTerms) destination {
	if t.Claim == domain.ClaimAccount {
		return destination{}
	}
	payee := t.PaidTo()
	to := destination{payee: uint32(c.key(payee)), known: true, customer: payee == "" || t.Customer != nil && t.Customer.Is(payee)}
	if t.Account != nil {
		to.account = uint32(c.key(t.Account.ID))
	}
	return to
}

func (d destination) differs(other destination) bool {
	sameAccount := d.account != 0 && d.account == other.account
	bothCustomer := d.customer && other.customer
	return d.known && other.known && d.payee != other.payee && !sameAccount && !bothCustomer
}

// takeChain follows what becomes of each payout, before the book takes the event.
func (b *book) takeChain(c *Checker, s *step, body domain.Event) {
	of := func(no string) *member {
		m := b.chains.members[no]
		if m == nil {
			return &member{} // forgotten, or reported by the book
		}
		m.changed = true
		return m
	}
	switch v := body.(type) {
	case domain.ApprovalRequested:
		of(v.Payout).needsApproval = true
	case domain.PayoutApproved:
		of(v.Payout).needsApproval = false
		if p := b.open[v.Payout]; p != nil && p.phase == awaitingApproval { // entering a code accepts no risk
			m := of(v.Payout)
			m.accepted = append(m.accepted, v.Excess...)
			b.chains.liftClosings(v.Excess)
		}
	case domain.PayoutClaimed:
		if a := v.Account; a != nil {
			of(v.Payout).to = destination{payee: uint32(c.key(a.Pseudonym)), account: uint32(c.key(a.ID)), known: true}
		}
	case domain.PayoutSubmitted:
		m := of(v.Payout)
		m.checkSubmission(s)
		m.set(domain.Submitted, true)
		m.agreed, m.backfilled = true, domain.ImportedAfter(v, m.backfilled)
	case domain.TransferRejected:
		m := of(v.Payout)
		m.set(domain.Requested, false)
		m.to = destination{}
	case domain.PayoutPaid:
		m := of(v.Payout)
		m.set(domain.Paid, false)
		if v.Reference != "" || v.Payee != "" { // perhaps to the account of an earlier claim
			m.to = destination{}
		}
		if m.chain != nil {
			b.chains.justPaid = append(b.chains.justPaid, m)
		}
	case domain.PayoutFailed:
		m := of(v.Payout)
		m.set(domain.Failed, true)
		m.inDoubt = v.Provider != "" && v.Provider != domain.ProviderFailed && v.Provider != domain.ProviderNotFound && v.Provider != domain.ProviderRefused
	case domain.PayoutVoided:
		if v.State != "" {
			m := b.member(c, s.silent(), v.Payout)
			m.set(domain.Cancelled, v.StillUnpaid)
			m.agreed, m.missed, m.waived, m.wasWaived = v.StillUnpaid, false, false, false
		}
	case domain.PayoutReturned:
		b.member(c, s.silent(), v.Payout).set(domain.Returned, true)
	case domain.ReturnReversed:
		m := b.member(c, s.silent(), v.Payout)
		m.set(domain.Paid, false)
		if m.chain != nil {
			b.chains.justPaid = append(b.chains.justPaid, m)
		}
	case domain.PayoutExpired:
		m := of(v.Payout)
		m.set(domain.Expired, true)
		m.agreed = m.agreed || !m.needsApproval
	case domain.PayoutCancelled:
		of(v.Payout).set(domain.Cancelled, v.Automatic || v.StillUnpaid)
		of(v.Payout).agreed = of(v.Payout).agreed || v.Automatic
		of(v.Payout).checkDeclined(s)
	case domain.PayoutRejected:
		superseded := slices.ContainsFunc(domain.Each(v.Failures), excess{domain.RuleReplacementForbidden, anyLimit}.is)
		of(v.Payout).set(domain.Rejected, v.StillUnpaid || v.Failures != nil && !superseded)
		if v.Failures == nil {
			of(v.Payout).checkDeclined(s)
		} else {
			of(v.Payout).agreed = true
		}
	case domain.PayoutReplaced:
		m := b.member(c, s, v.Payout)
		m.join(b.member(c, s, v.By))
		m.unpaid = m.unpaid && m.atProvider()
	case domain.DisputeResolved:
		b.noteFollowUp(c, s, v.Payout, v.FollowUp)
		b.takeOutcome(c, v)
	case domain.DisputeOpened:
		if v.Refused == nil {
			b.member(c, s.silent(), v.Payout).disputed = true
		}
	case domain.DeliveryChanged:
		m := b.member(c, s.silent(), v.Payout)
		m.inDoubt = v.Delivery == domain.DeliveryUnconfirmed
		if v.Delivery != "" && !m.inDoubt {
			m.miss(true)
		}
	case domain.UnpaidClosed:
		if v.Arrived {
			b.takeArrival(c, s, v)
		} else {
			b.closeUnpaid(c, s, v)
		}
	case domain.BreakOpened:
		of(v.Payout).noteBreak(v)
	case domain.BreakClosed:
		if m := of(v.Payout); m.chain != nil {
			delete(m.chain.breaks, v.Break)
		}
	}
}

// noteFollowUp ignores an empty number.
func (b *book) noteFollowUp(c *Checker, s *step, disputed, followUp string) {
	if disputed != "" && followUp != "" {
		m := b.member(c, s.silent(), disputed)
		m.followUps = append(m.followUps, followUp)
		b.member(c, s.silent(), followUp).follows = true
	}
}

// takeOutcome notes whether a case leaves the customer without the payout's money.
func (b *book) takeOutcome(c *Checker, v domain.DisputeResolved) {
	m := b.chains.members[v.Payout]
	if m == nil {
		return
	}
	m.disputed, m.backfilled = false, m.backfilled && !v.StillUnpaid
	m.unpaid, m.waived = m.unpaid || v.StillUnpaid, m.waived && !v.StillUnpaid
	paid := m.state == domain.Paid || m.missed
	if !paid || v.Outcome != domain.DisputeUpheld {
		return
	}
	allBack := v.Recovered != nil && !b.mayHold(c, v.Payout, v.Recovered.Minor+1)
	mayBeMadeUp := m.followUps != nil || m.chain != nil
	if v.StillUnpaid || allBack || mayBeMadeUp || v.RepaidBy == "account_holder" {
		m.miss(m.unpaid)
	}
	m.waived = m.waived || allBack
}

// miss records that the money of a paid payout may not be with its customer. For its chain, it has come back.
func (m *member) miss(unpaid bool) {
	m.set(domain.Returned, unpaid)
	m.missed = true
}

// liftClosings takes what an approver has accepted.
func (c *chains) liftClosings(accepted []domain.Failure) {
	for _, f := range accepted {
		if closed := c.members[f.Earlier]; closed != nil && f.Name == "closed" {
			closed.wasWaived = false
		}
	}
}

// isTangled reports whether a payout may be left out of the limits: it did not reach its customer, or is not
// the only payout of its promise.
func (m *member) isTangled() bool {
	return m.missed || m.chain != nil || m.reachesBeyondChain()
}

// reachesBeyondChain reports whether the payout's promise may have payouts that are no replacements.
func (m *member) reachesBeyondChain() bool { return m.follows || m.followUps != nil || m.unlinked }

func (m *member) noteBreak(v domain.BreakOpened) {
	switch v.Kind {
	case domain.BreakStateDiffers:
		mayHavePaid := v.Outcome == outcomePending || v.Outcome == outcomePaid
		if mayHavePaid && (m.state == domain.Failed || m.state == domain.Returned) {
			m.inDoubt = true
		}
	case domain.BreakPaidTwice:
		if m.chain == nil {
			return
		}
		if m.chain.breaks == nil {
			m.chain.breaks = map[string][2]string{}
		}
		m.chain.breaks[v.Break] = [2]string{v.Payout, v.Other}
	}
}
