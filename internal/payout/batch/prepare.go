package batch

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/ledger"
)

// atOnce is how many rows are prepared concurrently, so that they share their statements to a database and their syncs.
const atOnce = 50

// prepare returns the requests of the rows that have no Err. Each has seen what the rows above it stored, and nothing of
// those below. Most store nothing, so rows are prepared concurrently up to the first that does.
func (s Runner) prepare(ctx context.Context, b *Batch) []ledger.Request {
	ctx = s.prefetchOrders(ctx, b.Merchant, b.Key, b.Rows)
	customers := s.IssueCustomers(ctx, b.Merchant, customerNames(b.Rows))
	requests := slices.Grow(b.Buffer[:0], len(b.Rows))[:len(b.Rows)]
	var next atomic.Int64
	var stopped atomic.Bool
	var workers sync.WaitGroup
	for range min(atOnce, len(b.Rows)) {
		workers.Go(func() {
			for !stopped.Load() {
				i := int(next.Add(1)) - 1
				if i >= len(b.Rows) {
					return
				}
				requests[i] = b.tryRow(ctx, i, customers)
				if errors.Is(requests[i].Veto, payout.ErrOutOfTurn) {
					stopped.Store(true)
				}
			}
		})
	}
	workers.Wait()
	kept, inTurn := 0, false
	for i := range b.Rows {
		inTurn = inTurn || errors.Is(requests[i].Veto, payout.ErrOutOfTurn)
		if inTurn {
			requests[i] = b.prepareRow(ctx, i, customers, false)
		}
		if b.Rows[i].Err == nil {
			requests[kept] = requests[i]
			kept++
		}
	}
	clear(requests[kept:])
	return requests[:kept]
}

// tryRow leaves a row that panics for its turn, where that ends the request instead of the process.
func (b *Batch) tryRow(ctx context.Context, i int, customers payout.Customers) (r ledger.Request) {
	defer func() {
		if recover() != nil {
			r = ledger.Request{Veto: payout.ErrOutOfTurn}
		}
	}()
	return b.prepareRow(ctx, i, customers, true)
}

// prepareRow sets the row's Err if it cannot become a request.
func (b *Batch) prepareRow(ctx context.Context, i int, customers payout.Customers, tentative bool) ledger.Request {
	row := &b.Rows[i]
	if row.Err != nil {
		return ledger.Request{}
	}
	asked, err := b.Read(ctx, &row.PayoutRequest)
	if asked.Order != nil && asked.Order.Typed {
		err = ErrTypedOrder
	}
	if err != nil {
		row.Err = err
		return ledger.Request{}
	}
	if row.Key == "" {
		row.Key = RowKey(b.Key, i+1)
	}
	asked.Customers, asked.Tentative = customers, tentative
	return b.Prepare(ctx, row.Key, asked)
}

// prefetchOrders skips the rows that are decided already, so that each retry of a batch that was
// too large for its source gets further.
func (s Runner) prefetchOrders(ctx context.Context, merchant, key string, rows []Row) context.Context {
	if !s.Purchases.HasSource(merchant) {
		return ctx
	}
	var orderNos []string
	for i := range rows {
		row := &rows[i]
		if row.Err != nil || row.OrderNo == "" {
			continue
		}
		before, err := s.Ledger.Lookup(ctx, domain.MerchantStream(merchant), cmp.Or(row.Key, RowKey(key, i+1)))
		if err != nil || !before.Repeated {
			orderNos = append(orderNos, row.OrderNo)
		}
	}
	return s.Purchases.Prefetch(ctx, merchant, orderNos)
}

// customerNames lists the customers that the readable rows name, in themselves or in their orders.
func customerNames(rows []Row) []string {
	names := make([]string, 0, 2*len(rows))
	for i := range rows {
		if row := &rows[i]; row.Err == nil {
			names = append(names, row.Customer)
			if row.Order != nil {
				names = append(names, row.Order.Customer)
			}
		}
	}
	return names
}
