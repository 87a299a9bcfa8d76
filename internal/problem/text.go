package problem

import (
	"fmt"
	"strings"
)

// OneLine keeps what was typed by somebody else from breaking a table or steering
// the terminal.
func OneLine(s string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || r == 0x7f || r >= 0x80 && r < 0xa0 {
			return '·'
		}
		return r
	}, s)
}

// Counted returns n with a noun that has a regular plural, such as "1 event" or "2 events".
func Counted[N int | int64 | uint64](n N, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprintf("%d %s", n, noun)
}
