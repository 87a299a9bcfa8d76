package importer

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// Store stores the orders for a merchant, or for all, in batches. It calls progress with the number
// stored after each batch but the last. After an error, storing the same file again is safe.
func (r *Orders) Store(ctx context.Context, to client.Merchant, progress func(stored int)) (OrderResult, error) {
	done := OrderResult{Unknown: []string{}}
	var waiting []types.OrderPut
	missing := r.missingFacts()
	put := func() error {
		if len(waiting) == 0 {
			return nil
		}
		stored, err := to.PutOrders(ctx, waiting)
		done.add(stored)
		waiting = waiting[:0]
		return err
	}
	send := func(o types.OrderPut) error {
		if len(waiting) == ordersAtOnce {
			if err := put(); err != nil {
				return err
			}
			progress(done.Rows)
		}
		waiting = append(waiting, o)
		return nil
	}
	add := func(o fileOrder) error {
		done.note(o, r.policies)
		request := r.request(o, missing)
		delete(r.refunds, o.ID)
		return send(request)
	}
	apart := map[string]*fileOrder{}
	err := r.each(func(o fileOrder) error {
		if _, scattered := r.apart[o.ID]; !scattered {
			return add(o)
		}
		if first := apart[o.ID]; first != nil {
			first.join(o, r.in.Together())
		} else {
			apart[o.ID] = &o
		}
		return nil
	})
	if err != nil {
		return done, err
	}
	for _, o := range apart {
		if err := add(*o); err != nil {
			return done, err
		}
	}
	for _, order := range slices.Sorted(maps.Keys(r.refunds)) { // placed before the file's period
		refunds := r.refunds[order]
		if err := send(types.OrderPut{
			OrderNo: order, OrderFacts: types.OrderFacts{Total: types.Money{Amount: "0", Currency: refunds[0].Money.Currency}},
			Merge: &types.OrderMerge{Keep: append([]string{"total", "currency", "refunded", "state"}, plainFacts...), Refunds: refunds},
		}); err != nil {
			return done, err
		}
	}
	err = put()
	return done, err
}

// plainFacts are the facts of an order that come from one column of the same name.
var plainFacts = []string{"customer", "payee", "placed_at", "completed_at", "version", "changed_at"}

// missingFacts are the plain facts that the file has no column for.
func (r *Orders) missingFacts() []string {
	return slices.DeleteFunc(slices.Clone(plainFacts), r.in.Has)
}

// request updates what the file says of an order, and keeps the rest.
func (r *Orders) request(o fileOrder, missing []string) types.OrderPut {
	merge := &types.OrderMerge{Keep: slices.Concat(missing, o.keep), TotalAfterRefunds: r.afterRefunds, Refunds: r.refunds[o.ID]}
	put := types.OrderPut{OrderNo: o.ID, Merge: merge, OrderFacts: types.OrderFacts{
		State: o.State, Customer: o.account, Payee: o.payee, Total: types.Money{Amount: o.Total.Amount(), Currency: string(o.Total.Currency)},
		PlacedAt: optionalTime(o.PlacedAt), CompletedAt: optionalTime(o.CompletedAt), Version: o.Version, ChangedAt: optionalTime(o.ChangedAt),
	}}
	if o.State == "" && !r.in.Has("state") {
		merge.Keep = append(merge.Keep, "state")
	}
	if o.Refunded.Currency != "" {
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
