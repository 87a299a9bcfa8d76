package projections

import (
	"errors"
	"fmt"
	"strings"
	"time"
)

// Local is a time on the clock of a row's merchant, as it hung there then:
// "2026-12-19T09:41:00". A list of several merchants counts each row on its own clock, so
// a day holds the same rows as the same day of the statistics.
type Local string

const localLayout = "2006-01-02T15:04:05.999999999"

// LocalOf is the time that a clock shows where t is.
func LocalOf(t time.Time) Local { return Local(t.Format(localLayout)) }

// asUTC is the time as if the clock hung in UTC; false for what is none.
func (l Local) asUTC() (time.Time, bool) {
	t, err := time.Parse(localLayout, string(l))
	return t, err == nil
}

// Span is the stretch of time that a list is about. Each end is an instant, or a time on
// the clocks of the merchants; From is in it, To is not. What is empty bounds nothing.
type Span struct {
	From, To           time.Time
	LocalFrom, LocalTo Local
}

// SpanText is a Span as people and programs write one. A time with an offset, as in
// RFC 3339, is an instant; a date, or a time without an offset, is on the merchant's clock.
type SpanText struct{ From, To, Month, Day string }

// ErrSpan says that a SpanText can't be read. The errors of it say why.
var ErrSpan = errors.New("invalid time")

type unreadable string

func (e unreadable) Error() string        { return string(e) }
func (e unreadable) Is(target error) bool { return target == ErrSpan }

func unreadablef(format string, args ...any) error { return unreadable(fmt.Sprintf(format, args...)) }

// localForms are how people write a date or time without an offset. With the year first
// none of them can be taken for another.
var localForms = []string{
	time.DateOnly, "2006/1/2", localLayout, "2006-01-02T15:04", "2006-01-02 15:04:05.999999999", "2006-01-02 15:04", "2006/1/2 15:04:05", "2006/1/2 15:04",
}

// Read reads what was written.
func (t SpanText) Read() (s Span, err error) {
	if t.Month != "" || t.Day != "" {
		first, last, err := t.Days()
		if err != nil {
			return s, err
		}
		end, _ := time.Parse(time.DateOnly, last) // Days made it
		return Span{LocalFrom: Local(first + "T00:00:00"), LocalTo: LocalOf(end.AddDate(0, 0, 1))}, nil
	}
	if s.From, s.LocalFrom, err = readEnd(t.From); err == nil {
		s.To, s.LocalTo, err = readEnd(t.To)
	}
	return s, err
}

// IsEmpty says that no time can be in it, wherever clocks hang.
func (s Span) IsEmpty() bool {
	if !s.From.IsZero() && !s.To.IsZero() {
		return !s.From.Before(s.To)
	}
	from, begins := s.LocalFrom.asUTC()
	to, ends := s.LocalTo.asUTC()
	return begins && ends && !from.Before(to)
}

func readEnd(text string) (time.Time, Local, error) {
	text = strings.TrimSpace(text)
	if text == "" {
		return time.Time{}, "", nil
	}
	if t, err := time.Parse(time.RFC3339, text); err == nil {
		return t.UTC(), "", nil
	}
	for _, form := range localForms {
		if t, err := time.Parse(form, text); err == nil {
			return time.Time{}, LocalOf(t), nil
		}
	}
	return time.Time{}, "", unreadablef("%q is not a time, such as 2011-03-27 or 2011-03-27T09:41:00Z", text)
}

// Days are the first and the last local day that a month or day names, both in it: "2026-12"
// is 2026-12-01 and 2026-12-31. Without either, they are From and To as they are written.
func (t SpanText) Days() (first, last string, err error) {
	switch {
	case t.Month == "" && t.Day == "":
		return t.From, t.To, nil
	case t.Month != "" && t.Day != "" || t.From != "" || t.To != "":
		return "", "", unreadablef("give only one of: a month, a day, or from and to")
	case t.Day != "":
		if _, err := time.Parse(time.DateOnly, t.Day); err != nil {
			return "", "", unreadablef("%q is not a day, such as 2026-12-19", t.Day)
		}
		return t.Day, t.Day, nil
	}
	begin, err := time.Parse("2006-01", t.Month)
	if err != nil {
		return "", "", unreadablef("%q is not a month, such as 2026-12", t.Month)
	}
	return begin.Format(time.DateOnly), begin.AddDate(0, 1, -1).Format(time.DateOnly), nil
}

// farthest is more than any clock is away from UTC, also in the days of local mean time.
const farthest = 16 * time.Hour

// Within adds that a column is in a span. offset names the column that has the merchant's
// distance from UTC then, in seconds. A local end bounds the column twice: exactly, and
// loosely without offset, so that an index on the column leads to the rows. The offset is read only
// near an end.
func (w *Where) Within(column, offset string, s Span) {
	w.During(column, s.From, s.To)
	local := column + " + " + offset + " * 1000000000"
	if from, ok := s.LocalFrom.asUTC(); ok {
		w.During(column, from.Add(-farthest), time.Time{})
		w.And("("+column+" >= ? OR "+local+" >= ?)", int64(InstantOf(from.Add(farthest))), int64(InstantOf(from)))
	}
	if to, ok := s.LocalTo.asUTC(); ok {
		w.During(column, time.Time{}, to.Add(farthest))
		w.And("("+column+" < ? OR "+local+" < ?)", int64(InstantOf(to.Add(-farthest))), int64(InstantOf(to)))
	}
}
