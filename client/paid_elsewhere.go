package client

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// RecordPaidElsewhere records a compensation that the ledger did not pay, once for each external number.
func (m Merchant) RecordPaidElsewhere(ctx context.Context, orderNo string, paid types.PaidElsewhereRequest, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.order("record paid elsewhere", http.MethodPost, orderNo, opts, fixed("/paid-elsewhere")).json(paid))
}

// WithdrawPaidElsewhere takes a record back. Order lists the records with their numbers.
func (m Merchant) WithdrawPaidElsewhere(ctx context.Context, orderNo, number string, opts ...Option) (Answer[types.Changed], error) {
	c := m.order("withdraw paid elsewhere", http.MethodPost, orderNo, opts, fixed("/paid-elsewhere:withdraw"))
	return give[types.Changed](ctx, m.c, c.json(types.PaidElsewhereWithdrawal{Number: number}))
}

// BatchPaidElsewhere records or withdraws up to 500 compensations. Each row has its own result.
func (m Merchant) BatchPaidElsewhere(ctx context.Context, batch types.PaidElsewhereBatch, opts ...Option) (types.PaidElsewhereResults, error) {
	return ask[types.PaidElsewhereResults](ctx, m.c, m.call("batch paid elsewhere", http.MethodPost, opts, fixed("/paid-elsewhere:batch")).json(batch))
}

// CheckPaidElsewhere is the dry run of BatchPaidElsewhere.
func (m Merchant) CheckPaidElsewhere(ctx context.Context, batch types.PaidElsewhereBatch, opts ...Option) (types.PaidElsewhereResults, error) {
	return m.BatchPaidElsewhere(ctx, batch, append(opts[:len(opts):len(opts)], func(c *call) { c.set("dry_run", "true") })...)
}
