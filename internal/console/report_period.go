package console

import (
	"cmp"
	"net/url"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/report"
)

const (
	monthLayout = "2006-01"
	// maxReportYears keeps a report by day within the API's limit of groups.
	maxReportYears = 25
	// sampleReportDays fill the report of the demo's shop, also on a month's first day.
	sampleReportDays = 30
)

// period is a range of the merchant's days, as midnights in UTC. It excludes end.
type period struct{ start, end time.Time }

// monthsUpTo is the period of n months whose last one has a day.
func monthsUpTo(day time.Time, n int) period {
	end := time.Date(day.Year(), day.Month()+1, 1, 0, 0, 0, 0, time.UTC)
	return period{end.AddDate(0, -n, 0), end}
}

// reportPeriod reads from and to, or else month. The default is the current month.
func reportPeriod(v *visit) (p period, err error) {
	now := v.c.now().In(v.zone)
	from, to := strings.TrimSpace(v.FormValue("from")), strings.TrimSpace(v.FormValue("to"))
	if from+to+v.FormValue("month") == "" && isSampleShop(v) {
		return periodOf(report.LastDays(now, sampleReportDays)), nil
	}
	if from+to == "" {
		month, err := time.Parse(monthLayout, cmp.Or(strings.TrimSpace(v.FormValue("month")), now.Format(monthLayout)))
		if err != nil {
			return p, v.wrong("report.month", "text", v.FormValue("month"))
		}
		return monthsUpTo(month, 1), nil
	}
	if p.start, err = time.Parse(time.DateOnly, cmp.Or(from, to)); err != nil {
		return p, v.wrong("records.day", "day", cmp.Or(from, to))
	}
	if p.end, err = time.Parse(time.DateOnly, cmp.Or(to, now.Format(time.DateOnly))); err != nil {
		return p, v.wrong("records.day", "day", to)
	}
	if p.end = p.end.AddDate(0, 0, 1); days(p) < 1 || p.end.After(p.start.AddDate(maxReportYears, 0, 0)) {
		return p, v.wrong("report.span.wrong", "years", maxReportYears)
	}
	return p, nil
}

// From is the first day.
func (p period) From() string { return p.span().From() }

// To is the last day.
func (p period) To() string { return p.span().To() }

// Month is "" unless the period is one whole month.
func (p period) Month() string {
	if p.months() != 1 {
		return ""
	}
	return p.start.Format(monthLayout)
}

func last(p period) time.Time { return p.end.AddDate(0, 0, -1) }

func (p period) span() report.Period { return report.Period{Start: p.start, End: p.end} }

func periodOf(p report.Period) period { return period{p.Start, p.End} }

func days(p period) int { return p.span().Days() }

func (p period) months() int { return p.span().Months() }

func shift(p period, n int) period { return periodOf(p.span().Shift(n)) }

// split returns the period's days or months, with the names that the statistics give them.
func split(p period, by string) (names []string, periods []period) {
	for at := p.start; at.Before(p.end); {
		name, next := at.Format(time.DateOnly), at.AddDate(0, 0, 1)
		if by == "month" {
			name, next = at.Format(monthLayout), monthsUpTo(at, 1).end
		}
		if next.After(p.end) {
			next = p.end
		}
		names, periods, at = append(names, name), append(periods, period{at, next}), next
	}
	return names, periods
}

// query is the period as the report and the records read it.
func query(p period) url.Values {
	if p.Month() != "" {
		return url.Values{"month": {p.Month()}}
	}
	return url.Values{"from": {p.From()}, "to": {p.To()}}
}

func name(p period, v *visit) string {
	switch {
	case days(p) == 1:
		return p.From()
	case p.months() == 0:
		return v.say("report.span", "from", p.From(), "to", p.To())
	}
	return cmp.Or(p.Month(), v.say("report.span", "from", p.start.Format(monthLayout), "to", last(p).Format(monthLayout)))
}
