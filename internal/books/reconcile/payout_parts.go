package reconcile

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// A payout's item is the sum of its rows and entries, and its ID depends on that sum. A later row or
// entry therefore changes the ID that a pairing has stored. Such a pairing takes the parts that the
// payout had then, and the later ones remain as an item of their own.

// part is one row or entry of a payout.
type part struct {
	kind  itemKind
	day   string
	minor int64
}

// parts are those of a payout that no pairing has taken, oldest first.
type parts struct {
	rows, entries []part
	taken         []int64 // the sums that pairings have taken
}

func (p *parts) add(it item) {
	if it.booked {
		p.entries = append(p.entries, part{it.kind, it.day, it.minor})
	} else {
		p.rows = append(p.rows, part{it.kind, it.day, it.minor})
	}
}

// earlierSum is a payout's item as it was with its first rows and entries.
type earlierSum struct {
	of            *openItem
	rows, entries int
	minor         int64
}

// nextID is the ID of a payout's item. Equal instalments differ by their number.
func (m *matcher) nextID(it *openItem, minor int64) string {
	nth := 0
	for _, taken := range it.parts.taken {
		if taken == minor {
			nth++
		}
	}
	return m.itemID(it.reference, minor, nth)
}

// noteEarlierSums remembers the IDs that a payout's item has had.
func (m *matcher) noteEarlierSums(it *openItem) {
	p := it.parts
	if it.minor == 0 && len(p.rows) == len(p.entries) { // the two sides agree, and the cache may have dropped it
		return
	}
	var booked int64
	for entries := 0; entries <= len(p.entries); entries++ {
		if entries > 0 {
			booked += p.entries[entries-1].minor
		}
		minor := booked
		for rows := 0; rows <= len(p.rows); rows++ {
			if rows > 0 {
				minor += p.rows[rows-1].minor
			}
			if minor == 0 || minor == it.minor {
				continue
			}
			if id := m.nextID(it, minor); m.earlier[id].of == nil {
				m.earlier[id] = earlierSum{it, rows, entries, minor}
			}
		}
	}
}

// splitFor gives a pairing the earlier sums that it names, if all its other items are open.
func (m *matcher) splitFor(d decision, named map[string]bool, later []decision) {
	if d.Action != domain.ReconcilePair {
		return
	}
	found := m.find(d, named)
	if len(found) == len(d.items) {
		return
	}
	if m.earlier == nil {
		m.earlier = map[string]earlierSum{}
		for _, it := range m.groups {
			if it.parts != nil {
				m.noteEarlierSums(it)
			}
		}
	}
	var ids []string
	rests := 0 // that the pairing names together with their earlier sums
	for _, id := range d.items {
		sum := m.earlier[id]
		if sum.of == nil || m.byID[id] != nil {
			continue
		}
		ids = append(ids, id)
		rest := m.nextID(sum.of, sum.of.minor-sum.minor)
		if m.earlier[rest].of == nil && slices.Contains(d.items, rest) {
			rests++
		}
	}
	if len(found)+len(ids)+rests != len(d.items) || pairedAgain(found, later) {
		return
	}
	for _, id := range ids {
		m.split(id)
	}
}

// pairedAgain reports whether a later decision names one of the items. Releases that lost such
// pairings left people to make them again.
func pairedAgain(items []*openItem, later []decision) bool {
	return slices.ContainsFunc(later, func(d decision) bool {
		return slices.ContainsFunc(items, func(it *openItem) bool { return slices.Contains(d.items, it.id) })
	})
}

// split makes an earlier sum an item of its own.
func (m *matcher) split(id string) {
	sum := m.earlier[id]
	rest := sum.of
	if rest == nil { // the same pairing has split its payout
		return
	}
	p := rest.parts
	first := &openItem{item: rest.item, merchant: rest.merchant}
	m.sumUp(first, slices.Concat(p.rows[:sum.rows], p.entries[:sum.entries]))
	first.id, m.byID[id] = id, []*openItem{first}
	m.items = append(m.items, first)

	delete(m.byID, rest.id)
	if rest.minor == 0 && rest.due == 0 && len(p.taken) == 0 { // identify has dropped it
		m.items = append(m.items, rest)
	}
	p.rows, p.entries, p.taken = p.rows[sum.rows:], p.entries[sum.entries:], append(p.taken, first.minor)
	m.sumUp(rest, slices.Concat(p.rows, p.entries))
	if rest.minor == 0 {
		cancel(rest)
	} else {
		rest.id = m.nextID(rest, rest.minor)
		m.byID[rest.id] = []*openItem{rest}
	}

	for id, other := range m.earlier {
		if other.of == rest {
			delete(m.earlier, id)
		}
	}
	m.noteEarlierSums(rest)
	sortItems(m.items)
}

// sumUp makes an item the sum of some parts.
func (m *matcher) sumUp(it *openItem, all []part) {
	it.minor, it.due, it.last, it.cleared = 0, 0, "", ""
	for i, p := range all {
		if i == 0 || it.day > m.Day {
			it.kind, it.day = p.kind, p.day
		}
		if p.day <= m.Day {
			it.due += p.minor
		}
		it.minor, it.last = it.minor+p.minor, max(it.last, p.day)
	}
}
