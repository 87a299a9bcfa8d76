package statements

import (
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
func (b Books) findPayouts(ctx context.Context, m *matcher) error {
	rows := m.stillOpen(func(it *openItem) bool {
		ownerless := it.class == payoutFee && m.owners.sole(it) == ""
		return ownerless || it.class == possibleReturn
	})
	if len(rows) == 0 {
		return nil
	}
	from, _ := time.Parse(time.DateOnly, addDays(rows[0].day, -returnDays-1))
	merchants, back, paid := map[string]string{}, map[string]int64{}, map[accountAmount][]types.CandidatePayout{}
	_, err := wallet.EachEntry(ctx, b.Reader.Views, wallet.EntryFilter{Currency: string(m.Currency), Kinds: movingKinds, From: from}, func(e wallet.Entry) error {
		if e.Category != wallet.CategoryPaid {
			back[e.Payout] += e.Change()
			return nil
		}
		key := accountAmount{m.accountName(e.Rail), e.Amount}
		merchants[e.Payout], paid[key] = e.Merchant, append(paid[key], types.CandidatePayout{PayoutNo: e.Payout, Merchant: e.Merchant, Day: e.Day})
		return nil
	})
	for _, row := range rows {
		if row.class == payoutFee {
			row.merchant = merchants[row.charge.payout]
			continue
		}
		earliest := addDays(row.day, -returnDays)
		for _, c := range slices.Backward(paid[accountAmount{row.account.rail, row.minor}]) {
			if c.Day < earliest || len(row.candidates) == candidatesListed {
				break
			}
			if c.Day <= row.day && back[c.PayoutNo] <= 0 {
				row.candidates = append(row.candidates, c)
			}
		}
	}
	m.noteSureReturns(rows)
	return err
}

// findFailedPayouts sets apart the debits that may be payouts which the books take for unpaid. The cache
// has no such payouts, since they moved no money.
func (b Books) findFailedPayouts(ctx context.Context, m *matcher) error {
	rows := m.stillOpen(func(it *openItem) bool {
		return it.kind == unknownDebit && it.suggestion == nil && it.class != payoutFee
	})
	if len(rows) == 0 {
		return nil
	}
	byAmount := map[poolAmount][]*openItem{}
	for _, row := range rows {
		key := m.owners.amountOfRow(row)
		byAmount[key] = append(byAmount[key], row)
	}
	from, _ := time.Parse(time.DateOnly, addDays(rows[0].day, -nearDays-1))
	_, err := wallet.EachEntry(ctx, b.Reader.Views, wallet.EntryFilter{Currency: string(m.Currency), Kinds: []string{wallet.Release}, From: from}, func(e wallet.Entry) error {
		for _, row := range byAmount[poolAmount{m.owners.poolOf(e.Merchant), -e.Amount}] {
			if len(row.candidates) < candidatesListed && near(row.day, e.Day) {
				row.class, row.candidates = possiblePayout, append(row.candidates, types.CandidatePayout{PayoutNo: e.Payout, Merchant: e.Merchant, Day: e.Day})
			}
		}
		return nil
	})
	return err
}

// noteSureReturns marks the credits that the bank calls returns, if only one transfer can have come back.
func (m *matcher) noteSureReturns(rows []*openItem) {
	rivals := map[accountAmount]int{} // returns, and the other transfers that they may be of
	earliest := addDays(rows[0].day, -returnDays)
	for _, it := range slices.Concat(m.items, m.legs) {
		otherDebit := it.kind == unknownDebit && it.counterpart() == nil && it.day >= earliest
		bookedReturn := it.ofPayout() && it.open() && it.minor < 0 && !it.suggested
		switch {
		case otherDebit, bookedReturn:
			rivals[accountAmount{m.accountName(it.rail), -it.minor}]++
		case it.class == possibleReturn && it.returned:
			rivals[accountAmount{it.account.rail, it.minor}]++
		}
	}
	for _, row := range rows {
		row.sure = row.returned && len(row.candidates) == 1 && rivals[accountAmount{row.account.rail, row.minor}] == 1
	}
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
