package console

import (
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/report"
)

const (
	// maxDailyTrend is the longest period whose trend has a bar for each day.
	maxDailyTrend = 62
	// maxTicks labels fit under a chart. A phone shows every other one.
	maxTicks = 6
)

// reportSum adds up groups of one currency, in minor units.
type reportSum struct {
	bookedSum
	requests, refused, refusedAmount int64
	sales, orders, netOfSales        int64 // of the groups whose sales are known
	payoutsOfSales                   int64 // likewise
	salesFailed                      bool
}

func sumGroups(groups ...types.StatisticsGroup) (s reportSum) {
	for _, g := range groups {
		s.add(g.Booked)
		s.requests, s.refused, s.refusedAmount = s.requests+g.Accepted.Count+g.Refused.Count, s.refused+g.Refused.Count, s.refusedAmount+minorOf(g.Refused.Sum)
		if g.Sales != nil {
			s.sales, s.orders, s.netOfSales = s.sales+minorOf(g.Sales.Sum), s.orders+g.Sales.Count, s.netOfSales+minorOf(g.Booked.Net)
			s.payoutsOfSales += g.Booked.Paid.Count
		}
	}
	return s
}

func active(s reportSum) bool { return s.requests > 0 || asBooked(s.bookedSum) }

// lacksOrders reports whether too few of the period's orders are stored for a share of sales to mean anything.
func lacksOrders(s reportSum) bool { return s.orders < s.payoutsOfSales || s.sales < s.netOfSales }

func shareOfSales(s reportSum) string {
	if lacksOrders(s) {
		return "–"
	}
	return percent(s.netOfSales, s.sales, 2)
}

// percent is a dash if there is no whole.
func percent(part, whole int64, decimals int) string {
	if whole <= 0 {
		return "–"
	}
	return strings.Replace(strconv.FormatFloat(100*float64(part)/float64(whole), 'f', decimals, 64), "-", "−", 1) + "%"
}

// showCount is a count with separators.
func showCount(n int64) string {
	text, _ := showMoney(types.Sum{Amount: strconv.FormatInt(n, 10)}) // it accepts a Sum
	return text
}

// headline is one of the figures that a report leads with.
type headline struct {
	Name, Value, Href string
	Basis             string
	Parts             []keyValue
	Before, Change    string
}

// statistics reads a period. A limit of 0 is the API's.
func (r *reportView) statistics(v *visit, p period, by string, limit int) (types.Statistics, error) {
	f := client.StatisticsFilter{By: by, From: p.From(), To: p.To(), Currency: r.Currency, Sales: byTime(by), Limit: limit}
	if rankedByAPI(by) || by == "agent" || by == "merchant" { // of too many, the API names the first
		f.Sort = r.Sort
	}
	if by == "agent" {
		f.By = "requested_by"
	}
	return covered(v).Statistics(v.Context(), f)
}

func byTime(by string) bool { return by == "day" || by == "month" }

func (r *reportView) addFigures(v *visit) error {
	unit := "month"
	if days(r.Period) <= maxDailyTrend {
		unit = "day"
	}
	found, err := r.statistics(v, r.Period, unit, 0)
	if err != nil {
		return err
	}
	today := v.c.now().In(v.zone)
	compared := periodOf(r.Period.span().Before(today))
	earlier, err := r.statistics(v, compared, unit, 0)
	if err != nil {
		return err
	}
	now, before := sumGroups(found.Groups...), sumGroups(earlier.Groups...)
	now.salesFailed = found.SalesFailed
	r.Compared, r.HasEarlier = name(compared, v), active(before)
	if r.Headlines = r.headlines(v, now); active(before) {
		for i, h := range r.headlines(v, before) {
			r.Headlines[i].Before = h.Value
		}
		r.Headlines[0].Change = showChange(before.net, now.net)
		r.Headlines[1].Change = showChange(before.payouts, now.payouts)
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
func (r *reportView) running(v *visit, today time.Time) string {
	switch day := r.Period.span().Running(today); day {
	case 0:
		return ""
	case days(r.Period):
		return v.say("report.running.today")
	default:
		return v.say("report.running", "n", day, "days", days(r.Period))
	}
}

func (r *reportView) headlines(v *visit, s reportSum) []headline {
	var list, average string
	if asBooked(s.bookedSum) {
		list = r.link("/records", r.Period, "booked", "yes")
	}
	if s.payouts > 0 {
		average = v.say("report.average", "money", shownIn((s.paid+s.payouts/2)/s.payouts, r.Currency))
	}
	sales := v.say("report.sales.of", "money", shownIn(s.sales, r.Currency), "count", showCount(s.orders))
	switch {
	case s.salesFailed:
		sales = v.say("report.sales.failed")
	case s.sales == 0:
		sales = v.say("report.sales.unknown")
	case lacksOrders(s):
		sales = v.say("report.sales.few", "count", showCount(s.orders))
	case s.netOfSales != s.net:
		sales = v.say("report.sales.part", "money", shownIn(s.sales, r.Currency))
	}
	return []headline{
		{Name: v.say("report.net"), Value: shownIn(s.net, r.Currency), Href: list, Parts: s.parts(v, r.Currency)},
		{Name: v.say("report.payouts"), Value: showCount(s.payouts), Basis: average},
		{Name: v.say("report.sales"), Value: shareOfSales(s), Basis: sales},
		{Name: v.say("report.refused"), Value: percent(s.refused, s.requests, 1), Basis: v.say("report.refused.of", "refused", showCount(s.refused), "requests", showCount(s.requests))},
	}
}

func (r *reportView) trend(v *visit, unit string, groups []types.StatisticsGroup, compared period, earlier []types.StatisticsGroup) *chart {
	pointsOf := func(p period, groups []types.StatisticsGroup) (points []point) {
		net := map[string]int64{}
		for _, g := range groups {
			net[g.Group] = minorOf(g.Booked.Net)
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
	return newChart(v, v.say("report.trend."+unit), r.Currency, points)
}
