package console

import (
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

const (
	// maxDailyTrend is the longest period whose trend has a bar for each day.
	maxDailyTrend = 62
	// maxTicks labels fit under a chart on a phone.
	maxTicks = 5
)

// reportSum adds up groups of one currency, in minor units.
type reportSum struct {
	net, paid, payouts               int64
	requests, refused, refusedAmount int64
	sales, orders, netOfSales        int64 // of the groups whose sales are known
}

func sumGroups(groups ...types.StatisticsGroup) (s reportSum) {
	for _, g := range groups {
		s.net, s.paid, s.payouts = s.net+minorOf(g.Booked.Net), s.paid+minorOf(g.Booked.Paid.Sum), s.payouts+g.Booked.Paid.Count
		s.requests, s.refused, s.refusedAmount = s.requests+g.Accepted.Count+g.Refused.Count, s.refused+g.Refused.Count, s.refusedAmount+minorOf(g.Refused.Sum)
		if g.Sales != nil {
			s.sales, s.orders, s.netOfSales = s.sales+minorOf(g.Sales.Sum), s.orders+g.Sales.Count, s.netOfSales+minorOf(g.Booked.Net)
		}
	}
	return s
}

func (s reportSum) booked() bool { return s.payouts > 0 || s.net != 0 }

func (s reportSum) active() bool { return s.requests > 0 || s.booked() }

func (s reportSum) shareOfSales() string { return percent(s.netOfSales, s.sales, 2) }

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
type headline struct{ Name, Value, Basis, Before string }

// groups reads the statistics of a period. A limit of 0 is the API's.
func (r *reportView) groups(v *visit, p period, by string, limit int) ([]types.StatisticsGroup, error) {
	f := client.StatisticsFilter{By: by, From: p.From(), To: p.To(), Currency: r.Currency, Sales: byTime(by), Limit: limit}
	if by == "agent" {
		f.By = "requested_by"
	}
	all, err := v.covered().Statistics(v.Context(), f)
	return all.Groups, err
}

func byTime(by string) bool { return by == "day" || by == "month" }

func (r *reportView) addFigures(v *visit) error {
	unit := "month"
	if r.Period.days() <= maxDailyTrend {
		unit = "day"
	}
	groups, err := r.groups(v, r.Period, unit, 0)
	if err != nil {
		return err
	}
	earlier, err := r.groups(v, r.Period.shift(-1), unit, 0)
	if err != nil {
		return err
	}
	now, before := sumGroups(groups...), sumGroups(earlier...)
	if r.Headlines = r.headlines(v, now); before.active() {
		r.Compared = r.Period.shift(-1).name(v)
		for i, h := range r.headlines(v, before) {
			r.Headlines[i].Before = h.Value
		}
	}
	if now.active() || before.active() {
		r.Trend = r.trend(v, unit, groups, earlier)
	}
	if !now.active() {
		return nil
	}
	if r.Outcomes = v.outcomes(groups, r.Currency); r.By != unit {
		if groups, err = r.groups(v, r.Period, r.By, v.rowLimit(r.By)); err != nil {
			return err
		}
	}
	r.Table = r.table(v, groups)
	r.Simulated, err = v.hasSimulated(r.days())
	return err
}

func (r *reportView) headlines(v *visit, s reportSum) []headline {
	var back, average string
	if s.paid > s.net {
		back = v.say("report.net.back", "money", shownIn(s.paid-s.net, r.Currency))
	}
	if s.payouts > 0 {
		average = v.say("report.average", "money", shownIn((s.paid+s.payouts/2)/s.payouts, r.Currency))
	}
	sales := v.say("report.sales.of", "money", shownIn(s.sales, r.Currency), "count", showCount(s.orders))
	switch {
	case s.sales == 0:
		sales = v.say("report.sales.unknown")
	case s.netOfSales != s.net:
		sales = v.say("report.sales.part", "money", shownIn(s.sales, r.Currency))
	}
	return []headline{
		{Name: v.say("report.net"), Value: shownIn(s.net, r.Currency), Basis: back},
		{Name: v.say("report.payouts"), Value: showCount(s.payouts), Basis: average},
		{Name: v.say("report.sales"), Value: s.shareOfSales(), Basis: sales},
		{Name: v.say("report.refused"), Value: percent(s.refused, s.requests, 1), Basis: v.say("report.refused.of", "refused", showCount(s.refused), "requests", showCount(s.requests))},
	}
}

func (r *reportView) trend(v *visit, unit string, groups, earlier []types.StatisticsGroup) *chart {
	pointsOf := func(p period, groups []types.StatisticsGroup) (points []point) {
		net := map[string]int64{}
		for _, g := range groups {
			net[g.Group] = minorOf(g.Booked.Net)
		}
		names, parts := p.split(unit)
		for i, name := range names {
			points = append(points, point{Name: name, Href: r.link("/records", parts[i], "booked", "yes"), minor: net[name]})
		}
		return points
	}
	points, before := pointsOf(r.Period, groups), pointsOf(r.Period.shift(-1), earlier)
	for i := range min(len(points), len(before)) {
		points[i].before, points[i].BeforeHref = before[i].minor, before[i].Href
	}
	for i := 0; i < len(points); i += (len(points) + maxTicks - 1) / maxTicks {
		if points[i].Tick = points[i].Name; unit == "day" {
			points[i].Tick = points[i].Name[len("2006-"):]
		}
	}
	return v.chart(v.say("report.trend."+unit), r.Currency, points)
}
