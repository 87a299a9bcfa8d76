package domain

// PayoutLimit is a row of the table of checks before an amount and a reason are chosen. It holds if
// the smallest amount would pass.
type PayoutLimit struct {
	Check
	Approvable bool // an approval can override it
}

// PayoutLimits evaluates the rules of a request on what is known before it is filled in: the merchant,
// the actor, and the order and customer in terms. With nil terms, it evaluates only the rules about
// the merchant's service. policy is as for Decide.
func PayoutLimits(m *Merchant, terms *PayoutTerms, meta Meta, policy *PolicyPublished) (limits []PayoutLimit) {
	if !m.Registered {
		return []PayoutLimit{{Check: Check{Failure: Failure{Rule: RuleMerchantMissing}}}}
	}
	r := m.tabulatedRequest(terms, meta, policy)
	defer r.done()
	if r.step = atRequest; terms != nil {
		r.terms.Money = Money{1, m.Profile.Currency}
		if least := r.policy.AmountMin; least != nil {
			r.terms.Money.Minor = max(1, least.Minor)
		}
	}
	for i := range payoutRules {
		row := &payoutRules[i]
		ofService := row.steps&atOpening != 0 || row.name == RuleAgreementRequired || row.name == RuleServiceNotOpen
		needsInput := row.name == RuleReasonNotAllowed || row.name == RuleDuplicateSuspected
		if row.steps&atRequest == 0 || needsInput || terms == nil && !ofService {
			continue
		}
		r.table, r.failures = r.table[:0], nil
		row.check(r)
		r.tabulate(row, r.failures != nil)
		for _, c := range r.table {
			limits = append(limits, PayoutLimit{c, r.overridable(row)})
		}
	}
	return limits
}
