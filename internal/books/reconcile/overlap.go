package reconcile

import (
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
)

// replace puts a newer file in place of its period, and reports whether the account had days in it.
// The file may have been exported earlier than the others, whatever period was entered for it. So the
// rows that continue from its last row stay, as do those that lead to its first within a day.
func (a account) replace(newer account, p types.StatementPeriod) (overlaps bool) {
	end := slices.Max(newer.days())
	balance := newer[end].closing
	for _, day := range a.days() {
		old := a[day]
		d, shared := newer[day]
		atEdge := day == p.FirstDay || day == p.LastDay
		partial := atEdge && !p.WholeDays
		untouched := partial || day < p.FirstDay || day > p.LastDay
		switch {
		case shared:
			newer[day] = d.extended(old, partial && day == p.FirstDay, day == end)
			balance = newer[end].closing
		case untouched:
			continue
		case day > end && old.mayOpenAt(balance):
			balance += old.closing - old.opening
		default:
			delete(a, day)
		}
		overlaps = true
	}
	maps.Copy(a, newer)
	return overlaps
}

// extended adds the rows that an older file has before the day's own, after them, or both.
func (d accountDay) extended(old accountDay, before, after bool) accountDay {
	sameOpening := d.mayOpenAt(old.opening) || old.mayOpenAt(d.opening)
	switch {
	case !before && !after, sameOpening && d.includes(old):
		return d
	case sameOpening && after && old.includes(d):
		return old
	}
	from, to := d.placeIn(old)
	if before && from > 0 {
		d.opening, d.items = old.opening, slices.Concat(old.items[:from], d.items)
	}
	if after && to < len(old.items) {
		d.closing, d.items = old.closing, slices.Concat(d.items, old.items[to:])
	}
	return d
}

func (d accountDay) mayOpenAt(balance int64) bool { return d.opening == balance || d.possible[balance] }

// includes reports whether the day has all rows of another, in any order.
func (d accountDay) includes(other accountDay) bool {
	type row struct {
		minor  int64
		payout string
	}
	left := map[row]int{}
	for _, it := range d.items {
		left[row{it.minor, it.payout()}]++
	}
	for _, it := range other.items {
		r := row{it.minor, it.payout()}
		if left[r] == 0 {
			return false
		}
		left[r]--
	}
	return true
}

// placeIn returns which rows of an older file the day's rows stand for. A balance can recur within a
// day, so balances alone decide only if the files disagree about the rows.
func (d accountDay) placeIn(old accountDay) (from, to int) {
	start, sharedIfLater := old.overlap(d)
	_, sharedIfEarlier := d.overlap(old)
	sameBalances := d.opening == old.opening && d.closing == old.closing
	switch shared := max(sharedIfLater, sharedIfEarlier); {
	case shared == 0 && sameBalances: // two versions of a day that nets to zero
	case sharedIfEarlier > sharedIfLater:
		return 0, shared
	case shared >= 0:
		return start, start + shared
	}
	to = len(old.items)
	if d.reaches(old.opening) < 0 {
		from = max(old.reaches(d.opening), 0)
	}
	if n := old.reaches(d.closing); n >= 0 && d.reaches(old.closing) < 0 {
		to = n
	}
	return from, to
}

// overlap finds the first row from which next repeats the day's balances until one of them ends, and
// counts the rows that they share: 0 if next begins where the day ends, -1 if it fits nowhere.
func (d accountDay) overlap(next accountDay) (start, shared int) {
	for balance := d.opening; ; start++ {
		shared = min(len(d.items)-start, len(next.items))
		if balance == next.opening && slices.EqualFunc(d.items[start:start+shared], next.items[:shared], mayBeSameRow) {
			return start, shared
		}
		if start == len(d.items) {
			return 0, -1
		}
		balance += d.items[start].minor
	}
}

// mayBeSameRow allows for a file without payout numbers, and for other wording.
func mayBeSameRow(a, b item) bool {
	otherPayout := a.ofPayout() && b.ofPayout() && a.payout() != b.payout()
	return a.minor == b.minor && !otherPayout
}

// reaches returns after how many movements the account first has a balance, or -1.
func (d accountDay) reaches(balance int64) int {
	for n, at := 0, d.opening; ; n++ {
		if at == balance {
			return n
		}
		if n == len(d.items) {
			return -1
		}
		at += d.items[n].minor
	}
}
