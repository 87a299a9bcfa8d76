package exposure

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

var (
	orderList = projections.List[Order]{
		View: Name, Table: orders, Fields: (*Order).fields, Sort: []string{"merchant", "order_no"},
	}
	payoutList = projections.List[Payout]{
		View: Name, Table: payouts, Fields: (*Payout).fields, Sort: []string{"position"},
	}
	refundList = projections.List[Refund]{
		View: Name, Table: refunds, Fields: (*Refund).fields, Sort: []string{"merchant", "order_no", "position"},
	}
	suspicionList = projections.List[Suspicion]{
		View: Name, Table: suspicions, Fields: (*Suspicion).fields, Sort: []string{"merchant", "order_no", "position"},
	}
)

// Filter chooses orders; an empty field chooses all.
type Filter struct {
	Merchant string
	Order    string
	// Suspicious keeps orders with a warning, Over those where more went back than
	// the customer is known to have paid.
	Suspicious, Over bool
}

func (f Filter) where() projections.Where {
	var w projections.Where
	if f.Suspicious || f.Over {
		w.Besides("merchant", f.Merchant) // all merchants have few such orders
	} else {
		w.Is("merchant", f.Merchant)
	}
	w.Is("order_no", f.Order)
	if f.Merchant == "" && f.Order != "" {
		w.EveryMerchant()
	}
	if f.Suspicious {
		w.And(suspicious)
	}
	if f.Over {
		w.And(over)
	}
	return w
}

// Orders lists orders by merchant and number.
func Orders(ctx context.Context, db *projections.DB, f Filter, o projections.PageOptions) (projections.Page[Order], error) {
	return orderList.Page(ctx, db, f.where(), o)
}

// Story is an order with all that makes its exposure.
type Story struct {
	Order
	PayoutList []Payout // that count, the first one first
	Refunds    []Refund
	Warnings   []Suspicion
	AsOf       eventstore.Position
}

// ErrNotFound says that neither a payout nor a refund was ever on the order.
var ErrNotFound = errors.New("unknown order")

// Show tells all of one order.
func Show(ctx context.Context, db *projections.DB, merchant, order string) (Story, error) {
	var s Story
	err := db.Read(ctx, Name, func(r *projections.Reader) error {
		if merchant == "" || order == "" {
			return ErrNotFound
		}
		var w projections.Where
		w.Is("merchant", merchant)
		w.Is("order_no", order)
		row, found, err := orderList.One(r, w)
		if err != nil {
			return err
		}
		if !found {
			return ErrNotFound
		}
		s.Order, s.AsOf = row, r.AsOf
		counts := w
		counts.And("ended = 0")
		if s.PayoutList, err = projections.Collect(payoutList.All(r, counts)); err != nil {
			return err
		}
		if s.Refunds, err = projections.Collect(refundList.All(r, w)); err != nil {
			return err
		}
		s.Warnings, err = projections.Collect(suspicionList.All(r, w))
		return err
	})
	if err != nil {
		return Story{}, fmt.Errorf("show order %s: %w", order, err)
	}
	return s, nil
}

// PayoutsOn lists the payouts that count against the orders with these numbers, of one merchant or
// of all ("").
func PayoutsOn(ctx context.Context, db *projections.DB, merchant string, orders []string) (all []Payout, err error) {
	const atOnce = 500 // well below the engines' limits on parameters
	err = db.Read(ctx, Name, func(r *projections.Reader) error {
		all = nil
		for some := range slices.Chunk(orders, atOnce) {
			var w projections.Where
			w.In("order_no", some)
			w.Is("merchant", merchant)
			w.And("ended = 0")
			found, err := projections.Collect(payoutList.All(r, w))
			if err != nil {
				return err
			}
			all = append(all, found...)
		}
		return nil
	})
	return all, err
}

// WarningsSince lists a merchant's warnings from a time on, by order and then oldest first.
func WarningsSince(ctx context.Context, db *projections.DB, merchant string, since time.Time, o projections.PageOptions) (projections.Page[Suspicion], error) {
	var w projections.Where
	w.Is("merchant", merchant)
	w.During("suspected_at", since, time.Time{})
	return suspicionList.Page(ctx, db, w, o)
}
