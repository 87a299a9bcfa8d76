package domain

import (
	"cmp"
	"slices"
)

// Who can let a request pass a rule that it fails.
const (
	LiftedByApprover  = "approver"  // by approving the payout, so the rule alone refuses nothing
	LiftedByRequester = "requester" // by completing or correcting the request
	LiftedByOwner     = "owner"
	LiftedByPlatform  = "platform" // by changing the policy, the merchant or the order
	LiftedByNobody    = "nobody"
)

// Remedy is what can be done about a refusal. It is stored, so that a retry gets the same response.
type Remedy struct {
	// LiftedBy has one entry for each failure: approver, requester, owner, platform or nobody.
	LiftedBy []string `json:"lifted_by"`
	// Largest is the largest amount at which the request is not refused; it may need an approval.
	// It is absent unless a lower amount is all that the request needs, apart from confirmations.
	Largest *Money `json:"largest,omitempty"`
}

// lifters name who can lift a payout rule where no approval does.
var lifters = map[Rule]string{
	RuleMerchantMissing:       LiftedByPlatform,
	RuleMerchantNotEligible:   LiftedByPlatform,
	RuleRolloutNotInvited:     LiftedByPlatform,
	RuleSelfAfterSalesOff:     LiftedByPlatform,
	RuleWalletNotOpen:         LiftedByPlatform,
	RuleAgreementRequired:     LiftedByOwner,
	RuleServiceNotOpen:        LiftedByOwner,
	RulePermissionMissing:     LiftedByOwner,
	RuleCustomerMissing:       LiftedByRequester,
	RuleOrderMissing:          LiftedByPlatform,
	RuleOrderCustomerMismatch: LiftedByRequester,
	RuleReplacementForbidden:  LiftedByNobody,
	RuleReplacementAccount:    LiftedByRequester,
	RulePayeeNotOnOrder:       LiftedByPlatform,
	RuleOrderStateForbidden:   LiftedByPlatform,
	RuleOrderStateUnknown:     LiftedByPlatform,
	RuleReasonNotAllowed:      LiftedByPlatform,
	RuleOrderWindowClosed:     LiftedByPlatform,
	RuleAmountBelowMin:        LiftedByPlatform,
	RuleAmountAboveMax:        LiftedByPlatform,
	RuleOrderCountExceeded:    LiftedByPlatform,
	RuleOrderAmountExceeded:   LiftedByPlatform,
	RuleDuplicateSuspected:    LiftedByRequester,
	RuleQuotaMissing:          LiftedByOwner,
	RuleQuotaDisabled:         LiftedByOwner,
	RuleQuotaExceeded:         LiftedByOwner,
	RuleMerchantLimitExceeded: LiftedByPlatform,
	RuleCustomerLimitExceeded: LiftedByPlatform,
	RulePayeeLimitExceeded:    LiftedByPlatform,
	RuleInsufficientBalance:   LiftedByOwner,
	RuleArrearsOutstanding:    LiftedByOwner,
	RuleAutomationForbidden:   LiftedByNobody,
}

// liftedBy returns who can lift a failure of the request.
func (r *request) liftedBy(f Failure) string {
	switch {
	case f.Rule == RulePayeeNotOnOrder && f.Name == "account_changed":
		return LiftedByNobody
	case f.Rule == RuleOrderAmountExceeded && f.Name == allowanceKey:
		return LiftedByPlatform
	case f.Rule == RuleServiceNotOpen && f.Name == "suspended_by_platform":
		return LiftedByPlatform
	case f.Rule == RuleDuplicateSuspected && r.account.Automated() && f.Name != "paid_meanwhile":
		return LiftedByNobody // a program cannot confirm a repetition
	case f.Rule == RuleDuplicateSuspected && f.Name == "paid_meanwhile":
		return LiftedByApprover
	}
	// The other rows for approvers come last, and a refusal skips them.
	i := slices.IndexFunc(payoutRules[:], func(row rule) bool { return row.name == f.Rule && row.override != byNobody })
	if i >= 0 && r.overridable(&payoutRules[i]) {
		return LiftedByApprover
	}
	return lifters[f.Rule]
}

func (r *request) remedy(failures []Failure) *Remedy {
	remedy := &Remedy{LiftedBy: make([]string, len(failures))}
	for i, f := range failures {
		remedy.LiftedBy[i] = r.liftedBy(f)
	}
	return remedy
}

// left returns how much a limit on the amount still allows. ok is false for any other failure.
func (f Failure) left() (minor int64, ok bool) {
	asked, err := ParseMoney(f.Asked, Currency(f.Unit))
	if err != nil || f.Limit == "" || f.Rule == RuleAmountBelowMin {
		return 0, false
	}
	return asked.Minor - f.overrun(), true
}

// needsConfirmation reports whether the requester lifts a failure by confirming the request as it is.
func (r *Refusal) needsConfirmation(i int) bool {
	rule := r.Failures[i].Rule
	return r.Remedy.LiftedBy[i] == LiftedByRequester && (rule == RuleDuplicateSuspected || rule == RuleReplacementAccount)
}

// Deciding returns the index of the failure that a refusal is due to. Of those that no approval
// lifts, it is the first that fails at any amount, or else the tightest limit on the amount. A
// missing confirmation decides only if nothing else does, because giving it would not help.
func (r *Refusal) Deciding() int {
	if r.Remedy == nil || len(r.Remedy.LiftedBy) != len(r.Failures) {
		return 0
	}
	deciding, least := -1, int64(MaxMinor)
	for i, f := range r.Failures {
		if r.Remedy.LiftedBy[i] == LiftedByApprover {
			continue
		}
		if r.needsConfirmation(i) {
			if deciding < 0 {
				deciding = i
			}
			continue
		}
		left, isAmount := f.left()
		if !isAmount {
			return i
		}
		if left < least {
			deciding, least = i, left
		}
	}
	return max(deciding, 0)
}

// addRemedy completes a refusal by the rules of payouts.
func (m *Merchant) addRemedy(events []Event, cmd Command, meta Meta) {
	if len(events) != 1 {
		return
	}
	switch e := events[0].(type) {
	case PayoutRefused:
		e.Remedy = m.remedyOfRequest(&e, cmd, meta)
		events[0] = e
	case CommandRefused:
		e.Remedy = cmp.Or(e.Remedy, m.remedyOfStep(&e, meta))
		events[0] = e
	}
}

func (m *Merchant) remedyOfRequest(e *PayoutRefused, cmd Command, meta Meta) *Remedy {
	r := m.request(&meta, &e.PayoutTerms)
	defer r.done()
	refusal := Refusal{Failures: e.Failures, Remedy: r.remedy(e.Failures)}
	left, isAmount := e.Failures[refusal.Deciding()].left()
	lower, isRequest := cmd.(RequestPayout)
	if !isAmount || !isRequest || left <= 0 {
		return refusal.Remedy
	}
	// Another amount can be too small, or repeat another payout, so it is decided in full.
	lower.Money.Minor = left
	events, err := lower.answer(m, meta, nil)
	if err != nil || len(events) == 0 {
		return refusal.Remedy
	}
	switch e := events[0].(type) {
	case PayoutRequested:
		refusal.Remedy.Largest = &e.Money
	case PayoutRefused:
		rest := Refusal{Failures: e.Failures, Remedy: r.remedy(e.Failures)}
		if rest.needsConfirmation(rest.Deciding()) {
			refusal.Remedy.Largest = &e.Money
		}
	}
	return refusal.Remedy
}

// remedyOfStep is nil unless a waiting payout fails several rules at its code or approval.
func (m *Merchant) remedyOfStep(e *CommandRefused, meta Meta) *Remedy {
	p := m.findPayout(e.Payout)
	ofCommand := func(f Failure) bool { return lifters[f.Rule] == "" }
	if p == nil || len(e.Failures) < 2 || slices.ContainsFunc(e.Failures, ofCommand) {
		return nil
	}
	meta.Actor = p.By
	r := m.request(&meta, &PayoutTerms{})
	defer r.done()
	return r.remedy(e.Failures)
}
