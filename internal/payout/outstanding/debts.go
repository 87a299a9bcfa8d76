package outstanding

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// Debt is what is owed under one payout's number. It can be both a promise and a rest.
type Debt struct {
	Due  int64 // to pay again, in minor units
	Rest *Rest
}

// Total is in minor units.
func (d Debt) Total() int64 {
	if d.Rest == nil {
		return d.Due
	}
	return d.Due + d.Rest.Amount
}

// Debts returns what is owed under the numbers of some records. Those that are not on the list are absent.
func (s Source) Debts(ctx context.Context, rows []records.Record) (map[string]Debt, error) {
	all, now := map[string]Debt{}, s.Now()
	for some := range slices.Chunk(rows, projections.MaxPage) {
		var numbers []string
		var unpaid []records.Record
		for i := range some {
			numbers = append(numbers, some[i].Payout)
			if some[i].UnpaidSince(now) != 0 {
				unpaid = append(unpaid, some[i])
			}
		}
		err := s.eachPayout(ctx, unpaid, func(r *records.Record, m *domain.Merchant, p *domain.Payout) {
			if due := m.DueOn(p, now); due.Minor > 0 {
				all[r.Payout] = Debt{Due: due.Minor}
			}
		})
		if err != nil {
			return nil, err
		}
		rests, err := s.rests(ctx, "", numbers, now)
		if err != nil {
			return nil, err
		}
		for _, rest := range rests {
			all[rest.Case.Payout] = Debt{Due: all[rest.Case.Payout].Due, Rest: &rest}
		}
	}
	return all, nil
}
