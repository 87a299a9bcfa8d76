package statements

import (
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// clear applies people's decisions, and then what the two sides themselves say.
func (m *matcher) clear(s *sides) {
	m.identify()
	named := map[string]bool{}
	for _, d := range m.decided.inForce {
		for _, id := range d.items {
			named[id] = true
		}
	}
	for i, d := range m.decided.inForce {
		m.splitFor(d, named, m.decided.inForce[i+1:])
		m.apply(d, named)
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

// find returns the open items of a decision. A row that a newer file words differently is found by
// its account, day and amount, unless a decision names that row itself.
func (m *matcher) find(d decision, named map[string]bool) (items []*openItem) {
	taken := map[*openItem]bool{}
	for i, id := range d.items {
		found := m.byID[id]
		if found == nil && d.rows != nil {
			found = m.byRow[d.rows[i]]
		}
		for _, it := range found {
			if it.open() && !taken[it] && (it.id == id || !named[it.id]) {
				items, taken[it] = append(items, it), true
				break
			}
		}
	}
	return items
}

// apply ignores a pairing that has lost an item, such as a row of a file that was withdrawn.
func (m *matcher) apply(d decision, named map[string]bool) {
	items := m.find(d, named)
	var amount int64
	switch {
	case d.Action == domain.ReconcileExplain:
		amount = total(items)
		for _, it := range items {
			it.explained = true
		}
	case len(items) == len(d.items) && total(items) == 0:
		for _, it := range items {
			amount += max(it.minor, 0)
		}
		cancel(items...)
	default:
		for _, it := range items {
			it.lostRows = it.lostRows || it.adjustment
		}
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
