package client_test

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// operate does what those do who look after a server: views and rails.
func operate(ctx context.Context, t *testing.T, market, eve *client.Client) {
	t.Helper()
	views, err := eve.Projections(ctx)
	must(t, err)
	equal(t, len(views.Views) >= 5, true)
	key := client.WithKey("rebuild wallet, once")
	begun, err := market.RebuildProjection(ctx, "wallet", key)
	must(t, err)
	looks := 0
	done, err := market.AwaitJob(ctx, begun, func(types.Job) { looks++ })
	must(t, err)
	equal(t, done.Rebuilt.Generation, int64(2))
	equal(t, looks > 0 && done.Rebuilt.Rows > 0, true)
	again, err := market.RebuildProjection(ctx, "wallet", key)
	must(t, err)
	equal(t, again.ID, begun.ID) // the same key, the same work
	both, err := market.RebuildProjection(ctx, "quota,wallet,quota")
	must(t, err)
	both, err = market.AwaitJob(ctx, both, nil)
	must(t, err)
	equal(t, len(both.RebuiltViews), 2)
	equal(t, both.RebuiltViews[1].Generation, int64(3))
	_, err = market.RebuildProjection(ctx, "wallet,none")
	equal(t, client.IsNotFound(err), true)
	checked, err := eve.VerifyProjection(ctx, "wallet")
	must(t, err)
	checked, err = eve.AwaitJob(ctx, checked, nil)
	must(t, err)
	equal(t, checked.Verified.Good, true)
	must(t, market.StopJob(ctx, checked.ID)) // which is over
	_, err = market.VerifyProjection(ctx, "none")
	equal(t, client.IsNotFound(err), true)
	_, err = market.Checkup(ctx) // it tells of files
	equal(t, problem(t, err).Status, 403)

	kept, err := market.OrderRailFault(ctx, types.RailFault{Fault: "hold", Merchant: "m1", Money: &types.Money{Amount: "7.00", Currency: "CNY"}})
	must(t, err)
	equal(t, kept.Times, 1)
	faults, err := eve.RailFaults(ctx)
	must(t, err)
	equal(t, faults.Faults[0].Money.Amount, "7.00")
	must(t, market.ClearRailFaults(ctx))
	equal(t, client.IsNotFound(market.SettleAtRail(ctx, "P1", true)), true)
	equal(t, problem(t, market.CancelAtRail(ctx, "P1")).Status, 400)
	trials, err := market.TestRails(ctx, "")
	must(t, err)
	equal(t, len(trials.Trials), 0)
	if bank, err := eve.BankReconciliation(ctx, "2026-03-31", "CNY"); err != nil || len(bank.Accounts) > 0 {
		t.Errorf("without a statement: %+v, %v", bank, err)
	}
	funds, err := eve.Funds(ctx)
	must(t, err)
	equal(t, len(funds.Accounts), 0)
	_, err = market.CheckFunds(ctx, types.FundsCheck{Rail: "bank"})
	equal(t, client.IsNotFound(err), true)
	_, err = market.CheckFunds(ctx, types.FundsCheck{Balance: &types.Money{Amount: "1.00", Currency: "CNY"}})
	equal(t, problem(t, err).Status, 400)
}
