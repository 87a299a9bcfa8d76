package statementfile

import (
	"cmp"
	"maps"
	"slices"
)

// step is the effect of one row on its account's balance.
type step struct {
	change, fee units
	balance     units  // after the row, if shown
	content     uint64 // hash of a row with a status
	line        int32
	detail      *rowDetail // nil beyond maxMovements

	shown           bool
	doubtful        bool // its status or label says that it moved no money
	mayRest         bool // the balance may show that it moved none
	returned        bool // it was sent back, or is a return
	isFee, subtotal bool
	empty           bool // it has no amount
	moved           bool // the result
}

// difference is a balance that the transactions do not add up to.
type difference struct {
	line             int
	stated, computed units
}

// Of the readings that fit the balances, the one that contradicts the file least is taken.
const (
	costDoubtfulMoved int64 = 1 << (20 * iota)
	costReordered
	costSettledRested
)

// maxReadings limits the readings that are followed at once. Nearly every file has one.
const maxReadings = 64

// reading is one way through an account's days up to some day.
type reading struct {
	opening, closing units   // of the day
	rows             []*step // in the order of booking
	cost             int64   // of all days
	before           *reading
}

// prover finds the order in which each day's rows lead from one balance to the next.
type prover struct {
	feeFactor units // -1, 0 or 1: whether fees are charged on top of the amounts
	dated     bool  // the dates show which end of the file is the oldest
	asFiled   bool  // try no other order
}

func (p prover) change(s *step) units { return s.change + p.feeFactor*s.fee }

// walk follows the rows of a reading, and marks those that moved money.
func (p prover) walk(r *reading) (passed int, d *difference) {
	r.closing = r.opening
	for i, s := range r.rows {
		next := r.closing + p.change(s)
		switch s.moved = s.shown && s.balance == next || !s.shown && !s.doubtful; {
		case s.moved:
			if r.closing = next; s.doubtful {
				r.cost += costDoubtfulMoved
			}
		case s.shown && (s.balance != r.closing || !s.mayRest):
			return i, &difference{int(s.line), s.balance, next}
		case !s.doubtful:
			r.cost += costSettledRested
		}
	}
	return len(r.rows), nil
}

// follow returns the readings that fit all days, the best first, or else the first difference.
func (p prover) follow(days [][]*step, openings []units) (fit []*reading, d *difference) {
	for _, opening := range openings {
		fit = append(fit, &reading{closing: opening})
	}
	for _, rows := range days {
		if fit, d = p.followDay(fit, rows); len(fit) == 0 {
			return nil, d
		}
	}
	return fit, nil
}

func (p prover) followDay(from []*reading, rows []*step) (fit []*reading, furthest *difference) {
	most, certain := -1, !slices.ContainsFunc(rows, func(s *step) bool { return s.doubtful })
	for _, before := range from {
		// done reports that no other order can do better.
		done := func(order []*step, cost int64) bool {
			r := &reading{opening: before.closing, rows: order, cost: before.cost + cost, before: before}
			passed, d := p.walk(r)
			if d == nil && len(order) == len(rows) {
				fit = append(fit, r)
				return certain && r.cost == before.cost+cost
			}
			if cost == 0 && passed > most {
				most, furthest = passed, d
			}
			return false
		}
		if done(rows, 0) || !p.dated && done(reversed(rows), 0) || p.asFiled || done(reversed(rows), costReordered) {
			continue
		}
		if !done(p.chain(rows, before.closing, false), costReordered) && !certain {
			done(p.chain(rows, before.closing, true), costReordered)
		}
	}
	slices.SortStableFunc(fit, func(a, b *reading) int { return cmp.Compare(a.cost, b.cost) })
	seen := map[units]int{}
	fit = slices.DeleteFunc(fit, func(r *reading) bool { seen[r.closing]++; return seen[r.closing] > 1 })
	return fit[:min(len(fit), maxReadings)], furthest
}

func reversed(rows []*step) []*step {
	rows = slices.Clone(rows)
	slices.Reverse(rows)
	return rows
}

// split separates the rows that show no balance, and adds up those of them that count.
func (p prover) split(rows []*step) (shown, others []*step, net units) {
	for _, s := range rows {
		if s.shown {
			shown = append(shown, s)
		} else if others = append(others, s); !s.doubtful {
			net += p.change(s)
		}
	}
	return shown, others, net
}

// surplus counts how many more rows end at each balance than begin there.
func (p prover) surplus(shown []*step) map[units]int {
	count := map[units]int{}
	for _, s := range shown {
		count[s.balance]++
		count[s.balance-p.change(s)]--
	}
	return count
}

// chain orders rows so that each begins at the balance of the one before: an Eulerian trail, by
// Hierholzer's algorithm. A row that repeats a balance moved nothing if no other row leads to its start,
// or with byStatus if it is doubtful. If there is no such order, the result fails in walk or is short.
func (p prover) chain(rows []*step, opening units, byStatus bool) []*step {
	shown, order, net := p.split(rows)
	start := &step{balance: opening + net}
	surplus, reached, from := p.surplus(shown), map[units]int{start.balance: 1}, map[units][]*step{}
	surplus[start.balance]++
	for _, s := range shown {
		reached[s.balance]++
	}
	slices.SortStableFunc(shown, func(a, b *step) int { return cmp.Compare(a.content, b.content) })
	for _, doubtful := range []bool{true, false} {
		for _, s := range shown {
			if s.doubtful != doubtful {
				continue
			}
			before := s.balance - p.change(s)
			if s.mayRest && reached[s.balance] > 1 && (surplus[before] < 0 || byStatus && doubtful) {
				surplus[before]++
				surplus[s.balance]--
				reached[s.balance]--
				before = s.balance
			}
			from[before] = append(from[before], s)
		}
	}
	var trail []*step
	for stack := []*step{start}; len(stack) > 0; {
		top := stack[len(stack)-1]
		if next := from[top.balance]; len(next) > 0 {
			stack, from[top.balance] = append(stack, next[0]), next[1:]
		} else {
			stack, trail = stack[:len(stack)-1], append(trail, top)
		}
	}
	return append(order, reversed(trail)[1:]...)
}

// openings returns the balances that the account may have begun with; nil if no row shows one.
func (p prover) openings(days [][]*step) (all []units) {
	var earlier units
	for _, rows := range days {
		shown, _, net := p.split(rows)
		if len(shown) == 0 {
			earlier += net
			continue
		}
		add := func(balance units) {
			if len(all) < maxReadings && !slices.Contains(all, balance-earlier) {
				all = append(all, balance-earlier)
			}
		}
		for _, order := range [][]*step{rows, reversed(rows)} {
			i := slices.IndexFunc(order, func(s *step) bool { return s.shown })
			_, _, above := p.split(order[:i])
			add(order[i].balance - p.change(order[i]) - above)
			if order[i].doubtful {
				add(order[i].balance - above)
			}
		}
		surplus := p.surplus(shown)
		balances := slices.SortedFunc(maps.Keys(surplus), func(a, b units) int { return cmp.Or(cmp.Compare(surplus[a], surplus[b]), cmp.Compare(a, b)) })
		// A day that ends where it began, or has rows that moved nothing, may begin at any of its balances.
		anywhere := surplus[balances[0]] == 0 || slices.ContainsFunc(shown, func(s *step) bool { return s.doubtful })
		for _, balance := range balances {
			if anywhere || surplus[balance] < 0 {
				add(balance - net)
			}
		}
		break
	}
	return all
}
