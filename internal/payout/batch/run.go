// Package batch requests many payouts together, or tries them without recording anything. Rows succeed or
// fail independently. Call Runner.Run, and then Outcome.Describe for each accepted row.
package batch

import (
	"context"
	"errors"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
)

// ErrTypedOrder fails a row whose order an agent has typed: an approver cannot check many at once.
var ErrTypedOrder = errors.New("an agent cannot type an order in a batch")

// ErrDoubtful is the Err of a row that SkipDoubtful has left out.
var ErrDoubtful = errors.New("the row was skipped")

// Runner has what a batch reads and writes.
type Runner struct {
	*payout.Preparer
	Views *projections.DB
}

// Batch is the rows of one caller, with the steps that they share with that caller's single requests.
type Batch struct {
	Merchant, Key string
	Dry           bool
	SkipDoubtful  bool // a row with a Doubt is not decided
	Rows          []Row
	Buffer        []ledger.Request // optional memory for Outcome.Requests

	// Read and Prepare are called concurrently, and may be called twice for a row.
	Read         func(context.Context, *types.PayoutRequest) (payout.Request, error)
	Prepare      func(ctx context.Context, key string, asked payout.Request) ledger.Request
	AwaitRecords func() error // until the view of records is current
}

// Row is one request of a batch.
type Row struct {
	types.BatchRequest
	Err   error // why it never reaches the ledger; set by the caller or by Run
	Doubt Doubt // set by Run, in a dry run and with SkipDoubtful
}

// Run decides the rows in their order.
func (s Runner) Run(ctx context.Context, b *Batch) (_ *Outcome, err error) {
	out := &Outcome{Requests: s.prepare(ctx, b), dry: b.Dry}
	var costs map[string]purchase.Cost
	if b.Dry || b.SkipDoubtful {
		if costs, err = s.findDoubts(ctx, b, out.Requests); err != nil {
			return nil, err
		}
	}
	if b.SkipDoubtful {
		out.Requests = b.withoutDoubtful(out.Requests)
	}
	if !b.Dry {
		out.Results, out.Codes = s.Ledger.DoTogether(ctx, out.Requests)
		return out, nil
	}
	if out.Results, err = s.Ledger.CheckBatch(ctx, b.Merchant, out.Requests); err != nil {
		return nil, err
	}
	out.orders.costs = costs
	out.orders.unpaid, err = s.findUnpaid(ctx, b.Merchant)
	return out, err
}

func (b *Batch) withoutDoubtful(requests []ledger.Request) []ledger.Request {
	kept, next := 0, 0
	for i := range b.Rows {
		row := &b.Rows[i]
		if row.Err != nil {
			continue
		}
		if row.Doubt == (Doubt{}) {
			requests[kept] = requests[next]
			kept++
		} else {
			row.Err = ErrDoubtful
		}
		next++
	}
	clear(requests[kept:])
	return requests[:kept]
}

// RowKey is the key of a row that has none of its own.
func RowKey(batch string, row int) string { return batch + "/" + strconv.Itoa(row) }
