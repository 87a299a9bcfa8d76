package console

import (
	"errors"
	"net/url"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/payout"
)

func limitsResend(f types.Failure) bool { return payout.CountsEarlier(domain.Rule(f.Rule)) }

// Reportable returns the payouts that cannot be sent again before a case is upheld, and have none yet.
func (p *payView) Reportable() []earlierPayout {
	return slices.DeleteFunc(slices.Clone(p.Earlier), func(e earlierPayout) bool { return !e.Offers(payout.Report) || e.IsDisputed() })
}

// report passes on that one of the order's payouts did not arrive.
func (p *payView) report(v *visit) (any, error) {
	was, err := p.payoutOfOrder(v, v.text("payout"))
	if err != nil {
		return nil, err
	}
	complaint := types.DisputeOpen{Kind: domain.DisputeNotReceived, Why: v.text("why")}
	if _, err := v.merchant.Contest(v.Context(), was.PayoutNo, complaint, v.key("dispute")); err != nil {
		return nil, err
	}
	return v.goTo(Root + "/pay?order=" + url.QueryEscape(p.OrderNo))
}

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

// explainResend replaces a refusal by a limit that counts the resent payout, and returns any other error as it is.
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
	if href := newEarlierPayout(v, *p.resent).Href; href != "" {
		try = append(try, step{v.say("advice.link", "page", p.resent.PayoutNo), href})
	}
	return &mistake{text: v.say("pay.resend.counts", "money", money), try: try}
}
