package audit

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// collected is a payout to an account that its order does not name.
type collected struct {
	beneficiary uint64 // the key of its customer, else of its order; 0 for neither
	at          time.Time
}

func (p *payout) collected() collected { return collected{cmp.Or(p.customer, p.order), p.payeeAt} }

// askPayee checks a request against the policy's rules on accounts.
func (b *book) askPayee(c *Checker, s *step, p *payout, v *domain.PayoutRequested, over func(domain.Rule, string, bool)) {
	origin := v.PayeeOrigin()
	if !origin.NotOnOrder() {
		return
	}
	others := 0
	if v.Account != nil {
		also := ""
		if v.Customer != nil {
			also = v.Customer.Also
		}
		others = b.countPayee(c, p, v.Account.ID, also)
	}
	switch b.policy.PayeeNotOnOrder {
	case domain.PayeeForbid:
		s.fail(I4, "payout %s goes to an account that its order does not name, which the policy forbids", v.Payout)
	case domain.PayeeRequireApproval:
		over(domain.RulePayeeNotOnOrder, string(origin), p.account != "" && !b.reviewSuffices(p, v, others))
		if p.exempt && origin == domain.PayeeReplaced {
			s.fail(I5, "payout %s replaces the account of its order without an SMS code", v.Payout)
		}
	}
	limit := b.policy.PayeeCustomersMax
	over(domain.RulePayeeLimitExceeded, "payee_customers_max", limit > 0 && others >= limit)
}

// countPayee counts a payout for an account, and returns for how many other customers that has
// collected. also lists the customer's other pseudonyms.
func (b *book) countPayee(c *Checker, p *payout, account, also string) int {
	window := time.Duration(cmp.Or(b.policy.PayeeCustomersDays, domain.DefaultPayeeCustomersDays)) * day24
	b.payees.turn(p.payeeAt, window)
	p.payee = c.key(account)
	all, _ := b.payees.get(p.payee)
	all = slices.DeleteFunc(all, func(x collected) bool { return !x.at.After(p.payeeAt.Add(-window)) })
	others := map[uint64]bool{}
	for _, x := range all {
		others[x.beneficiary] = true
	}
	delete(others, p.collected().beneficiary)
	for pseudonym := range strings.FieldsSeq(also) {
		delete(others, c.key(pseudonym))
	}
	b.payees.put(p.payee, append(all, p.collected()))
	return len(others)
}

// unaskPayee undoes what askPayee counted.
func (b *book) unaskPayee(p *payout) {
	all, _ := b.payees.get(p.payee)
	if i := slices.Index(all, p.collected()); i >= 0 {
		b.payees.put(p.payee, slices.Delete(all, i, i+1))
	}
}

// reaskPayee undoes unaskPayee.
func (b *book) reaskPayee(p *payout) {
	if all, ok := b.payees.get(p.payee); ok {
		b.payees.put(p.payee, append(all, p.collected()))
	}
}
