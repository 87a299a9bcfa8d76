package pay

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// totalAfter is what the customer will have for the order after a follow-up or a payout toward a rest. It shows
// an amount that was meant as the total before it is paid. It is nil for any other payout.
func (p *payView) totalAfter(v *shell.Visit) *types.Money {
	paysMore := p.Case != "" || domain.IsPayoutNo(p.Rest)
	amount, err := parts.Money(v, p.Amount)
	if !paysMore || p.resent != nil || err != nil {
		return nil
	}
	return new(display.Minor(display.MinorOf(types.Sum(p.Order.PaidOut))+display.MinorOf(types.Sum(amount)), domain.Currency(amount.Currency)))
}

// askFirst shows the questions that the ledger has about a follow-up as its form opens.
func (p *payView) askFirst(v *shell.Visit) {
	q := p.newRequest("")
	q.Reason = p.Reason
	if p.Replaced != nil {
		q.Replaces = p.Replaced.PayoutNo
	}
	var err error
	if q.Money, err = parts.Money(v, p.Amount); err == nil {
		_, err = v.Merchant.CheckPayout(v.Context(), q)
	}
	p.askAbout(v, err)
	if err != nil && !client.IsRefusal(err) { // it cannot be checked before it has an amount or an account
		for _, record := range p.Records {
			p.addSuspect(v, record.Number)
		}
	}
}

// askInstead returns the refusal of a follow-up's dry run if it lacks an answer, and otherwise nil. A
// refused request would stay in the case's replay and evidence.
func (p *payView) askInstead(v *shell.Visit, refusal error) error {
	suspects := parts.FailuresOf(refusal, domain.RuleDuplicateSuspected)
	if p.Case == "" || suspects == nil || p.isSentAgain(v) {
		return nil
	}
	p.askAbout(v, refusal)
	return p.explainResend(v, refusal)
}

func (p *payView) isSentAgain(v *shell.Visit) bool {
	return slices.Contains(p.Order.Payouts, payoutOfForm(v))
}

// checkOvertaken ends a form for a follow-up or a rest if its order has had a payout since it was shown. Its
// amount was meant for what was owed then, and the question about a duplicate would offer to pay that twice.
func (p *payView) checkOvertaken(v *shell.Visit) error {
	if !v.PostForm.Has("seen") || p.isSentAgain(v) {
		return nil
	}
	seen := strings.Fields(v.Text("seen"))
	for _, no := range slices.Backward(p.Order.Payouts) {
		if slices.Contains(seen, no) {
			continue
		}
		newer := p.describe(v, no)
		try := []shell.Step{{Text: v.Say("pay.overtaken.try") + " "}}
		if newer.Href != "" {
			try = append(try, shell.Step{Text: v.Say("advice.link", "page", no), Href: newer.Href})
		}
		return &shell.Mistake{Text: v.Say("pay.overtaken", "payout", newer.Facts), Try: try}
	}
	return nil
}

// completeRest keeps the answer once the rest is paid, so that a form that is sent again makes the same request.
func (r *relation) completeRest(v *shell.Visit, q *types.PayoutRequest) error {
	if r.Underpaid != nil && r.Rest == "" {
		return v.WrongField("rest", "pay.unpaid.missing")
	}
	if domain.IsPayoutNo(r.Rest) {
		q.AdditionalTo = domain.Several(parts.WithThe(r.Rest, domain.Each(q.AdditionalTo)...))
	}
	return nil
}
