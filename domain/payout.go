package domain

import (
	"fmt"
	"time"
)

// reserve takes what a new payout needs: of the wallet, of the account's quota
// and the day's limits, of its order's and its customer's room. facts are the order's,
// or nil. It returns the payout's order, or nil.
func (m *Merchant) reserve(p *Payout, facts *OrderFacts) (o *Order) {
	m.addPayout(p)
	m.OpenPayouts++
	m.Counts.Requested++
	minor := p.Money.Minor
	m.Wallet.reserve(minor)
	a := m.spender(p.By)
	for _, c := range m.counters(p, a) {
		c.add(c.period, minor)
	}
	if p.Exempt {
		a.ExemptDay.add(p.Day, minor)
	}
	if p.Order != "" {
		o = m.order(p.Order)
		o.add(p)
		o.state(facts)
	}
	for _, key := range p.windows() {
		if key != "" {
			m.customer(key).add(p, key)
		}
	}
	return o
}

// release gives back what reserve took when p ends without money going out. What
// was used of a day or month that is over stays used.
func (m *Merchant) release(p *Payout, state PayoutState, at time.Time) {
	minor := p.Money.Minor
	m.Wallet.release(minor)
	a := m.spender(p.By)
	for _, c := range m.counters(p, a) {
		c.giveBack(c.period, minor)
	}
	if p.Order != "" {
		o := m.findOrder(p.Order)
		o.remove(p)
		o.Declined = o.Declined || state == Rejected || state == Cancelled && a.Automated()
	}
	for _, key := range p.windows() {
		if key != "" {
			m.findCustomer(key).remove(p)
		}
	}
	m.suspendReview(p)
	m.close(p, state, at)
}

// reopen takes again what release gave back, since the money went out after all;
// close follows. A day or month that is over is not counted anew.
func (m *Merchant) reopen(p *Payout) {
	minor := p.Money.Minor
	m.OpenPayouts++
	m.resumeReview(p)
	m.Counts.add(p.State, -1)
	m.Wallet.reserve(minor)
	for _, c := range m.counters(p, m.spender(p.By)) {
		c.takeAgain(c.period, minor)
	}
	if p.Order != "" {
		m.findOrder(p.Order).add(p)
		m.findOrder(p.Order).Undecided++
	}
	for _, key := range p.windows() {
		if key != "" {
			m.findCustomer(key).addAgain(p, key)
		}
	}
}

// close ends a payout's life as an open one.
func (m *Merchant) close(p *Payout, state PayoutState, at time.Time) {
	p.State, p.ChangedAt, p.ClosedAt, p.HeldBack = state, at, at, false
	p.Asked, p.Confirming, p.Basis, p.Attempts = "", false, nil, nil
	p.ConfirmBy, p.Reminded = time.Time{}, ""
	m.setDeadline(p, time.Time{})
	m.OpenPayouts--
	m.Counts.closed(state)
	m.idle(ColdPayout, p.No, &p.resident)
	if p.Order != "" {
		o := m.findOrder(p.Order)
		if o.Open--; o.Open == 0 {
			m.idle(ColdOrder, p.Order, &o.resident)
		}
	}
	for _, key := range p.windows() {
		if key == "" {
			continue
		}
		c := m.findCustomer(key)
		if c.Open--; c.Open == 0 {
			m.idle(ColdCustomer, key, &c.resident)
		}
	}
}

// IsOpen tells whether the payout still holds money.
func (p *Payout) IsOpen() bool { return p.State.isOpen() }

func (s PayoutState) isOpen() bool {
	switch s {
	case Requested, AwaitingSMS, AwaitingApproval, Authorized, Submitted, Unknown:
		return true
	}
	return false
}

// change moves an open payout to another open state.
func (p *Payout) change(state PayoutState, at time.Time) {
	p.State, p.ChangedAt = state, at
}

// payout is the payout that a command names, or why the command is refused.
func (m *Merchant) payout(no string) (*Payout, []Failure) {
	if !m.Registered {
		return nil, []Failure{{Rule: RuleMerchantMissing}}
	}
	if p := m.findPayout(no); p != nil {
		return p, nil
	}
	return nil, []Failure{{Rule: RulePayoutMissing, Name: no}}
}

// wrongState is why a command is refused that the payout's state forbids.
func (p *Payout) wrongState() Failure {
	if p.Voided {
		return Failure{Rule: RulePayoutStateForbidden, Name: stateVoided}
	}
	return Failure{Rule: RulePayoutStateForbidden, Name: string(p.State)}
}

// recalledOrder is an error if the ledger did not recall the order of a closed
// payout that the command is about to change (NeedsMore).
func (m *Merchant) recalledOrder(p *Payout) error {
	if p.Order != "" && m.findOrder(p.Order) == nil {
		return fmt.Errorf("order %s of payout %s was not recalled", p.Order, p.No)
	}
	return nil
}

// recalledBoth is recalledOrder for the payout's customer as well.
func (m *Merchant) recalledBoth(p *Payout) error {
	for _, key := range p.windows() {
		if key != "" && m.findCustomer(key) == nil {
			return fmt.Errorf("customer %s of payout %s was not recalled", key, p.No)
		}
	}
	return m.recalledOrder(p)
}

// actsFor tells whether the actor may act on the payout: its Confirmer or the owner.
func (m *Merchant) actsFor(a Actor, p *Payout) bool {
	account := m.account(a)
	return account != nil && (account == &m.Owner || account == m.confirmer(p))
}
