package audit

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// askAutomated checks what only automated agents are denied. The request is already counted.
func (b *book) askAutomated(s *step, p *payout, a *account, v *domain.PayoutRequested) {
	if a.approver == "" {
		if v.Entry == domain.EntryAutomated {
			s.fail(I4, "payout %s is marked as automated, but a person requested it", v.Payout)
		}
		return
	}
	isLimit := func(x excess) bool {
		return x.rule != domain.RulePayeeNotOnOrder && x.rule != domain.RuleCustomerMarked && x.name != "approval_percent"
	}
	o, _ := b.orders.get(p.order)
	var why string
	switch {
	case v.Entry != domain.EntryAutomated:
		why = "is not marked as automated"
	case v.Order == nil:
		why = "has no order"
	case v.Payee != "" || v.NewAccount == domain.AccountConfirmed || v.Customer != nil && !v.Customer.Is(v.Order.Customer):
		why = "names an account"
	case v.Earlier != "" || v.AdditionalTo != nil:
		why = "overrides the duplicate check"
	case slices.ContainsFunc(p.over, isLimit):
		why = "exceeds a limit"
	case !p.exempt && (v.Confirm != domain.ConfirmByApproval || p.codeFirst || p.cover != ""):
		why = "does not wait for a person"
	case p.exempt && !b.unsure && (o.minor > b.exemption || above(o.minor, b.policy.SMSExemptMax)):
		why = "takes its order past the SMS exemption"
	default:
		return
	}
	s.fail(I4, "payout %s of automated agent %s %s", v.Payout, p.account, why)
}

// challengeAutomated checks that the code for an automated agent's payout follows an approval, and
// goes to the agent's approver or to the owner.
func (b *book) challengeAutomated(s *step, p *payout, v domain.SMSChallengeIssued) {
	switch approver := b.account(p.account).approver; {
	case approver == "":
	case !p.approved:
		s.fail(I5, "payout %s of automated agent %s is issued a code before its approval", v.Payout, p.account)
	case v.Phone != b.account("").phone && (approver == b.owner || v.Phone != b.account(approver).phone):
		s.fail(I5, "the code for payout %s of automated agent %s goes to neither its approver nor the owner", v.Payout, p.account)
	}
}
