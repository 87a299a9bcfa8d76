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
