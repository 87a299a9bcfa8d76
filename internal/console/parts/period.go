package parts

import (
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

// Span converts the period.
func (p Period) Span() report.Period { return report.Period{Start: p.Start, End: p.End} }

// Months is the period's length.
func (p Period) Months() int { return p.Span().Months() }
