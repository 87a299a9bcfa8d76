package api

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/orders/refetch"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/records"
)

// RefetchOrders fetches those recently paid orders from their sources that are due, so that a later
// refund raises a warning. Call it every few minutes on one server. cursors stores its progress.
func (s *Server) RefetchOrders(ctx context.Context, cursors follow.Keeper) error {
	views := workflow.Reader{Store: s.o.Store, Views: s.o.Views, Runner: s.o.Runner}
	job := refetch.Job{Fetch: s.purchases.Refetch, Cursors: cursors, Clock: s.o.Clock, Log: s.o.Log}
	job.Merchants = func(ctx context.Context) ([]string, error) {
		all, err := views.Merchants(ctx, "")
		return slices.DeleteFunc(all, func(merchant string) bool { return !s.purchases.HasSource(merchant) }), err
	}
	job.EachPayment = func(ctx context.Context, merchant string, from time.Time, visit func(string, time.Time)) error {
		if err := views.WaitForTail(ctx, records.Name); err != nil {
			return err
		}
		paid := records.Filter{Merchant: merchant, From: from, Statuses: []string{string(domain.Paid)}}
		_, err := records.EachBrief(ctx, s.o.Views, paid, func(r records.Record) error {
			if r.OrderNo != "" {
				visit(r.OrderNo, r.PaidAt.Time())
			}
			return nil
		})
		return err
	}
	return job.Pass(workflow.WithUnlimitedWait(ctx))
}
