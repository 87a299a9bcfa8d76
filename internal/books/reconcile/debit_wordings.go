package reconcile

import "github.com/amends-ledger/amends/internal/books/bankwords"

// debitWordings says how each account's bank words the debits of payouts, and its other debits. Settled
// rows count too, so that settling some rows does not change the verdict on the rest.
type debitWordings struct {
	fitting, others map[rowSort]int // debits with and without a payout of their amount just before
	known           map[string]bool // accounts most of whose payouts have wordings of their own
}

// fittingPerOther allows for a few late or wrong debits in a wording of payouts.
const fittingPerOther = 4

func (m *matcher) readWordings() debitWordings {
	w := debitWordings{map[rowSort]int{}, map[rowSort]int{}, map[string]bool{}}
	paid, payouts := map[dayAmount]bool{}, map[string]int{}
	for _, e := range m.unnumbered {
		account := m.accountName(e.rail)
		if e.day <= m.Day {
			payouts[account]++
		}
		for lag := range debitDays + 1 {
			paid[dayAmount{accountAmount{account, -e.minor}, addDays(e.day, lag)}] = true
		}
	}
	for _, row := range filter(m.rows, func(it *openItem) bool { return it.kind == unknownDebit }) {
		row.wording = wording(row.text)
		if row.mayBeFee() { // it follows each payout, and may have the amount of one
			continue
		}
		if paid[dayAmount{accountAmount{row.account.rail, row.minor}, row.day}] {
			w.fitting[row.sort()]++
		} else {
			w.others[row.sort()]++
		}
	}
	worded := map[string]int{}
	for sort, n := range w.fitting {
		if w.ofPayouts(sort) {
			worded[sort.account] += n
			w.known[sort.account] = 2*worded[sort.account] > payouts[sort.account]
		}
	}
	return w
}

func (w debitWordings) ofPayouts(sort rowSort) bool {
	return w.fitting[sort] >= max(ordinaryRows, fittingPerOther*w.others[sort])
}

// doubts reports whether a debit is worded unlike the account's payouts, or like its refunds of sales.
func (w debitWordings) doubts(row *openItem) bool {
	if w.ofPayouts(row.sort()) {
		return false
	}
	return w.known[row.account.rail] || bankwords.Refund.In(row.text)
}

// excludes reports whether such a debit is also worded like the account's other business.
func (w debitWordings) excludes(row *openItem) bool {
	buyersRefund := w.known[row.account.rail] && bankwords.Refund.In(row.text)
	ordinary := buyersRefund || w.others[row.sort()] >= ordinaryRows
	return ordinary && w.doubts(row)
}
