package reconcile

import (
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/books/bankwords"
)

// distinctReference is the length from which a reference in a row's text is no coincidence.
const distinctReference = 6

// word matches what references are made of. Chinese remarks have no spaces around them.
var word = regexp.MustCompile(`[0-9A-Z]+`)

func wordsOf(text string) []string { return word.FindAllString(strings.ToUpper(text), -1) }

// openEntries are the wallet entries that wait for a row. Payouts are not among them.
func (m *matcher) openEntries() []*openItem {
	return m.stillOpen(func(it *openItem) bool { return it.kind == outstandingTopUp || it.kind == outstandingEntry })
}

// suggest offers each open wallet entry to the row that names its reference, and payouts to their only
// candidates. It offers any other entry to the latest row of its amount up to its day, or else to the next.
func (m *matcher) suggest() {
	entries := m.suggestByReference(m.openEntries())
	m.suggestPayouts()
	rows, rivals := map[poolAmount][]*openItem{}, map[poolAmount][]*openItem{}
	for _, it := range m.stillOpen(func(it *openItem) bool { return it.isRow() && !it.named && it.offered == nil && it.awaits == "" }) {
		key := m.owners.amountOfRow(it)
		rows[key] = append(rows[key], it)
	}
	for _, e := range entries {
		key := m.owners.amountOfEntry(e)
		rivals[key] = append(rivals[key], e)
	}
	for key, same := range rivals {
		suggestByAmount(same, rows[key])
	}
}

// suggestByAmount notes a rival unless a row is close to its entry, where as many rows as entries are.
func suggestByAmount(entries, rows []*openItem) {
	if entries[0].kind == outstandingTopUp {
		rows = filter(rows, func(row *openItem) bool { return !row.saysSentBack() })
		if called := filter(rows, func(row *openItem) bool { return bankwords.TopUp.In(row.text) }); len(called) >= len(entries) {
			rows = called
		}
	}
	around := func(items []*openItem, day string) int {
		return through(items, addDays(day, nearDays)) - through(items, addDays(day, -nearDays-1))
	}
	free := slices.Clone(rows)
	for _, e := range entries[:min(len(entries), len(rows))] {
		i := max(through(free, e.day)-1, 0)
		alone := near(free[i].day, e.day) && around(rows, e.day) == around(entries, e.day)
		offer(free[i:i+1], []*openItem{e})
		free[i].rivalled = !alone
		free = slices.Delete(free, i, i+1)
	}
}

// suggestByReference returns the entries that no row names. An entry that a row of another amount
// names was probably mistyped, so it is offered to none.
func (m *matcher) suggestByReference(entries []*openItem) []*openItem {
	byWord := map[string][]*openItem{}
	for _, row := range m.stillOpen((*openItem).isRow) {
		for _, w := range wordsOf(row.text) {
			byWord[w] = append(byWord[w], row)
		}
	}
	return slices.DeleteFunc(entries, func(e *openItem) bool {
		words := wordsOf(e.reference)
		if len(words) == 0 {
			return false
		}
		rarest := slices.MinFunc(words, func(a, b string) int { return len(byWord[a]) - len(byWord[b]) })
		naming := slices.DeleteFunc(slices.Clone(byWord[rarest]), func(row *openItem) bool {
			return row.named || m.owners.poolOfItem(row) != m.owners.poolOfItem(e) || !strings.Contains(spaced(wordsOf(row.text)), spaced(words))
		})
		if i := slices.IndexFunc(naming, func(row *openItem) bool { return row.minor == -e.minor }); i >= 0 {
			naming[i].named = true
			offer(naming[i:i+1], []*openItem{e})
			return true
		}
		if len(naming) != 1 || len(strings.Join(words, "")) < distinctReference {
			return false
		}
		naming[0].named = true
		return true
	})
}

func spaced(words []string) string { return " " + strings.Join(words, " ") + " " }

// maybeBooked reports whether an open entry may already stand for one of the rows: it is suggested or
// named, was booked from rows that are gone, or equals the rows' sum or that of their neighbours.
func (m *matcher) maybeBooked(rows []*openItem) bool {
	if len(rows) == 0 {
		return false
	}
	selected, sum := map[*openItem]bool{}, total(rows)
	for _, row := range rows {
		if row.suggestion != nil || row.named || row.awaits != "" {
			return true
		}
		selected[row] = true
	}
	entries := filter(m.openEntries(), func(e *openItem) bool { return m.owners.poolOfItem(e) == m.owners.poolOfItem(rows[0]) })
	alike := m.stillOpen(func(it *openItem) bool { return it.isRow() && (it.minor < 0) == (sum < 0) })
	return slices.ContainsFunc(entries, func(e *openItem) bool {
		return e.lostRows && (e.minor > 0) == (sum < 0) || e.minor == -sum || e.adjustment && hasRun(alike, selected, -e.minor)
	})
}

// hasRun reports whether consecutive rows, with a selected one among them, add up to an amount.
func hasRun(rows []*openItem, selected map[*openItem]bool, minor int64) bool {
	starts, sum, lastSelected := map[int64]int{0: 0}, int64(0), -1
	for i, row := range rows {
		sum += row.minor
		if selected[row] {
			lastSelected = i
		}
		if start, found := starts[sum-minor]; found && start <= lastSelected {
			return true
		}
		starts[sum] = i + 1
	}
	return false
}
