package purchase

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections/exposure"
)

// Story is the exposure of an order and of its parts. untouched reports that none has a payout or a refund.
func (s *Registry) Story(ctx context.Context, merchant, orderNo string, facts *domain.OrderFacts) (all exposure.Story, untouched bool, err error) {
	all.Merchant, all.OrderNo, untouched = merchant, orderNo, true
	for _, no := range append([]string{orderNo}, partsOf(facts)...) {
		part, err := exposure.Show(ctx, s.Reader.Views, merchant, no)
		if errors.Is(err, exposure.ErrNotFound) {
			continue
		}
		if err != nil {
			return all, false, err
		}
		if no == orderNo {
			all.Paid, all.Stated = part.Paid, part.Stated
		}
		all.Currency, all.AsOf, untouched = part.Currency, part.AsOf, false
		all.Observed += part.Observed
		all.Compensated += part.Compensated
		all.Allowance += part.Allowance
		all.PayoutList = append(all.PayoutList, part.PayoutList...)
		all.Refunds = append(all.Refunds, part.Refunds...)
		all.Warnings = append(all.Warnings, part.Warnings...)
	}
	return all, untouched, nil
}

func partsOf(facts *domain.OrderFacts) []string {
	if facts == nil {
		return nil
	}
	return domain.Each(facts.Parts)
}
