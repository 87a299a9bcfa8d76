// Package period says which days a total covers. The end of a time range is exclusive, but the last day of
// a report is not, so every total names its first and last day.
package period

import (
	"time"

	"github.com/amends-ledger/amends/projections"
)

// Days are local days, both included. An open end is "".
type Days struct{ First, Last string }

// Of returns the days that a span touches. zone is that of its instants.
func Of(s projections.Span, zone *time.Location) (d Days) {
	from, to := s.In(zone)
	if !from.IsZero() {
		d.First = from.In(zone).Format(time.DateOnly)
	}
	if !to.IsZero() {
		d.Last = to.Add(-time.Nanosecond).In(zone).Format(time.DateOnly)
	}
	return d
}

// OmitsMonthEnd reports whether an exclusive end is a bare date that is the last day of its month. Whoever
// writes that usually means the whole month.
func OmitsMonthEnd(to string) bool {
	for _, layout := range []string{time.DateOnly, "2006/1/2"} {
		if day, err := time.Parse(layout, to); err == nil {
			return day.AddDate(0, 0, 1).Day() == 1
		}
	}
	return false
}
