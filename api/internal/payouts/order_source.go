package payouts

import (
	"cmp"
	"context"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/domain"
)

// prefetchOrders skips the rows that are decided already, so that each retry of a batch that was
// too large for its source gets further.
func (s *Handlers) prefetchOrders(ctx context.Context, c *route.Call, key string, rows []batchRow) context.Context {
	if !s.Preparer.Purchases.HasSource(c.Merchant) {
		return ctx
	}
	var orderNos []string
	for i := range rows {
		row := &rows[i]
		if row.problem != nil || row.OrderNo == "" {
			continue
		}
		before, err := s.Ledger.Lookup(ctx, domain.MerchantStream(c.Merchant), cmp.Or(row.Key, rowKey(key, i+1)))
		if err != nil || !before.Repeated {
			orderNos = append(orderNos, row.OrderNo)
		}
	}
	return s.Preparer.Purchases.Prefetch(ctx, c.Merchant, orderNos)
}
