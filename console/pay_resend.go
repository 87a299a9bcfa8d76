package console

import (
	"errors"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// resendLimits count a payout that did not arrive until its case is upheld. Their usual advice, to request
// what is left, would underpay the customer.
var resendLimits = []domain.Rule{
	domain.RuleOrderAmountExceeded, domain.RuleOrderCountExceeded, domain.RuleOrderWindowClosed,
	domain.RuleCustomerLimitExceeded,
}

func limitsResend(f types.Failure) bool { return slices.Contains(resendLimits, domain.Rule(f.Rule)) }

// findResent notes the paid payout that the form sends again, if any. It needs p.Room.
func (p *payView) findResent(v *visit) error {
	was := p.Replaced
	if was == nil && p.Case != "" && !p.InPanel {
		disputed, err := p.payoutOfOrder(v, domain.PayoutOfDispute(p.Case))
		if _, unrelated := errors.AsType[*mistake](err); err != nil && !unrelated {
			return err
		}
		was = disputed
	}
	if was == nil || was.Status != string(domain.Paid) || was.Misdirected {
		return nil
	}
	if p.Because != domain.BecauseNotReceived && !isDisputed(was) {
		return nil
	}
	p.resent = was
	p.hideShortRange()
	if p.Room.usedUp {
		p.Room.Obstacle = v.problem(p.wayToResend(v))
	}
	return nil
}

// fallsShort reports whether the largest possible amount is less than the resent payout. nil is no amount.
func (p *payView) fallsShort(most *types.Money) bool {
	if p.resent == nil {
		return false
	}
	return most == nil || lessThan(*most, p.resent.Money, domain.Currency(most.Currency))
}

func (p *payView) hideShortRange() {
	if p.fallsShort(p.Room.Most) {
		p.Room.Most, p.Room.Freely = nil, nil
	}
}

// explainResend replaces a refusal by one of resendLimits, and returns any other error as it is.
func (p *payView) explainResend(v *visit, err error) error {
	refused, ok := errors.AsType[*types.Problem](err)
	if !ok || refused.Deciding >= len(refused.Failures) {
		return err
	}
	if limitsResend(refused.Failures[refused.Deciding]) && p.fallsShort(refused.Largest) {
		return p.wayToResend(v)
	}
	return err
}

func (p *payView) wayToResend(v *visit) error {
	money, _ := showMoney(p.resent.Money) // the API wrote it
	var try []step
	if !isDisputed(p.resent) {
		try = append(try, step{Text: v.say("pay.resend.report") + " "})
	}
	try = append(try, step{Text: v.say("pay.resend.uphold", "money", money)})
	if href := v.earlierPayout(*p.resent).Href; href != "" {
		try = append(try, step{v.say("advice.link", "page", p.resent.PayoutNo), href})
	}
	return &mistake{text: v.say("pay.resend.counts", "money", money), try: try}
}
