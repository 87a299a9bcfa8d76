package console

import (
	"github.com/amends-ledger/amends/api/types"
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
