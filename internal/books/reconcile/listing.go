package reconcile

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
)

const (
	// itemsListed keeps the result readable if a statement is missing. Further items are summed by kind.
	itemsListed = 200
	// pairableListed leaves room for the sums within the API's limit of 1,000.
	pairableListed = 900
)

// The order of a list that is too long.
const (
	rankSuggested  = iota // a row with a suggestion or an entry's reference, and that entry
	rankSameAmount        // an item that would cancel one of the other side
	rankEntry             // any other top-up or entry that waits for a row, and what may be a return
	rankOther
)

// ranker orders items by how likely a person is to pair them.
func (m *matcher) ranker() func(*openItem) int {
	rows, others, suggested := map[int64]bool{}, map[int64]bool{}, map[*openItem]bool{}
	for _, it := range m.stillOpen(func(*openItem) bool { return true }) {
		if it.isRow() {
			rows[it.minor], suggested[it.suggestion] = true, true
		} else {
			others[it.minor] = true
		}
	}
	return func(it *openItem) int {
		switch {
		case !it.open():
			return rankOther
		case it.suggestion != nil || it.named || suggested[it]:
			return rankSuggested
		case it.isRow() && others[-it.minor], !it.isRow() && rows[-it.minor]:
			return rankSameAmount
		case it.kind == outstandingTopUp, it.kind == outstandingEntry, it.class == possibleReturn:
			return rankEntry
		}
		return rankOther
	}
}

// list gives each sum an ID that stands for exactly its open items, so that a month of sales can be
// explained at once. What may be paired is never in such a sum, or it would be explained with them.
func (m *matcher) list(items []*openItem) []types.ReconcilingItem {
	rank := m.ranker()
	if len(items) > itemsListed {
		slices.SortStableFunc(items, func(a, b *openItem) int { return cmp.Compare(rank(a), rank(b)) })
	}
	all, rest := []types.ReconcilingItem{}, map[string][]*openItem{}
	for i, it := range items {
		pairable := rank(it) <= rankSameAmount
		if i < itemsListed || pairable && i < pairableListed {
			all = append(all, m.show(it))
			continue
		}
		key := fmt.Sprint(it.kind, it.open(), pairable, it.class)
		rest[key] = append(rest[key], it)
	}
	for _, key := range slices.Sorted(maps.Keys(rest)) {
		sum := &openItem{item: item{kind: rest[key][0].kind, id: newID(idsOf(rest[key]))}, count: len(rest[key])}
		for _, it := range rest[key] {
			sum.due, sum.cleared = sum.due+it.due, max(sum.cleared, it.cleared)
		}
		all, m.byID[sum.id] = append(all, m.show(sum)), rest[key]
	}
	return all
}
