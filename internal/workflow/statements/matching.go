package statements

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections/wallet"
)

// itemKind is the kind of a types.ReconcilingItem.
type itemKind string

const (
	outstandingTopUp  itemKind = "outstanding_top_up"
	outstandingPayout itemKind = "outstanding_payout"
	outstandingEntry  itemKind = "outstanding_entry"
	unbookedCredit    itemKind = "unbooked_credit"
	unbookedFee       itemKind = "unbooked_fee"
	payoutDifference  itemKind = "payout_difference"
	unknownDebit      itemKind = "unknown_debit"
)

// item is a statement's movement, a wallet entry, or the sum of those of a payout or a top-up.
type item struct {
	kind           itemKind
	day, reference string
	minor          int64 // statement minus books
	booked         bool  // no statement contributes to it
}

func (it item) ofPayout() bool { return it.kind == outstandingPayout || it.kind == payoutDifference }

// payout is the number of the item's payout, or "".
func (it item) payout() string {
	if it.ofPayout() {
		return it.reference
	}
	return ""
}

func statementItem(m types.StatementMovement, minor int64) item {
	it := item{kind: unknownDebit, day: m.Day, minor: minor}
	switch {
	case m.Reference != "":
		it.kind = payoutDifference
		it.reference, _ = domain.ParseReference(m.Reference)
	case m.Fee:
		it.kind = unbookedFee
	case minor > 0:
		it.kind = unbookedCredit
	}
	return it
}

func entryItem(e wallet.Entry) item {
	it := item{kind: outstandingEntry, day: e.Day, reference: cmp.Or(e.Payout, e.Reference), minor: -e.Change(), booked: true}
	switch {
	case e.Payout != "":
		it.kind = outstandingPayout
	case e.Category == wallet.CategoryTopUp, e.Category == wallet.CategoryReversal:
		it.kind = outstandingTopUp
	case e.Category == domain.AdjustFee, e.Category == domain.AdjustFeeRefund:
		it.kind = unbookedFee
	}
	return it
}

// matcher cancels movements against wallet entries. Add the movements first.
type matcher struct {
	items []item
	index map[itemKey]int
}

// itemKey names a payout, or with a merchant one of its top-ups.
type itemKey struct{ merchant, reference string }

func (m *matcher) add(it item, merchant string) {
	key := itemKey{merchant, it.reference}
	if it.ofPayout() {
		key.merchant = ""
	}
	if it.ofPayout() || it.kind == outstandingTopUp && it.reference != "" {
		if i, known := m.index[key]; known {
			m.items[i].minor += it.minor
			return
		}
		m.index[key] = len(m.items)
	}
	m.items = append(m.items, it)
}

// unmatched returns what is left, oldest first. gap is the statements' opening balance minus that
// of the books.
func (m *matcher) unmatched(gap int64) []item {
	items := withoutZeros(m.items)
	slices.SortStableFunc(items, func(a, b item) int { return cmp.Compare(a.day, b.day) })
	items = pairByAmount(items, func(it item) string { return it.day })
	items = pairByAmount(items, func(item) string { return "" })
	items = withoutOpening(items, gap)
	fees := item{kind: unbookedFee} // they are often booked as one sum
	for i, it := range items {
		if it.kind == unbookedFee {
			fees.minor, items[i].minor = fees.minor+it.minor, 0
		}
	}
	if fees.minor > 0 {
		fees.kind = outstandingEntry
	}
	return withoutZeros(append(items, fees))
}

func withoutZeros(items []item) []item {
	return slices.DeleteFunc(items, func(it item) bool { return it.minor == 0 })
}

// pairByAmount cancels a movement against an entry of the same amount in the same period, since
// only payouts have a number that both sides know. Two different payouts never match.
func pairByAmount(items []item, period func(item) string) []item {
	type key struct {
		period           string
		minor            int64
		booked, ofPayout bool
	}
	waiting := map[key][]int{}
	for i, it := range items {
		other := key{period(it), -it.minor, !it.booked, false}
		other.ofPayout = len(waiting[other]) == 0 && !it.ofPayout()
		if found := waiting[other]; len(found) > 0 {
			latest := len(found) - 1
			items[i].minor, items[found[latest]].minor, waiting[other] = 0, 0, found[:latest]
			continue
		}
		own := key{period(it), it.minor, it.booked, it.ofPayout()}
		waiting[own] = append(waiting[own], i)
	}
	return withoutZeros(items)
}

// withoutOpening drops what one side recorded before the first statement and the other after: the
// earliest items, or a single one, if that is exactly the gap between the opening balances.
func withoutOpening(items []item, gap int64) []item {
	if gap == 0 {
		return items
	}
	var sum int64
	for i, it := range items {
		if it.minor == -gap {
			return slices.Delete(items, i, i+1)
		}
		if it.kind == unbookedFee {
			continue
		}
		if sum += it.minor; sum == -gap {
			fees := slices.DeleteFunc(items[:i], func(it item) bool { return it.kind != unbookedFee })
			return append(fees, items[i+1:]...)
		}
	}
	return items
}
