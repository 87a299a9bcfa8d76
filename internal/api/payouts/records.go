package payouts

import (
	"cmp"
	"context"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/projections/records"
)

// recordRoutes are the queries about payouts.
func (s *Handlers) recordRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "list-payouts", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/payouts",
		Summary: "List payouts and refused requests, newest first", Tags: []string{"payouts"},
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.OfMerchant
		query.Paged
		query.AsOf
		query.During
		query.RecordFilter
		query.ReportFilter
		Totals        bool `query:"totals" doc:"Also return the count and sums of all matching rows"`
		WholePurchase bool `query:"whole_purchase" doc:"Read order_no as any number of a stored order, and include the payouts of all its parts"`
	},
	) (*query.Result[types.Payouts], error) {
		filter, err := s.ResolveFilter(ctx, c, &in.RecordFilter)
		if err != nil {
			return nil, err
		}
		if in.WholePurchase && filter.Order != "" {
			filter.Parts, err = s.Preparer.Purchases.PurchaseNumbers(ctx, c.Merchant, filter.Order)
			if err != nil {
				return nil, err
			}
		}
		span, err := in.Span()
		if err != nil {
			return nil, err
		}
		filter.During(span)
		if filter.AsOf, err = s.ResolveAsOf(ctx, in.AsOf); err != nil {
			return nil, err
		}
		if err := s.Wait(ctx, in.Fresh, records.Name); err != nil {
			return nil, err
		}
		if err := s.NarrowToOwed(ctx, &filter); err != nil {
			return nil, err
		}
		figure, err := s.Narrow(ctx, &filter, in.ReportFilter)
		if err != nil {
			return nil, err
		}
		page, err := records.Find(ctx, s.Views, filter, in.Page())
		if err != nil {
			return nil, err
		}
		if in.MinChanged > 0 && in.AfterEvent == "" {
			latest := filter.After // callers go on from the page's position, or from its latest change
			for _, r := range page.Rows {
				latest = max(latest, eventstore.Position(r.Position))
			}
			if err := s.NoteReturned(ctx, query.ResumerOf(c, "list-payouts").Name, page.AsOf, latest); err != nil {
				return nil, err
			}
		}
		out := &query.Result[types.Payouts]{Position: int64(page.AsOf)}
		out.Body.Paging = query.Paging(page)
		if out.Body.Payouts, err = s.Payouts(ctx, page.Rows); err != nil {
			return nil, err
		}
		if in.Totals {
			out.Body.Totals, err = s.totals(ctx, filter, figure)
			if err != nil {
				return nil, err
			}
		}
		items, err := s.Reports.Items(ctx, page.Rows)
		if err != nil {
			return nil, err
		}
		for i := range page.Rows {
			out.Body.Payouts[i].Item, out.Body.Payouts[i].RequestedDay = items[i], page.Rows[i].RequestedDay
		}
		return out, nil
	})
	route.Add(s.router, huma.Operation{
		OperationID: "get-payout", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/payouts/{payout}",
		Summary: "Retrieve a payout or refused request", Tags: []string{"payouts"},
	}, func(ctx context.Context, c *route.Call, in *query.PayoutInput) (*query.Result[types.Payout], error) {
		page, err := s.Record(ctx, in.Fresh, c.Merchant, strings.ToUpper(in.Payout), needsView)
		if err != nil {
			return nil, err
		}
		automated, err := s.actsAsProgram(ctx, c)
		if err != nil {
			return nil, err
		}
		// A refused request may have the details of another customer's order.
		if len(page.Rows) == 0 || automated && (page.Rows[0].RequestedBy != c.Actor.String() || page.Rows[0].Status == string(domain.Refused)) {
			return nil, route.NotFound("payout " + in.Payout + " not found")
		}
		found, err := s.Payouts(ctx, page.Rows[:1])
		if err != nil {
			return nil, err
		}
		body := found[0]
		// Only a payout that can wait for a person is looked up: that holds up the merchant's commands.
		state := domain.PayoutState(body.Status)
		if state != domain.Paid && !state.GaveBack() && (state != domain.Authorized || body.Claim != "") {
			body.Waiting, err = s.waiting(ctx, c, body.PayoutNo)
		}
		if automated {
			if w := body.Waiting; w != nil { // without the customer's link and the approver's phone
				body.Waiting = &types.Waiting{For: w.For, Until: w.Until}
			}
			body.Closed = nil // its reason is internal
			return &query.Result[types.Payout]{Position: int64(page.AsOf), Body: body}, err
		}
		if err == nil {
			err = s.addChain(ctx, &body)
		}
		body.Earlier, body.OpenDispute = page.Rows[0].Earlier, page.Rows[0].Dispute
		if body.Status == string(domain.Rejected) {
			body.Rejection = page.Rows[0].FailureWhy
		}
		if w := body.Waiting; err == nil && w != nil && w.For == "approval" {
			err = s.addRights(ctx, c, body.PayoutNo, w)
			if c.Interface == "console" && w.BlockedBy == nil { // programs poll, and this may fetch the order
				w.BlockedBy = s.approvalRefusals(ctx, c, &body)
			}
		}
		body.PlatformDecides = c.FromConsole() && c.Actor.Role == domain.RoleOwner && payout.PlatformDecides(&body)
		if w := body.Waiting; w != nil && w.For == "code" {
			w.ResendAt = s.resendAt(ctx, c.Merchant, body.PayoutNo, cmp.Or(w.Approver, body.RequestedBy))
			if c.Interface == "console" { // as above
				s.addAfterCode(ctx, c, &body)
			}
		}
		if err == nil && body.PayeeOrigin == string(domain.PayeeReplaced) {
			body.OrderPayee, err = s.orderPayee(ctx, c.Merchant, body.PayoutNo)
		}
		if err == nil && body.Claim != "" {
			body.ClaimLink, err = s.linkState(ctx, c.Merchant, body.PayoutNo)
		}
		if err == nil && body.Status == string(domain.Authorized) {
			body.HeldBack, err = s.obstacles(ctx, c, body.PayoutNo)
		}
		return &query.Result[types.Payout]{Position: int64(page.AsOf), Body: body}, err
	})
}

// needsView reports whether its closing or orderPayee is read from the view for a payout.
func needsView(r *records.Record) bool {
	return !query.IsOrdinary(r) || r.PayeeOrigin == string(domain.PayeeReplaced)
}
