package todo

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
)

// RefundShown is how long a refund after a payout stays among the tasks.
const RefundShown = 7 * 24 * time.Hour

// tasksOfRefunds lists the orders that were recently refunded after a payout. While a request on such an order
// awaits approval, its task carries the warning instead, because the decision changes the total.
func (s *Lister) tasksOfRefunds(ctx context.Context, t *tasks) error {
	approves := slices.ContainsFunc(t.all, func(task types.Task) bool { return task.Kind == Approval && task.Yours })
	if t.isAgent() && !approves {
		return nil
	}
	if err := t.AwaitView(exposure.Name); err != nil {
		return err
	}
	page, err := exposure.WarningsSince(ctx, s.Views, t.Merchant, s.Clock.Now().Add(-RefundShown), projections.PageOptions{Limit: tasksShown})
	if err != nil {
		return err
	}
	slices.Reverse(page.Rows) // an order's latest warning has the total
	latest := slices.CompactFunc(page.Rows, func(a, b exposure.Suspicion) bool { return a.OrderNo == b.OrderNo })
	for _, w := range latest {
		found, err := exposure.Orders(ctx, s.Views, exposure.Filter{Merchant: t.Merchant, Order: w.OrderNo}, projections.PageOptions{Limit: 1})
		if err != nil {
			return err
		}
		if len(found.Rows) > 0 {
			current := found.Rows[0]
			w.Compensated = min(w.Compensated, current.Compensated-current.Allowance) // payouts may have ended unpaid
			if w.Compensated <= 0 || current.Reviewed >= w.Refunded {
				continue
			}
		}
		compensated := money(w.Compensated, w.Currency)
		if t.warnApprovals(w.OrderNo, compensated) || t.isAgent() {
			continue
		}
		task := types.Task{
			Kind: Refund, OrderNo: w.OrderNo, Since: instant(w.SuspectedAt),
			Money: money(w.Refunded, w.Currency), Compensated: compensated,
		}
		if w.Paid > 0 {
			task.OrderTotal = money(w.Paid, w.Currency)
		}
		t.all = append(t.all, task)
	}
	return nil
}

// warnApprovals marks the approvals on a refunded order, and reports whether there are any.
func (t *tasks) warnApprovals(orderNo string, compensated *types.Money) (found bool) {
	for i := range t.all {
		if task := &t.all[i]; task.Kind == Approval && task.OrderNo == orderNo {
			task.Compensated, found = compensated, true
		}
	}
	return found
}
