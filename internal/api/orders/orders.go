package orders

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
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
			"An update that is older than the stored order, by version or change time, is ignored. An omitted refund, state or date keeps its stored value. Only a newer update lowers a refund or revives an order; a change time in the future is not believed. " +
			"An order from before its customer's erasure is stored without their accounts.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		OfOrder
		Body types.OrderFacts
	},
	) (*orderStored, error) {
		done, err := s.Purchases.Put(ctx, c.OrderSupplier(), in.Order, &in.Body)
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
	s.paidElsewhereRoutes(path + "/paid-elsewhere")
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
	if err := s.Wait(ctx, in.Fresh, exposure.Name); err != nil {
		return nil, err
	}
	cost, facts, err := s.Purchases.CostOfTyped(ctx, c.Merchant, in.Order)
	if err != nil {
		return nil, err
	}
	out := &query.Result[types.Order]{Body: orderOf(&cost, facts)}
	out.Body.Position = in.MinPosition
	err = s.addHistory(ctx, c.Merchant, &cost, &out.Body)
	out.Position = out.Body.Position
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
	b.Payee, _, err = s.Privacy.MaskedPayee(ctx, c.Merchant, facts.Payee)
	if err != nil {
		return nil, err
	}
	b.Customer, err = s.Privacy.Masked(ctx, c.Merchant, vault.Customer, facts.Customer)
	return out, err
}

// describe adds what is stored beside an order's facts. text is what it was asked for by.
func (s *Handlers) describe(ctx context.Context, merchant, text string, o *types.Order) error {
	found, err := s.Purchases.Orders.Search(ctx, orders.Query{Merchant: merchant, Number: o.OrderNo, Limit: 1})
	if err != nil || len(found) == 0 {
		return err
	}
	o.Item, o.Articles, err = s.Privacy.Item(ctx, merchant, &found[0])
	if err != nil {
		return err
	}
	o.OtherNumbers, o.TrackingNumbers, err = s.Privacy.Numbers(ctx, merchant, &found[0])
	if err != nil {
		return err
	}
	o.AlsoFits, err = s.Purchases.AlsoFits(ctx, merchant, text, o.OrderNo)
	return err
}

// orderOf is an order's cost. facts may be nil.
func orderOf(cost *purchase.Cost, facts *domain.OrderFacts) types.Order {
	of := func(minor int64) types.Money { return route.Money(minor, string(cost.Currency)) }
	out := types.Order{
		OrderNo: cost.Numbers[0], Refunded: of(cost.Refunded), Compensated: of(cost.Compensated),
		PaidOut: of(cost.PaidOut), AskedFor: of(cost.Compensated - cost.PaidOut), Payouts: []string{}, Suspicions: []types.Suspicion{},
		PaidElsewhere: cost.PaidElsewhere(),
	}
	if facts != nil && facts.Total.Currency != cost.Currency {
		out.Paid = route.WireMoney(facts.Total)
	} else if cost.Paid > 0 || facts != nil {
		out.Paid, out.Remaining = new(of(cost.Paid)), new(types.Sum(of(cost.Remaining())))
	}
	for _, p := range cost.Payouts {
		out.Payouts = append(out.Payouts, p.Payout)
	}
	return out
}

// addHistory lists a purchase's recorded refunds and its warnings.
func (s *Handlers) addHistory(ctx context.Context, merchant string, cost *purchase.Cost, out *types.Order) error {
	of := func(minor int64) types.Money { return route.Money(minor, string(cost.Currency)) }
	for _, no := range cost.Numbers {
		part, err := exposure.Show(ctx, s.Views, merchant, no)
		if errors.Is(err, exposure.ErrNotFound) {
			continue
		}
		if err != nil {
			return err
		}
		out.Position = int64(part.AsOf)
		for _, r := range part.Refunds {
			out.Refunds = append(out.Refunds, types.OrderRefund{Reference: r.Reference, Money: types.Sum(of(r.Amount)), At: query.OptionalTime(r.ObservedAt)})
		}
		for _, w := range part.Warnings {
			aboutTests, err := s.areVoided(ctx, merchant, strings.Fields(w.Payouts))
			if err != nil {
				return err
			}
			if aboutTests {
				continue
			}
			out.Suspicions = append(out.Suspicions, types.Suspicion{
				Reference: w.Reference, Refunded: of(w.Refunded), Compensated: of(w.Compensated), Over: of(w.Over),
				At: query.OptionalTime(w.SuspectedAt), Position: w.Position,
			})
		}
	}
	return nil
}

// areVoided reports whether there are payouts, and all were tests.
func (s *Handlers) areVoided(ctx context.Context, merchant string, payouts []string) (all bool, err error) {
	err = s.Ledger.ViewPayouts(ctx, merchant, payouts, func(m *domain.Merchant) {
		counts := func(no string) bool { return m.Payouts[no] == nil || !m.Payouts[no].Voided }
		all = len(payouts) > 0 && !slices.ContainsFunc(payouts, counts)
	})
	return all, err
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
