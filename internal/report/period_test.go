package report

import (
	"testing"
	"time"
)

func TestPeriodIsComparedWithTheSameDays(t *testing.T) {
	t.Parallel()
	date := func(text string) time.Time {
		at, err := time.Parse(time.DateOnly, text)
		if err != nil {
			t.Fatal(err)
		}
		return at
	}
	for _, c := range []struct {
		name, from, to, today string
		running               int
		before                string
	}{
		{"running month", "2026-12-01", "2026-12-31", "2026-12-09", 9, "2026-11-01 2026-11-09"},
		{"first day", "2026-12-01", "2026-12-31", "2026-12-01", 1, "2026-11-01 2026-11-01"},
		{"last day of a short month", "2026-04-01", "2026-04-30", "2026-04-30", 30, "2026-03-01 2026-03-30"},
		{"after a shorter month", "2026-03-01", "2026-03-31", "2026-03-30", 30, "2026-02-01 2026-02-28"},
		{"finished month", "2026-04-01", "2026-04-30", "2026-05-01", 0, "2026-03-01 2026-03-31"},
		{"future month", "2026-04-01", "2026-04-30", "2026-03-31", 0, "2026-03-01 2026-03-31"},
		{"running quarter", "2026-10-01", "2026-12-31", "2026-11-02", 33, "2026-07-01 2026-08-02"},
		{"last 7 days", "2026-12-23", "2026-12-29", "2026-12-29", 7, "2026-12-16 2026-12-22"},
		{"running days", "2026-12-25", "2027-01-03", "2026-12-29", 5, "2026-12-15 2026-12-19"},
	} {
		p := Period{date(c.from), date(c.to).AddDate(0, 0, 1)}
		// In UTC it is still the day before.
		now := date(c.today).Add(-7 * time.Hour).In(time.FixedZone("", 8*3600))
		before := p.Before(now)
		if got := before.From() + " " + before.To(); got != c.before || p.Running(now) != c.running {
			t.Errorf("%s: day %d, compared with %s; want %d, %s", c.name, p.Running(now), got, c.running, c.before)
		}
	}
}

func TestChange(t *testing.T) {
	t.Parallel()
	for pair, want := range map[[2]int64]string{
		{800, 900}: "+12.5%", {800, 200}: "-75.0%", {800, 800}: "0.0%", {100_000, 99_999}: "0.0%", {100, -50}: "-150.0%", {0, 5}: "", {-5, 5}: "",
	} {
		if got := Change(pair[0], pair[1]); got != want {
			t.Errorf("from %d to %d: %q, want %q", pair[0], pair[1], got, want)
		}
	}
}
