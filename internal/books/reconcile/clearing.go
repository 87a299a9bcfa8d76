package reconcile

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/bankwords"
)

// clear applies people's decisions, and then what the two sides themselves say.
func (m *matcher) clear(s *sides) {
	m.identify()
	named := map[string]bool{}
	pending := filter(m.decided.inForce, func(d decision) bool { return s.shelf[d.revision] == nil })
	for _, d := range pending {
		for _, id := range d.items {
			named[id] = true
		}
	}
	m.noteDoubtfulRewordings(s, pending)
	var waiting []decision
	for _, d := range m.decided.inForce {
		if done := s.shelf[d.revision]; done != nil {
			m.listDecision(d, len(done.items), done.amount)
			m.sums = append(m.sums, done.sums...)
			continue
		}
		pending = pending[1:]
		m.splitFor(d, named, pending)
		applied := m.apply(d, named)
		if !applied && d.ofPayouts {
			waiting = append(waiting, d)
		}
	}
	for _, d := range waiting { // a return may have been paired before its payout's debit
		m.splitFor(d, named, nil)
		applied := m.apply(d, named)
		if !applied {
			m.noteWaiting(d, named)
		}
	}
	short, unstated := m.shortAtOpening(s)
	m.openingInDoubt = short || unstated
	openings := m.stillOpen(func(it *openItem) bool { return it.isOpening() && it.day <= m.Day })
	if total(openings) != 0 { // the books may have begun with top-ups that never were real, and were reversed later
		reversals := m.stillOpen(func(it *openItem) bool { return it.kind == outstandingTopUp && it.minor > 0 && it.last <= m.Day })
		openings = append(openings, reversals...)
	}
	if total(openings) == 0 && !short {
		cancel(openings...)
	}
	m.readRecent(s)
	m.clearReversals()
	byPool := map[string][]*openItem{}
	for _, it := range m.stillOpen(func(it *openItem) bool { return it.fee }) {
		pool := m.owners.poolOfItem(it)
		byPool[pool] = append(byPool[pool], it)
	}
	for _, fees := range byPool {
		clearFees(fees)
	}
}

func (m *matcher) stillOpen(wanted func(*openItem) bool) []*openItem {
	return filter(m.items, func(it *openItem) bool { return it.open() && wanted(it) })
}

// noteDoubtfulRewordings marks the rows that must not inherit the explanation or the booking of a row with
// other words or another counterparty. That one may have come from another account's file, and would hide a
// payout's debit or return.
func (m *matcher) noteDoubtfulRewordings(s *sides, decisions []decision) {
	reworded := map[string]bool{}
	for _, d := range decisions {
		for i, id := range d.items {
			if d.rulesOutPayouts() && d.rows != nil && m.byID[id] == nil {
				reworded[d.rows[i]] = true
			}
		}
	}
	var rows []*openItem
	for id := range reworded {
		rows = append(rows, m.byRow[id]...)
	}
	if len(rows) == 0 {
		return
	}
	from := addDays(slices.MinFunc(rows, byDayAndReference).day, -suspectDays)
	m.readPayments(s, s.shelf.since(from), from)
	by := sorter{paidOn: m.paidOn}
	for _, row := range rows {
		sale := row.minor > 0 && bankwords.Sale.In(row.text)
		row.judgeAgain = !sale && !row.mayBeFee() && by.hasPayoutAmount(row)
	}
}

// rulesOutPayouts reports whether a decision says that its rows concern no payout.
func (d decision) rulesOutPayouts() bool { return d.Action == domain.ReconcileExplain || d.Booked }

func (it *openItem) isAmong(ids map[string]bool) bool {
	return ids[it.id] || ids[cmp.Or(it.anyPartyID, it.id)]
}

// find returns the open items of a decision. A row that a newer file words differently is found by
// its account, day and amount, unless a decision names that row itself.
func (m *matcher) find(d decision, named map[string]bool) (items []*openItem) {
	taken := map[*openItem]bool{}
	for i, id := range d.items {
		found := m.byID[id]
		if found == nil && d.rows != nil {
			found = m.byRow[d.rows[i]]
			if d.ofPayouts { // its row may have a number now, and a sale of that amount is not that row
				found = filter(found, func(it *openItem) bool { return it.minor < 0 || it.saysSentBack() || !bankwords.Sale.In(it.text) })
			}
			if d.Action == domain.ReconcileExplain { // whoever explained it did not know that it came back
				found = filter(found, func(it *openItem) bool { return it.minor < 0 || !it.saysSentBack() })
			}
			if d.rulesOutPayouts() {
				found = filter(found, func(it *openItem) bool { return !it.judgeAgain })
			}
			found = filter(found, func(it *openItem) bool { return !it.isAmong(named) })
		}
		for _, it := range found {
			if it.open() && !taken[it] {
				items, taken[it] = append(items, it), true
				break
			}
		}
	}
	return items
}

// settle marks the items that a decision has found, and returns its amount. A pairing does not apply if it
// has lost an item, such as a row of a file that was withdrawn.
func (d decision) settle(items []*openItem) (amount int64, applies bool) {
	switch {
	case d.Action == domain.ReconcileExplain:
		for _, it := range items {
			it.explained = true
		}
		return total(items), true
	case len(items) == len(d.items) && total(items) == 0:
		for _, it := range items {
			amount += max(it.minor, 0)
		}
		cancel(items...)
		notePaired(items)
		return amount, true
	}
	return 0, false
}

func (m *matcher) apply(d decision, named map[string]bool) (applied bool) {
	items := m.find(d, named)
	amount, applies := d.settle(items)
	if !applies {
		for _, it := range items {
			it.lostRows = it.lostRows || it.adjustment
		}
		return false
	}
	if d.Action == domain.ReconcilePair {
		if !slices.ContainsFunc(items, func(it *openItem) bool { return it.due != it.minor }) { // later parts cancel each other
			for _, it := range items {
				it.cleared = min(it.cleared, m.Day)
			}
		}
		m.noteDebits(items)
		m.noteAssignment(d, items)
	}
	if slices.ContainsFunc(items, func(it *openItem) bool { return it.day <= m.Day }) {
		m.listDecision(d, len(items), amount)
	}
	return true
}

// noteDebits remembers the payouts whose payment is among paired items.
func (m *matcher) noteDebits(items []*openItem) {
	for _, it := range items {
		if it.ofPayout() && it.minor > 0 {
			m.debitPaired[it.reference] = true
		}
	}
}

// listDecision lists the events of one decision as one.
func (m *matcher) listDecision(d decision, count int, minor int64) {
	all := m.result.Decisions
	if n := len(all) - 1; n >= 0 && all[n].ID == d.ID {
		before, _ := signedMinor(all[n].Amount.Amount, m.Currency)
		all, count, minor = all[:n], count+all[n].Count, minor+before
	}
	d.Count, d.Amount = count, m.sum(minor)
	m.result.Decisions = append(all, d.BankDecisionMade)
}

// notePaired remembers which rows are payouts.
func notePaired(items []*openItem) {
	payouts := map[int64][]*openItem{}
	for _, it := range filter(items, (*openItem).ofPayout) {
		payouts[-it.minor] = append(payouts[-it.minor], it)
	}
	for _, row := range filter(items, (*openItem).isRow) {
		if same := payouts[row.minor]; len(same) > 0 {
			row.pairedPayout, payouts[row.minor] = same[0], same[1:]
		}
	}
}

// noteWaiting handles a pairing of payouts that does not apply. Either it has lost a row, or it waits for
// the books, and its credit must not be used again meanwhile.
func (m *matcher) noteWaiting(d decision, named map[string]bool) {
	if len(d.items) != 2 {
		return
	}
	found := m.find(d, named)
	rows := filter(found, (*openItem).isRow)
	switch {
	case len(rows) == 1 && rows[0].minor > 0:
		rows[0].awaits = d.ID
		m.noteAssignment(d, rows)
		for _, id := range d.items {
			m.waitingFor[id] = rows[0]
		}
		m.listDecision(d, len(d.items), rows[0].minor)
	case len(rows) == 0 && total(found) < 0: // its return is still booked, so it can be undone
		m.listDecision(d, len(d.items), -total(found))
	}
}

// reversalDays is how far back the entry of a reversal is looked for. Most are of the same day.
const reversalDays = 7

// clearReversals cancels a bank's reversal against the row whose text it repeats, or else against the
// only row that it can mean. One that may be a payout's is left to a person.
func (m *matcher) clearReversals() {
	type key struct {
		account accountKey
		day     string
		minor   int64
	}
	rows := map[key][]*openItem{}
	for _, it := range m.rows {
		if k := (key{it.account, it.day, it.minor}); !it.reversal {
			rows[k] = append(rows[k], it)
		}
	}
	for _, r := range m.stillOpen(func(it *openItem) bool { return it.isRow() && it.reversal }) {
		var found []*openItem
		ofPayout := false
		date, _ := time.Parse(time.DateOnly, r.day) // checked with its file
		for back := range reversalDays + 1 {
			day := date.AddDate(0, 0, -back).Format(time.DateOnly)
			found = append(found, rows[key{r.account, day, -r.minor}]...)
			ofPayout = ofPayout || slices.Contains(m.paidOn[accountAmount{r.account.rail, -r.minor}], day)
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
func clearFees(fees []*openItem) {
	rows := filter(fees, func(it *openItem) bool { return it.kind == unbookedFee })
	entries := filter(fees, func(it *openItem) bool { return it.booked })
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
