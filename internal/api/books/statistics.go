package books

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/report"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/refusals"
	"github.com/amends-ledger/amends/projections/statistics"
)

// statisticRoutes add up what became of requests, and what stood against them.
func (s *Handlers) statisticRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "get-statistics", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/statistics",
		Summary: "Retrieve payout statistics by period, reason, requester, item, customer or rule", Tags: []string{"statistics"},
	}, s.getStatistics)
	route.Add(s.router, huma.Operation{
		OperationID: "list-refusals", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/refusals",
		Summary: "List refusal counts by rule, requester and day", Tags: []string{"statistics"},
	}, s.listRefusals)
}

type statisticsInput struct {
	route.OfMerchant
	query.Fresh
	query.Days
	By       string    `query:"by" enum:"day,reason,requested_by,merchant,month,item,customer,rule" default:"day" doc:"Dimension to group by"`
	Reason   []string  `query:"reason" maxItems:"50"`
	Agent    string    `query:"agent" maxLength:"128" doc:"Filter by the requesting agent"`
	Currency string    `query:"currency" maxLength:"3"`
	Since    time.Time `query:"since" doc:"Start with the date that each merchant's own time zone has at this time. The current time selects every merchant's today"`
	Sales    bool      `query:"sales" doc:"By day or month: also add up the stored orders. By item they always are"`
	Limit    int       `query:"limit" minimum:"1" maximum:"9000" default:"9000" doc:"By item, customer or rule: the number of groups to name, in the order of sort. The others share one row for each currency"`
	Sort     string    `query:"sort" enum:"net,payouts,refused,orders,rate" default:"net" doc:"By item or customer: rank by net amount, or by number of payouts or refusals. By item also by orders, or by payouts per 100 orders, where articles with fewer than 3 of either come last"`
	LastDays int       `query:"last_days" minimum:"0" maximum:"9000" doc:"So many days up to and including today. For all merchants, today is the latest date in their time zones. Alternative to from and to"`
	Compare  bool      `query:"compare" doc:"Also return the period before. A running period is compared with as many days as it has had"`
}

func (s *Handlers) getStatistics(ctx context.Context, c *route.Call, in *statisticsInput) (*query.Result[types.Statistics], error) {
	from, to, err := in.Bounds()
	if err != nil {
		return nil, err
	}
	view := statistics.Name
	if in.By == report.ByItem || in.By == report.ByCustomer || in.By == report.ByRule {
		view = records.Name
	}
	switch {
	case in.Sales && in.By != statistics.ByDay && in.By != statistics.ByMonth && in.By != report.ByItem:
		return nil, route.BadRequest("query.sales", "applies only to statistics by day, month or item")
	case (in.Sort == report.SortOrders || in.Sort == report.SortRate) && in.By != report.ByItem:
		return nil, route.BadRequest("query.sort", "orders and rate apply only to statistics by item")
	case !in.Since.IsZero() && (in.Sales || view == records.Name):
		return nil, route.BadRequest("query.since", "does not apply to sales, or to statistics by item, customer or rule; use from")
	case in.LastDays > 0 && from+to != "":
		return nil, route.BadRequest("query.last_days", "cannot be combined with from, to, month or day")
	case !in.Since.IsZero() && in.Compare:
		return nil, route.BadRequest("query.since", "cannot be combined with compare; use from")
	}
	if err := s.Wait(ctx, in.Fresh, slices.Compact([]string{statistics.Name, view})...); err != nil {
		return nil, err
	}
	var now time.Time
	if in.LastDays > 0 || in.Compare {
		if now, err = s.Reports.LocalTime(ctx, c.Merchant, s.Now()); err != nil {
			return nil, err
		}
	}
	if in.LastDays > 0 {
		p := report.LastDays(now, in.LastDays)
		from, to = p.From(), p.To()
	}
	f := statistics.Filter{Merchant: c.Merchant, From: from, To: to, Reasons: in.Reason, Currency: in.Currency, Since: in.Since}
	if in.Agent != "" {
		f.RequestedBy = "agent/" + in.Agent
	}
	var before *types.Comparison
	if in.Compare {
		if before, err = comparison(from, to, now); err != nil {
			return nil, err
		}
	}
	body, err := s.period(ctx, in, view, f)
	if err != nil {
		return nil, err
	}
	if before != nil {
		f.From, f.To = before.From, before.To
		earlier, err := s.period(ctx, in, view, f)
		if err != nil {
			return nil, err
		}
		before.Groups, body.Before = earlier.Groups, before
		body.SalesFailed = body.SalesFailed || earlier.SalesFailed
	}
	return &query.Result[types.Statistics]{Position: body.Position, Body: body}, nil
}

// maxNamedGroups of requesters or merchants keep a response within client.DefaultMaxAnswer.
const maxNamedGroups = 10_000

// period reads one period from a view. If the orders cannot be added up, it comes without them.
func (s *Handlers) period(ctx context.Context, in *statisticsInput, view string, f statistics.Filter) (out types.Statistics, err error) {
	var r report.Report
	switch {
	case in.By == report.ByItem:
		r, err = s.Reports.Articles(ctx, f, in.Sort, in.Limit)
	case view == records.Name:
		r.Groups, r.AsOf, err = s.Reports.Groups(ctx, f, in.By, in.Sort, in.Limit)
	default:
		r.Groups, r.AsOf, err = s.sumDays(ctx, f, in.By)
		if in.By == statistics.ByRequester || in.By == statistics.ByMerchant {
			r.Groups = report.Largest(r.Groups, in.Sort, maxNamedGroups)
		}
		if err == nil && in.Sales {
			r.Groups, r.SalesError = s.Reports.AddSales(ctx, f, in.By, r.Groups)
		}
	}
	if err != nil {
		return out, query.ReportError(err)
	}
	if r.SalesError != nil {
		s.Log.WarnContext(ctx, "api: statistics lack sales", "merchant", f.Merchant, "error", r.SalesError)
	}
	out = types.Statistics{From: f.From, To: f.To, Position: int64(r.AsOf), Rates: shopRates(r.Shops), SalesFailed: r.SalesError != nil}
	out.Groups = make([]types.StatisticsGroup, len(r.Groups))
	for i, d := range r.Groups {
		of := func(t statistics.Tally) types.Tally {
			return types.Tally{Count: t.Count, Sum: types.Sum(route.Money(t.Amount, d.Currency))}
		}
		out.Groups[i] = types.StatisticsGroup{
			Group: d.Name, Others: d.Others,
			Accepted: of(d.Accepted), Refused: of(d.Refused), Open: of(d.Open), Paid: of(d.Paid), Failed: of(d.Failed),
			Cancelled: of(d.Cancelled), Rejected: of(d.Rejected), Expired: of(d.Expired), Returned: of(d.Returned), Automated: of(d.Automated),
			Booked: query.BookedOf(&d.Day), Article: articleRate(d.Article),
		}
		if in.By == report.ByItem || in.By == report.ByCustomer {
			out.Groups[i].Compensations = new(d.Compensations)
		}
		if d.Sales != nil {
			out.Groups[i].Sales = new(of(*d.Sales))
		}
	}
	return out, nil
}

// sumDays adds up the statistics view.
func (s *Handlers) sumDays(ctx context.Context, f statistics.Filter, by string) (groups []report.Group, asOf eventstore.Position, err error) {
	rows, asOf, err := statistics.Sum(ctx, s.Views, f, by)
	if err == nil {
		rows, err = s.mergeOwner(ctx, f, rows)
	}
	for _, d := range rows {
		groups = append(groups, report.Group{Name: d.Day + d.Reason + d.RequestedBy + d.Merchant, Day: d}) // only one is set
	}
	return groups, asOf, err
}

func (s *Handlers) listRefusals(ctx context.Context, c *route.Call, in *struct {
	route.OfMerchant
	query.Paged
	query.Days
	Command []string `query:"command" maxItems:"60" example:"RequestPayout"`
	Rule    []string `query:"rule" maxItems:"60"`
	Actor   string   `query:"actor" maxLength:"140" doc:"Filter by actor, as role/account" example:"agent/amy"`
},
) (*query.Result[types.Refusals], error) {
	from, to, err := in.Bounds()
	if err != nil {
		return nil, err
	}
	if err := s.Wait(ctx, in.Fresh, refusals.Name); err != nil {
		return nil, err
	}
	f := refusals.Filter{Merchant: c.Merchant, From: from, To: to, Commands: in.Command, Actor: in.Actor, Rules: in.Rule}
	page, err := refusals.Daily(ctx, s.Views, f, in.Page())
	if err != nil {
		return nil, err
	}
	asked := func(minor int64, currency string) *types.Sum {
		if currency == "" {
			return nil
		}
		m := types.Sum(route.Money(minor, currency))
		return &m
	}
	out := &query.Result[types.Refusals]{Position: int64(page.AsOf)}
	out.Body.Paging, out.Body.Refusals = query.Paging(page), make([]types.RefusalCount, len(page.Rows))
	for i, r := range page.Rows {
		out.Body.Refusals[i] = types.RefusalCount{
			Merchant: r.Merchant, Day: r.Day, Command: r.Command, Actor: r.Actor, Rule: r.Rule, Decided: r.Decided, Listed: r.Listed, Asked: asked(r.Asked, r.Currency), Position: r.Position,
		}
	}
	if in.Cursor == "" {
		totals, _, err := refusals.ByRule(ctx, s.Views, f)
		if err != nil {
			return nil, err
		}
		for _, t := range totals {
			out.Body.Totals = append(out.Body.Totals, types.RefusalTotal{Rule: t.Rule, Decided: t.Decided, Listed: t.Listed, Asked: asked(t.Asked, t.Currency)})
		}
	}
	return out, nil
}

// mergeOwner counts the requests of "owner" under "owner/ID" in sums by requester. Both are
// the same person: a command from the data directory may name the owner by role alone.
func (s *Handlers) mergeOwner(ctx context.Context, f statistics.Filter, rows []statistics.Day) ([]statistics.Day, error) {
	f.RequestedBy = string(domain.RoleOwner)
	isUnnamed := func(d statistics.Day) bool { return d.RequestedBy == f.RequestedBy }
	if !slices.ContainsFunc(rows, isUnnamed) {
		return rows, nil
	}
	unnamed, _, err := statistics.Sum(ctx, s.Views, f, statistics.ByMerchant)
	if err != nil {
		return nil, err
	}
	rows = slices.DeleteFunc(rows, isUnnamed)
	for _, d := range unnamed {
		owner := domain.Actor{Role: domain.RoleOwner}
		if d.Merchant != "" {
			if err := s.Ledger.View(ctx, d.Merchant, func(m *domain.Merchant) { owner.ID = m.FirstOwner() }); err != nil {
				return nil, err
			}
		}
		d.Merchant, d.RequestedBy = "", owner.String()
		rows = append(rows, d)
	}
	byGroup := func(a, b statistics.Day) int {
		return cmp.Or(cmp.Compare(a.RequestedBy, b.RequestedBy), cmp.Compare(a.Currency, b.Currency))
	}
	slices.SortFunc(rows, byGroup)
	merged := rows[:0]
	for _, d := range rows {
		if last := len(merged) - 1; last >= 0 && byGroup(merged[last], d) == 0 {
			merged[last].Add(d)
		} else {
			merged = append(merged, d)
		}
	}
	return merged, nil
}
