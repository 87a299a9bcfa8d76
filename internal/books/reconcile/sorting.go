package reconcile

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/books/bankwords"
)

// suspectDays is how long after a payout a row of its amount is suspected of concerning it.
const suspectDays = 31

// bankSaysReturn reports whether the bank calls a credit a return, or says why it could not deliver.
func (it *openItem) bankSaysReturn() bool {
	cause := it.minor > 0 && bankwords.Cause.In(it.text) && !bankwords.ShopsOwn.In(it.text)
	return it.returned || cause
}

func (it *openItem) saysSentBack() bool {
	switch {
	case it.returned:
		return true
	case bankwords.ShopsOwn.In(it.text):
		return false
	case (bankwords.SentBack | bankwords.Refund | bankwords.Repaid | bankwords.Cause).In(it.text):
		return true
	}
	return strings.Contains(it.text, "退") && !bankwords.Sale.In(it.text)
}

// wording is a row's text without its numbers, which rows of one sort have in common.
func wording(text string) string {
	const separators = "-_/#*"
	text = numbered.ReplaceAllString(text, " ")
	return strings.Join(strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(separators, r) }), " ")
}

var numbered = regexp.MustCompile(`[A-Za-z]*[0-9][0-9A-Za-z]*`)

// charge is the transaction that a fee may have been charged for.
type charge struct {
	payout string
	minor  int64
	quoted bool // the fee's row has the payout's number
}

func (it item) mayBeFee() bool {
	switch {
	case !it.isRow():
		return false
	case it.kind == unbookedFee, it.charge.quoted:
		return true
	}
	return it.minor < 0 && bankwords.Fee.In(it.text) && !bankwords.FeeIncluded.In(it.text) && !bankwords.Refund.In(it.text)
}

// rowSort is what rows of one sort have in common.
type rowSort struct {
	account, wording string
	credit           bool
}

func (it *openItem) sort() rowSort { return rowSort{it.account.rail, it.wording, it.minor > 0} }

type dayAmount struct {
	accountAmount
	day string
}

// sorter has what the other rows and the books say about a row.
type sorter struct {
	owners   owners
	paidOn   map[accountAmount][]string // the days of payouts, sorted
	awaited  map[poolAmount][]*openItem // see awaitedAmounts
	debitsOf map[dayAmount][]*openItem  // the payouts that unnumbered debits are, or probably are
	ordinary map[rowSort]int            // rows that have no payout's amount
	payouts  map[rowSort]int            // rows that are payouts, or probably are
	credits  map[string]int             // by account
	onSales  map[rowSort]int            // fees beside a credit

	undebited  map[railDay][]item // the payments that lack a row
	paysOthers map[string]bool    // accounts with transfers that are no payouts
}

func (m *matcher) newSorter() *sorter {
	by := sorter{
		owners: m.owners, paidOn: m.paidOn, awaited: m.awaitedAmounts(),
		debitsOf: map[dayAmount][]*openItem{}, ordinary: map[rowSort]int{}, payouts: map[rowSort]int{}, credits: map[string]int{}, onSales: map[rowSort]int{},
	}
	by.undebited, by.paysOthers = m.undebitedAmounts(), m.accountsPayingOthers()
	rows := filter(m.rows, func(it *openItem) bool { return !it.explained })
	for _, row := range rows {
		row.wording = wording(row.text)
		if p := row.counterpart(); p != nil && p.ofPayout() && row.minor < 0 {
			key := dayAmount{accountAmount{row.account.rail, row.minor}, row.day}
			by.debitsOf[key] = append(by.debitsOf[key], p)
			by.payouts[row.sort()]++
		} else if p == nil && row.open() && !by.hasPayoutAmount(row) {
			by.ordinary[row.sort()]++
		}
		if row.kind == unbookedCredit {
			by.credits[row.account.rail]++
		}
		if row.charge.minor > 0 {
			by.onSales[row.sort()]++
		}
	}
	for _, row := range rows {
		by.noteFeeOwner(row)
	}
	return &by
}

// counterpart is the entry that a row is suggested for, or the payout that it was paired with.
func (it *openItem) counterpart() *openItem {
	if it.offered != nil {
		return it.offered
	}
	return it.pairedPayout
}

func (m *matcher) notePayoutDays(s *sides, from string) {
	m.numbered = map[railDay]bool{}
	days := map[accountAmount][]string{}
	add := func(account string, minor int64, day string) {
		key := accountAmount{account, minor}
		days[key] = append(days[key], day)
	}
	addRow := func(account string, minor int64, day string) {
		add(account, minor, day)
		if minor < 0 {
			m.numbered[railDay{account, day}] = true
		}
	}
	for key, a := range s.accounts {
		for day, d := range a {
			if day < from {
				continue
			}
			for minor := range d.settled {
				addRow(key.rail, minor, day)
			}
			for _, it := range d.items {
				if it.ofPayout() {
					addRow(key.rail, it.minor, day)
				}
			}
		}
	}
	for _, e := range m.unnumbered {
		add(m.accountName(e.rail), -e.minor, e.day)
	}
	for _, it := range s.paidBefore {
		add(m.accountName(it.rail), -it.minor, it.day)
	}
	for _, all := range days {
		slices.Sort(all)
	}
	m.paidOn = days
}

// awaitedAmounts has each entry without a sure row, and a few days' sums of such payouts, which a bank
// may debit as one.
func (m *matcher) awaitedAmounts() map[poolAmount][]*openItem {
	type poolDay struct{ pool, day string }
	all, batches, seen := map[poolAmount][]*openItem{}, map[poolDay][]*openItem{}, map[item]bool{}
	add := func(key poolAmount, day string, of *openItem) *openItem {
		e := &openItem{item: item{kind: of.kind, reference: key.pool, day: day, minor: key.minor, party: of.party, returned: of.returned}}
		if !seen[e.item] {
			seen[e.item], all[key] = true, append(all[key], e)
		}
		return e
	}
	for _, it := range filter(slices.Concat(m.items, m.legs), (*openItem).open) {
		if it.offered != nil && it.doubtsOfOffer() != nil {
			add(m.owners.amountOfRow(it), it.offered.day, it.offered)
		}
		if it.merchant == "" || it.suggested {
			continue
		}
		key := m.owners.amountOfEntry(it)
		add(key, it.last, it)
		if payment, found := it.undebited(); found {
			day := poolDay{key.pool, payment.day}
			batches[day] = append(batches[day], add(poolAmount{key.pool, -payment.minor}, payment.day, it))
		}
	}
	for key := range batches {
		var batch []*openItem
		for back := range debitDays {
			batch = append(batch, batches[poolDay{key.pool, addDays(key.day, -back)}]...)
			if len(batch) > 1 {
				add(poolAmount{key.pool, total(batch)}, key.day, &openItem{item: item{kind: outstandingPayout}})
			}
		}
	}
	return all
}

// isAwaited reports whether an entry that lacks a row may be this one.
func (s *sorter) isAwaited(f *facts) bool {
	row := f.row
	from, to := addDays(row.day, -nearDays), addDays(row.day, nearDays)
	return slices.ContainsFunc(s.awaited[s.owners.amountOfRow(row)], func(e *openItem) bool {
		switch {
		case e.day < from, e.day > to:
			return false
		case !e.ofPayout():
			return true
		case row.minor < 0:
			return !f.buyersRefund && f.mayConcern(e.party)
		case e.returned:
			return !f.ordinary && f.mayConcern(e.party)
		}
		return true
	})
}

func (m *matcher) undebitedAmounts() map[railDay][]item {
	amounts := map[railDay][]item{}
	for _, it := range slices.Concat(m.items, m.legs) {
		if payment, found := it.undebited(); found && it.open() && !it.suggested {
			key := railDay{m.accountName(it.rail), payment.day}
			amounts[key] = append(amounts[key], item{minor: payment.minor, party: it.party})
		}
	}
	return amounts
}

func (m *matcher) accountsPayingOthers() map[string]bool {
	accounts := map[string]bool{}
	for _, it := range m.rows {
		unpaired := it.kind == unknownDebit && it.cleared == "" && it.offered == nil
		if unpaired && !accounts[it.account.rail] {
			accounts[it.account.rail] = !it.mayBeFee()
		}
	}
	return accounts
}

// mayIncludeFee reports whether a debit is up to a quarter above a payout that lacks one, or by any
// amount if it went to that payout's payee.
func (s *sorter) mayIncludeFee(f *facts) bool {
	row := f.row
	for back := range debitDays + 1 {
		for _, p := range s.undebited[railDay{row.account.rail, addDays(row.day, -back)}] {
			fee := -row.minor - p.minor
			slightly := fee <= p.minor/4 && f.mayConcern(p.party)
			fits := slightly || row.names(p.party)
			if fee > 0 && fits {
				return true
			}
		}
	}
	return false
}

func (s *sorter) hasPayoutAmount(row *openItem) bool {
	days := s.paidOn[accountAmount{row.account.rail, min(row.minor, -row.minor)}]
	if len(days) == 0 {
		return false
	}
	i, _ := slices.BinarySearch(days, addDays(row.day, -suspectDays))
	return i < len(days) && days[i] <= row.day
}

// ordinaryRows is how many rows without a payout's amount show that a wording is one of other business.
const ordinaryRows = 3

// looksOrdinary reports whether a row is worded like the account's other business.
func (s *sorter) looksOrdinary(row *openItem) bool {
	sale := row.minor > 0 && bankwords.Sale.In(row.text)
	refund := row.minor < 0 && bankwords.Refund.In(row.text)
	return sale || refund || s.ordinary[row.sort()] >= ordinaryRows
}

// noteFeeOwner gives the fee after an unnumbered debit to that debit's payout. Equal debits take turns.
func (s *sorter) noteFeeOwner(row *openItem) {
	key := dayAmount{accountAmount{row.account.rail, row.charge.minor}, row.day}
	if payouts := s.debitsOf[key]; row.charge.payout == "" && len(payouts) > 0 {
		row.charge.payout, s.debitsOf[key] = payouts[0].reference, append(payouts[1:], payouts[0])
	}
}

// salesPerFee is how many credits an account may have for each fee beside one, if those are the fees of sales.
const salesPerFee = 4
