package report

import (
	"strconv"
	"time"
)

// Period is a range of a merchant's days, as midnights in UTC. It excludes End.
type Period struct{ Start, End time.Time }

// LastDays returns the n days that end with the date of now in its own time zone.
func LastDays(now time.Time, n int) Period {
	end := time.Date(now.Year(), now.Month(), now.Day()+1, 0, 0, 0, 0, time.UTC)
	return Period{end.AddDate(0, 0, -n), end}
}

// From is the first day.
func (p Period) From() string { return p.Start.Format(time.DateOnly) }

// To is the last day.
func (p Period) To() string { return p.End.AddDate(0, 0, -1).Format(time.DateOnly) }

// Days is the period's length.
func (p Period) Days() int { return int(p.End.Sub(p.Start) / (24 * time.Hour)) }

// Months is 0 unless the period consists of whole months.
func (p Period) Months() int {
	if p.Start.Day() != 1 || p.End.Day() != 1 {
		return 0
	}
	return 12*(p.End.Year()-p.Start.Year()) + int(p.End.Month()-p.Start.Month())
}

// Shift moves the period by n times its length.
func (p Period) Shift(n int) Period {
	months, days := n*p.Months(), 0
	if months == 0 {
		days = n * p.Days()
	}
	return Period{p.Start.AddDate(0, months, days), p.End.AddDate(0, months, days)}
}

// Running returns which day of the period the date of now is, from 1. It is 0 before and after it.
func (p Period) Running(now time.Time) int {
	day := Period{p.Start, LastDays(now, 1).End}.Days()
	if day < 1 || day > p.Days() {
		return 0
	}
	return day
}

// Before returns what the period is compared with: the one before it, and only as many of its days
// as a running period has had.
func (p Period) Before(now time.Time) Period {
	before := p.Shift(-1)
	if day := p.Running(now); day > 0 {
		before.End = before.Start.AddDate(0, 0, min(day, before.Days()))
	}
	return before
}

// Change is the change from before to now, such as +12.5%. It is "" unless before is positive.
func Change(before, now int64) string {
	if before <= 0 {
		return ""
	}
	percent := strconv.FormatFloat(100*(float64(now)-float64(before))/float64(before), 'f', 1, 64)
	switch {
	case percent == "0.0", percent == "-0.0":
		return "0.0%"
	case now > before:
		return "+" + percent + "%"
	}
	return percent + "%"
}
