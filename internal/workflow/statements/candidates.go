package statements

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections/wallet"
)

// candidatesListed is the limit of types.Difference.Candidates.
const candidatesListed = 10

// findPayouts reads what the cache has dropped of settled payouts: the merchants of fees in a shared
// account, and the payouts that credits may be the return of.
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
		if !f.fee {
			err = b.noteReturns(ctx, m, f, recent)
		} else if t := recent.byNumber[f.row.charge.payout]; t != nil {
			f.row.merchant = t.merchant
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
		return m.owners.sole(row) == "" && f.isPayoutFee()
	case row.minor < 0:
		return false
	}
	return f.sentBack || f.likePayout
}

// noteReturns adds what the transfers say of a credit.
func (b Books) noteReturns(ctx context.Context, m *matcher, f *facts, recent transfers) error {
	row := f.row
	same := recent.byAmount[row.minor]
	found, err := b.transfersFor(ctx, m, row, same)
	if err != nil {
		return err
	}
	if row.offered != nil && row.awaits == "" {
		f.offerRefuted = !recent.byNumber[row.offered.reference].explains(row, found)
		row.offered.suggested = !f.offerRefuted
	}
	for _, t := range found {
		f.candidates = append(f.candidates, t.candidate(row.day))
	}
	if len(found) != 1 || !row.returned {
		return nil
	}
	t := found[0]
	f.returnable = t.paid && t.ended <= row.day && t.back == 0 && m.canReturn(t, row.day)
	f.largerFits = recent.hasLarger(row, t) || slices.ContainsFunc(recent.uncredited, row.mayBeWhatIsLeftOf)
	accounted, err := b.othersAreAccountedFor(ctx, m, row, same)
	f.hasRival = !accounted || recent.rivals[accountAmount{row.account.rail, row.minor}] != 1
	return err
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

// readReturnDays reads the policies of the merchants whose rows they may be, and returns the first day
// whose payouts the rows may concern.
func (b Books) readReturnDays(ctx context.Context, m *matcher, all []*facts) (earliest string, err error) {
	m.returnDays, earliest = map[string]int{}, all[0].row.day
	for _, f := range all {
		for _, merchant := range m.owners.merchants(f.row) {
			if m.returnDays[merchant] == 0 {
				err = b.Ledger.View(ctx, merchant, func(state *domain.Merchant) {
					m.returnDays[merchant] = cmp.Or(state.Adopted.Policy.ReturnDays, domain.DefaultReturnDays)
				})
			}
			if err != nil {
				return "", err
			}
			earliest = min(earliest, m.earliestPayout(f.row, merchant))
		}
	}
	return earliest, nil
}

// canReturn reports whether the policy lets a return on a day be booked. A later one opens a break.
func (m *matcher) canReturn(t *transfer, day string) bool {
	return t.ended >= addDays(day, -m.returnDays[t.merchant])
}

// earliestPayout is the first day whose payouts a row may concern. A credit that says it came back may be of
// a payout that is months old, so a recent one of its amount is not the only one that fits. A policy can
// extend that time, but a short one does not bind the bank.
func (m *matcher) earliestPayout(row *openItem, merchant string) string {
	if row.saysSentBack() {
		return addDays(row.day, -max(m.returnDays[merchant], domain.DefaultReturnDays))
	}
	return addDays(row.day, -suspectDays)
}

// transfer is what the wallet's entries say of a payout. Its money left, if at all, between the days on
// which it was held and ended: a payment may be booked weeks after its debit.
type transfer struct {
	payout, merchant, rail string
	held, ended            string // "" before the entries that were read, and while it is open
	returned               string // on the bank's date, if that is known
	paid                   bool
	back                   int64 // the sum of its later entries
	looked                 bool  // the ledger was asked for its rail
}

func (t *transfer) candidate(credited string) types.CandidatePayout {
	c := types.CandidatePayout{PayoutNo: t.payout, Merchant: t.merchant, Day: t.ended, Unpaid: !t.paid}
	if t.ended == "" || t.ended > credited {
		c.Day = cmp.Or(t.held, t.ended)
	}
	return c
}

type transfers struct {
	byNumber map[string]*transfer
	byAmount map[int64][]*transfer // oldest first
	largest  map[railDay]int64     // payment of an account's day

	rivals     map[accountAmount]int // see rivalReturns
	uncredited []*openItem           // see returnsWithoutCredit
}

func (b Books) readTransfers(ctx context.Context, m *matcher, day string) (transfers, error) {
	all := transfers{byNumber: map[string]*transfer{}, byAmount: map[int64][]*transfer{}, largest: map[railDay]int64{}}
	from, _ := time.Parse(time.DateOnly, day) // checked with its file
	_, err := wallet.EachEntry(ctx, b.Reader.Views, wallet.EntryFilter{Currency: string(m.Currency), From: from}, func(e wallet.Entry) error {
		t := all.byNumber[e.Payout]
		if e.Kind != wallet.Hold && e.Kind != wallet.Release && e.Category != wallet.CategoryPaid {
			if t != nil {
				t.back += e.Change()
			}
			if t != nil && e.Category == wallet.CategoryReturned {
				t.returned = cmp.Or(e.BankDate, e.Day)
			}
			return nil
		}
		if t == nil {
			t = &transfer{payout: e.Payout, merchant: e.Merchant}
			all.byNumber[e.Payout] = t
			all.byAmount[e.Amount] = append(all.byAmount[e.Amount], t)
		}
		switch e.Kind {
		case wallet.Hold:
			t.held = e.Day
		case wallet.Release:
			t.ended = e.Day
		default:
			t.ended, t.rail, t.paid = e.Day, e.Rail, true
			key := railDay{m.accountName(e.Rail), e.Day}
			all.largest[key] = max(all.largest[key], e.Amount)
		}
		return nil
	})
	return all, err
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
		if t.held > row.day || cmp.Or(t.ended, row.day) < m.earliestPayout(row, t.merchant) {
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

// rivalReturns counts the credits that the bank calls returns, and what else than a candidate they may be.
func (m *matcher) rivalReturns(earliest string) map[accountAmount]int {
	rivals := map[accountAmount]int{}
	for _, it := range slices.Concat(m.items, m.legs) {
		otherDebit := it.isRow() && it.minor < 0 && it.counterpart() == nil && it.day >= earliest
		bookedReturn := it.ofPayout() && it.open() && it.minor < 0 && !it.suggested
		unpaired := it.offered == nil || it.awaits != ""
		switch {
		case otherDebit, bookedReturn:
			rivals[accountAmount{m.accountName(it.rail), -it.minor}]++
		case it.kind == unbookedCredit && it.returned && it.open() && unpaired:
			rivals[accountAmount{it.account.rail, it.minor}]++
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
