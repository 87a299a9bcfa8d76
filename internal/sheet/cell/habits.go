package cell

import (
	"errors"
	"strconv"

	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// Habits are how a file writes numbers and dates, as far as its cells show it. Look at
// the cells first; then what one of them leaves open is read as the others are written.
// What somebody has said counts before all.
type Habits struct {
	Decimal byte  // '.' or ',' if somebody said so
	Dates   Order // of the day and the month, if somebody said so
	Sides   bool  // an amount may name its side of an account

	point, comma       bool // an amount showed it without doubt
	dayFirst, monFirst bool

	whole int    // numbers longer than a spreadsheet keeps them, with other digits than zeros there
	lost  [9]int // those with zeros alone there, by how many
}

// Order is the order of the parts of a date.
type Order uint8

const (
	// Unsaid is what nobody has said.
	Unsaid Order = iota
	// DayFirst is 31/1/2026.
	DayFirst
	// MonthFirst is 1/31/2026.
	MonthFirst
	// YearFirst is 26/1/31.
	YearFirst
)

// decimal is what stands before the decimals: 0 if the file does not tell.
func (h *Habits) decimal() byte {
	switch {
	case h == nil:
		return 0
	case h.Decimal != 0:
		return h.Decimal
	case h.point && !h.comma:
		return '.'
	case h.comma && !h.point:
		return ','
	}
	return 0
}

func (h *Habits) dates() Order {
	switch {
	case h == nil:
		return Unsaid
	case h.Dates != Unsaid:
		return h.Dates
	case h.dayFirst && !h.monFirst:
		return DayFirst
	case h.monFirst && !h.dayFirst:
		return MonthFirst
	}
	return Unsaid
}

// ReadsLike reports whether h reads every cell that all has seen as all does.
func (h *Habits) ReadsLike(all *Habits) bool {
	for n, seen := range all.lost {
		if seen > 0 && h.damaged(n) != all.damaged(n) {
			return false
		}
	}
	return h.decimal() == all.decimal() && h.dates() == all.dates()
}

// Doubtful reports whether a cell was rejected for what is known of the other cells, so that
// seeing more of them may make it readable.
func Doubtful(err error) bool {
	f, ok := errors.AsType[*fault.Fault](err)
	return ok && (f.Code == "amount.which" || f.Code == "time.which" || f.Code == "time.short" || f.Code == "cell.zeros")
}

// SeeAmount learns from an amount how the file writes decimals.
func (h *Habits) SeeAmount(c Cell) {
	if c.Kind == Number {
		return
	}
	a, err := split(c)
	if err != nil {
		return
	}
	switch a.sure() {
	case '.':
		h.point = true
	case ',':
		h.comma = true
	}
}

// SeeTime learns from a date what stands first in it.
func (h *Habits) SeeTime(c Cell) {
	if c.Kind == Date || c.Kind == Number {
		return
	}
	s, _ := c.Said()
	if digits(s[:min(len(s), 3)]) { // the year is first
		return
	}
	if m := yearLast.FindStringSubmatch(narrow(s)); m != nil && m[2] != "." {
		first, _ := strconv.Atoi(m[1])
		second, _ := strconv.Atoi(m[3])
		h.dayFirst = h.dayFirst || first > 12 && second <= 12 && len(m[4]) == 4 // 23/11/26 may start with the year
		h.monFirst = h.monFirst || second > 12 && first <= 12
	}
}

// SeeReference learns from the long numbers of a column whether a spreadsheet has made
// zeros of their last digits. One alone may well end in a zero.
func (h *Habits) SeeReference(c Cell) {
	s, meant := c.Said()
	if s = narrow(s); len(s) <= kept || !digits(s) {
		return
	}
	if n, lost := zeros(s); !lost {
		h.whole++
	} else if !meant {
		h.lost[min(n, len(h.lost)-1)]++
	}
}

// damaged tells whether numbers that end in n zeros behind the fifteenth digit are more
// than chance would make: of whole numbers one in ten to the n does.
func (h *Habits) damaged(n int) bool {
	n = min(n, len(h.lost)-1)
	if h.whole == 0 {
		all := 0
		for zeros, times := range h.lost {
			all += zeros * times
		}
		return all >= 2 // once in a hundred
	}
	oneIn := 1
	for range n {
		oneIn *= 10
	}
	return h.whole*1000 < oneIn || (h.lost[n]-3)*oneIn > 10*h.whole
}

// Reference reads c as Cell.Reference does, and knows from the whole column whether the
// zeros at its end are the number's own.
func (h *Habits) Reference(c Cell) (string, error) {
	s, err := c.Reference()
	if err != nil || len(s) <= kept || h == nil {
		return s, err
	}
	if _, meant := c.Said(); meant {
		return s, nil
	}
	if n, lost := zeros(s); lost && h.damaged(n) {
		return "", fault.New("cell.zeros", "text", s)
	}
	return s, nil
}

func digits(s string) bool {
	for i := range len(s) {
		if s[i] < '0' || s[i] > '9' {
			return false
		}
	}
	return s != ""
}
