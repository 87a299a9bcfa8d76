package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/projections/refusals"
	"github.com/amends-ledger/amends/projections/statistics"
)

// Days bounds a look at days, in the merchant's own zone.
type Days struct {
	From  string `query:"from" pattern:"^[0-9]{4}-[0-9]{2}-[0-9]{2}$" maxLength:"10" doc:"First day in the merchant's time zone, inclusive" example:"2026-03-02"`
	To    string `query:"to" pattern:"^[0-9]{4}-[0-9]{2}-[0-9]{2}$" maxLength:"10" doc:"Last day in the merchant's time zone, inclusive"`
	Month string `query:"month" pattern:"^[0-9]{4}-[0-9]{2}$" maxLength:"7" doc:"A single month. Alternative to from and to" example:"2026-12"`
	Day   string `query:"day" pattern:"^[0-9]{4}-[0-9]{2}-[0-9]{2}$" maxLength:"10" doc:"A single day. Alternative to from and to" example:"2026-12-19"`
}

// statisticRoutes add up what became of requests, and what stood against them.
func (s *Server) statisticRoutes() {
	register(s, huma.Operation{
		OperationID: "get-statistics", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/statistics",
		Summary: "Retrieve payout statistics by day, reason or requester", Tags: []string{"statistics"},
	}, s.getStatistics)
	register(s, huma.Operation{
		OperationID: "list-refusals", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/refusals",
		Summary: "List refusal counts by rule, requester and day", Tags: []string{"statistics"},
	}, s.listRefusals)
}

func (s *Server) getStatistics(ctx context.Context, c *call, in *struct {
	OfMerchant
	Fresh
	Days
	By       string   `query:"by" enum:"day,reason,requested_by,merchant" default:"day" doc:"Dimension to group by"`
	Reason   []string `query:"reason" maxItems:"50"`
	Agent    string   `query:"agent" maxLength:"128" doc:"Filter by the requesting agent"`
	Currency string   `query:"currency" maxLength:"3"`
},
) (*read[types.Statistics], error) {
	from, to, err := in.days()
	if err != nil {
		return nil, err
	}
	if err := s.wait(ctx, in.Fresh, statistics.Name); err != nil {
		return nil, err
	}
	f := statistics.Filter{Merchant: c.merchant, From: from, To: to, Reasons: in.Reason, Currency: in.Currency}
	if in.Agent != "" {
		f.RequestedBy = "agent/" + in.Agent
	}
	rows, asOf, err := statistics.Sum(ctx, s.o.Views, f, in.By)
	if err == nil {
		rows, err = s.mergeOwner(ctx, f, rows)
	}
	if err != nil {
		return nil, err
	}
	out := &read[types.Statistics]{Position: int64(asOf)}
	out.Body.Position, out.Body.Groups = int64(asOf), make([]types.StatisticsGroup, len(rows))
	for i, d := range rows {
		of := func(t statistics.Tally) types.Tally {
			return types.Tally{Count: t.Count, Sum: types.Sum(money(t.Amount, d.Currency))}
		}
		out.Body.Groups[i] = types.StatisticsGroup{
			Group:    d.Day + d.Reason + d.RequestedBy + d.Merchant, // the one that is grouped by
			Accepted: of(d.Accepted), Refused: of(d.Refused), Open: of(d.Open), Paid: of(d.Paid), Failed: of(d.Failed),
			Cancelled: of(d.Cancelled), Rejected: of(d.Rejected), Expired: of(d.Expired), Returned: of(d.Returned),
			Booked: types.Booked{
				Paid: of(d.BookedPaid), Returned: of(d.BookedReturned), Recovered: of(d.BookedRecovered), Net: types.Sum(money(d.BookedNet(), d.Currency)),
			},
		}
	}
	return out, nil
}

func (s *Server) listRefusals(ctx context.Context, c *call, in *struct {
	OfMerchant
	Paged
	Days
	Command []string `query:"command" maxItems:"60" example:"RequestPayout"`
	Rule    []string `query:"rule" maxItems:"60"`
	Actor   string   `query:"actor" maxLength:"140" doc:"Filter by actor, as role/account" example:"agent/amy"`
},
) (*read[types.Refusals], error) {
	from, to, err := in.days()
	if err != nil {
		return nil, err
	}
	if err := s.wait(ctx, in.Fresh, refusals.Name); err != nil {
		return nil, err
	}
	f := refusals.Filter{Merchant: c.merchant, From: from, To: to, Commands: in.Command, Actor: in.Actor, Rules: in.Rule}
	page, err := refusals.Daily(ctx, s.o.Views, f, in.page())
	if err != nil {
		return nil, err
	}
	asked := func(minor int64, currency string) *types.Sum {
		if currency == "" {
			return nil
		}
		m := types.Sum(money(minor, currency))
		return &m
	}
	out := &read[types.Refusals]{Position: int64(page.AsOf)}
	out.Body.Paging, out.Body.Refusals = paging(page), make([]types.RefusalCount, len(page.Rows))
	for i, r := range page.Rows {
		out.Body.Refusals[i] = types.RefusalCount{
			Merchant: r.Merchant, Day: r.Day, Command: r.Command, Actor: r.Actor, Rule: r.Rule, Decided: r.Decided, Listed: r.Listed, Asked: asked(r.Asked, r.Currency), Position: r.Position,
		}
	}
	if in.Cursor == "" {
		totals, _, err := refusals.ByRule(ctx, s.o.Views, f)
		if err != nil {
			return nil, err
		}
		for _, t := range totals {
			out.Body.Totals = append(out.Body.Totals, types.RefusalTotal{Rule: t.Rule, Decided: t.Decided, Listed: t.Listed, Asked: asked(t.Asked, t.Currency)})
		}
	}
	return out, nil
}
