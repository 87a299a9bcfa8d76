package reconcile

import (
	"cmp"
	"maps"
	"slices"
)

const (
	// debitDays is how long after a payout the bank may book its debit: a long weekend.
	debitDays = 4
	// nearDays is how far apart a person and the bank may date the same credit.
	nearDays = 7
)

func near(a, b string) bool { return max(a, b) <= addDays(min(a, b), nearDays) }

// accountAmount is what a debit has in common with the payouts that it may be. minor has the row's sign.
type accountAmount struct {
	account string
	minor   int64
}

// undebited is the payment of a payout's item, if neither a row nor a pairing accounts for it.
func (it *openItem) undebited() (payment part, found bool) {
	if it.isPaymentLeg() {
		it = it.whole
	}
	p := it.parts
	if p == nil || it.debited || len(p.taken) > 0 || len(p.entries) == 0 {
		return part{}, false
	}
	return p.entries[0], p.entries[0].minor > 0
}

// leg is a part of a payout's item that the bank shows as one row. It has the ID under which a pairing
// splits it off.
func (m *matcher) leg(of *openItem, day string, minor int64) *openItem {
	leg := &openItem{item: of.item, merchant: of.merchant, last: day, whole: of}
	leg.kind, leg.day, leg.minor, leg.booked, leg.id = outstandingPayout, day, minor, true, m.nextID(of, minor)
	if day <= m.Day {
		leg.due = minor
	}
	m.byID[leg.id] = []*openItem{leg}
	return leg
}

func (it *openItem) isPaymentLeg() bool {
	return it.whole != nil && it.minor == it.whole.parts.entries[0].minor
}

// suggestPayouts finds the rows of payouts on statements that do not quote their numbers.
func (m *matcher) suggestPayouts() {
	payments := map[accountAmount][]*openItem{}
	var credits, unmatched []*openItem
	for _, it := range m.groups {
		paired := it.minor != 0 && !it.open()
		if !it.ofPayout() || paired {
			continue
		}
		if payment, found := it.undebited(); found {
			if payment.minor != it.minor {
				it = m.leg(it, payment.day, payment.minor)
			}
			key := accountAmount{m.accountName(it.rail), -it.minor}
			payments[key] = append(payments[key], it)
		} else if it.minor < 0 {
			credits = append(credits, it)
		}
	}
	debits := map[accountAmount][]*openItem{}
	for _, row := range m.stillOpen(func(it *openItem) bool { return it.kind == unknownDebit && !it.named }) {
		key := accountAmount{row.account.rail, row.minor}
		debits[key] = append(debits[key], row)
	}
	m.offerDebits(payments, debits)
	for _, payouts := range payments {
		for _, payment := range payouts {
			if payment.whole != nil && payment.suggested {
				m.listLegs(payment)
			} else if payment.whole != nil {
				unmatched = append(unmatched, payment)
			}
		}
	}
	for _, payment := range unmatched {
		net := payment.whole.minor
		if net >= payment.minor { // the books have nothing that came back
			continue
		}
		if net != 0 || m.mayBeStated(payment) {
			m.listLegs(payment)
		}
	}
	credits = append(credits, filter(m.legs, func(leg *openItem) bool { return leg.minor < 0 && !leg.suggested })...)
	slices.SortStableFunc(m.legs, byDayAndReference)
	slices.SortFunc(credits, byDayAndReference)
	m.suggestCredits(credits)
}

// offerDebits goes by the counterparty first, and by the day for what remains.
func (m *matcher) offerDebits(payments, debits map[accountAmount][]*openItem) {
	left := map[accountAmount][]*openItem{}
	for key, payouts := range payments {
		slices.SortFunc(payouts, byDayAndReference)
		offerToPayees(payouts, debits[key])
		left[key] = filter(payouts, lacksOffer)
		debits[key] = filter(debits[key], func(row *openItem) bool { return row.offered == nil && !m.wordings.excludes(row) })
	}
	lags := usualLags(left, debits)
	for key, payouts := range left {
		offerByDay(payouts, debits[key], lags[key.account])
	}
	leaveBatches(payments, debits)
}

// leaveBatches takes back the suggestion of a debit that is also the sum of its day's payouts, if none of
// those has a debit of its own. That may complete an earlier day's sum, so the latest day comes first.
func leaveBatches(payments, debits map[accountAmount][]*openItem) {
	byDay := map[railDay][]*openItem{}
	for key, payouts := range payments {
		for _, p := range payouts {
			day := railDay{key.account, p.day}
			byDay[day] = append(byDay[day], p)
		}
	}
	for _, key := range slices.SortedFunc(maps.Keys(byDay), func(a, b railDay) int { return cmp.Compare(b.day, a.day) }) {
		batch := byDay[key]
		if len(batch) < 2 || slices.ContainsFunc(batch, func(p *openItem) bool { return p.suggested }) {
			continue
		}
		rows := debits[accountAmount{key.rail, -total(batch)}]
		for _, row := range rows[through(rows, addDays(key.day, -1)):through(rows, key.day)] {
			if row.offered != nil {
				row.offered.suggested = false
				row.offered = nil
			}
		}
	}
}

// listLegs puts a payout's payment and the rest of it in the place of their sum, which no row has.
func (m *matcher) listLegs(payment *openItem) {
	whole := payment.whole
	rest := m.leg(whole, whole.last, whole.minor-payment.minor)
	rest.due = whole.due - payment.due
	whole.suggested = true
	m.legs = append(m.legs, payment, rest)
	if row := m.waitingFor[rest.id]; row != nil {
		offer([]*openItem{row}, []*openItem{rest})
	}
}

// mayBeStated reports whether an open row may hold the payment or the return of a payout that came back.
// Without one there is nothing to settle: some banks show neither.
func (m *matcher) mayBeStated(payment *openItem) bool {
	account, lastDebit := m.accountName(payment.rail), addDays(payment.day, debitDays)
	from := through(m.items, addDays(payment.day, -1))
	to := through(m.items, addDays(payment.whole.last, nearDays))
	return slices.ContainsFunc(m.items[from:to], func(row *openItem) bool {
		if !row.isRow() || !row.open() || row.account.rail != account {
			return false
		}
		if row.minor > 0 {
			return row.minor == payment.minor && !row.rulesOut(payment.party)
		}
		return row.offered == nil && -row.minor >= payment.minor && row.day <= lastDebit
	})
}

func byDayAndReference(a, b *openItem) int {
	return cmp.Or(cmp.Compare(a.day, b.day), cmp.Compare(a.reference, b.reference))
}

// mayBeWith is false if a row's counterparty rules an entry out. Anybody can repay a payout, and a
// person's assignment stands.
func (it *openItem) mayBeWith(e *openItem) bool {
	repayment := it.minor > 0 && !e.returned && !e.bankHasMore()
	return repayment || it.awaits != "" || !it.rulesOut(e.party)
}

// offer suggests the nth entry to the nth row.
func offer(rows, entries []*openItem) {
	for i, row := range rows {
		if row.mayBeWith(entries[i]) {
			row.offered, entries[i].suggested = entries[i], true
		}
	}
}

// through counts the items up to a day. They are sorted by day.
func through(items []*openItem, day string) int {
	n, _ := slices.BinarySearchFunc(items, day, func(it *openItem, day string) int { return cmp.Or(cmp.Compare(it.day, day), -1) })
	return n
}

// suggestDebits matches payouts and debits of one amount and account. Equal payouts cannot be told apart,
// and need not be where their days have exactly as many debits.
func suggestDebits(payouts, rows []*openItem, lag int) {
	for len(payouts) > 0 {
		day := payouts[0].day
		rows = rows[through(rows, addDays(day, -1)):]
		n := cmp.Or(balancedRun(payouts, rows, lag), balancedRun(payouts, rows, 0))
		offer(rows[:n], payouts)
		payouts, rows = payouts[cmp.Or(n, through(payouts, day)):], rows[n:]
	}
}

// balancedRun returns after how many payouts a day ends with each of them debited, or 0. The bank
// usually takes lag days.
func balancedRun(payouts, rows []*openItem, lag int) int {
	for i := range min(len(payouts), len(rows)) {
		day, latest := rows[i].day, addDays(payouts[i].day, debitDays)
		if day < payouts[i].day || day > latest {
			return 0
		}
		paid := addDays(day, -lag)
		if through(rows, day) != i+1 || through(payouts, paid) != i+1 {
			continue
		}
		if paid != payouts[i].day && through(rows, latest) > through(payouts, latest) { // a later debit fits as well
			return 0
		}
		return i + 1
	}
	return 0
}

// usualLags returns for each account after how many days most payouts have a debit, and the fewest lack one.
func usualLags(payments, debits map[accountAmount][]*openItem) map[string]int {
	const (
		maxLag   = 2
		evidence = 3 // fewer payouts show no habit
	)
	rows, paid, last := map[dayAmount]int{}, map[dayAmount]int{}, map[string]string{}
	for key, payouts := range payments {
		for _, p := range payouts {
			paid[dayAmount{key, p.day}]++
		}
		for _, row := range debits[key] {
			rows[dayAmount{key, row.day}]++
			last[key.account] = max(last[key.account], row.day)
		}
	}
	lags, best := map[string]int{}, map[string]int{}
	for lag := range maxLag + 1 {
		scores := map[string]int{}
		for key, n := range paid {
			key.day = addDays(key.day, lag)
			if found := min(n, rows[key]); key.day <= last[key.account] {
				scores[key.account] += found - (n - found)
			}
		}
		for account, score := range scores {
			if score >= evidence && score > best[account] {
				lags[account], best[account] = lag, score
			}
		}
	}
	return lags
}

// suggestCredits finds the rows of returns and repayments that the books already have.
func (m *matcher) suggestCredits(credits []*openItem) {
	entries, rows := map[poolAmount][]*openItem{}, map[poolAmount][]*openItem{}
	for _, it := range credits {
		key := m.owners.amountOfEntry(it)
		entries[key] = append(entries[key], it)
	}
	for _, row := range m.stillOpen(func(it *openItem) bool { return it.kind == unbookedCredit && !it.named && it.awaits == "" }) {
		if key := m.owners.amountOfRow(row); entries[key] != nil {
			rows[key] = append(rows[key], row)
		}
	}
	for key, same := range entries {
		for _, e := range same {
			own := filter(rows[key], func(row *openItem) bool { return row.offered == nil && row.names(e.party) && row.mayBeCreditOf(e) })
			if len(own) == 1 {
				offer(own, []*openItem{e})
			}
		}
		same = filter(same, lacksOffer)
		fitting := filter(rows[key], func(row *openItem) bool { return row.offered == nil && slices.ContainsFunc(same, row.mayBeCreditOf) })
		sentBack := filter(fitting, (*openItem).saysSentBack)
		if len(sentBack) > 0 && !slices.ContainsFunc(same, func(e *openItem) bool { return !e.returned }) {
			fitting = sentBack
		}
		if len(fitting) != len(same) {
			continue
		}
		offer(fitting, same)
	}
}

// mayBeCreditOf compares a row with a payout's item of its amount.
func (it *openItem) mayBeCreditOf(e *openItem) bool {
	switch {
	case !it.mayBeWith(e):
		return false
	case e.bankHasMore():
		return it.saysSentBack() && it.day >= e.day
	case !e.returned && it.bankSaysReturn(): // the bank's return is no customer's repayment
		return false
	case it.saysSentBack() && e.returned:
		return it.day >= addDays(e.last, -suspectDays) && it.day <= addDays(e.last, nearDays)
	}
	return near(e.last, it.day)
}

// bankHasMore reports whether a payout's item comes from its rows, and not from an entry that lacks one.
func (it *openItem) bankHasMore() bool {
	return it.parts != nil && len(it.parts.rows) >= len(it.parts.entries)
}

func filter[T any](items []T, wanted func(T) bool) (found []T) {
	for _, it := range items {
		if wanted(it) {
			found = append(found, it)
		}
	}
	return found
}
