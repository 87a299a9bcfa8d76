package reconcile

import (
	"cmp"
	"context"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/counterparty"
	"github.com/amends-ledger/amends/projections/wallet"
)

// transfer is what the wallet's entries say of a payout. Its money left, if at all, between the days on
// which it was held and ended: a payment may be booked weeks after its debit.
type transfer struct {
	payout, merchant, rail string
	held, ended            string // "" before the entries that were read, and while it is open
	returned               string // on the bank's date, if that is known
	paid                   bool
	minor                  int64
	payee                  counterparty.Party // see index
	back                   int64              // the sum of its later entries
	looked                 bool               // the ledger was asked for its rail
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
	payees   payeeIndex

	rivals     map[accountAmount][]*openItem // see rivalReturns
	uncredited []*openItem                   // see returnsWithoutCredit
}

func (b Books) readTransfers(ctx context.Context, m *matcher, day string) (transfers, error) {
	all := transfers{byNumber: map[string]*transfer{}, byAmount: map[int64][]*transfer{}, largest: map[railDay]int64{}}
	all.payees = payeeIndex{map[int64]bool{}, map[string][]*transfer{}}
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
			t = &transfer{payout: e.Payout, merchant: e.Merchant, minor: e.Amount}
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
	if row.minor > 0 && row.saysSentBack() {
		return addDays(row.day, -max(m.returnDays[merchant], domain.DefaultReturnDays))
	}
	return addDays(row.day, -suspectDays)
}

// precedes reports whether a transfer began by a row's day, and not too long before.
func (m *matcher) precedes(t *transfer, row *openItem) bool {
	return t.held <= row.day && cmp.Or(t.ended, row.day) >= m.earliestPayout(row, t.merchant)
}

// lookUp completes a transfer's first day and its rail, which is "" if it was never sent.
func (b Books) lookUp(ctx context.Context, t *transfer) (err error) {
	if t.held == "" {
		t.held, _, err = b.daysOf(ctx, t.payout)
	}
	if err != nil || t.paid || t.looked {
		return err
	}
	t.looked = true
	return b.Ledger.ViewPayouts(ctx, t.merchant, []string{t.payout}, func(m *domain.Merchant) {
		if p := m.Payouts[t.payout]; p != nil {
			t.rail = p.Rail
		}
	})
}
