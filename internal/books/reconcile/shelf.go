package reconcile

import (
	"cmp"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// A month has thousands of sales, and nothing about them changes once they are explained. So the cache
// takes the items of plain decisions out of both sides, and keeps them on a shelf. A reconciliation
// adds their sums, and looks at the items only near a row that is still open.

// shelved is a decision with its items. It is never changed, so reconciliations share it.
type shelved struct {
	items  []*openItem // sorted
	sums   []*openItem // of an explanation
	amount int64       // as the list of decisions shows it
	last   string      // day
}

// shelf has decisions by the revision of their first event.
type shelf map[int64]*shelved

// shelfHolds is false if a shelved decision was undone, or has grown by a further event, or if a
// credit was assigned to a shelved payout.
func (s *sides) shelfHolds(decided Decisions) bool {
	found := 0
	for _, d := range decided.inForce {
		if d.ofPayouts && s.shelvedEntries[d.Why] {
			return false
		}
		if done := s.shelf[d.revision]; done != nil && len(done.items) == len(d.items) {
			found++
		}
	}
	return found == len(s.shelf)
}

// since returns copies of the items from a day on.
func (s shelf) since(day string) (items []*openItem) {
	for _, revision := range slices.Sorted(maps.Keys(s)) {
		if done := s[revision]; done.last >= day {
			for _, it := range done.items[through(done.items, addDays(day, -1)):] {
				items = append(items, new(*it))
			}
		}
	}
	return items
}

// shelve takes the explanations up to the query's day, and the pairings up to pairedThrough. It leaves
// any that needs more than its items' own IDs.
func (s *sides) shelve(q BankQuery, pairedThrough string) {
	s.identifyRows(q)
	pending := filter(q.decided.inForce, func(d decision) bool { return s.shelf[d.revision] == nil })
	plain, taken := s.plainItems(q, pending), map[string]bool{}
	for _, d := range pending {
		limit := pairedThrough
		if d.Action == domain.ReconcileExplain {
			limit = q.Day
		}
		done := newShelved(d, plain)
		if done == nil || done.last > limit {
			continue
		}
		s.shelf[d.revision], s.settledThrough = done, max(s.settledThrough, done.last)
		for _, it := range done.items {
			if it.booked {
				s.shelvedEntries[it.reference] = true
				s.settled -= it.minor
			} else {
				taken[it.id] = true
			}
		}
	}
	s.entries = slices.DeleteFunc(s.entries, func(e booking) bool { return s.shelvedEntries[e.reference] })
	for _, a := range s.accounts {
		for day, d := range a {
			d.items = slices.DeleteFunc(d.items, func(it item) bool { return taken[it.storedID] })
			a[day] = d
		}
	}
}

// identifyRows gives new rows their IDs while their day is complete, since equal rows are numbered. A debit's
// ID includes its counterparty, so that a decision on another account's file cannot hide a payout's debit.
func (s *sides) identifyRows(q BankQuery) {
	seen := map[string]int{}
	for key, a := range s.accounts {
		for _, d := range a {
			for i, it := range d.items {
				if !it.isRow() || it.storedID != "" {
					continue
				}
				it.storedID = q.numberedID(&openItem{item: it, account: key}, seen)
				if it.kind == unknownDebit && it.party.Known() {
					it.anyPartyID = it.storedID
					it.storedID = newID(it.anyPartyID, it.party.String())
				}
				d.items[i] = it
			}
		}
	}
}

// plainItems returns by ID the rows, and the entries that are items by themselves, which exactly one decision names.
func (s *sides) plainItems(q BankQuery, decisions []decision) map[string]*openItem {
	named, parts, plain := map[string]int{}, map[string]int{}, map[string]*openItem{}
	for _, d := range decisions {
		if d.ofPayouts { // an assignment has its payout as the reason, and may still wait for its entry
			parts[d.Why]++
		}
		for _, id := range d.items {
			named[id]++
		}
	}
	add := func(id string, it item, key accountKey) {
		if named[id] == 1 && named[it.anyPartyID] == 0 {
			it.id = id
			plain[id] = &openItem{item: it, account: key, due: it.minor, last: it.day}
		}
	}
	for key, a := range s.accounts {
		for _, d := range a {
			for _, it := range d.items {
				parts[it.reference]++
				add(it.storedID, it, key)
			}
		}
	}
	firstDays := map[string]string{"": ""} // by rail. Earlier payouts are in its account's opening balance
	for _, e := range s.entries {
		parts[e.reference]++
		if _, known := firstDays[e.rail]; !known {
			firstDays[e.rail] = cmp.Or(s.accounts[accountKey{rail: q.accountOf(e.rail)}].days()...)
		}
	}
	for _, e := range s.entries {
		cameBack := e.ofPayout() && !e.payment
		if e.reference != "" && parts[e.reference] == 1 && !cameBack && e.day >= firstDays[e.rail] {
			add(q.itemID(cmp.Or(e.id, e.reference), e.minor, 0), e.item, accountKey{})
		}
	}
	return plain
}

// newShelved is nil unless all items of a decision are plain, and it applies.
func newShelved(d decision, plain map[string]*openItem) *shelved {
	var items []*openItem
	for _, id := range d.items {
		if plain[id] == nil {
			return nil
		}
		items = append(items, plain[id])
	}
	amount, applies := d.settle(items)
	if !applies || len(items) == 0 {
		return nil
	}
	sortItems(items)
	sums := sumsOf(filter(items, func(it *openItem) bool { return it.explained }))
	return &shelved{items, sums, amount, items[len(items)-1].day}
}

// sumsOf returns an item for the entries among some explained items, and one for the rows of each rail.
func sumsOf(items []*openItem) (sums []*openItem) {
	for _, it := range items {
		i := slices.IndexFunc(sums, func(sum *openItem) bool { return sum.booked == it.booked && sum.rail == it.rail })
		if i < 0 {
			i, sums = len(sums), append(sums, &openItem{item: it.item, explained: true})
		}
		sum := sums[i]
		sum.members = append(sum.members, it)
		sum.due += it.minor
		sum.minor = sum.due
	}
	return sums
}

// size is the number of items that one stands for.
func (it *openItem) size() int { return max(len(it.members), 1) }

// readRecent collects what the open rows are compared with: the rows and payments from a month before the oldest.
func (m *matcher) readRecent(s *sides) {
	i := slices.IndexFunc(m.items, func(it *openItem) bool { return it.isRow() && it.open() })
	if i < 0 {
		return
	}
	from := addDays(m.items[i].day, -suspectDays)
	shelved := s.shelf.since(from)
	m.rows = filter(slices.Concat(m.items, shelved), func(it *openItem) bool { return it.isRow() && it.day >= from })
	sortItems(m.rows)
	m.readPayments(s, shelved, from)
}

// readPayments collects the payments from a day on. shelved has the shelf's items since then.
func (m *matcher) readPayments(s *sides, shelved []*openItem, from string) {
	m.unnumbered = nil
	for _, it := range filter(shelved, (*openItem).ofPayout) {
		m.unnumbered = append(m.unnumbered, it.item)
	}
	for _, e := range s.entries {
		if p := m.groups[itemKey{reference: e.reference}]; e.payment && e.day >= from && p != nil && !p.debited {
			m.unnumbered = append(m.unnumbered, e.item)
		}
	}
	m.notePayoutDays(s, from)
}

// noteShelvedDebits completes debitPaired, which only the breaks of missing payouts need.
func (m *matcher) noteShelvedDebits() {
	if !slices.ContainsFunc(m.breaks, func(b merchantBreak) bool { return b.Kind == domain.BreakMissingThere }) {
		return
	}
	for _, done := range m.shelf {
		m.noteDebits(done.items)
	}
}

// isNotDue reports whether an item adds nothing by the end of the day. A sum counts even if it is zero.
func (it *openItem) isNotDue() bool { return it.due == 0 && it.members == nil }
