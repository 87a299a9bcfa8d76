package payout

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

// numberPayout gives a request the main number of its order. One that continues a payout of a part,
// by replacing it or following it up, gets that part's number: limits count the same under both.
func (s *preparation) numberPayout(ctx context.Context) error {
	merchant, t := s.Merchant, &s.Terms
	if t.Order == nil {
		return nil
	}
	t.OrderNo = t.Order.ID
	parts := domain.Each(t.Order.Parts)
	if len(parts) == 0 {
		return nil
	}
	named := slices.DeleteFunc([]string{t.Replaces, t.Earlier}, func(no string) bool { return no == "" })
	if purchase.IsRespelled(s.askedOrderNo, t.OrderNo) { // a follow-up settles a case only under its payout's number
		named = append(named, domain.Each(t.AdditionalTo)...)
	}
	candidates := slices.Clone(named)
	for _, no := range append([]string{t.OrderNo}, parts...) {
		err := s.Ledger.ViewOrder(ctx, merchant, no, func(m *domain.Merchant) {
			if o := m.Orders[no]; o != nil {
				for _, unpaid := range o.Unpaid {
					candidates = append(candidates, unpaid.Payout)
				}
			}
		})
		if err != nil {
			return err
		}
	}
	return s.Ledger.ViewPayouts(ctx, merchant, candidates, func(m *domain.Merchant) {
		for i, no := range candidates {
			p := m.Payouts[no]
			if p == nil {
				continue
			}
			reopens := p.Closing != "" && p.Reason == t.Reason
			repeats := p.Money == t.Money || reopens
			if i >= len(named) && !repeats {
				continue
			}
			if slices.Contains(parts, p.Order) {
				t.OrderNo, t.Order = p.Order, purchase.Under(p.Order, t.Order)
			}
			return
		}
	})
}
