package replay

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// dependsOnChain reports whether a release without replacements would decide a request differently.
// o is its order, or nil.
func dependsOnChain(t *domain.PayoutTerms, o *domain.Order) bool {
	if t.Replaces != "" || t.NewAccount != "" || t.AdditionalTo != nil || t.InDoubt != nil {
		return true
	}
	return o != nil && slices.ContainsFunc(o.Payouts, func(p domain.OrderPayout) bool { return otherReasons(p) != nil })
}

// chainEvents are the steps that such a release cannot read.
var chainEvents = []string{domain.TypeName(domain.PayoutReplaced{}), domain.TypeName(domain.UnpaidClosed{}), domain.TypeName(domain.PayoutReminded{})}

func (s *Story) hasChainEvents() bool {
	return slices.ContainsFunc(s.Steps, func(e Step) bool { return slices.Contains(chainEvents, e.Type) }) ||
		slices.ContainsFunc(s.Breaks, func(b Break) bool { return b.Other != "" || b.Reopens != "" })
}

func (s *Story) hasStep(eventType string) bool {
	return slices.ContainsFunc(s.Steps, func(e Step) bool { return e.Type == eventType })
}

// isOfPromise reports whether a failure is about other payouts, which a release without promises would
// judge by rules of its own.
func isOfPromise(f domain.Failure) bool {
	switch f.Rule {
	case domain.RulePayeeDisputed, domain.RuleReplacementAtRisk, domain.RuleReplacementForbidden:
		return true
	}
	return f.Rule == domain.RuleCustomerMarked && f.Name != ""
}

// noteChain takes the latest closing by a person before the step, or nil.
func (c *Conclusion) noteChain(e domain.Event, step *Step, closing *Act) {
	switch e := e.(type) {
	case domain.PayoutRequested:
		c.Replaces = e.Replaces
	case domain.PayoutReplaced:
		c.ReplacedBy = e.By
		if e.State != domain.Submitted && e.State != domain.Unknown { // else its provider may still pay it
			c.Instead = e.By
		}
	case domain.UnpaidClosed:
		if e.Instead != "" && e.Instead == e.Payout { // it did arrive
			c.Instead = ""
			if e.Arrived {
				c.Closed = nil
			}
			return
		}
		c.Instead = e.Instead
		if e.Kept {
			c.Closed = closing
		} else if e.Instead == "" {
			c.Closed = new(step.act(e.Why))
		}
	case domain.PayoutPaid, domain.PayoutFailed, domain.PayoutReturned, domain.ReturnReversed, domain.TransferRejected:
		c.Instead, c.Closed = "", nil
	}
}

// withCopy returns the payouts of m, with p in the place of its record.
func withCopy(m *domain.Merchant, p *domain.Payout) map[string]*domain.Payout {
	all := map[string]*domain.Payout{}
	for _, k := range m.NeedsMore(domain.ApprovePayout{Payout: p.No}) {
		if other := m.Payouts[k.ID]; k.Kind == domain.ColdPayout && other != nil {
			all[k.ID] = other
		}
	}
	all[p.No] = p
	return all
}

// keepChain copies what the rules read of the payouts that a request replaces. It copies nothing of a
// payout of another order or customer: the rules treat that like one that does not exist.
func keepChain(alone, few *domain.Merchant, terms *domain.PayoutTerms, rename func(string) string) {
	last := few.Payouts[terms.Replaces]
	if last == nil || last.Order != orderOf(terms) {
		return
	}
	customer := last.Customer.Pseudonym
	another := terms.Customer != nil && customer != "" && !terms.Customer.Is(customer)
	if another && (terms.Order == nil || terms.Order.Customer == "" || !terms.Customer.Is(terms.Order.Customer)) {
		return
	}
	numbers := []string{last.No}
	if last.Chain != nil {
		numbers = last.Chain.Payouts
	}
	chain := &domain.Chain{}
	for _, no := range numbers {
		p := few.Payouts[no]
		kept := &domain.Payout{
			No: rename(no), State: p.State, Order: p.Order, Chain: chain,
			Money: domain.Money{Currency: p.Money.Currency}, // a record cannot be read without a currency
		}
		if no == numbers[0] { // for the order's window
			kept.RequestedAt = p.RequestedAt
		}
		if p == last {
			keepAccount(kept, p, rename)
		}
		chain.Payouts = append(chain.Payouts, kept.No)
		alone.Payouts[kept.No] = kept
	}
}

// keptInDoubt copies what the rules read of the payouts that a request's InDoubt names.
func keptInDoubt(o *domain.Order, terms *domain.PayoutTerms) (kept []domain.UnpaidPayout) {
	for _, u := range o.Unpaid {
		if slices.Contains(domain.Each(terms.InDoubt), u.Payout) {
			kept = append(kept, domain.UnpaidPayout{Payout: u.Payout, Reason: u.Reason, Amount: u.Amount, Allowance: u.Allowance})
		}
	}
	return kept
}

// keepAccount copies as much of a payout's account as shows whether the request names the same.
func keepAccount(kept, p *domain.Payout, rename func(string) string) {
	if p.Payee != "" {
		kept.Payee = rename(p.Payee)
	}
	if p.AccountID != "" {
		kept.AccountID = rename(p.AccountID)
	}
	if p.Claim != nil {
		kept.Claim = &domain.Claim{Kind: p.Claim.Kind, Rail: p.Claim.Rail}
	}
}

// otherReasons is what the duplicate check reads of the chain of an order's payout: the further reasons
// that it stands for. It is nil if there are none.
func otherReasons(p domain.OrderPayout) *domain.Chain {
	if p.Chain == nil {
		return nil
	}
	reasons := slices.DeleteFunc(slices.Clone(p.Chain.Reasons), func(reason string) bool { return reason == p.Reason })
	if len(reasons) == 0 {
		return nil
	}
	return &domain.Chain{Reasons: reasons}
}
