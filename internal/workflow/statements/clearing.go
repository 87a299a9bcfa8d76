package statements

import (
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// clear applies people's decisions, and then what the two sides themselves say.
func (m *matcher) clear(s *sides) {
	m.identify()
	for _, d := range m.decided.inForce {
		m.apply(d)
	}
	if openings := m.stillOpen(func(it *openItem) bool { return it.isOpening() && it.day <= m.Day }); total(openings) == 0 {
		cancel(openings...)
	}
	m.clearReversals(s)
	m.clearFees()
	m.suggest()
}

func (m *matcher) stillOpen(wanted func(*openItem) bool) []*openItem {
	return slices.DeleteFunc(slices.Clone(m.items), func(it *openItem) bool { return !it.open() || !wanted(it) })
}

// apply ignores a pairing that has lost an item, such as a row of a file that was replaced.
func (m *matcher) apply(d decision) {
	var items []*openItem
	var amount int64
	for _, id := range d.items {
		if found := m.byID[id]; found != nil && found[0].open() {
			items, amount = append(items, found[0]), amount+max(found[0].minor, 0)
		}
	}
	switch {
	case d.Action == domain.ReconcileExplain:
		amount = total(items)
		for _, it := range items {
			it.explained = true
		}
	case len(items) == len(d.items):
		cancel(items...)
	default:
		return
	}
	if slices.ContainsFunc(items, func(it *openItem) bool { return it.day <= m.Day }) {
		d.Count, d.Amount = len(items), m.sum(amount)
		m.result.Decisions = append(m.result.Decisions, d.BankDecisionMade)
	}
}

// reversalDays is how far back the entry of a reversal is looked for. Most are of the same day.
const reversalDays = 7

// clearReversals cancels a bank's reversal against the row whose text it repeats, or else against the
// only row that it can mean. One that may be a payout's is left to a person.
func (m *matcher) clearReversals(s *sides) {
	type key struct {
		account accountKey
		day     string
		minor   int64
	}
	rows := map[key][]*openItem{}
	for _, it := range m.items {
		if k := (key{it.account, it.day, it.minor}); it.isRow() && !it.reversal {
			rows[k] = append(rows[k], it)
		}
	}
	for _, r := range m.stillOpen(func(it *openItem) bool { return it.isRow() && it.reversal }) {
		var found []*openItem
		ofPayout := false
		date, _ := time.Parse(time.DateOnly, r.day) // checked with its file
		for back := range reversalDays + 1 {
			day := date.AddDate(0, 0, -back).Format(time.DateOnly)
			d := s.accounts[r.account][day]
			found = append(found, rows[key{r.account, day, -r.minor}]...)
			ofPayout = ofPayout || d.settled[-r.minor] || slices.ContainsFunc(d.items, func(it item) bool { return it.ofPayout() && it.minor == -r.minor })
		}
		if i := slices.IndexFunc(found, func(it *openItem) bool {
			return it.open() && !ofPayout && (len(found) == 1 || it.text != "" && strings.Contains(r.text, it.text))
		}); i >= 0 {
			cancel(r, found[i])
		}
	}
}

// clearFees cancels what the bank calls fees against what the books call fees, wherever their running
// totals meet: fees are often booked as one sum.
func (m *matcher) clearFees() {
	rows := m.stillOpen(func(it *openItem) bool { return it.kind == unbookedFee })
	entries := m.stillOpen(func(it *openItem) bool { return it.fee && it.booked })
	var charged, booked int64
	reached := map[int64]int{} // a total, after so many rows
	for i, it := range rows {
		charged -= it.minor
		reached[charged] = i + 1
	}
	row, entry := 0, 0
	for i, it := range entries {
		if booked += it.minor; reached[booked] > row {
			cancel(slices.Concat(rows[row:reached[booked]], entries[entry:i+1])...)
			row, entry = reached[booked], i+1
		}
	}
}

// suggest offers each open wallet entry to the latest row of its amount up to its day, or else to the
// next. Payouts have numbers, so they are never suggested.
func (m *matcher) suggest() {
	rows := map[int64][]*openItem{}
	for _, it := range m.stillOpen((*openItem).isRow) {
		rows[-it.minor] = append(rows[-it.minor], it)
	}
	for _, e := range m.stillOpen(func(it *openItem) bool { return it.kind == outstandingTopUp || it.kind == outstandingEntry }) {
		if same := rows[e.minor]; len(same) > 0 {
			i := max(sort.Search(len(same), func(i int) bool { return same[i].day > e.day })-1, 0)
			same[i].suggestion = e
			rows[e.minor] = slices.Delete(same, i, i+1)
		}
	}
}
