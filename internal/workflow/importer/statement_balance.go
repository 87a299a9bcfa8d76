package importer

import (
	"cmp"
	"math/big"
	"slices"
	"time"
)

// step is the effect of one row on its account's balance.
type step struct {
	change, fee *big.Rat
	balance     *big.Rat // after the row; nil if it shows none
	// optional is true for a pending or reversed row: only the balance tells whether it moved money.
	optional bool
	at       time.Time
	line     int
}

// difference is a balance that the transactions do not add up to.
type difference struct {
	line             int
	stated, computed *big.Rat
}

// reading follows a running balance under one assumption about what a file does not state: the
// order of its rows, and whether fees are charged on top of the amounts.
type reading struct {
	newestFirst bool
	feeFactor   *big.Rat // -1, 0 or 1

	net        big.Rat  // of the rows so far
	top        *big.Rat // the balance above the first row, once a row has shown one
	undecided  *big.Rat // the change of an optional row, until the next balance
	optional   turnover // of the optional rows that moved money
	difference *difference
}

// balance is the balance below the rows so far, if their sum is net.
func (r *reading) balance(net *big.Rat) *big.Rat {
	if r.newestFirst {
		return new(big.Rat).Sub(r.top, net)
	}
	return new(big.Rat).Add(r.top, net)
}

func (r *reading) add(s step) {
	if r.difference != nil {
		return
	}
	if r.newestFirst {
		r.compare(s)
	}
	change := s.change
	if s.fee.Sign() != 0 {
		change = new(big.Rat).Mul(s.fee, r.feeFactor)
		change.Add(change, s.change)
	}
	if s.optional {
		r.undecided = change
	} else {
		r.net.Add(&r.net, change)
	}
	if !r.newestFirst {
		r.compare(s)
	}
}

func (r *reading) compare(s step) {
	switch {
	case s.balance == nil:
		return
	case r.top == nil:
		r.top = s.balance
		r.top = r.balance(new(big.Rat).Neg(&r.net)) // back over the rows so far
	case r.balance(&r.net).Cmp(s.balance) == 0:
	case r.undecided != nil && r.balance(new(big.Rat).Add(&r.net, r.undecided)).Cmp(s.balance) == 0:
		r.net.Add(&r.net, r.undecided)
		r.optional.add(r.undecided)
	default:
		r.difference = &difference{s.line, s.balance, r.balance(&r.net)}
	}
	r.undecided = nil
}

// closing is nil if no row shows a balance.
func (r *reading) closing() *big.Rat {
	if r.newestFirst || r.top == nil {
		return r.top
	}
	return r.balance(&r.net)
}

// runningBalance checks the rows of one account in one currency.
type runningBalance struct {
	readings    []*reading
	first, last time.Time
	second      []step // the latest rows, which have the same time
}

// maxSimultaneous limits the rows that are held because they have the same time.
const maxSimultaneous = 1_000

func newRunningBalance(fees bool) *runningBalance {
	b := &runningBalance{}
	for _, factor := range []int64{0, 1, -1} {
		if factor == 0 || fees {
			b.readings = append(b.readings, &reading{feeFactor: big.NewRat(factor, 1)}, &reading{feeFactor: big.NewRat(factor, 1), newestFirst: true})
		}
	}
	return b
}

func (b *runningBalance) add(s step) {
	dateOnly := s.at.Equal(s.at.Truncate(24 * time.Hour))
	if dateOnly || !s.at.Equal(b.last) || len(b.second) == maxSimultaneous {
		b.flush()
	}
	b.first, b.last, b.second = cmp.Or(b.first, s.at), cmp.Or(s.at, b.last), append(b.second, s)
}

func (b *runningBalance) flush() {
	for _, s := range merged(b.second) {
		for _, r := range b.readings {
			r.add(s)
		}
	}
	b.second = b.second[:0]
}

// merged turns the rows of one second into one step if they lead from one balance to another in any
// order. A file that is sorted by time need not have them in the order of booking.
func merged(steps []step) []step {
	if len(steps) < 2 || slices.ContainsFunc(steps, func(s step) bool { return s.balance == nil || s.optional || s.fee.Sign() != 0 }) {
		return steps
	}
	net, before := new(big.Rat), map[string]int{}
	for _, s := range steps {
		net.Add(net, s.change)
		before[new(big.Rat).Sub(s.balance, s.change).String()]++
	}
	var last []step // that no other row follows
	for _, s := range steps {
		if before[s.balance.String()]--; before[s.balance.String()] < 0 {
			last = append(last, s)
		}
	}
	if len(last) != 1 {
		return steps
	}
	last[0].change = net
	return last
}

// finish returns the readings that fit all rows, or else the difference of the one that got furthest.
func (b *runningBalance) finish() (fit []*reading, furthest *difference) {
	b.flush()
	for _, r := range b.readings {
		switch {
		case !b.first.Equal(b.last) && r.newestFirst != b.first.After(b.last):
		case r.difference == nil:
			fit = append(fit, r)
		case furthest == nil || r.difference.line > furthest.line:
			furthest = r.difference
		}
	}
	return fit, furthest
}
