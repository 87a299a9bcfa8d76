package pay

import (
	"errors"
	"net/url"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/payout"
)

func limitsResend(f types.Failure) bool { return payout.CountsEarlier(domain.Rule(f.Rule)) }

// Reportable returns the payouts that cannot be sent again before a case is upheld, and have none yet.
func (p *payView) Reportable() []parts.EarlierPayout {
	return slices.DeleteFunc(slices.Clone(p.Earlier), func(e parts.EarlierPayout) bool { return !e.Offers(payout.Report) || e.IsDisputed() })
}

// report passes on that one of the order's payouts did not arrive.
func (p *payView) report(v *shell.Visit) (any, error) {
	was, err := p.payoutOfOrder(v, v.Text("payout"))
	if err != nil {
		return nil, err
	}
	complaint := types.DisputeOpen{Kind: domain.DisputeNotReceived, Why: v.Text("why")}
	if _, err := v.Merchant.Contest(v.Context(), was.PayoutNo, complaint, v.Key("dispute")); err != nil {
		return nil, err
	}
	return v.GoTo(shell.Root + "/pay?order=" + url.QueryEscape(p.OrderNo))
}

// findResent notes the paid payout that the form sends again, if any. It needs p.Room.
func (p *payView) findResent(v *shell.Visit) error {
	was := p.Replaced
	if was == nil && p.Case != "" && !p.InPanel {
		disputed, err := p.payoutOfOrder(v, domain.PayoutOfDispute(p.Case))
		if _, unrelated := errors.AsType[*shell.Mistake](err); err != nil && !unrelated {
			return err
		}
		was = disputed
	}
	if was == nil || was.Status != string(domain.Paid) || was.Misdirected {
		return nil
	}
	if p.Because != domain.BecauseNotReceived && !parts.IsDisputed(was) {
		return nil
	}
	p.resent = was
	p.hideShortRange()
	if p.Room.usedUp {
		p.Room.Obstacle = v.Problem(p.wayToResend(v))
	}
	return nil
}

// fallsShort reports whether the largest possible amount is less than the resent payout. nil is no amount.
func (p *payView) fallsShort(most *types.Money) bool {
	if p.resent == nil {
		return false
	}
	return most == nil || parts.LessThan(*most, p.resent.Money, domain.Currency(most.Currency))
}

func (p *payView) hideShortRange() {
	if p.fallsShort(p.Room.Most) {
		p.Room.Most, p.Room.Freely = nil, nil
	}
}

// explainResend replaces a refusal by a limit that counts the resent payout, and returns any other error as it is.
func (p *payView) explainResend(v *shell.Visit, err error) error {
	refused, ok := errors.AsType[*types.Problem](err)
	if !ok || refused.Deciding >= len(refused.Failures) {
		return err
	}
	if limitsResend(refused.Failures[refused.Deciding]) && p.fallsShort(refused.Largest) {
		return p.wayToResend(v)
	}
	return err
}

func (p *payView) wayToResend(v *shell.Visit) error {
	money, _ := display.ShowMoney(p.resent.Money) // the API wrote it
	var try []shell.Step
	if !parts.IsDisputed(p.resent) {
		try = append(try, shell.Step{Text: v.Say("pay.resend.report") + " "})
	}
	try = append(try, shell.Step{Text: v.Say("pay.resend.uphold", "money", money)})
	if href := parts.NewEarlierPayout(v, *p.resent).Href; href != "" {
		try = append(try, shell.Step{Text: v.Say("advice.link", "page", p.resent.PayoutNo), Href: href})
	}
	return &shell.Mistake{Text: v.Say("pay.resend.counts", "money", money), Try: try}
}
