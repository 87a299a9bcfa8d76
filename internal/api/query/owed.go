package query

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/projections/records"
)

// NarrowToOwed makes a filter for unpaid payouts select the list of what customers are owed. Any other stays as it is.
// The view of records must be current.
func (s *Reader) NarrowToOwed(ctx context.Context, f *records.Filter) error {
	if !f.Unpaid {
		return nil
	}
	list, err := s.Owed.Read(ctx, f.Merchant)
	if err == nil {
		list.Narrow(f)
	}
	return err
}

// addOwed takes each payout's record at its own index.
func (s *Reader) addOwed(ctx context.Context, rows []records.Record, all []types.Payout) error {
	var candidates []records.Record
	for i := range rows {
		if all[i].UnpaidSince != nil || rows[i].Irregular == 1 {
			candidates = append(candidates, rows[i])
		}
	}
	debts, err := s.Owed.Debts(ctx, candidates)
	for i := range rows {
		debt, listed := debts[rows[i].Payout]
		if !listed {
			continue
		}
		owed := &types.Owed{Money: route.Money(debt.Total(), rows[i].Currency)}
		if rest := debt.Rest; rest != nil {
			owed.Dispute, owed.Rest = rest.Case.ID, Owed(rest.Amount, rows[i].Currency)
		}
		all[i].Owed = owed
	}
	return err
}
