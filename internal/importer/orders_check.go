package importer

import (
	"errors"
	"fmt"
	"hash/maphash"
	"slices"

	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/text/yamlnode"
)

// mostApart is how many orders may have rows that don't stand together: they are held in
// memory until the last of them is read.
const mostApart = 100_000

// check reads all orders, so that nothing is stored of a file that is wrong as a whole.
func (r *Orders) check() error {
	seen, err := r.validate(r.in.SurveyEach)
	if errors.Is(err, sheet.ErrReadAgain) {
		r.in.Mistakes, r.refunds, r.passes, r.listed = yamlnode.Mistakes{}, nil, 0, 0
		seen, err = r.validate(r.in.EachUntil)
	}
	if err != nil {
		return err
	}
	if err := r.checkWhole(r.needsMapping(seen)); err != nil {
		return err
	}
	if r.Count == 0 && len(r.refunds) == 0 && r.in.Mistakes.Count() == 0 {
		r.in.at(1, "%s", r.in.Say("table.empty"))
	}
	if len(seen.repeated) > 0 && r.in.Mistakes.Count() == 0 {
		if err := r.meet(seen); err != nil {
			return err
		}
	}
	return r.in.Err(noOrders)
}

// validate reads the orders until their errors, or the repeats that meet will report as errors,
// reach the limit.
func (r *Orders) validate(read pass) (*orderNumbers, error) {
	seen := &orderNumbers{seed: maphash.MakeSeed(), repeated: map[uint64]bool{}}
	err := r.each(read, func(o fileOrder) error {
		seen.add(o.ID)
		r.findings.anyOrder = r.findings.anyOrder || len(o.unread) == 0
		if r.needsMapping(seen) || len(seen.repeated) >= mostApart+maxMistakes {
			return errStopped
		}
		return nil
	})
	r.Count = seen.count()
	if errors.Is(err, errStopped) { // at the last order
		err = nil
	}
	return seen, err
}

// needsMapping reports whether so many orders have several rows that the file is one of line items or refunds.
func (r *Orders) needsMapping(seen *orderNumbers) bool {
	return r.in.Together() == "" && seen.repeats >= maxMistakes
}

// meet finds the orders that come again further down.
func (r *Orders) meet(seen *orderNumbers) error {
	lines := map[string]int{}
	r.apart = map[string]int{}
	return r.each(r.in.EachUntil, func(o fileOrder) error {
		if !seen.repeated[maphash.String(seen.seed, o.ID)] {
			return nil
		}
		first, again := lines[o.ID]
		switch {
		case !again:
			lines[o.ID] = o.line
		case r.needsMapping(seen):
			addMistakes(&r.in.Mistakes, r.repeated(o, first).Mistake)
		case len(r.apart) == mostApart:
			r.in.at(o.line, "%s", r.in.Say("order.sort", "n", fmt.Sprint(mostApart)))
		default:
			r.apart[o.ID] = first
		}
		return nil
	})
}

// orderNumbers is a set of order numbers in about ten bytes each. It finds repeats whenever a
// part has to grow, so that a file full of them is not read to its end. One slice would need
// several times the memory while it is copied.
type orderNumbers struct {
	seed     maphash.Seed
	parts    [256][]uint64 // hashes, by their last byte
	repeated map[uint64]bool
	repeats  int
}

func (n *orderNumbers) add(no string) {
	hash := maphash.String(n.seed, no)
	part := n.parts[byte(hash)]
	if len(part) == cap(part) {
		part = n.withoutRepeats(part)
		part = slices.Grow(part, max(len(part)/8, 4))
	}
	n.parts[byte(hash)] = append(part, hash)
}

// count finds the remaining repeats, and returns the number of different orders.
func (n *orderNumbers) count() (orders int) {
	for i, part := range n.parts {
		n.parts[i] = n.withoutRepeats(part)
		orders += len(n.parts[i])
	}
	return orders
}

// withoutRepeats moves the repeats of a part to repeated.
func (n *orderNumbers) withoutRepeats(part []uint64) []uint64 {
	slices.Sort(part)
	for i := 1; i < len(part); i++ {
		if part[i] == part[i-1] {
			n.repeated[part[i]] = true
			n.repeats++
		}
	}
	return slices.Compact(part)
}
