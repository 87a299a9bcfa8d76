package client

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// PutOrder states the facts of an order, all of them. It is a platform's: facts never
// come from who asks for a payout. Stating them twice does no harm, so it has no key.
func (m Merchant) PutOrder(ctx context.Context, orderNo string, facts types.OrderFacts, opts ...Option) error {
	c := m.order("put order", http.MethodPut, orderNo, opts).json(facts)
	_, err := m.c.send(ctx, c, func(*answer) error { return nil })
	return err
}

// PutOrders states the facts of up to 5,000 orders, all of them or none. Those of AllMerchants
// are anybody's, where a merchant has none of that number.
func (m Merchant) PutOrders(ctx context.Context, orders []types.OrderPut, opts ...Option) (types.OrdersStored, error) {
	return ask[types.OrdersStored](ctx, m.c, m.call("put orders", http.MethodPost, opts, fixed("/orders")).json(types.OrdersPut{Orders: orders}))
}

// CheckOrders answers like PutOrders, with a preview of the first orders, and stores nothing.
func (m Merchant) CheckOrders(ctx context.Context, orders []types.OrderPut, opts ...Option) (types.OrdersStored, error) {
	c := m.call("check orders", http.MethodPost, opts, fixed("/orders")).json(types.OrdersPut{Orders: orders})
	c.set("dry_run", "true")
	return ask[types.OrdersStored](ctx, m.c, c)
}

// CompareOrders finds the orders that are not stored with these digests: see types.OrderPut.
func (m Merchant) CompareOrders(ctx context.Context, digests types.OrderDigests, opts ...Option) (types.ChangedOrders, error) {
	return ask[types.ChangedOrders](ctx, m.c, m.call("compare orders", http.MethodPost, opts, fixed("/orders:compare")).json(digests))
}

// PutOrderSchedule reports that the merchant's orders are up to date, and when they will be sent
// again. Health reports an update that is overdue.
func (m Merchant) PutOrderSchedule(ctx context.Context, schedule types.OrderSchedule, opts ...Option) error {
	c := m.call("put order schedule", http.MethodPut, opts, fixed("/order-schedule")).json(schedule)
	_, err := m.c.send(ctx, c, func(*answer) error { return nil })
	return err
}

// SearchOrders is a page of stored orders, the most recently placed first. text is an order number
// or a customer's account; "" lists all, except for AllMerchants.
func (m Merchant) SearchOrders(ctx context.Context, text string, p Page, opts ...Option) (types.StoredOrders, error) {
	c := m.page("search orders", p, opts, fixed("/orders:search"))
	c.set("q", text)
	return ask[types.StoredOrders](ctx, m.c, c)
}

// CustomerOf limits a list of SearchOrders to the customer of a stored order, and adds what was paid elsewhere.
func CustomerOf(orderNo string) Option {
	return func(c *call) { c.set("customer_of", orderNo) }
}

// PlacedOn limits a list of SearchOrders to local days such as 2026-03-02, both included. "" is an open end.
func PlacedOn(first, last string) Option {
	return func(c *call) {
		c.set("from", first)
		c.set("to", last)
	}
}

// OrderUploads reports whether the owner may call PutOrders.
func (m Merchant) OrderUploads(ctx context.Context, opts ...Option) (types.OrderUploads, error) {
	return ask[types.OrderUploads](ctx, m.c, m.call("get order uploads", http.MethodGet, opts, fixed("/order-uploads")))
}

// SetOrderUploads allows or forbids the owner to call PutOrders. Only the platform may.
func (m Merchant) SetOrderUploads(ctx context.Context, allowed bool, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("set order uploads", http.MethodPut, opts, fixed("/order-uploads")).json(types.OrderUploads{Allowed: allowed}))
}

// Order is what an order cost its merchant beyond the sale.
func (m Merchant) Order(ctx context.Context, orderNo string, opts ...Option) (types.Order, error) {
	return ask[types.Order](ctx, m.c, m.order("get order", http.MethodGet, orderNo, opts))
}

// ObserveRefund reports that an order was refunded, once for each reference. The
// answer's events warn where payouts may be for the same thing.
func (m Merchant) ObserveRefund(ctx context.Context, orderNo string, refund types.Refund, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.order("observe refund", http.MethodPost, orderNo, opts, fixed("/refunds")).json(refund))
}

// CorrectRefund sets the amount of a refund that was reported. Zero reverses it.
func (m Merchant) CorrectRefund(ctx context.Context, orderNo string, correction types.RefundCorrection, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.order("correct refund", http.MethodPost, orderNo, opts, fixed("/refunds:correct")).json(correction))
}

// CheckRefund warns like ObserveRefund, and records nothing: ask before the refund is made.
func (m Merchant) CheckRefund(ctx context.Context, orderNo string, refund types.Refund, opts ...Option) (types.Changed, error) {
	c := m.order("check refund", http.MethodPost, orderNo, opts, fixed("/refunds")).json(refund)
	c.set("dry_run", "true")
	return ask[types.Changed](ctx, m.c, c)
}

func (m Merchant) order(operation, method, orderNo string, opts []Option, more ...part) *call {
	return m.call(operation, method, opts, append([]part{fixed("/orders"), named("the order number", orderNo)}, more...)...)
}
