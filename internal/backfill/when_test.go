package backfill

import (
	"testing"
	"time"
)

func zone(t *testing.T, name string) *time.Location {
	t.Helper()
	loc, err := time.LoadLocation(name)
	if err != nil {
		t.Fatal(err)
	}
	return loc
}

// A month begins at the first instant that a clock there shows it.
func TestMonthStarts(t *testing.T) {
	for _, name := range []string{"UTC", "Europe/London", "America/Havana", "Asia/Beirut", "Pacific/Apia", "Asia/Kathmandu", "America/Asuncion"} {
		loc := zone(t, name)
		first, err := parseMonth("1996-01")
		if err != nil {
			t.Fatal(err)
		}
		last, err := parseMonth("2025-12")
		if err != nil {
			t.Fatal(err)
		}
		starts := monthStarts(first, last, loc)
		if len(starts) != 360 {
			t.Fatalf("%s: %d months", name, len(starts))
		}
		want := time.Time(first)
		for _, start := range starts {
			at, before := start.In(loc), start.Add(-time.Nanosecond).In(loc)
			if at.Format("2006-01") != want.Format("2006-01") || before.Format("2006-01") >= at.Format("2006-01") {
				t.Errorf("%s: %s begins at %v, a nanosecond before it is %v", name, want.Format("2006-01"), at, before)
			}
			want = want.AddDate(0, 1, 0)
		}
	}
}
