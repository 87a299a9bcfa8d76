package orders

import (
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/text/pasted"
	"github.com/amends-ledger/amends/projections/records"
)

const (
	shortestEnding = 4  // as for stored orders
	maxUnstored    = 20 // more digits narrow them down
)

// unstoredEnding returns types.StoredOrders.Unstored. A whole number finds nothing further.
func (s *Handlers) unstoredEnding(ctx context.Context, c *route.Call, text string, fresh query.Fresh, found []types.StoredOrder) (unstored []string, err error) {
	ending := pasted.OrderNumber(text)
	isWhole := func(no string) bool { return strings.EqualFold(no, ending) }
	isStored := slices.ContainsFunc(found, func(o types.StoredOrder) bool { return isWhole(o.OrderNo) })
	if c.Merchant == "" || isStored || utf8.RuneCountInString(ending) < shortestEnding || !c.May("list-payouts") {
		return nil, nil
	}
	if err := s.Wait(ctx, fresh, records.Name); err != nil {
		return nil, err
	}
	numbers, err := records.OrdersEnding(ctx, s.Views, c.Merchant, ending, maxUnstored)
	if err != nil || slices.ContainsFunc(numbers, isWhole) {
		return nil, err
	}
	for _, no := range numbers {
		stored, err := s.Purchases.Orders.Order(ctx, c.Merchant, no)
		if err != nil {
			return nil, err
		}
		isPart := slices.ContainsFunc(found, func(o types.StoredOrder) bool { return slices.Contains(domain.Each(o.OtherNumbers), no) })
		if stored == nil && !isPart {
			unstored = append(unstored, no)
		}
	}
	return unstored, nil
}
