package report

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
)

// Selected are the records behind a figure.
type Selected struct{ facts []fact }

// Positions returns those of the records. One may be repeated.
func (s *Selected) Positions() []int64 {
	var all []int64
	for i := range s.facts {
		all = append(all, s.facts[i].position)
	}
	return all
}

// Sum adds up the listed records by currency, as the figure counts them.
func (s *Selected) Sum(listed map[int64]bool) map[string]*statistics.Day {
	sums := map[string]*statistics.Day{}
	for i := range s.facts {
		f := &s.facts[i]
		if !listed[f.position] {
			continue
		}
		if sums[f.currency] == nil {
			sums[f.currency] = &statistics.Day{Currency: f.currency}
		}
		f.addTo(sums[f.currency])
	}
	return sums
}

// ByRecord returns a function that adds up one record, as the figure counts it. It sorts the facts.
func (s *Selected) ByRecord() func(*records.Record) statistics.Day {
	slices.SortFunc(s.facts, func(a, b fact) int { return cmp.Compare(a.position, b.position) })
	return func(r *records.Record) (sum statistics.Day) {
		i, _ := slices.BinarySearchFunc(s.facts, r.RequestedPosition, func(f fact, position int64) int { return cmp.Compare(f.position, position) })
		for ; i < len(s.facts) && s.facts[i].position == r.RequestedPosition; i++ {
			s.facts[i].addTo(&sum)
		}
		return sum
	}
}
