package statements

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
)

// facts are what is known of an open row before it is judged.
type facts struct {
	row *openItem

	// From its words and the other rows.
	fee, sentBack bool
	ordinary      bool // it is worded like the account's other business
	likePayout    bool // see looksLikePayout
	unlikePayouts bool // see debitWordings.doubts
	amongNumbered bool // the debits around it have payout numbers
	awaited       bool // an entry of its amount lacks a row
	mayIncludeFee bool
	usualOnSales  bool // such a fee follows the account's sales
	paysOthers    bool // its account makes transfers that are no payouts

	// From the ledger.
	candidates    []types.CandidatePayout
	confirmedLate []types.CandidatePayout // payouts without a debit that were under way on its day
	offerRefuted  bool                    // the booked return that it was offered need not be its own
	returnable    bool                    // its only candidate was paid once, and recently enough
	hasRival      bool                    // other money of its amount may have come back
	largerFits    bool                    // so may a larger payout, less charges
}

// judgeRows gives each open row its verdict.
func (b Books) judgeRows(ctx context.Context, m *matcher) error {
	var all []*facts
	by := m.newSorter()
	for _, row := range m.stillOpen((*openItem).isRow) {
		all = append(all, m.factsOf(row, by))
	}
	if err := b.findPayouts(ctx, m, all); err != nil {
		return err
	}
	if err := b.findUndebited(ctx, m, all); err != nil {
		return err
	}
	for _, f := range all {
		f.row.verdict = judge(f)
	}
	return nil
}

func (m *matcher) factsOf(row *openItem, by *sorter) *facts {
	account := row.account.rail
	f := &facts{row: row, fee: row.mayBeFee(), ordinary: by.looksOrdinary(row), likePayout: by.looksLikePayout(row), paysOthers: by.paysOthers[account]}
	f.awaited = slices.ContainsFunc(by.awaited[m.owners.amountOfRow(row)], func(day string) bool { return near(day, row.day) })
	f.usualOnSales = row.charge.minor > 0 && by.onSales[row.sort()] > max(1, by.credits[account]/salesPerFee)
	switch {
	case row.minor > 0:
		f.sentBack = row.saysSentBack()
	case row.offered != nil:
		f.amongNumbered, f.unlikePayouts = m.quotesNumbers(row), m.wordings.doubts(row)
	case !f.fee:
		f.mayIncludeFee = by.mayIncludeFee(row)
	}
	return f
}

// quotesNumbers reports whether payouts around a row have their numbers. A debit without one is then
// probably something else.
func (m *matcher) quotesNumbers(row *openItem) bool {
	for n := -debitDays; n <= debitDays; n++ {
		if m.numbered[railDay{row.account.rail, addDays(row.day, n)}] {
			return true
		}
	}
	return false
}
