package console

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// askAboutRest asks whether the request pays the rest of an underpaid payout, because the ledger counts only
// a request that names it. It needs p.Earlier.
func (p *payView) askAboutRest(v *visit) error {
	hasPurpose := p.Case != "" || p.Replaced != nil
	if hasPurpose || p.InPanel || isZero(p.Order.PaidOut) || !v.can("list-payout-events") {
		return nil
	}
	p.Rest = v.text("rest")
	filter := client.PayoutFilter{OrderNo: p.Order.OrderNo, WholePurchase: true, Statuses: []string{string(domain.Paid)}}
	page, err := v.merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: earlierAsked})
	if isPreparing(err) { // paying does not depend on it, and the debt stays in To do
		return nil
	}
	for _, paid := range page.Payouts {
		owed, err := v.isRestOwed(paid.PayoutNo)
		if err != nil {
			return err
		}
		if i := slices.Index(numbersOf(p.Earlier), paid.PayoutNo); i >= 0 {
			p.Earlier[i].OwesRest = owed
		} else if owed {
			p.Underpaid = new(v.earlierPayout(paid))
		}
	}
	return err
}

// isRestOwed reads the payout's events, because an agent cannot read its cases.
func (v *visit) isRestOwed(no string) (owed bool, err error) {
	err = v.eachEvent(no, func(event domain.Event) {
		switch e := event.(type) {
		case domain.DisputeResolved:
			owed = owed || e.RestOwed
		case domain.DisputeSettled:
			owed = false
		}
	})
	return owed, err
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
