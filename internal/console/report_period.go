package console

import (
	"cmp"
	"net/url"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/report"
)

// Periods of reports.
const (
	MonthLayout = "2006-01"
	// MaxReportYears keeps a report by day within the API's limit of groups.
	MaxReportYears = 25
	// SampleReportDays fill the report of the demo's shop, also on a month's first day.
	SampleReportDays = 30
)

// Period is a range of the merchant's days, as midnights in UTC. It excludes end.
type Period struct{ Start, End time.Time }

// MonthsUpTo is the period of n months whose last one has a day.
func MonthsUpTo(day time.Time, n int) Period {
	end := time.Date(day.Year(), day.Month()+1, 1, 0, 0, 0, 0, time.UTC)
	return Period{end.AddDate(0, -n, 0), end}
}

// reportPeriod reads from and to, or else month. The default is the current month.
func reportPeriod(v *Visit) (p Period, err error) {
	now := v.Console.Now().In(v.Zone)
	from, to := strings.TrimSpace(v.FormValue("from")), strings.TrimSpace(v.FormValue("to"))
	if from+to+v.FormValue("month") == "" && isSampleShop(v) {
		return periodOf(report.LastDays(now, SampleReportDays)), nil
	}
	if from+to == "" {
		month, err := time.Parse(MonthLayout, cmp.Or(strings.TrimSpace(v.FormValue("month")), now.Format(MonthLayout)))
		if err != nil {
			return p, v.Wrong("report.month", "text", v.FormValue("month"))
		}
		return MonthsUpTo(month, 1), nil
	}
	if p.Start, err = time.Parse(time.DateOnly, cmp.Or(from, to)); err != nil {
		return p, v.Wrong("records.day", "day", cmp.Or(from, to))
	}
	if p.End, err = time.Parse(time.DateOnly, cmp.Or(to, now.Format(time.DateOnly))); err != nil {
		return p, v.Wrong("records.day", "day", to)
	}
	if p.End = p.End.AddDate(0, 0, 1); days(p) < 1 || p.End.After(p.Start.AddDate(MaxReportYears, 0, 0)) {
		return p, v.Wrong("report.span.wrong", "years", MaxReportYears)
	}
	return p, nil
}

// From is the first day.
func (p Period) From() string { return p.Span().From() }

// To is the last day.
func (p Period) To() string { return p.Span().To() }

// Month is "" unless the period is one whole month.
func (p Period) Month() string {
	if p.Months() != 1 {
		return ""
	}
	return p.Start.Format(MonthLayout)
}

func last(p Period) time.Time { return p.End.AddDate(0, 0, -1) }

// Span converts the period.
func (p Period) Span() report.Period { return report.Period{Start: p.Start, End: p.End} }

func periodOf(p report.Period) Period { return Period{Start: p.Start, End: p.End} }

func days(p Period) int { return p.Span().Days() }

// Months is the period's length.
func (p Period) Months() int { return p.Span().Months() }

func shift(p Period, n int) Period { return periodOf(p.Span().Shift(n)) }

// split returns the period's days or months, with the names that the statistics give them.
func split(p Period, by string) (names []string, periods []Period) {
	for at := p.Start; at.Before(p.End); {
		name, next := at.Format(time.DateOnly), at.AddDate(0, 0, 1)
		if by == "month" {
			name, next = at.Format(MonthLayout), MonthsUpTo(at, 1).End
		}
		if next.After(p.End) {
			next = p.End
		}
		names, periods, at = append(names, name), append(periods, Period{Start: at, End: next}), next
	}
	return names, periods
}

// query is the period as the report and the records read it.
func query(p Period) url.Values {
	if p.Month() != "" {
		return url.Values{"month": {p.Month()}}
	}
	return url.Values{"from": {p.From()}, "to": {p.To()}}
}

func name(p Period, v *Visit) string {
	switch {
	case days(p) == 1:
		return p.From()
	case p.Months() == 0:
		return v.Say("report.span", "from", p.From(), "to", p.To())
	}
	return cmp.Or(p.Month(), v.Say("report.span", "from", p.Start.Format(MonthLayout), "to", last(p).Format(MonthLayout)))
}
