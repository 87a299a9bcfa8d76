package domain

import (
	"cmp"
	"slices"
)

// An account that a case calls somebody else's is paid only if an approver accepts that. This holds
// while the case is open and if it is upheld, for that customer on all orders, and for that order. Where an
// order names no customer, staff may spell the name in any way, so it holds for whomever they type.

// Names of a PAYEE_DISPUTED failure.
const (
	strangerDisputed = "open"
	strangerFound    = "upheld"
)

// Stranger says that a case calls a payout's account somebody else's.
type Stranger struct {
	Payout, Customer, Order string
	Finding                 string // open or upheld
	Revision                int64  // of that finding
}

func (s Stranger) failure() Failure {
	return Failure{Rule: RulePayeeDisputed, Name: s.Finding, Earlier: s.Payout}
}

// account identifies whom a payout pays. It is zero until a claim supplies the account.
type account struct {
	id        string // PayeeAccount.ID, if there is one
	pseudonym string
}

func (a account) key() string { return cmp.Or(a.id, a.pseudonym) }

func (p *Payout) account() account {
	if p.needsAccount() && !p.claimed() {
		return account{}
	}
	return account{p.AccountID, cmp.Or(p.Payee, p.Customer.Pseudonym)}
}

func (t *PayoutTerms) account() account {
	if t.Claim == ClaimAccount {
		return account{}
	}
	return account{t.Account.id(), t.PaidTo()}
}

// findsStranger reports whether the outcome says that the account is not the customer's. k may be nil.
func (e *DisputeResolved) findsStranger(k *Case) bool {
	wrongPayee := k.doubtsAccount() && e.RepaidBy != SideCustomer
	return e.Outcome == DisputeUpheld && (wrongPayee || e.RepaidBy == repaidByHolder)
}

// doubtsAccount reports whether an open case says so. k may be nil.
func (k *Case) doubtsAccount() bool { return k != nil && k.Kind == DisputeWrongPayee }

// noteStranger remembers a finding about a payout's account. Only an upheld one replaces an earlier one.
func (m *Merchant) noteStranger(p *Payout, finding string) {
	m.forgetStranger(p)
	key := p.account().key()
	known := slices.ContainsFunc(m.Strangers[key], func(s Stranger) bool { return s.Payout == p.No })
	if key == "" || known {
		return
	}
	if m.Strangers == nil {
		m.Strangers = map[string][]Stranger{}
	}
	m.Strangers[key] = append(slices.Clip(m.Strangers[key]), Stranger{p.No, p.Customer.Pseudonym, p.Order, finding, m.Rev})
}

// forgetStranger ends the doubt that an open case has cast on a payout's account.
func (m *Merchant) forgetStranger(p *Payout) { m.forgetStrangers(p, strangerDisputed) }

func (m *Merchant) forgetStrangers(p *Payout, findings ...string) {
	key := p.account().key()
	rest := slices.DeleteFunc(slices.Clone(m.Strangers[key]), func(s Stranger) bool {
		return s.Payout == p.No && slices.Contains(findings, s.Finding)
	})
	if len(rest) > 0 {
		m.Strangers[key] = rest
		return
	}
	delete(m.Strangers, key)
	if len(m.Strangers) == 0 {
		m.Strangers = nil // as a snapshot restores it
	}
}

// strangerAt returns the finding against paying an account for a customer or order, preferring an
// upheld one. Its Finding is "" if there is none. customer is nil if it could be anybody.
func (m *Merchant) strangerAt(to account, customer *Subject, orders ...string) (found Stranger) {
	for _, s := range slices.Concat(m.Strangers[to.id], m.Strangers[to.pseudonym]) {
		sameCustomer := s.Customer != "" && customer != nil && customer.knownAs(s.Customer)
		sameOrder := s.Order != "" && slices.Contains(orders, s.Order)
		concerns := customer == nil || sameCustomer || sameOrder
		if concerns && found.Finding != strangerFound {
			found = s
		}
	}
	return found
}

// strangerOf is strangerAt for a payout. One that has ended is judged by the name that it was paid under.
func (m *Merchant) strangerOf(p *Payout) Stranger {
	if m.Strangers == nil {
		return Stranger{}
	}
	customer := &p.Customer
	if p.Basis != nil && p.Basis.Order.Customer == "" {
		customer = nil
	}
	return m.strangerAt(p.account(), customer, append(m.findOrder(p.Order).linked(), p.Order)...)
}

// checkStranger requires an approval for an account that a case calls somebody else's (rule 4).
func checkStranger(r *request) {
	if r.replays(RulePayeeDisputed, false) || !r.appliesIf(r.m.Strangers != nil) {
		return
	}
	var customer *Subject
	if r.terms.Order != nil && r.terms.Order.Customer != "" {
		customer = new(r.terms.customerOrZero())
	}
	s := r.m.strangerAt(r.payee.account, customer, append(slices.Clone(r.terms.Order.parts()), r.orderNo)...)
	if r.appliesIf(s.Finding != "") {
		r.fail(s.failure())
	}
}

// goesToStranger reports whether a case was upheld against a payout's account after its request, and
// no approver has overruled that finding.
func (m *Merchant) goesToStranger(p *Payout) bool {
	s := m.strangerOf(p)
	return s.Finding == strangerFound && p.Began < s.Revision && !p.overrulesStranger() && !p.Backfilled
}

func (p *Payout) overrulesStranger() bool {
	return slices.ContainsFunc(Each(p.clearance().Granted), func(f Failure) bool {
		return f.Rule == RulePayeeDisputed && f.Name == strangerFound
	})
}

// payoutsOfCustomer returns the numbers of a customer's recent payouts, and of those on an order and
// its parts. A number may be there twice.
func (m *Merchant) payoutsOfCustomer(customer, orderNo string) []string {
	numbers := slices.Collect(m.linkedPurchase(orderNo).numbers())
	if c := m.findCustomer(customer); c != nil {
		for _, recent := range c.Recent {
			numbers = append(numbers, recent.Payout)
		}
	}
	return numbers
}
