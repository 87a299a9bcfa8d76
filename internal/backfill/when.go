package backfill

import (
	"fmt"
	"time"

	"github.com/amends-ledger/amends/internal/clock/localday"
)

// Years that a month may be in: those of the times of rows.
const (
	minYear = 1900
	maxYear = 2200
)

// month is a local calendar month: its first day, as if it were UTC.
type month time.Time

// parseMonth reads "2010-12".
func parseMonth(s string) (month, error) {
	t, err := time.Parse("2006-01", s)
	if err != nil {
		return month{}, fmt.Errorf("%q is not a month, such as 2010-12", s)
	}
	if t.Year() < minYear || t.Year() > maxYear {
		return month{}, fmt.Errorf("the year of %q is not from %d to %d", s, minYear, maxYear)
	}
	return month(t), nil
}

func (m month) String() string { return time.Time(m).Format("2006-01") }

// monthStarts are the first instants of every local month from first to last.
func monthStarts(first, last month, zone *time.Location) []time.Time {
	var starts []time.Time
	for t := time.Time(first); !t.After(time.Time(last)); t = t.AddDate(0, 1, 0) {
		starts = append(starts, localday.FirstInstant(t, zone))
	}
	return starts
}
