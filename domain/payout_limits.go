package domain

import "slices"

// PayoutLimit is a row of the table of checks before an amount and a reason are chosen. It holds if
// the smallest amount would pass.
type PayoutLimit struct {
	Check
	Approvable bool // an approval can override it
}

// PayoutLimits evaluates the rules of a request on what is known before it is filled in: the merchant,
// the actor, and the order and customer in terms. With nil terms, it evaluates only the rules about
// the merchant's service. policy is as for Decide.
//
// The last rows are DUPLICATE_SUSPECTED, one for each promise of the purchase that is not plainly paid. They
// hold, because the request can still name those payouts.
func PayoutLimits(m *Merchant, terms *PayoutTerms, meta Meta, policy *PolicyPublished) (limits []PayoutLimit) {
	if !m.Registered {
		return []PayoutLimit{{Check: Check{Failure: Failure{Rule: RuleMerchantMissing}}}}
	}
	r := m.tabulatedRequest(m.asRequested(terms), meta, policy)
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
		needsInput := slices.Contains(rulesOfInput, row.name)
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
	if terms == nil {
		return limits
	}
	for _, p := range r.toBeNamed() {
		question := Failure{Rule: RuleDuplicateSuspected, Name: unsettledName, Earlier: p.No}
		limits = append(limits, PayoutLimit{Check: Check{question, true}})
	}
	return limits
}

// toBeNamed returns a payout of each promise that the request should replace or come on top of.
func (r *request) toBeNamed() (all []*Payout) {
	if owed := r.m.owedBeside(r.terms, r.at); owed != nil {
		return []*Payout{owed}
	}
	if r.m.followedCase(r.terms) != nil { // a follow-up has said what it is for
		return nil
	}
	for _, promise := range r.unsettled() {
		all = append(all, promise.representative())
	}
	return all
}

// rulesOfInput depend on what the requester has yet to choose.
var rulesOfInput = []Rule{RuleReasonNotAllowed, RuleDuplicateSuspected, RuleReplacementForbidden, RuleReplacementAccount}

// asRequested adds what the ledger adds to a request. A follow-up gets the amount of the disputed payout, so
// that it joins that promise, which the limits count once. t may be nil.
func (m *Merchant) asRequested(t *PayoutTerms) *PayoutTerms {
	if t == nil {
		return nil
	}
	usual := *t
	if disputed, _ := m.followed(t); disputed != nil {
		usual.Money = disputed.Money
	}
	usual.Upheld, usual.UpheldBy = m.upheldFor(&usual, 1)
	usual.InDoubt = m.inDoubtBeside(&usual)
	return &usual
}
