package reconcile

import (
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/counterparty"
)

// candidatesListed is the limit of types.Difference.Candidates.
const candidatesListed = 10

// findPayouts reads what the cache has dropped of settled payouts: the merchants of fees in a shared
// account, and the payouts that rows may return or repeat.
func (b Books) findPayouts(ctx context.Context, m *matcher, all []*facts) error {
	all = filter(all, m.needsTransfers)
	if len(all) == 0 {
		return nil
	}
	earliest, err := b.readReturnDays(ctx, m, all)
	if err != nil {
		return err
	}
	recent, err := b.readTransfers(ctx, m, addDays(earliest, -1))
	if err != nil {
		return err
	}
	recent.rivals = m.rivalReturns(addDays(all[0].row.day, -suspectDays))
	recent.uncredited = m.returnsWithoutCredit()
	for _, f := range all {
		switch {
		case f.fee:
			err = b.noteCharged(ctx, f, recent)
		case f.row.minor < 0:
			err = b.noteSecondDebit(ctx, m, f, recent)
		default:
			err = b.noteReturns(ctx, m, f, recent)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// needsTransfers spares most rows the ledger.
func (m *matcher) needsTransfers(f *facts) bool {
	switch row := f.row; {
	case row.awaits != "":
		return true
	case row.offered != nil:
		return f.sentBack && row.offered.returned && !row.offered.bankHasMore()
	case f.fee:
		unclear := m.owners.sole(row) == "" || row.party.Name().Known()
		return unclear && f.isPayoutFee()
	case f.payoutAmount && row.party.Key() != "":
		return true
	case row.minor < 0:
		return f.likePayout && row.party.Known()
	}
	return f.sentBack || f.likePayout
}

// noteCharged compares a fee with the payout before it. A bank's fee names that payee, or nobody.
func (b Books) noteCharged(ctx context.Context, f *facts, recent transfers) (err error) {
	t := recent.byNumber[f.row.charge.payout]
	if t == nil {
		return nil
	}
	if f.row.party.Name().Known() {
		err = b.index(ctx, recent, t.minor)
		f.ofOthers = f.row.rulesOut(t.payee)
	}
	if f.isPayoutFee() {
		f.row.merchant = t.merchant
	}
	return err
}

// ofItsAmount returns the transfers of a row's amount to the account that it names. Without any, it returns
// those that the counterparty does not rule out, if the row's words leave room for a payout.
func (b Books) ofItsAmount(ctx context.Context, m *matcher, f *facts, recent transfers) ([]*transfer, error) {
	row, minor := f.row, max(f.row.minor, -f.row.minor)
	if !row.party.Known() {
		return recent.byAmount[minor], nil
	}
	err := b.index(ctx, recent, minor)
	own := filter(recent.to(row), func(t *transfer) bool { return t.minor == minor && m.precedes(t, row) })
	suspect := f.sentBack || f.likePayout
	if len(own) > 0 || !suspect {
		return own, err
	}
	earlier := filter(recent.byAmount[minor], func(t *transfer) bool { return m.precedes(t, row) })
	possible := filter(earlier, func(t *transfer) bool { return f.mayConcern(t.payee) })
	if len(possible) == 0 && row.bankSaysReturn() { // it may name the shop or a clearing account, so a person chooses
		return earlier, err
	}
	return possible, err
}

// noteSecondDebit looks for paid payouts that a debit with a counterparty may repeat.
func (b Books) noteSecondDebit(ctx context.Context, m *matcher, f *facts, recent transfers) error {
	same, err := b.ofItsAmount(ctx, m, f, recent)
	same = filter(same, func(t *transfer) bool { return t.paid })
	f.likePayout = len(same) > 0
	for _, t := range same[:min(len(same), candidatesListed)] {
		if f.row.names(t.payee) {
			f.candidates = append(f.candidates, t.candidate(f.row.day))
		}
	}
	return err
}

// notePart looks for larger transfers, of which a credit that says it came back may be a repayment, or
// what charges have left. Without the payee's account or name, only most of a recent transfer fits.
func (b Books) notePart(ctx context.Context, m *matcher, f *facts, recent transfers) (own []*transfer, _ error) {
	row := f.row
	larger := filter(slices.Sorted(maps.Keys(recent.byAmount)), func(minor int64) bool { return minor > row.minor })
	if row.party.Known() {
		if err := b.index(ctx, recent, larger...); err != nil {
			return nil, err
		}
	}
	mayHaveIt := func(t *transfer) bool {
		return t.paid && t.minor > row.minor && t.held <= row.day && m.accountName(t.rail) == row.account.rail
	}
	from := addDays(row.day, -suspectDays)
	for _, minor := range larger {
		f.fits = f.fits || slices.ContainsFunc(recent.byAmount[minor], func(t *transfer) bool {
			most := minor <= 2*row.minor && f.mayConcern(t.payee)
			likely := most || row.party.Compare(t.payee) == counterparty.Namesake
			return likely && t.ended >= from && mayHaveIt(t)
		})
	}
	own = filter(recent.to(row), func(t *transfer) bool { return mayHaveIt(t) && m.precedes(t, row) })
	return own[:min(len(own), candidatesListed)], nil
}

// noteReturns adds what the transfers say of a credit.
func (b Books) noteReturns(ctx context.Context, m *matcher, f *facts, recent transfers) error {
	row := f.row
	same, err := b.ofItsAmount(ctx, m, f, recent)
	if err != nil {
		return err
	}
	found, err := b.transfersFor(ctx, m, row, same)
	if err != nil {
		return err
	}
	if f.sentBack && !slices.ContainsFunc(found, func(t *transfer) bool { return row.names(t.payee) }) {
		own, err := b.notePart(ctx, m, f, recent)
		if err != nil {
			return err
		}
		if len(own) > 0 {
			found = own
		}
	}
	if row.offered != nil && row.awaits == "" {
		f.offerRefuted = !recent.byNumber[row.offered.reference].explains(row, found)
		row.offered.suggested = !f.offerRefuted
	}
	for _, t := range found {
		f.candidates = append(f.candidates, t.candidate(row.day))
	}
	f.fits = f.fits || len(found) > 0
	if row.party.Known() {
		f.likePayout = len(found) > 0
		f.ofOthers = !slices.ContainsFunc(found, func(t *transfer) bool { return row.party.Compare(t.payee) >= counterparty.Unknown })
	}
	if len(found) != 1 || !row.returned {
		return nil
	}
	m.weighReturn(f, found[0], recent)
	accounted, err := b.othersAreAccountedFor(ctx, m, row, same)
	f.hasRival = f.hasRival || !accounted
	return err
}

// weighReturn notes what speaks against a credit being all of the only transfer that fits. If the credit
// names that payee's account, other people's money does not.
func (m *matcher) weighReturn(f *facts, t *transfer, recent transfers) {
	row, named := f.row, f.row.names(t.payee)
	competes := func(it *openItem) bool {
		if named {
			return it != row && row.names(it.party)
		}
		return it != row && !row.rulesOut(it.party)
	}
	whole := t.minor == row.minor && t.back == 0
	f.returnable = whole && t.paid && t.ended <= row.day && m.canReturn(t, row.day)
	f.hasRival = slices.ContainsFunc(recent.rivals[accountAmount{row.account.rail, row.minor}], competes)
	largerPaid := !named && recent.hasLarger(row, t)
	f.largerFits = largerPaid || slices.ContainsFunc(filter(recent.uncredited, competes), row.mayBeWhatIsLeftOf)
}

// mayBeWhatIsLeftOf reports whether a credit may be a booked return less the bank's charges.
func (it *openItem) mayBeWhatIsLeftOf(booked *openItem) bool {
	return -booked.minor > it.minor && it.mayBeCreditOf(booked)
}

// othersAreAccountedFor is false if money of a transfer of the credit's amount is booked as back, but no
// account statement has shown its return. The credit may then be that transfer's, although it is no candidate.
func (b Books) othersAreAccountedFor(ctx context.Context, m *matcher, row *openItem, same []*transfer) (bool, error) {
	isAccountsReturn := func(t domain.Transfer) bool { return t.Return && t.Entry != "" }
	for _, t := range same {
		if t.back == 0 || t.held > row.day || m.accountName(t.rail) != row.account.rail {
			continue
		}
		known, err := b.returnsOf(ctx, t.merchant, t.payout)
		if err != nil || !slices.ContainsFunc(known, isAccountsReturn) {
			return false, err
		}
	}
	return true, nil
}

// explains reports whether a credit can be taken for the transfer's booked return. One that is dated after
// the credit may be on a later statement, so then nothing else may fit. t is nil if it was paid too long ago.
func (t *transfer) explains(row *openItem, fitting []*transfer) bool {
	if t == nil || t.held > row.day {
		return false
	}
	if len(fitting) > 0 && row.names(fitting[0].payee) && !row.names(t.payee) {
		return false
	}
	return t.returned <= row.day || !slices.ContainsFunc(fitting, func(other *transfer) bool { return other != t })
}

// lacksCredit reports whether a transfer's booked return or repayment waits for a row such as this one.
func (m *matcher) lacksCredit(t *transfer, row *openItem) bool {
	if t.back != row.minor {
		return false
	}
	if t.returned != "" && t.returned < m.firstDay && near(t.returned, row.day) { // the opening balance has it
		return true
	}
	booked := m.byID[m.creditID(t.payout, row.minor)]
	return booked != nil && !booked[0].suggested
}

// transfersFor returns the latest transfers of a credit's amount that may have come back as that credit.
// Failed and open payouts are among them, since the bank may have debited those too. Those whose
// booked return lacks a credit come first.
func (b Books) transfersFor(ctx context.Context, m *matcher, row *openItem, same []*transfer) (found []*transfer, _ error) {
	for _, t := range slices.Backward(same) {
		offered := row.offered != nil && row.offered.reference == t.payout
		booked := offered || m.lacksCredit(t, row)
		surplus := t.back > 0 || len(found) >= candidatesListed
		if surplus && !booked {
			continue
		}
		if !m.precedes(t, row) {
			continue
		}
		if err := b.lookUp(ctx, t); err != nil {
			return nil, err
		}
		switch {
		case t.rail == "" || m.accountName(t.rail) != row.account.rail:
		case booked:
			found = slices.Insert(found, 0, t)
		default:
			found = append(found, t)
		}
	}
	return found[:min(len(found), candidatesListed)], nil
}

// hasLarger reports whether a larger payout is much closer to a credit than t. Most returns come within
// days, and some less charges.
func (all transfers) hasLarger(row *openItem, t *transfer) bool {
	if near(t.ended, row.day) {
		return false
	}
	for back := range nearDays + 1 {
		if all.largest[railDay{row.account.rail, addDays(row.day, -back)}] > row.minor {
			return true
		}
	}
	return false
}

// rivalReturns has the credits that the bank calls returns, and what else than a candidate they may be.
func (m *matcher) rivalReturns(earliest string) map[accountAmount][]*openItem {
	rivals := map[accountAmount][]*openItem{}
	for _, it := range slices.Concat(m.rows, filter(m.items, (*openItem).ofPayout), m.legs) {
		otherDebit := it.isRow() && it.minor < 0 && it.counterpart() == nil && it.day >= earliest
		bookedReturn := it.ofPayout() && it.open() && it.minor < 0 && !it.suggested
		unpaired := it.offered == nil || it.awaits != ""
		switch {
		case otherDebit, bookedReturn:
			key := accountAmount{m.accountName(it.rail), -it.minor}
			rivals[key] = append(rivals[key], it)
		case it.kind == unbookedCredit && it.returned && it.open() && unpaired:
			key := accountAmount{it.account.rail, it.minor}
			rivals[key] = append(rivals[key], it)
		}
	}
	return rivals
}

// nameOrders shows whose payouts the candidates are.
func (b Books) nameOrders(ctx context.Context, list []types.Difference) error {
	for _, d := range list {
		for i, c := range d.Candidates {
			err := b.Ledger.ViewPayouts(ctx, c.Merchant, []string{c.PayoutNo}, func(m *domain.Merchant) {
				if p := m.Payouts[c.PayoutNo]; p != nil {
					d.Candidates[i].OrderNo = p.Order
				}
			})
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// noteOverpayments marks the possible returns that may instead repay an outstanding overpayment.
func (b Books) noteOverpayments(ctx context.Context, m *matcher) error {
	for i, d := range m.result.Differences {
		if d.Step != stepAssign || d.Merchant == "" {
			continue
		}
		err := b.Ledger.ViewPayouts(ctx, d.Merchant, nil, func(merchant *domain.Merchant) {
			if m.byID[d.ID][0].minor <= merchant.Overpaid {
				m.result.Differences[i].Category = domain.AdjustRepayment
			}
		})
		if err != nil {
			return err
		}
	}
	return nil
}
