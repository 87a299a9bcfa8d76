package importer

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// Store stores the orders for a merchant, or for all, in batches. It calls progress with the number
// stored after each batch but the last. After an error, the result counts the batches that were
// stored, and storing the same file again is safe.
func (r *Orders) Store(ctx context.Context, to client.Merchant, progress func(stored int)) (OrderResult, error) {
	return r.send(ctx, &batches{to: to, progress: progress})
}

// Preview is Store, rolled back: its result has the first orders as they would be stored. It uses up
// the refund rows, so Store must not follow.
func (r *Orders) Preview(ctx context.Context, to client.Merchant, progress func(checked int)) (OrderResult, error) {
	return r.send(ctx, &batches{to: to, dry: true, progress: progress})
}

func (r *Orders) send(ctx context.Context, b *batches) (OrderResult, error) {
	b.done = OrderResult{Unknown: []string{}, Unregistered: r.unregistered}
	err := r.requests(&b.done, func(o types.OrderPut) (err error) {
		if r.day != "" {
			o.Digest, err = r.digest(o)
		}
		if err != nil {
			return err
		}
		return b.add(ctx, o)
	})
	if err == nil {
		err = b.send(ctx)
	}
	err = b.finish(err)
	return b.done, err
}

// batchesAtOnce lets the server decode one batch and store its customers while it stores the
// orders of the other. No order is in two batches, so their sequence does not matter.
const batchesAtOnce = 2

// maxArticleBytes keeps a batch of orders with long lists of articles within the API's limit on a body.
const maxArticleBytes = 1 << 20

// batches sends orders while the next ones are read.
type batches struct {
	to       client.Merchant
	dry      bool
	done     OrderResult
	progress func(stored int)

	next         []types.OrderPut
	articleBytes int                // of next
	sent         []chan storedBatch // oldest first
	accepted     bool               // the first batch is stored
}

type storedBatch struct {
	types.OrdersStored
	err error
}

func (b *batches) add(ctx context.Context, o types.OrderPut) (err error) {
	if len(b.next) == ordersAtOnce || b.articleBytes > maxArticleBytes {
		b.articleBytes = 0
		err = b.send(ctx)
	}
	for _, name := range domain.Each(o.Articles) {
		b.articleBytes += len(name)
	}
	b.next = append(b.next, o)
	return err
}

// send starts the next batch. The first goes alone, so that a server which refuses it gets no other.
func (b *batches) send(ctx context.Context) error {
	if len(b.next) == 0 {
		return nil
	}
	if len(b.sent) == batchesAtOnce || len(b.sent) > 0 && !b.accepted {
		if err := b.receive(); err != nil {
			return err
		}
		b.accepted = true
		b.progress(b.done.Rows)
	}
	orders, result := b.next, make(chan storedBatch, 1)
	b.next, b.sent = make([]types.OrderPut, 0, len(orders)), append(b.sent, result)
	go func() {
		stored, err := b.put(ctx, orders)
		result <- storedBatch{stored, err}
	}()
	return nil
}

// finish waits for all batches, and returns the first error.
func (b *batches) finish(err error) error {
	for len(b.sent) > 0 {
		err = cmp.Or(err, b.receive())
		if err == nil && len(b.sent) > 0 {
			b.progress(b.done.Rows)
		}
	}
	return err
}

// receive waits for the oldest batch.
func (b *batches) receive() error {
	stored := <-b.sent[0]
	b.sent = b.sent[1:]
	b.done.add(stored.OrdersStored)
	return stored.err
}

// minRefundList is how many orders, each with a refund, are no longer a coincidence.
const minRefundList = 5

// requests calls send once for each order, and notes in done what the user should know of it.
func (r *Orders) requests(done *OrderResult, send func(types.OrderPut) error) error {
	missing := r.missingFacts()
	showsRefunds := r.in.RefundRows() || slices.ContainsFunc([]string{"refunded", "refund_items", "refund_state"}, r.in.Has)
	add := func(o fileOrder) error {
		defer delete(r.refunds, o.ID)
		if len(o.unread) > 0 && !o.guessed {
			done.Unreadable++
		}
		if o.isOpaque() {
			return send(r.blockRequest(o))
		}
		if !r.afterRefunds {
			o.restoreTotal()
		}
		if !r.afterRefunds && r.in.Together() == columns.Add {
			o.countRequests()
		}
		done.noteMissing(o, showsRefunds)
		o.State = o.refund.state(o.State, r.policies)
		done.note(o, r.policies)
		return send(r.request(o, missing))
	}
	apart := map[string]*fileOrder{}
	err := r.each(r.in.EachUntil, func(o fileOrder) error {
		if _, scattered := r.apart[o.ID]; !scattered {
			return add(o)
		}
		if first := apart[o.ID]; first != nil {
			r.joinRows(first, o)
		} else {
			apart[o.ID] = &o
		}
		return nil
	})
	if err != nil {
		return err
	}
	done.noteFindings(&r.findings)
	for _, no := range slices.Sorted(maps.Keys(apart)) {
		if err := add(*apart[no]); err != nil {
			return err
		}
	}
	done.RefundList = r.in.ListsRefunds() || r.Count >= minRefundList && done.withRefund == r.Count
	for _, order := range slices.Sorted(maps.Keys(r.refunds)) { // placed before the file's period
		if err := send(r.refundsRequest(order)); err != nil {
			return err
		}
	}
	return nil
}

// refundsRequest adds the order's refund rows, if any, and keeps all of its facts.
func (r *Orders) refundsRequest(order string) types.OrderPut {
	refunds := r.refunds[order]
	total := types.Money{Amount: "0", Currency: "CNY"} // any currency does for a total that is not stored
	if len(refunds) > 0 {
		total.Currency = refunds[0].Money.Currency
	}
	return types.OrderPut{
		OrderNo: order, OrderFacts: types.OrderFacts{Total: total},
		Merge: &types.OrderMerge{Keep: append([]string{"total", "currency", "refunded", "state"}, plainFacts...), Refunds: refunds},
	}
}

// blockRequest blocks an order until the file's amounts and state are given again. The row's revision keeps an outdated file from doing so, and
// its customer and date tell the order from another merchant's with the same number.
func (r *Orders) blockRequest(o fileOrder) types.OrderPut {
	put := r.refundsRequest(o.ID)
	put.Version, put.ChangedAt = o.Version, optionalTime(o.ChangedAt)
	put.Customer, put.PlacedAt = o.account, optionalTime(o.PlacedAt)
	put.Merge.Unreadable = []string{"total"}
	if !r.in.RefundRows() { // else the corrected row may be a refund, which gives nothing but its amount
		if r.in.Has("state") {
			put.Merge.Unreadable = append(put.Merge.Unreadable, "state")
		}
		if r.in.Has("refunded") || r.in.Has("refund_items") {
			put.Merge.Unreadable = append(put.Merge.Unreadable, "refunded")
		}
	}
	if !o.guessed { // a new order is added as blocked
		put.Merge.Keep = slices.DeleteFunc(put.Merge.Keep, func(fact string) bool { return fact == "total" })
	}
	return put
}

// plainFacts are the facts of an order that come from one column of the same name.
var plainFacts = []string{"customer", "payee", "placed_at", "completed_at", "version", "changed_at"}

// missingFacts are the plain facts that the file has no column for.
func (r *Orders) missingFacts() []string {
	return slices.DeleteFunc(slices.Clone(plainFacts), r.in.Has)
}

// request updates what the file says of an order, and keeps the rest.
func (r *Orders) request(o fileOrder, missing []string) types.OrderPut {
	merge := &types.OrderMerge{Keep: slices.Concat(missing, o.keep, o.unread), TotalAfterRefunds: r.afterRefunds, Refunds: r.refunds[o.ID]}
	merge.Unreadable = o.unread
	put := types.OrderPut{OrderNo: o.ID, Merge: merge, OrderFacts: types.OrderFacts{
		State: o.State, Customer: o.account, Payee: o.payee, Total: types.Money{Amount: o.Total.Amount(), Currency: string(o.Total.Currency)},
		PlacedAt: optionalTime(o.PlacedAt), CompletedAt: optionalTime(o.CompletedAt), Version: o.Version, ChangedAt: optionalTime(o.ChangedAt),
	}}
	put.CustomerNamespace = r.customerNamespace(&o)
	o.putArticles(&put.OrderFacts)
	put.OtherNumbers = r.statedNumbers("other_numbers", o.numbers.other, o.numbers.unreadOther, merge)
	put.TrackingNumbers = r.statedNumbers("tracking_numbers", o.numbers.tracking, o.numbers.unreadTracking, merge)
	// A refund in progress must not replace a stored state that blocks the order.
	if (o.State == "" || o.State == domain.OrderRefundOpen) && !r.in.Has("state") {
		merge.Keep = append(merge.Keep, "state")
	}
	if !o.dead && o.back.refunded > 0 && len(merge.Refunds) == 0 {
		closed := domain.Money{Minor: o.back.refunded, Currency: o.Total.Currency}
		merge.ClosedItems = &types.Money{Amount: closed.Amount(), Currency: string(closed.Currency)}
	}
	unknown := o.refund.hides && o.Refunded.Minor == 0 // so a stored refund stays
	if o.Refunded.Currency != "" && !unknown {
		put.Refunded = &types.Money{Amount: o.Refunded.Amount(), Currency: string(o.Refunded.Currency)}
	} else if !r.in.Has("refunded") && !r.in.Has("refund_items") {
		merge.Keep = append(merge.Keep, "refunded")
	}
	return put
}

// optionalTime is nil for none.
func optionalTime(t time.Time) *time.Time {
	if t.IsZero() {
		return nil
	}
	return &t
}
