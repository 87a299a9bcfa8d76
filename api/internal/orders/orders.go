package orders

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/internal/query"
	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
	"github.com/amends-ledger/amends/orders"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/vault"
)

// OfOrder is the part of every route below an order.
type OfOrder struct {
	route.OfMerchant
	Order string `path:"order" maxLength:"128" doc:"Order number" example:"2026030100017"`
}

// orderRoutes are order facts, refunds and exposure.
func (s *Handlers) orderRoutes() {
	const path = "/v1/merchants/{merchant}/orders/{order}"
	route.Add(s.router, huma.Operation{
		OperationID: "put-order", Method: http.MethodPut, Path: path,
		Summary: "Create or update an order", Tags: []string{"orders"}, DefaultStatus: http.StatusNoContent,
		Description: "Order details come from the platform, never from the payout's requester. Each payout request stores the details it was decided on. " +
			"Order numbers are scoped to the merchant. " +
			"An update that is older than the stored order, by version or change time, is ignored. Only a newer update lowers a refund or revives an order; a change time in the future is not believed. " +
			"An order from before its customer's erasure is stored without their accounts.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		OfOrder
		Body types.OrderFacts
	},
	) (*orderStored, error) {
		done, err := s.Purchases.Put(ctx, callerOf(c), in.Order, &in.Body)
		return resultOf(&done), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "put-orders", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/orders", MaxBodyBytes: maxOrdersBytes,
		Summary: "Create or update multiple orders", Tags: []string{"orders"},
		Description: "Applies put-order to each order atomically, or merges it with the stored order. With - as the merchant, the orders are available to every merchant. " +
			"An owner needs the platform's permission: see set-order-uploads. A higher refunded amount on an order that has payouts raises a warning.",
	}, s.putOrders)
	route.Add(s.router, huma.Operation{
		OperationID: "get-order", Method: http.MethodGet, Path: path,
		Summary: "Retrieve an order with its refunds and payouts", Tags: []string{"orders"}, Errors: []int{http.StatusUnprocessableEntity},
		Description: "If the merchant has an order source, the order is fetched from it. Any number of the order finds it, also as typed or pasted; the response has the main one. " +
			"An other or tracking number of several orders gets 422 ORDER_AMBIGUOUS.",
	}, s.getOrder)
	s.orderSearchRoute()
	s.orderUploadRoutes()
	s.refundRoutes(path + "/refunds")
	route.Add(s.router, huma.Operation{
		OperationID: "list-orders", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/orders",
		Summary: "List orders with their payout and refund totals", Tags: []string{"orders"},
	}, query.List(s.Reader, exposure.Name, func(ctx context.Context, c *route.Call, in *OrdersInput) (projections.Page[exposure.Order], error) {
		page, err := exposure.Orders(ctx, s.Views, exposure.Filter{Merchant: c.Merchant, Order: in.Order, Over: in.Over, Suspicious: in.Suspicious}, in.Page())
		for i := 0; err == nil && i < len(page.Rows); i++ {
			var stored *domain.OrderFacts
			stored, err = s.Purchases.Orders.Order(ctx, page.Rows[i].Merchant, page.Rows[i].OrderNo)
			applyFacts(&page.Rows[i], stored)
		}
		return page, err
	}, costOf, func(p types.Paging, all []types.OrderCost) types.Orders { return types.Orders{Orders: all, Paging: p} }))
}

// orderRead asks for one order.
type orderRead struct {
	OfOrder
	query.Fresh
}

// applyFacts gives a row of the view its order's facts, which may be nil. The view has the facts as
// of the last payout request, and none if there was no request.
func applyFacts(o *exposure.Order, facts *domain.OrderFacts) {
	if facts == nil {
		return
	}
	if o.Currency == "" {
		o.Currency = string(facts.Total.Currency)
	}
	if o.Currency == string(facts.Total.Currency) {
		o.Paid, o.Stated = facts.Total.Minor, facts.Refunded.Minor
	}
}

func (s *Handlers) getOrder(ctx context.Context, c *route.Call, in *orderRead) (*query.Result[types.Order], error) {
	if err := s.Wait(ctx, in.Fresh, exposure.Name, records.Name); err != nil {
		return nil, err
	}
	facts, err := s.Purchases.LookUp(ctx, c.Merchant, in.Order)
	if err != nil {
		return nil, err
	}
	orderNo := in.Order
	if facts != nil {
		orderNo = facts.ID
	}
	story, untouched, err := s.Purchases.Story(ctx, c.Merchant, orderNo, facts)
	if err != nil {
		return nil, err
	}
	if untouched {
		story.AsOf = eventstore.Position(in.MinPosition)
	}
	applyFacts(&story.Order, facts)
	if untouched && facts == nil {
		return nil, route.NotFound("order " + in.Order + " not found")
	}
	out, err := s.exposed(ctx, &story, facts)
	if err != nil || facts == nil {
		return out, err
	}
	b := &out.Body
	b.Parts = domain.Each(facts.Parts)
	if s.PayeeKinds != nil {
		b.PayeeKinds = s.PayeeKinds(c.Merchant)
	}
	if err := s.describe(ctx, c.Merchant, in.Order, b); err != nil {
		return nil, err
	}
	b.State, b.PlacedAt, b.CompletedAt = facts.State, route.OptionalTime(facts.PlacedAt), route.OptionalTime(facts.CompletedAt)
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { b.StateRead = m.Profile.Policy }); err != nil {
		return nil, err
	}
	p, _ := s.Ledger.Policy(b.StateRead)
	b.StateRead, _ = p.Policy.ReadOrderState(facts.State)
	if b.Payee, _, err = s.Privacy.MaskedPayee(ctx, c.Merchant, facts.Payee); err != nil {
		return nil, err
	}
	b.Customer, err = s.Privacy.Masked(ctx, c.Merchant, vault.Customer, facts.Customer)
	return out, err
}

// describe adds what is stored beside an order's facts. text is what it was asked for by.
func (s *Handlers) describe(ctx context.Context, merchant, text string, o *types.Order) error {
	store, ok := s.Purchases.Orders.(privacy.OrderSearcher)
	if !ok {
		return nil
	}
	found, err := store.Search(ctx, orders.Query{Merchant: merchant, Number: o.OrderNo, Limit: 1})
	if err != nil || len(found) == 0 {
		return err
	}
	if o.Item, o.Articles, err = s.Privacy.Item(ctx, merchant, &found[0]); err != nil {
		return err
	}
	if o.OtherNumbers, o.TrackingNumbers, err = s.Privacy.Numbers(ctx, merchant, &found[0]); err != nil {
		return err
	}
	o.AlsoFits, err = s.Purchases.AlsoFits(ctx, merchant, text, o.OrderNo)
	return err
}

// exposed is an order's exposure. facts may be nil.
func (s *Handlers) exposed(ctx context.Context, story *exposure.Story, facts *domain.OrderFacts) (*query.Result[types.Order], error) {
	of := func(minor int64) types.Money { return route.Money(minor, story.Currency) }
	out := types.Order{
		OrderNo: story.OrderNo, Refunded: of(story.Refunded()), Compensated: of(story.Compensated), Position: int64(story.AsOf),
		Payouts: []string{}, Suspicions: []types.Suspicion{},
	}
	if facts != nil && string(facts.Total.Currency) != story.Currency { // the ledger's amounts cannot be deducted from it
		paid := route.Money(facts.Total.Minor, string(facts.Total.Currency))
		out.Paid = &paid
	} else if remaining, known := story.Remaining(); known || facts != nil {
		paid, left := of(story.Paid), types.Sum(of(remaining))
		out.Paid, out.Remaining = &paid, &left
	}
	paid, err := s.paidOut(ctx, story.Merchant, story)
	if err != nil {
		return nil, err
	}
	out.PaidOut, out.AskedFor = of(paid), of(story.Compensated-paid)
	for _, p := range story.PayoutList {
		out.Payouts = append(out.Payouts, p.Payout)
	}
	for _, r := range story.Refunds {
		out.Refunds = append(out.Refunds, types.OrderRefund{Reference: r.Reference, Money: types.Sum(of(r.Amount)), At: query.OptionalTime(r.ObservedAt)})
	}
	for _, w := range story.Warnings {
		out.Suspicions = append(out.Suspicions, types.Suspicion{
			Reference: w.Reference, Refunded: of(w.Refunded), Compensated: of(w.Compensated), Over: of(w.Over),
			At: query.OptionalTime(w.SuspectedAt), Position: w.Position,
		})
	}
	return &query.Result[types.Order]{Position: int64(story.AsOf), Body: out}, nil
}

// paidOut is what has gone out of an order's payouts that count.
func (s *Handlers) paidOut(ctx context.Context, merchant string, story *exposure.Story) (minor int64, err error) {
	if len(story.PayoutList) == 0 {
		return 0, nil
	}
	paid := map[string]bool{}
	filter := records.Filter{Merchant: merchant, Statuses: []string{string(domain.Paid)}}
	for _, p := range story.PayoutList {
		filter.Payouts = append(filter.Payouts, p.Payout) // the record of a lost payout may lack its order
	}
	if _, err := records.EachBrief(ctx, s.Views, filter, func(r records.Record) error {
		paid[r.Payout] = true
		return nil
	}); err != nil {
		return 0, err
	}
	for _, p := range story.PayoutList {
		if paid[p.Payout] {
			minor += p.Amount
		}
	}
	return minor, nil
}

type orderSearch struct {
	route.OfMerchant
	query.Paged
	Text string `query:"q" maxLength:"256" doc:"Any number of an order, or a customer account in any equivalent format. If neither matches, the last four or more characters of a main number, and then, among the newest 2,000 orders, a payee account or part of a nickname. Required with - as the merchant"`
	query.Days
}

func (s *Handlers) orderSearchRoute() {
	route.Add(s.router, huma.Operation{
		OperationID: "search-orders", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/orders:search",
		Summary: "List or search stored orders, newest first", Tags: []string{"orders"},
		Description: "Includes orders without payouts, and orders that are available to all merchants.",
	}, s.searchOrders)
}

func (s *Handlers) searchOrders(ctx context.Context, c *route.Call, in *orderSearch) (*query.Result[types.StoredOrders], error) {
	store, ok := s.Purchases.Orders.(privacy.OrderSearcher)
	if !ok {
		return nil, route.NotConfigured()
	}
	q, err := s.orderQuery(ctx, c, in)
	if err == nil {
		err = s.Wait(ctx, in.Fresh, exposure.Name)
	}
	if err != nil {
		return nil, err
	}
	from, before, err := s.placedBetween(ctx, c, in)
	if err != nil {
		return nil, err
	}
	q.PlacedBefore = before
	found, partial, err := s.Purchases.Search(ctx, store, q)
	if err != nil {
		return nil, err
	}
	found = slices.DeleteFunc(found, func(o orders.Found) bool { return o.PlacedAt.Before(from) })
	out := types.StoredOrders{Partial: partial, Paging: types.Paging{Position: in.MinPosition}}
	if s.PayeeKinds != nil && c.Merchant != "" {
		out.PayeeKinds = s.PayeeKinds(c.Merchant)
	}
	byDays := !from.IsZero() || !before.IsZero()
	if len(found) == 0 && c.Merchant != "" && !byDays {
		out.UploadedAt = s.lastUpload(ctx, c.Merchant)
	}
	if len(found) > in.Limit {
		out.Next = base64.RawURLEncoding.EncodeToString([]byte(found[in.Limit-1].Key))
	}
	out.Orders, err = s.StoredOrders(ctx, c, found[:min(len(found), in.Limit)])
	if err != nil {
		return nil, err
	}
	return &query.Result[types.StoredOrders]{Position: out.Position, Body: out}, nil
}

// orderQuery asks for one order more than the page holds, to learn whether there is a next page.
func (s *Handlers) orderQuery(ctx context.Context, c *route.Call, in *orderSearch) (orders.Query, error) {
	after, err := base64.RawURLEncoding.DecodeString(in.Cursor)
	q := orders.Query{Merchant: c.Merchant, Number: strings.TrimSpace(in.Text), After: string(after), Limit: in.Limit + 1}
	switch {
	case err != nil || !utf8.Valid(after) || bytes.IndexByte(after, 0) >= 0:
		return q, projections.ErrCursor
	case q.Number == "" && c.Merchant == "":
		return q, route.BadRequest("query.q", "required when searching all merchants")
	case q.Number == "":
		return q, nil
	}
	q.Customers, _, err = s.Vault.At(c.Merchant).Known(ctx, vault.Customer, s.Privacy.Country(ctx, c.Merchant, q.Number), q.Number)
	if errors.Is(err, vault.ErrInvalid) {
		return q, route.BadRequest("query.q", "invalid order number or customer account")
	}
	return q, err
}

// OrdersInput chooses orders.
type OrdersInput struct {
	query.PageInput
	Order      string `query:"order_no" maxLength:"128"`
	Over       bool   `query:"over" doc:"Return only orders whose refunds and payouts exceed what the customer paid"`
	Suspicious bool   `query:"suspicious" doc:"Return only orders with a suspected duplicate of a refund and a payout"`
}

func costOf(o *exposure.Order) types.OrderCost {
	of := func(minor int64) types.Money { return route.Money(minor, o.Currency) }
	out := types.OrderCost{
		Merchant: o.Merchant, OrderNo: o.OrderNo, Refunded: of(o.Refunded()), Compensated: of(o.Compensated), Payouts: o.Payouts, Warnings: o.Suspicions,
		ChangedAt: query.OptionalTime(o.ChangedAt), Position: o.Position,
	}
	if left, known := o.Remaining(); known {
		paid, remaining := of(o.Paid), types.Sum(of(left))
		out.Paid, out.Remaining = &paid, &remaining
	}
	return out
}

// uploadSearch limits the events that lastUpload reads: some days of a shop that uploads its orders.
const uploadSearch = 5000

// lastUpload is when a change to a merchant's orders was last recorded. It is only a hint, so it is
// nil if that was long ago or the log cannot be read.
func (s *Handlers) lastUpload(ctx context.Context, merchant string) *time.Time {
	stream := domain.MerchantStream(merchant)
	head, err := s.Store.Head(ctx, stream)
	if err != nil || head < 0 {
		return nil
	}
	for e, err := range s.Store.ReadStream(ctx, stream, head, eventstore.ReadOptions{Backwards: true, Limit: uploadSearch}) {
		if err == nil && e.Type == domain.TypeName(domain.OrdersChanged{}) {
			return route.OptionalTime(e.RecordedAt)
		}
	}
	return nil
}
