package api

import (
	"context"
	"errors"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/vault"
)

// OfOrder is the part of every route below an order.
type OfOrder struct {
	OfMerchant
	Order string `path:"order" maxLength:"128" doc:"Order number" example:"2026030100017"`
}

// orderRoutes are order facts, refunds and exposure.
func (s *Server) orderRoutes() {
	const path = "/v1/merchants/{merchant}/orders/{order}"
	register(s, huma.Operation{
		OperationID: "put-order", Method: http.MethodPut, Path: path,
		Summary: "Create or update an order", Tags: []string{"orders"},
		Description: "Order details come from the platform, never from the payout's requester. Each payout request stores the details it was decided on. " +
			"Order numbers are scoped to the merchant. " +
			"An update that is older than the stored order, by version or change time, is ignored. " +
			"An order from before its customer's erasure is stored without their accounts.",
	}, func(ctx context.Context, c *call, in *struct {
		OfOrder
		Body types.OrderFacts
	},
	) (*struct{ Status int }, error) {
		defer s.privacy.HoldErasures()()
		patches, _, err := s.orderPatches(ctx, c, []types.OrderPut{{OrderNo: in.Order, OrderFacts: in.Body}})
		if errors.Is(err, vault.ErrInvalid) {
			return nil, badRequest("body.order.customer_account", "not a valid customer identifier")
		}
		if err != nil {
			return nil, err
		}
		if _, err := s.o.Orders.Put(ctx, c.merchant, patches[0].Facts); err != nil {
			return nil, err
		}
		s.warnOfRefunds(ctx, c, patches)
		return &struct{ Status int }{http.StatusNoContent}, nil
	})
	register(s, huma.Operation{
		OperationID: "put-orders", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/orders", MaxBodyBytes: maxOrdersBytes,
		Summary: "Create or update multiple orders", Tags: []string{"orders"},
		Description: "Applies put-order to each order atomically, or merges it with the stored order. With - as the merchant, the orders are available to every merchant. " +
			"An owner needs the platform's permission: see set-order-uploads. A higher refunded amount on an order that has payouts raises a warning.",
	}, s.putOrders)
	register(s, huma.Operation{
		OperationID: "get-order", Method: http.MethodGet, Path: path,
		Summary: "Retrieve an order with its refunds and payouts", Tags: []string{"orders"},
	}, s.getOrder)
	s.orderSearchRoute()
	s.orderUploadRoutes()
	s.refundRoutes(path + "/refunds")
	register(s, huma.Operation{
		OperationID: "list-orders", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/orders",
		Summary: "List orders with their payout and refund totals", Tags: []string{"orders"},
	}, listed(s, exposure.Name, func(ctx context.Context, c *call, in *OrdersInput) (projections.Page[exposure.Order], error) {
		page, err := exposure.Orders(ctx, s.o.Views, exposure.Filter{Merchant: c.merchant, Order: in.Order, Over: in.Over, Suspicious: in.Suspicious}, in.page())
		for i := 0; err == nil && i < len(page.Rows); i++ {
			_, err = s.withFacts(ctx, &page.Rows[i])
		}
		return page, err
	}, costOf, func(p types.Paging, all []types.OrderCost) types.Orders { return types.Orders{Orders: all, Paging: p} }))
}

// orderRead asks for one order.
type orderRead struct {
	OfOrder
	Fresh
}

// withFacts gives a row of the view its order's stored facts, and returns them; nil if there
// are none. The view has the facts as of the last payout request, and none if there was no request.
func (s *Server) withFacts(ctx context.Context, o *exposure.Order) (*domain.OrderFacts, error) {
	facts, err := s.o.Orders.Order(ctx, o.Merchant, o.OrderNo)
	if err != nil || facts == nil {
		return nil, err
	}
	if o.Currency == "" {
		o.Currency = string(facts.Total.Currency)
	}
	if o.Currency == string(facts.Total.Currency) {
		o.Paid, o.Stated = facts.Total.Minor, facts.Refunded.Minor
	}
	return facts, nil
}

func (s *Server) getOrder(ctx context.Context, c *call, in *orderRead) (*read[types.Order], error) {
	if err := s.wait(ctx, in.Fresh, exposure.Name, records.Name); err != nil {
		return nil, err
	}
	story, err := exposure.Show(ctx, s.o.Views, c.merchant, in.Order)
	untouched := errors.Is(err, exposure.ErrNotFound)
	if untouched {
		story.Merchant, story.OrderNo, story.AsOf = c.merchant, in.Order, eventstore.Position(in.MinPosition)
	} else if err != nil {
		return nil, err
	}
	facts, err := s.withFacts(ctx, &story.Order)
	if err != nil {
		return nil, err
	}
	if untouched && facts == nil {
		return nil, notFound("order " + in.Order + " not found")
	}
	out, err := s.exposed(ctx, &story, facts)
	if err != nil || facts == nil {
		return out, err
	}
	b := &out.Body
	b.State, b.PlacedAt, b.CompletedAt = facts.State, moment(facts.PlacedAt), moment(facts.CompletedAt)
	if err := s.o.Ledger.View(ctx, c.merchant, func(m *domain.Merchant) { b.StateRead = m.Profile.Policy }); err != nil {
		return nil, err
	}
	p, _ := s.o.Ledger.Policy(b.StateRead)
	b.StateRead, _ = p.Policy.ReadOrderState(facts.State)
	if b.Payee, _, err = s.privacy.MaskedPayee(ctx, c.merchant, facts.Payee); err != nil {
		return nil, err
	}
	b.Customer, err = s.privacy.Masked(ctx, c.merchant, vault.Customer, facts.Customer)
	return out, err
}

// exposed is an order's exposure. facts may be nil.
func (s *Server) exposed(ctx context.Context, story *exposure.Story, facts *domain.OrderFacts) (*read[types.Order], error) {
	of := func(minor int64) types.Money { return money(minor, story.Currency) }
	out := types.Order{
		OrderNo: story.OrderNo, Refunded: of(story.Refunded()), Compensated: of(story.Compensated), Position: int64(story.AsOf),
		Payouts: []string{}, Suspicions: []types.Suspicion{},
	}
	if facts != nil && string(facts.Total.Currency) != story.Currency { // the ledger's amounts cannot be deducted from it
		paid := money(facts.Total.Minor, string(facts.Total.Currency))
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
		out.Refunds = append(out.Refunds, types.OrderRefund{Reference: r.Reference, Money: types.Sum(of(r.Amount)), At: instant(r.ObservedAt)})
	}
	for _, w := range story.Warnings {
		out.Suspicions = append(out.Suspicions, types.Suspicion{
			Reference: w.Reference, Refunded: of(w.Refunded), Compensated: of(w.Compensated), Over: of(w.Over),
			At: instant(w.SuspectedAt), Position: w.Position,
		})
	}
	return &read[types.Order]{Position: int64(story.AsOf), Body: out}, nil
}

// paidOut is what has gone out of an order's payouts that count.
func (s *Server) paidOut(ctx context.Context, merchant string, story *exposure.Story) (minor int64, err error) {
	if len(story.PayoutList) == 0 {
		return 0, nil
	}
	paid := map[string]bool{}
	if _, err := records.EachBrief(ctx, s.o.Views, records.Filter{Merchant: merchant, Order: story.OrderNo, Statuses: []string{string(domain.Paid)}}, func(r records.Record) error {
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
