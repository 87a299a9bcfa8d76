package api

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/format/redact"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/vault"
)

// RecordFilter chooses payout records.
type RecordFilter struct {
	From       time.Time // asked for at this time or later
	To         time.Time // asked for before this time
	Status     []string  `query:"status" maxItems:"13" doc:"Filter by any of these statuses"`
	Reason     []string  `query:"reason" maxItems:"50"`
	Failure    []string  `query:"failure_code" maxItems:"50" doc:"Filter by the first failed rule or the rail's failure code"`
	Agent      string    `query:"agent" maxLength:"128" doc:"Filter by the requesting agent"`
	Order      string    `query:"order_no" maxLength:"128"`
	External   string    `query:"external" maxLength:"128"`
	Search     string    `query:"search" maxLength:"128" doc:"Search by payout number, order number, customer account, provider reference or your external number"`
	Customer   string    `query:"customer_account" maxLength:"256" doc:"Filter by customer account, in any equivalent format"`
	Currency   string    `query:"currency" maxLength:"3" doc:"Filter by currency. Required with min_amount and max_amount"`
	MinAmount  string    `query:"min_amount" maxLength:"17" doc:"Decimal amount, inclusive"`
	MaxAmount  string    `query:"max_amount" maxLength:"17" doc:"Decimal amount, inclusive"`
	Entry      []string  `query:"entry" maxItems:"50" doc:"Filter by entry point, such as order_detail or batch"`
	Rail       string    `query:"rail" maxLength:"64" doc:"Filter by the rail that the payout was submitted to"`
	MinChanged int64     `query:"changed_after" minimum:"0" doc:"Return only payouts changed after this position"`
	AfterEvent string    `query:"after_event" maxLength:"36" doc:"ID of the event at changed_after. Required if the position is ambiguous after an event store migration"`
}

// states are what status may be.
var states = []domain.PayoutState{
	domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval, domain.Authorized, domain.Submitted, domain.Unknown,
	domain.Paid, domain.Failed, domain.Cancelled, domain.Expired, domain.Rejected, domain.Returned, domain.Refused,
}

func (f *RecordFilter) filter(merchant string) (records.Filter, error) {
	out := records.Filter{
		Merchant: merchant, From: f.From, To: f.To, Reasons: f.Reason, FailureCodes: f.Failure, Agent: f.Agent, Order: f.Order,
		External: f.External, Entries: f.Entry, Rail: f.Rail, Search: strings.TrimSpace(f.Search), Currency: f.Currency,
	}
	for _, s := range f.Status {
		s = strings.ToUpper(s)
		known := false
		for _, state := range states {
			known = known || string(state) == s
		}
		if !known {
			return out, badRequest("query.status", "unknown status "+s)
		}
		out.Statuses = append(out.Statuses, s)
	}
	for _, bound := range []struct {
		name, text string
		to         *int64
	}{{"min_amount", f.MinAmount, &out.MinAmount}, {"max_amount", f.MaxAmount, &out.MaxAmount}} {
		if bound.text == "" {
			continue
		}
		if f.Currency == "" {
			return out, badRequest("query.currency", "required when filtering by amount")
		}
		m, err := domain.ParseMoney(bound.text, domain.Currency(f.Currency))
		if err != nil {
			return out, badRequest("query."+bound.name, err.Error())
		}
		*bound.to = m.Minor
	}
	return out, nil
}

// recordFilter is filter, with the customer whom it may name.
func (s *Server) recordFilter(ctx context.Context, c *call, f *RecordFilter) (records.Filter, error) {
	out, err := f.filter(c.merchant)
	if err == nil {
		out.After, err = s.filterPosition(ctx, resumerOf(c, "list-payouts"), f.MinChanged, f.AfterEvent)
	}
	if err == nil && out.Search != "" {
		out.SearchCustomers, _, err = s.o.Vault.At(c.merchant).Known(ctx, vault.Customer, s.privacy.Country(ctx, c.merchant, out.Search), out.Search)
		if errors.Is(err, vault.ErrInvalid) { // then it is a number of another kind
			err = nil
		}
	}
	if err != nil || strings.TrimSpace(f.Customer) == "" {
		return out, err
	}
	out.Customers, _, err = s.o.Vault.At(c.merchant).Known(ctx, vault.Customer, s.privacy.Country(ctx, c.merchant, f.Customer), f.Customer)
	if errors.Is(err, vault.ErrInvalid) {
		return out, badRequest("customer_account", "invalid customer account")
	}
	if len(out.Customers) == 0 {
		out.Customers = []string{"nobody"} // whom no record names
	}
	return out, err
}

// recordRoutes are the queries about payouts.
func (s *Server) recordRoutes() {
	register(s, huma.Operation{
		OperationID: "list-payouts", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/payouts",
		Summary: "List payouts and refused requests, newest first", Tags: []string{"payouts"},
	}, func(ctx context.Context, c *call, in *struct {
		OfMerchant
		Paged
		AsOf
		During
		RecordFilter
		Totals bool `query:"totals" doc:"Also return the count and sums of all matching rows"`
	},
	) (*read[types.Payouts], error) {
		filter, err := s.recordFilter(ctx, c, &in.RecordFilter)
		if err != nil {
			return nil, err
		}
		span, err := in.span()
		if err != nil {
			return nil, err
		}
		filter.During(span)
		if filter.AsOf, err = s.asOf(ctx, in.AsOf); err != nil {
			return nil, err
		}
		if err := s.wait(ctx, in.Fresh, records.Name); err != nil {
			return nil, err
		}
		page, err := records.Find(ctx, s.o.Views, filter, in.page())
		if err != nil {
			return nil, err
		}
		if in.MinChanged > 0 && in.AfterEvent == "" {
			latest := filter.After // callers go on from the page's position, or from its latest change
			for _, r := range page.Rows {
				latest = max(latest, eventstore.Position(r.Position))
			}
			if err := s.returned(ctx, resumerOf(c, "list-payouts").name, page.AsOf, latest); err != nil {
				return nil, err
			}
		}
		out := &read[types.Payouts]{Position: int64(page.AsOf)}
		out.Body.Paging, out.Body.Payouts = paging(page), make([]types.Payout, len(page.Rows))
		if in.Totals {
			out.Body.Totals, err = totalsOf(func(limit int, each func(string, string, int64)) error {
				return records.Amounts(ctx, s.o.Views, filter, limit, each)
			})
			if err != nil {
				return nil, err
			}
		}
		for i, r := range page.Rows {
			if out.Body.Payouts[i], err = s.record(ctx, &r); err != nil {
				return nil, err
			}
		}
		return out, nil
	})
	register(s, huma.Operation{
		OperationID: "get-payout", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/payouts/{payout}",
		Summary: "Retrieve a payout or refused request", Tags: []string{"payouts"},
	}, func(ctx context.Context, c *call, in *struct {
		OfPayout
		Fresh
	},
	) (*read[types.Payout], error) {
		if err := s.wait(ctx, in.Fresh, records.Name); err != nil {
			return nil, err
		}
		page, err := records.Find(ctx, s.o.Views, records.Filter{Merchant: c.merchant, Payout: strings.ToUpper(in.Payout)}, projections.PageOptions{Limit: 1})
		if err != nil {
			return nil, err
		}
		if len(page.Rows) == 0 {
			return nil, notFound("payout " + in.Payout + " not found")
		}
		body, err := s.record(ctx, &page.Rows[0])
		if err == nil {
			body.Waiting, err = s.waiting(ctx, c, body.PayoutNo)
		}
		if w := body.Waiting; w != nil && w.For == "code" {
			w.ResendAt = s.resendAt(ctx, c.merchant, body.PayoutNo, body.RequestedBy)
		}
		if err == nil && body.PayeeOrigin == string(domain.PayeeReplaced) {
			body.OrderPayee, err = s.orderPayee(ctx, c.merchant, body.PayoutNo)
		}
		if err == nil && body.Claim != "" {
			body.ClaimLink, err = s.linkState(ctx, c.merchant, body.PayoutNo)
		}
		if err == nil && body.Status == string(domain.Authorized) {
			body.HeldBack, err = s.obstacles(ctx, c, body.PayoutNo)
		}
		return &read[types.Payout]{Position: int64(page.AsOf), Body: body}, err
	})
}

// record is a row of the view as the API shows it.
func (s *Server) record(ctx context.Context, r *records.Record) (types.Payout, error) {
	customer, err := s.privacy.Masked(ctx, r.Merchant, vault.Customer, r.Customer)
	if err != nil {
		return types.Payout{}, err
	}
	payee, payeeID, err := s.privacy.MaskedPayee(ctx, r.Merchant, r.Payee)
	return types.Payout{
		PayoutNo: r.Payout, Merchant: r.Merchant, Status: r.Status, FailureCode: r.FailureCode, Money: money(r.Amount, r.Currency),
		Reason: r.Reason, Label: r.Label, ReasonLabel: r.ReasonLabel, OrderNo: r.OrderNo, Customer: customer,
		Payee: payee, PayeeID: payeeID, PayeeOrigin: r.PayeeOrigin, Claim: r.Claim, Simulated: s.simulated(r.Rail),
		RequestedAt: instant(r.RequestedAt), ConfirmedAt: instant(r.ConfirmedAt), PaidAt: instant(r.PaidAt),
		RequestedBy: r.RequestedBy, Entry: r.Entry, ConfirmMethod: r.ConfirmMethod, Rail: r.Rail, RailRef: r.RailRef, External: r.External,
		OrderTotal: optionalMoney(r.OrderTotal, r.Currency), OrderRefunded: optionalMoney(r.OrderRefunded, r.Currency),
		Revision: r.Revision, EventID: r.EventID, Position: r.Position,
		BuyerNote: redact.Evident(r.BuyerNote, r.OrderNo), RailNote: redact.Evident(r.RailNote, r.OrderNo), InternalNote: redact.Evident(r.InternalNote, r.OrderNo),
	}, err
}
