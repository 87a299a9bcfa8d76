package api

import (
	"context"
	"crypto/sha256"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/orders"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
)

// refundShown is how long a refund after a payout stays among the tasks.
const refundShown = 7 * 24 * time.Hour

// tasksOfRefunds lists the orders that were recently refunded after a payout.
func (s *Server) tasksOfRefunds(ctx context.Context, merchant string, fresh Fresh, t *tasks) error {
	if err := s.wait(ctx, fresh, exposure.Name); err != nil {
		return err
	}
	page, err := exposure.WarningsSince(ctx, s.o.Views, merchant, s.o.Clock.Now().Add(-refundShown), projections.PageOptions{Limit: tasksShown})
	for i, w := range page.Rows {
		if i+1 < len(page.Rows) && page.Rows[i+1].OrderNo == w.OrderNo {
			continue // the latest has the total
		}
		refunded := money(w.Refunded, w.Currency)
		t.all = append(t.all, types.Task{Kind: "refund", OrderNo: w.OrderNo, Money: &refunded, Since: instant(w.SuspectedAt)})
	}
	return err
}

// warnOfRefunds raises a warning for each order that was just stored with a refund that its payouts
// did not know of. The orders are stored whatever happens here, so a failure is only logged;
// storing them again repeats the check.
func (s *Server) warnOfRefunds(ctx context.Context, c *call, stored []orders.Patch) {
	var refunded []string
	for i := range stored {
		if p := &stored[i]; p.Facts.Refunded.Minor > 0 || len(p.Refunds) > 0 {
			refunded = append(refunded, p.Facts.ID)
		}
	}
	if len(refunded) == 0 {
		return
	}
	if err := s.checkRefunded(ctx, c, refunded); err != nil {
		s.o.Log.WarnContext(ctx, "api: cannot check stored orders for refunds after payouts", "request_id", c.requestID, "error", safeDetail(err.Error()))
	}
}

func (s *Server) checkRefunded(ctx context.Context, c *call, numbers []string) error {
	if err := s.reader.WaitForTail(ctx, exposure.Name); err != nil {
		return err
	}
	payouts, err := exposure.PayoutsOn(ctx, s.o.Views, c.merchant, numbers)
	if err != nil {
		return err
	}
	checked := map[[2]string]bool{}
	for _, p := range payouts {
		if order := [2]string{p.Merchant, p.OrderNo}; !checked[order] {
			checked[order] = true
			if err := s.checkRefundedOrder(ctx, c, p.Merchant, p.OrderNo); err != nil {
				return fmt.Errorf("order %s: %w", p.OrderNo, err)
			}
		}
	}
	return nil
}

func (s *Server) checkRefundedOrder(ctx context.Context, c *call, merchant, no string) error {
	facts, err := s.o.Orders.Order(ctx, merchant, no)
	if err != nil || facts == nil {
		return err
	}
	story, err := exposure.Show(ctx, s.o.Views, merchant, no)
	if err != nil {
		return err
	}
	known := story.Refunded()
	for _, w := range story.Warnings {
		known = max(known, w.Refunded)
	}
	if facts.Refunded.Minor <= known || string(facts.Total.Currency) != story.Currency {
		return nil
	}
	command := domain.CheckRefunded{OrderNo: no, Total: facts.Total, Refunded: facts.Refunded}
	key := fmt.Sprintf("refunded:%x", sha256.Sum256(fmt.Append(nil, c.actor, command))) // two uploads at once warn once
	_, err = s.o.Ledger.Do(ctx, ledger.Request{Merchant: merchant, Key: key, Actor: c.actor, Via: c.via, Command: command})
	return err
}
