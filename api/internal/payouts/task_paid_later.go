package payouts

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// addPaidLater names the newest paid payout on the order of each unpaid one, if it was requested later.
// Even one that was declared additional may have been a correction of the unpaid one.
func (s *Handlers) addPaidLater(ctx context.Context, merchant string, all []types.Task) error {
	var numbers []string
	for _, task := range all {
		if task.Unpaid && task.OrderNo != "" {
			numbers = append(numbers, task.PayoutNo)
		}
	}
	unpaid, err := s.recordsOf(ctx, merchant, numbers)
	if err != nil {
		return err
	}
	for i, task := range all {
		own := unpaid[task.PayoutNo]
		if own == nil || !task.Unpaid {
			continue
		}
		paid := records.Filter{Merchant: merchant, Order: task.OrderNo, Statuses: []string{string(domain.Paid)}}
		newest, err := records.Find(ctx, s.Views, paid, projections.PageOptions{Limit: 1})
		if err != nil {
			return err
		}
		if len(newest.Rows) > 0 && newest.Rows[0].RequestedPosition > own.RequestedPosition {
			all[i].PaidLater = newest.Rows[0].Payout
		}
	}
	return nil
}
