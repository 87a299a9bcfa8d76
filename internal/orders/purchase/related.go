package purchase

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// purchasesByMerchant returns the stored purchases that have exactly this number. The merchant ""
// asks for every merchant's; in the result it has those that all share.
func (s *Registry) purchasesByMerchant(ctx context.Context, merchant, number string) (found map[string][]orders.Purchase, err error) {
	merchants := []string{merchant}
	if merchant == "" {
		merchants, err = s.Orders.MerchantsWith(ctx, number)
	}
	if err != nil {
		return nil, err
	}
	found = map[string][]orders.Purchase{}
	for _, m := range merchants {
		all, _, err := s.purchases(ctx, m, number)
		if err != nil {
			return nil, err
		}
		if hasOrder(all) {
			found[m] = all
		}
	}
	return found, nil
}

// PurchaseNumbers returns, by merchant, the numbers under which the purchases of a typed number can
// have payouts. It asks no order source.
func (s *Registry) PurchaseNumbers(ctx context.Context, merchant, text string) (map[string][]string, error) {
	spellings := pasted.OrderNumbers(text)
	if merchant != "" {
		stored, err := s.spelledOtherwise(ctx, merchant, pasted.OrderNumber(text))
		if err != nil {
			return nil, err
		}
		spellings = append(spellings, stored...)
	}
	numbers := map[string][]string{}
	for i := 0; i < len(spellings) && len(numbers) == 0; i++ {
		found, err := s.purchasesByMerchant(ctx, merchant, spellings[i])
		if err != nil {
			return nil, err
		}
		for m, all := range found {
			for _, p := range all {
				numbers[m] = slices.Concat(numbers[m], []string{p.ID}, p.Stored, p.Listed)
			}
		}
	}
	return numbers, nil
}

// AlsoFits returns the main numbers of the other purchases that a typed number finds.
func (s *Registry) AlsoFits(ctx context.Context, merchant, text, orderNo string) ([]string, error) {
	for _, number := range pasted.OrderNumbers(text) {
		all, _, err := s.purchases(ctx, merchant, number)
		if err != nil {
			return nil, err
		}
		if hasOrder(all) {
			return slices.DeleteFunc(mainNumbers(all), func(no string) bool { return no == orderNo }), nil
		}
	}
	return nil, nil
}
