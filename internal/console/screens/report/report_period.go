package report

import (
	"cmp"
	"net/url"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/report"
)

// reportPeriod reads from and to, or else month. The default is the current month.
func reportPeriod(v *shell.Visit) (p parts.Period, err error) {
	now := v.Console.Now().In(v.Zone)
	from, to := strings.TrimSpace(v.FormValue("from")), strings.TrimSpace(v.FormValue("to"))
	if from+to+v.FormValue("month") == "" && isSampleShop(v) {
		return periodOf(report.LastDays(now, parts.SampleReportDays)), nil
	}
	if from+to == "" {
		month, err := time.Parse(parts.MonthLayout, cmp.Or(strings.TrimSpace(v.FormValue("month")), now.Format(parts.MonthLayout)))
		if err != nil {
			return p, v.Wrong("report.month", "text", v.FormValue("month"))
		}
		return parts.MonthsUpTo(month, 1), nil
	}
	if p.Start, err = time.Parse(time.DateOnly, cmp.Or(from, to)); err != nil {
		return p, v.Wrong("records.day", "day", cmp.Or(from, to))
	}
	if p.End, err = time.Parse(time.DateOnly, cmp.Or(to, now.Format(time.DateOnly))); err != nil {
		return p, v.Wrong("records.day", "day", to)
	}
	if p.End = p.End.AddDate(0, 0, 1); days(p) < 1 || p.End.After(p.Start.AddDate(parts.MaxReportYears, 0, 0)) {
		return p, v.Wrong("report.span.wrong", "years", parts.MaxReportYears)
	}
	return p, nil
}

func last(p parts.Period) time.Time { return p.End.AddDate(0, 0, -1) }

func periodOf(p report.Period) parts.Period { return parts.Period{Start: p.Start, End: p.End} }

func days(p parts.Period) int { return p.Span().Days() }

func shift(p parts.Period, n int) parts.Period { return periodOf(p.Span().Shift(n)) }

// split returns the period's days or months, with the names that the statistics give them.
func split(p parts.Period, by string) (names []string, periods []parts.Period) {
	for at := p.Start; at.Before(p.End); {
		name, next := at.Format(time.DateOnly), at.AddDate(0, 0, 1)
		if by == "month" {
			name, next = at.Format(parts.MonthLayout), parts.MonthsUpTo(at, 1).End
		}
		if next.After(p.End) {
			next = p.End
		}
		names, periods, at = append(names, name), append(periods, parts.Period{Start: at, End: next}), next
	}
	return names, periods
}

// query is the period as the report and the records read it.
func query(p parts.Period) url.Values {
	if p.Month() != "" {
		return url.Values{"month": {p.Month()}}
	}
	return url.Values{"from": {p.From()}, "to": {p.To()}}
}

func name(p parts.Period, v *shell.Visit) string {
	switch {
	case days(p) == 1:
		return p.From()
	case p.Months() == 0:
		return v.Say("report.span", "from", p.From(), "to", p.To())
	}
	return cmp.Or(p.Month(), v.Say("report.span", "from", p.Start.Format(parts.MonthLayout), "to", last(p).Format(parts.MonthLayout)))
}
