package payout

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// Limits are what dry runs of a request say about its amount.
type Limits struct {
	Reason string
	Range
	Obstacles []domain.Failure     // why even the smallest amount is refused
	Checks    []domain.PayoutLimit // the table of checks, which names the limits behind Range
}

// Outlook says what a request can be before it is filled in.
type Outlook struct {
	Needs
	Limits
	Allowance *Limits // for the reason that has an allowance; nil if none can be paid
	Earlier   []Earlier
}

// Outlook returns the limits of a request on an order that has no amount yet. For whatever else the
// request leaves open, it assumes what a requester would enter: a customer and an account that were
// never paid, an ordinary reason, and that the payout comes on top of the order's others.
//
// An amount in the request only selects the earlier payouts.
func (p *Preparer) Outlook(ctx context.Context, r Request) (out Outlook, err error) {
	s, needs, err := p.draft(ctx, r)
	if err != nil {
		return out, err
	}
	err = s.try(ctx, func(t trial) {
		out = Outlook{Needs: needs}
		out.NeedsCustomer = (t.policy().CustomerRequired || t.terms.Order.Typed()) && t.terms.Customer == nil
		if out.NeedsCustomer {
			t.terms.Customer = &domain.Subject{Pseudonym: unnamed}
		}
		out.Limits = t.limitsFor(r.Terms.Reason)
		if reason := t.policy().AllowanceReason; reason != "" && allowsReason(t.policy(), reason) {
			out.Allowance = new(t.limitsFor(reason))
		}
		t.terms.Replaces, t.terms.Because = "", ""
		out.Earlier, _ = t.earlierPayouts(r.Terms.Money, nil)
	})
	return out, err
}

// RangeOf returns the other amounts that a complete request could have. It fails with the request's veto.
func (p *Preparer) RangeOf(ctx context.Context, r Request) (out Range, err error) {
	s := p.begin(r)
	if err := s.run(ctx, slices.Concat(partySteps, railSteps)); err != nil {
		return out, err
	}
	if err := p.Ledger.Route(ctx, r.Merchant, &s.Terms); err != nil {
		return out, err
	}
	err = s.try(ctx, func(t trial) { out = t.search(t.terms.Money.Minor) })
	return out, err
}

// try is Preparer.try for the request, with the limits of its rail.
func (s *preparation) try(ctx context.Context, use func(trial)) error {
	return s.Preparer.try(ctx, s.Merchant, s.Actor, s.Terms, func(t trial) {
		t.railRejects = s.railRejects
		use(t)
	})
}

// railRejects reports whether an amount is too large for the rail, which pays one unit to the account.
func (s *preparation) railRejects(money domain.Money) bool {
	asksRail := s.Router != nil && s.Terms.Payee != unnamed
	unit := oneUnit(money.Currency)
	return asksRail && money.Minor > unit.Minor && s.payment.checkRail(unit) == nil && s.payment.checkRail(money) != nil
}

// limitsFor returns the limits of a draft with a reason, or with an ordinary one for "".
func (t trial) limitsFor(reason string) Limits {
	t.terms.Reason = reason
	if reason == "" {
		t.terms.Reason = t.ordinaryReason()
		t.anyReason = t.terms.Replaces == ""
	}
	l := Limits{Reason: t.terms.Reason, Checks: domain.PayoutLimits(t.m, &t.terms, t.meta, t.latest)}
	for _, c := range l.Checks {
		if c.Rule == domain.RuleDuplicateSuspected && t.terms.Replaces == "" {
			t.confirm(c.Earlier)
		}
	}
	l.Range = t.search(t.least())
	if l.Maximum.Minor == 0 {
		l.Obstacles = t.obstacles()
	}
	l.Checks = append(l.Checks, t.reviewLimit(l.WithoutApproval)...)
	return l
}

// reviewLimit returns a row for payee_review_max, if that is why more than free needs an approval. The
// table of checks has none, because that rule's failure has no figures.
func (t trial) reviewLimit(free domain.Money) []domain.PayoutLimit {
	limit := t.policy().PayeeReviewMax
	if limit == nil || free.Minor == 0 {
		return nil
	}
	row := domain.Failure{Rule: domain.RulePayeeNotOnOrder, Name: string(domain.PayeeAdded)}
	if !slices.Contains(t.decide(free.Minor+1).failures, row) {
		return nil
	}
	used := domain.Money{Minor: limit.Minor - free.Minor, Currency: free.Currency}
	row.Name, row.Unit = "payee_review_max", string(free.Currency)
	row.Limit, row.Used, row.Asked = limit.Amount(), used.Amount(), free.Amount()
	return []domain.PayoutLimit{{Check: domain.Check{Failure: row, Holds: true}, Approvable: true}}
}

// ordinaryReason returns a reason that can be paid and has no allowance, if there is one. A
// replacement keeps its reason if it can.
func (t trial) ordinaryReason() string {
	policy := t.policy()
	reasons := slices.Concat(policy.ReasonsAllowed, []string{domain.ReasonOther, unnamed})
	if replaced := t.m.Payouts[cmp.Or(t.terms.Replaces, t.terms.Earlier)]; replaced != nil && replaced.Reason != "" {
		reasons = slices.Insert(reasons, 0, replaced.Reason)
	}
	for _, reason := range reasons {
		if reason != policy.AllowanceReason && allowsReason(policy, reason) {
			return reason
		}
	}
	return domain.ReasonOther // the dry run reports it
}

func allowsReason(p *domain.Policy, reason string) bool {
	listed := len(p.ReasonsAllowed) == 0 || slices.Contains(p.ReasonsAllowed, reason)
	return listed && !slices.Contains(p.ReasonsDenied, reason)
}
