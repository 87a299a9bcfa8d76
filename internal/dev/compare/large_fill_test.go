package compare

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/bench"
)

const (
	// largeBatch is small enough that the merchants take turns, as they do on a platform.
	largeBatch   = 20
	largeCallers = 16
	// largeStep is the number of batches after which the payouts in flight may finish.
	largeStep = 500
)

func largeHome(dir string) string {
	return filepath.Join(dir, fmt.Sprintf("large-%d-%d", o.largePayouts, o.largeMerchants))
}

// largeLedger returns the directory of a ledger that this side has filled.
// One that an earlier run left in dir is used again.
func (s *side) largeLedger(ctx context.Context, dir string) (string, error) {
	home := largeHome(dir)
	if _, err := os.Stat(home); err == nil {
		return home, nil
	}
	unfinished := home + ".new"
	if err := os.RemoveAll(unfinished); err != nil {
		return "", err
	}
	filler := *s // the new ledger has its own token
	if err := filler.createLedger(ctx, unfinished, o.largeMerchants); err != nil {
		return "", err
	}
	if err := filler.fill(ctx, unfinished, o.largePayouts/largeBatch); err != nil {
		return "", err
	}
	return home, os.Rename(unfinished, home)
}

// fill requests batches for the merchants in turn, and waits until all are paid and in the views.
func (s *side) fill(ctx context.Context, home string, batches int) (err error) {
	service := &bench.Service{Home: home, Token: s.token}
	defer func() { err = errors.Join(err, service.Stop()) }()
	c, err := s.start(ctx, service)
	if err != nil {
		return err
	}
	for first := 0; first < batches; first += largeStep {
		group, requesting := errgroup.WithContext(ctx)
		group.SetLimit(largeCallers)
		for n := first; n < min(first+largeStep, batches); n++ {
			group.Go(func() error { return requestBatch(requesting, c, n%o.largeMerchants, batchRows(n, largeBatch)) })
		}
		if err := group.Wait(); err != nil {
			return err
		}
		if err := service.CatchUp(ctx); err != nil {
			return err
		}
	}
	return nil
}

// batchRows returns the n-th batch. Each payout has a new order and a new customer, which
// is the most that the checks have to remember.
func batchRows(n, size int) []types.BatchRequest {
	placed := time.Now().Add(-time.Hour)
	rows := make([]types.BatchRequest, size)
	for i := range rows {
		number := n*size + i
		rows[i].PayoutRequest = types.PayoutRequest{
			Money: types.Money{Amount: "1.00", Currency: "CNY"}, Reason: "shipping", OrderNo: fmt.Sprintf("2026%010d", number),
			Order: &types.OrderFacts{
				State: "completed", Customer: fmt.Sprint("buyer-", number), Total: types.Money{Amount: "99.00", Currency: "CNY"}, PlacedAt: &placed,
			},
		}
	}
	return rows
}

func requestBatch(ctx context.Context, c *client.Client, merchant int, rows []types.BatchRequest) error {
	answers, err := c.Merchant(bench.MerchantName(merchant)).Batch(ctx, rows, client.As("agent/"+bench.AgentName(0)))
	if err != nil {
		return err
	}
	for _, a := range answers.Value {
		if a.Problem != nil {
			return fmt.Errorf("row %d of the batch from order %s: %s", a.Row, rows[0].OrderNo, a.Problem.Detail)
		}
	}
	return nil
}
