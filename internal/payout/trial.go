package payout

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// Range is how large a request can be. Each figure was decided, and so was one minor
// unit more. It is 0 if there is no such amount.
type Range struct {
	WithoutApproval, Maximum domain.Money
	// From is the amount from which the figures hold, or nil if they hold for the smallest too.
	From *domain.Money
}

// trial decides one request at many amounts. It knows no limit itself, so it cannot disagree with the rules.
type trial struct {
	m           *domain.Merchant
	meta        domain.Meta
	latest      *domain.PolicyPublished // nil: the adopted one
	terms       domain.PayoutTerms
	anyReason   bool // the reason only stands for one, so repeating it means nothing
	railRejects func(domain.Money) bool
}

// verdict is the outcome of a dry run. The zero value is that of an invalid request.
type verdict struct {
	accepted, needsApproval bool
	failures                []domain.Failure // whether they refuse the request or need an approval
	obstacles               []domain.Failure // of a refusal, without those that an approval would lift
}

func (t trial) policy() *domain.Policy {
	if t.latest == nil {
		return &t.m.Adopted.Policy
	}
	return &t.latest.Policy
}

func (t trial) least() int64 {
	if least := t.policy().AmountMin; least != nil {
		return max(1, least.Minor)
	}
	return 1
}

// search starts from the usual amount if that passes, and otherwise from the smallest.
func (t trial) search(usual int64) Range {
	starts := []int64{usual, t.least()}
	disputed := t.m.Payouts[t.terms.Earlier]
	if disputed != nil { // a smaller follow-up is counted beside that payout, and not in its place
		starts = slices.Insert(starts, 0, disputed.Money.Minor)
	}
	if replaced := t.m.Payouts[t.terms.Replaces]; replaced != nil { // less may leave an upheld rest unpaid
		starts = append(starts, replaced.Money.Minor)
	}
	ceiling := t.m.Wallet.Available
	if t.terms.Because != "" { // a correction releases the hold of the payout that it replaces
		ceiling += t.m.Wallet.Held
	}
	maximum := largest(starts, ceiling, func(minor int64) bool { return t.decide(minor).accepted })
	free := largest(starts, maximum, func(minor int64) bool {
		v := t.decide(minor)
		return v.accepted && !v.needsApproval
	})
	currency := t.terms.Money.Currency
	found := Range{WithoutApproval: domain.Money{Minor: free, Currency: currency}, Maximum: domain.Money{Minor: maximum, Currency: currency}}
	if disputed != nil && t.smallerFaresWorse(disputed.Money.Minor) {
		found.From = new(disputed.Money)
	}
	return found
}

// obstacles returns why no amount passes. That the smallest is too small explains nothing.
func (t trial) obstacles() []domain.Failure {
	found := t.decide(t.least()).obstacles
	if slices.ContainsFunc(found, isTooSmall) {
		return t.decide(t.m.Payouts[t.terms.Replaces].Money.Minor).obstacles
	}
	return found
}

// smallerFaresWorse reports whether one minor unit less than an amount is refused or needs an approval,
// although the amount itself does not.
func (t trial) smallerFaresWorse(minor int64) bool {
	whole := t.decide(minor)
	if !whole.accepted || minor <= t.least() {
		return false
	}
	smaller := t.decide(minor - 1)
	needsMore := smaller.needsApproval && !whole.needsApproval
	return !smaller.accepted || needsMore
}

// largest bisects between the first start that passes and a ceiling above which nothing does. It
// returns 0 if no start passes.
func largest(starts []int64, ceiling int64, passes func(int64) bool) int64 {
	i := slices.IndexFunc(starts, passes)
	if i < 0 {
		return 0
	}
	good, bad := starts[i], ceiling+1
	for bad-good > 1 {
		middle := good + (bad-good)/2
		if passes(middle) {
			good = middle
		} else {
			bad = middle
		}
	}
	return good
}

// decide is a dry run at an amount. If the ledger asks the requester for a confirmation, it gives that and
// decides again: such a question limits no amount.
func (t trial) decide(minor int64) verdict {
	t.terms.Money.Minor = minor
	if t.railRejects(t.terms.Money) {
		return verdict{}
	}
	for { // each round confirms something new, and the ledger limits additional_to
		v := t.decideOnce()
		confirmed := false
		for _, f := range v.failures {
			confirmed = t.answer(f, v) || confirmed
		}
		if !confirmed {
			return v
		}
	}
}

func (t trial) decideOnce() (v verdict) {
	events, _, err := domain.Decide(t.m, domain.RequestPayout{PayoutTerms: t.terms}, t.meta, t.latest)
	if err != nil { // the request itself reports what is invalid
		return v
	}
	for _, e := range events {
		switch e := e.(type) {
		case domain.PayoutRequested:
			v.accepted, v.needsApproval = true, e.Confirm == domain.ConfirmByApproval
			v.failures = domain.Each(e.Excess)
		case domain.ApprovalRequested:
			v.failures = e.Excess
		case domain.PayoutRefused:
			return refused(e.Failures, e.Remedy)
		case domain.CommandRefused:
			return refused(e.Failures, e.Remedy)
		}
	}
	return v
}

// refused is the verdict of a refusal. remedy may be nil.
func refused(failures []domain.Failure, remedy *domain.Remedy) verdict {
	v := verdict{failures: failures}
	for i, f := range failures {
		if remedy == nil || remedy.LiftedBy[i] != domain.LiftedByApprover {
			v.obstacles = append(v.obstacles, f)
		}
	}
	return v
}

// answer gives the confirmation that a failure asks for, and reports whether that changed the request.
// A suspected duplicate that goes to an approver asks the requester nothing.
func (t *trial) answer(f domain.Failure, v verdict) bool {
	asksRequester := slices.Contains(v.obstacles, f)
	repeatsStandIn := t.anyReason && f.Name == "order_and_reason"
	switch f.Rule {
	case domain.RuleDuplicateSuspected:
		if asksRequester || repeatsStandIn {
			return t.confirm(f.Earlier)
		}
	case domain.RuleReplacementAccount:
		if t.terms.NewAccount == "" && !t.isAutomated() {
			t.terms.NewAccount = domain.AccountConfirmed
			return true
		}
	}
	return false
}

// confirm says that the request comes on top of a payout, and reports whether that is new.
func (t *trial) confirm(payoutNo string) bool {
	named := domain.Each(t.terms.AdditionalTo)
	if payoutNo == "" || slices.Contains(named, payoutNo) || t.isAutomated() {
		return false
	}
	t.terms.AdditionalTo = domain.Several(append(slices.Clip(named), payoutNo))
	return true
}

// isAutomated reports whether the actor is a program, which may confirm nothing.
func (t trial) isAutomated() bool {
	return t.meta.Actor.Role == domain.RoleAgent && t.m.Agents[t.meta.Actor.ID].Automated()
}
