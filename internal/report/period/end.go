package period

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"
)

// End is the end of a time range as a caller writes it, in at most one of three ways.
type End struct {
	To      string // a time, which is left out
	Through string // the last day
	Before  string // the first day or time that is left out
}

// Exclusive returns the first time that the range leaves out, or "" for an open end. It refuses a To without a time
// of day, because reports include such a day. prefix precedes the names in an error, such as "--".
func (e End) Exclusive(prefix string) (string, error) {
	if given := e.To + e.Through + e.Before; given != cmp.Or(e.To, e.Through, e.Before) {
		return "", errors.New("give only one of " + prefix + "to, " + prefix + "through and " + prefix + "before")
	}
	if _, bare := ParseDay(e.To); bare {
		return "", fmt.Errorf("%s does not say whether that day is included: use %sthrough to include it, or %sbefore to leave it out", e.To, prefix, prefix)
	}
	if e.Through != "" {
		last, ok := ParseDay(e.Through)
		if !ok {
			return "", fmt.Errorf("%sthrough %q is not a day, such as 2026-03-31", prefix, e.Through)
		}
		return Midnight(last.AddDate(0, 0, 1)), nil
	}
	if day, bare := ParseDay(e.Before); bare {
		return Midnight(day), nil
	}
	return cmp.Or(e.To, e.Before), nil
}

// ParseDay reads a date without a time of day.
func ParseDay(text string) (time.Time, bool) {
	for _, layout := range []string{time.DateOnly, "2006/1/2"} {
		if day, err := time.Parse(layout, strings.TrimSpace(text)); err == nil {
			return day, true
		}
	}
	return time.Time{}, false
}

// StartOfDay follows a date in the result of Midnight.
const StartOfDay = "T00:00:00"

// Midnight writes the start of a day as a time on the merchant's clock.
func Midnight(day time.Time) string { return day.Format(time.DateOnly) + StartOfDay }
