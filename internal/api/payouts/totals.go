package payouts

import (
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/report"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
)

// totals adds up the payouts of a list, and the money that they moved. If the list is that of a
// booked figure, only the money of its period counts, however long the list is.
func (s *Handlers) totals(ctx context.Context, filter records.Filter, figure *report.Selected) (*types.Totals, error) {
	moved, listed := map[string]*statistics.Day{}, map[int64]bool{}
	totals, err := query.TotalsOf(func(limit int, each func(string, string, int64)) error {
		if figure != nil {
			limit = max(limit, len(filter.Only.Positions))
		}
		return records.EachAmount(ctx, s.Views, filter, limit, func(r records.Record) {
			each(r.Status, r.Currency, r.Amount)
			listed[r.RequestedPosition] = true
			addMoved(moved, &r)
		})
	})
	if err != nil {
		return nil, err
	}
	switch {
	case figure != nil:
		moved = figure.Sum(listed)
	case totals.Truncated:
		return totals, nil
	}
	for _, currency := range slices.Sorted(maps.Keys(moved)) {
		totals.Booked = append(totals.Booked, query.BookedOf(moved[currency]))
	}
	return totals, nil
}

// addMoved counts all money of a payout, whenever it was booked.
func addMoved(sums map[string]*statistics.Day, r *records.Record) {
	returned := r.Status == string(domain.Returned)
	if r.Status != string(domain.Paid) && !returned {
		return
	}
	if sums[r.Currency] == nil {
		sums[r.Currency] = &statistics.Day{Currency: r.Currency}
	}
	one := statistics.Day{BookedPaid: statistics.Tally{Count: 1, Amount: r.Amount}}
	if returned {
		one.BookedReturned = one.BookedPaid
	}
	if r.Recovered > 0 {
		one.BookedRecovered = statistics.Tally{Count: 1, Amount: r.Recovered}
	}
	sums[r.Currency].Add(one)
}
