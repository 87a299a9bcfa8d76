package cell

import (
	"strings"
	"time"
)

// Resaved is a text as it is after a spreadsheet has saved it, in whichever way.
func Resaved(s string) string {
	if short := strings.TrimLeft(s, "0"); short != "" && strings.Trim(short, "0123456789") == "" {
		return short
	}
	if len(s) >= len("2026-1-1") && strings.ContainsAny(s, "-/.年") {
		var asWritten *Habits
		if at, _, err := asWritten.Time(Cell{Text: s}, time.UTC); err == nil {
			return at.Format(time.RFC3339)
		}
	}
	return s
}
