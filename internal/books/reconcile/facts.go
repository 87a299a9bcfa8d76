package reconcile

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/books/bankwords"
)

// facts are what is known of an open row before it is judged.
type facts struct {
	row *openItem

	// From its words and the other rows.
	fee, sentBack  bool
	ordinary       bool // it is worded like the account's other business
	wordedAsPayout bool // so are debits that have their payouts
	buyersRefund   bool
	payoutAmount   bool // a recent payout has its amount
	likePayout     bool // and neither words nor counterparty speak against that one
	unlikePayouts  bool // see debitWordings.doubts
	amongNumbered  bool // the debits around it have payout numbers
	awaited        bool // an entry of its amount lacks a row
	mayIncludeFee  bool
	usualOnSales   bool // such a fee follows the account's sales
	paysOthers     bool // its account makes transfers that are no payouts

	// From the ledger.
	candidates    []types.CandidatePayout
	confirmedLate []types.CandidatePayout // payouts without a debit that were under way on its day
	fits          bool                    // a credit may be all or a part of a transfer
	ofOthers      bool                    // the counterparty differs from the payees of its amount, or of the payout before a fee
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
	f := &facts{row: row, fee: row.mayBeFee(), ordinary: by.looksOrdinary(row), payoutAmount: by.hasPayoutAmount(row), paysOthers: by.paysOthers[account]}
	f.wordedAsPayout = by.payouts[row.sort()] > 0
	f.buyersRefund = row.minor < 0 && !f.wordedAsPayout && bankwords.Refund.In(row.text)
	suspect := f.wordedAsPayout || !f.ordinary
	f.likePayout = f.payoutAmount && suspect
	f.usualOnSales = row.charge.minor > 0 && by.onSales[row.sort()] > max(1, by.credits[account]/salesPerFee)
	switch {
	case row.minor > 0:
		f.sentBack = row.saysSentBack()
	case row.offered != nil:
		f.amongNumbered, f.unlikePayouts = m.quotesNumbers(row), m.wordings.doubts(row)
	case !f.fee && !f.buyersRefund:
		f.mayIncludeFee = by.mayIncludeFee(f)
	}
	f.awaited = row.offered == nil && by.isAwaited(f)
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
