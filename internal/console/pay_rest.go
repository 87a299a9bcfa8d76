package console

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// totalAfter is what the customer will have for the order after a follow-up or a payout toward a rest. It shows
// an amount that was meant as the total before it is paid. It is nil for any other payout.
func (p *payView) totalAfter(v *visit) *types.Money {
	paysMore := p.Case != "" || domain.IsPayoutNo(p.Rest)
	amount, err := v.money(p.Amount)
	if !paysMore || p.resent != nil || err != nil {
		return nil
	}
	return new(minor(minorOf(types.Sum(p.Order.PaidOut))+minorOf(types.Sum(amount)), domain.Currency(amount.Currency)))
}

// askFirst shows the questions that the ledger has about a follow-up as its form opens.
func (p *payView) askFirst(v *visit) {
	q := types.PayoutRequest{OrderNo: p.OrderNo, Entry: p.Entry, Reason: p.Reason, Earlier: domain.PayoutOfDispute(p.Case)}
	if p.Replaced != nil {
		q.Replaces = p.Replaced.PayoutNo
	}
	var err error
	if q.Money, err = v.money(p.Amount); err == nil {
		_, err = v.merchant.CheckPayout(v.Context(), q)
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
func (p *payView) askInstead(v *visit, refusal error) error {
	suspects := failuresOf(refusal, domain.RuleDuplicateSuspected)
	isSentAgain := slices.Contains(p.Order.Payouts, v.payoutOfForm())
	if p.Case == "" || suspects == nil || isSentAgain {
		return nil
	}
	p.askAbout(v, refusal)
	return p.explainResend(v, refusal)
}

// completeRest keeps the answer once the rest is paid, so that a form that is sent again makes the same request.
func (r *relation) completeRest(v *visit, q *types.PayoutRequest) error {
	if r.Underpaid != nil && r.Rest == "" {
		return v.wrongField("rest", "pay.unpaid.missing")
	}
	if domain.IsPayoutNo(r.Rest) {
		q.AdditionalTo = domain.Several(withThe(r.Rest, domain.Each(q.AdditionalTo)...))
	}
	return nil
}
