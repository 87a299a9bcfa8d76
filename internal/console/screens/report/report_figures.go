package report

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/report"
)

const (
	// maxDailyTrend is the longest period whose trend has a bar for each day.
	maxDailyTrend = 62
	// maxTicks labels fit under a chart. A phone shows every other one.
	maxTicks = 6
)

func active(s parts.ReportSum) bool { return s.Requests > 0 || asBooked(s.BookedSum) }

// lacksOrders reports whether too few of the period's orders are stored for a share of sales to mean anything.
func lacksOrders(s parts.ReportSum) bool {
	return s.Orders < s.PayoutsOfSales || s.Sales < s.NetOfSales
}

func shareOfSales(s parts.ReportSum) string {
	if lacksOrders(s) {
		return "–"
	}
	return percent(s.NetOfSales, s.Sales, 2)
}

// percent is a dash if there is no whole.
func percent(part, whole int64, decimals int) string {
	if whole <= 0 {
		return "–"
	}
	return strings.Replace(strconv.FormatFloat(100*float64(part)/float64(whole), 'f', decimals, 64), "-", "−", 1) + "%"
}

// headline is one of the figures that a report leads with.
type headline struct {
	Name, Value, Href string
	Basis             string
	Parts             []display.KeyValue
	Before, Change    string
}

// statistics reads a period. A limit of 0 is the API's.
func (r *reportView) statistics(v *shell.Visit, p parts.Period, by string, limit int) (types.Statistics, error) {
	f := client.StatisticsFilter{By: by, From: p.From(), To: p.To(), Currency: r.Currency, Sales: byTime(by), Limit: limit}
	if rankedByAPI(by) || by == "agent" || by == "merchant" { // of too many, the API names the first
		f.Sort = r.Sort
	}
	if by == "agent" {
		f.By = "requested_by"
	}
	return parts.Covered(v).Statistics(v.Context(), f)
}

func byTime(by string) bool { return by == "day" || by == "month" }

func (r *reportView) addFigures(v *shell.Visit) error {
	unit := "month"
	if days(r.Period) <= maxDailyTrend {
		unit = "day"
	}
	found, err := r.statistics(v, r.Period, unit, 0)
	if err != nil {
		return err
	}
	today := v.Console.Now().In(v.Zone)
	compared := periodOf(r.Period.Span().Before(today))
	earlier, err := r.statistics(v, compared, unit, 0)
	if err != nil {
		return err
	}
	now, before := parts.SumGroups(found.Groups...), parts.SumGroups(earlier.Groups...)
	now.SalesFailed = found.SalesFailed
	r.Compared, r.HasEarlier = name(compared, v), active(before)
	if r.Headlines = r.headlines(v, now); active(before) {
		for i, h := range r.headlines(v, before) {
			r.Headlines[i].Before = h.Value
		}
		r.Headlines[0].Change = showChange(before.Net, now.Net)
		r.Headlines[1].Change = showChange(before.Payouts, now.Payouts)
		r.Running = r.running(v, today)
	}
	if active(now) || active(before) {
		r.Trend = r.trend(v, unit, found.Groups, compared, earlier.Groups)
	}
	if !active(now) {
		return nil
	}
	r.Outcomes = outcomes(v, found.Groups, r.Currency)
	if r.By != unit {
		if found, err = r.statistics(v, r.Period, r.By, rowLimit(v, r.By)); err != nil {
			return err
		}
	}
	r.Table = r.table(v, &found)
	r.Simulated, err = hasSimulated(v, r.days())
	return err
}

func showChange(before, now int64) string {
	return strings.Replace(report.Change(before, now), "-", "−", 1)
}

// running is "" unless the period includes today.
func (r *reportView) running(v *shell.Visit, today time.Time) string {
	switch day := r.Period.Span().Running(today); day {
	case 0:
		return ""
	case days(r.Period):
		return v.Say("report.running.today")
	default:
		return v.Say("report.running", "n", day, "days", days(r.Period))
	}
}

func (r *reportView) headlines(v *shell.Visit, s parts.ReportSum) []headline {
	var list, average string
	if asBooked(s.BookedSum) {
		list = r.link("/records", r.Period, "booked", "yes")
	}
	if s.Payouts > 0 {
		average = v.Say("report.average", "money", display.ShownIn((s.Paid+s.Payouts/2)/s.Payouts, r.Currency))
	}
	sales := v.Say("report.sales.of", "money", display.ShownIn(s.Sales, r.Currency), "count", parts.ShowCount(s.Orders))
	switch {
	case s.SalesFailed:
		sales = v.Say("report.sales.failed")
	case s.Sales == 0:
		sales = v.Say("report.sales.unknown")
	case lacksOrders(s):
		sales = v.Say("report.sales.few", "count", parts.ShowCount(s.Orders))
	case s.NetOfSales != s.Net:
		sales = v.Say("report.sales.part", "money", display.ShownIn(s.Sales, r.Currency))
	}
	return []headline{
		{Name: v.Say("report.net"), Value: display.ShownIn(s.Net, r.Currency), Href: list, Parts: s.Parts(v, r.Currency)},
		{Name: v.Say("report.payouts"), Value: parts.ShowCount(s.Payouts), Basis: average},
		{Name: v.Say("report.sales"), Value: shareOfSales(s), Basis: sales},
		{Name: v.Say("report.refused"), Value: percent(s.Refused, s.Requests, 1), Basis: v.Say("report.refused.of", "refused", parts.ShowCount(s.Refused), "requests", parts.ShowCount(s.Requests))},
	}
}

func (r *reportView) trend(v *shell.Visit, unit string, groups []types.StatisticsGroup, compared parts.Period, earlier []types.StatisticsGroup) *chart {
	pointsOf := func(p parts.Period, groups []types.StatisticsGroup) (points []point) {
		net := map[string]int64{}
		for _, g := range groups {
			net[g.Group] = display.MinorOf(g.Booked.Net)
		}
		names, parts := split(p, unit)
		for i, name := range names {
			points = append(points, point{Name: name, Href: r.link("/records", parts[i], "booked", "yes"), minor: net[name]})
		}
		return points
	}
	points, before := pointsOf(r.Period, groups), pointsOf(compared, earlier)
	for i := range min(len(points), len(before)) {
		points[i].before, points[i].BeforeHref = before[i].minor, before[i].Href
	}
	for i := 0; i < len(points); i += (len(points) + maxTicks - 1) / maxTicks {
		if points[i].Tick = points[i].Name; unit == "day" {
			points[i].Tick = points[i].Name[len("2006-"):]
		}
	}
	return newChart(v, v.Say("report.trend."+unit), r.Currency, points)
}

func asBooked(s parts.BookedSum) bool {
	return s.Paid != 0 || s.Payouts > 0 || s.Returned != 0 || s.Recovered != 0
}

// articleFindings say which articles stand out from the shop's rate.
type articleFindings struct {
	Unknown  string // why there are no rates
	ShopRate string
	Unusual  []unusualArticle
}

type unusualArticle struct{ Name, Href, Rate, Excess, Reason, ReasonHref string }

// addArticles completes a table by item.
func (r *reportView) addArticles(v *shell.Visit, t *reportTable, found *types.Statistics) {
	t.Articles = &articleFindings{}
	if len(found.Rates) == 0 {
		t.Articles.Unknown = v.Say("report.rate.unknown")
		if found.SalesFailed {
			t.Articles.Unknown = v.Say("report.sales.failed")
		}
		return
	}
	shop := found.Rates[0] // the report has one currency
	t.Articles.ShopRate = shop.Rate
	t.Total.Orders, t.Total.Rate = parts.ShowCount(shop.Orders), shop.Rate
	for _, a := range shop.Unusual {
		rate := v.Say("report.unusual.rate", "rate", a.Rate, "shop", shop.Rate)
		if a.Orders == 0 {
			rate = v.Say("report.unusual.unsold", "count", parts.ShowCount(a.Payouts))
		}
		t.Articles.Unusual = append(t.Articles.Unusual, unusualArticle{
			Name:       a.Name,
			Href:       r.link("/records", r.Period, "item", a.Name, "booked", "yes"),
			Rate:       rate,
			Excess:     v.Say("report.unusual.excess", "money", display.ShownIn(display.MinorOf(a.Excess), r.Currency)),
			Reason:     v.Say("report.unusual.reason", "reason", parts.ReasonName(v, a.Reason), "part", parts.ShowCount(a.ReasonPayouts), "whole", parts.ShowCount(a.Payouts)),
			ReasonHref: r.link("/records", r.Period, "item", a.Name, "booked", "yes", "reason", a.Reason),
		})
		for i := range t.Rows {
			t.Rows[i].Unusual = t.Rows[i].Unusual || !t.Rows[i].Rest && t.Rows[i].Name == a.Name
		}
	}
}

// sumGroup is the figures of one row. An item or a customer does not count a payout that came back, and an
// article counts every payout that it has a share of.
func sumGroup(g types.StatisticsGroup) parts.ReportSum {
	s := parts.SumGroups(g)
	if g.Compensations != nil {
		s.Payouts = *g.Compensations
	}
	if g.Article != nil {
		s.Payouts, s.Refused = g.Article.Payouts, g.Article.Refused
	}
	return s
}

// countRow is a row without money, by which the counts of the others add up to the report's.
type countRow struct {
	name             string
	payouts, refused int64
}

// countRows make up for what sumGroup leaves out, and for what it counts more than once.
func countRows(v *shell.Visit, groups []types.StatisticsGroup) []countRow {
	returned, shared := countRow{name: v.Say("report.count.returned")}, countRow{name: v.Say("report.count.shared")}
	for _, g := range groups {
		once, shown := *cmp.Or(g.Compensations, &g.Booked.Paid.Count), sumGroup(g)
		returned.payouts += g.Booked.Paid.Count - once
		shared.payouts += once - shown.Payouts
		shared.refused += g.Refused.Count - shown.Refused
	}
	return slices.DeleteFunc([]countRow{returned, shared}, func(row countRow) bool { return row.payouts == 0 && row.refused == 0 })
}

func (row *reportRow) addRate(a *types.ArticleRate) {
	if a == nil {
		return
	}
	row.Orders, row.Rate = "–", cmp.Or(a.Rate, "–")
	if a.Orders > 0 {
		row.Orders = parts.ShowCount(a.Orders)
	}
}
