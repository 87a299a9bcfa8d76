package bench

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
	"github.com/amends-ledger/amends/ledger"
)

// BenchmarkBackupBytes measures the upload per new payout at two sizes of the ledger. Every payout
// has a new customer and an imported order with a random number: the worst case for indexes.
func BenchmarkBackupBytes(b *testing.B) {
	const small = 5_000
	for b.Loop() {
		before, after := backupBytes(b, small), backupBytes(b, 10*small)
		b.ReportMetric(before, "B/payout-at-5k")
		b.ReportMetric(after, "B/payout-at-50k")
		if after > 1.05*before {
			b.Errorf("the upload per payout grows from %.0f to %.0f bytes", before, after)
		}
	}
}

// backupBytes includes the merging of small objects.
func backupBytes(b *testing.B, size int) float64 {
	const points, perPoint, fillBatch = 64, 20, 500
	ctx, h, server := b.Context(), datadir.Home(filepath.Join(b.TempDir(), "home")), s3test.New(b)
	check := func(err error) {
		b.Helper()
		if err != nil {
			b.Fatal(err)
		}
	}
	m, err := node.Open(ctx, h, node.Options{Pours: true})
	check(err)
	defer m.Close()
	check(prepare(ctx, m.Ledger, 1, true))
	table, err := m.OpenOrders(ctx, h)
	check(err)
	to, err := backup.OpenBucket(server.Address("bench"))
	check(err)
	shipper, err := m.Uploader(h).NewShipper(ctx, backup.Continuous{To: to, Keep: time.Hour, Clock: clock.Real{}})
	check(err)
	defer shipper.Close()
	paid := 0
	pay := func(count int) {
		check(payNewOrders(ctx, m, table, count))
		paid += count
		poll.For(b, func() error {
			totals, err := m.Bank.Totals(ctx)
			if n := totals[currency].Payments; n < paid || m.Payer.Stats().Active > 0 {
				return errors.Join(err, fmt.Errorf("%d of %d payouts are paid", n, paid))
			}
			return nil
		})
	}
	for paid < size {
		pay(fillBatch)
	}
	check(shipper.Sync(ctx))
	start := server.Uploaded()
	for range points {
		pay(perPoint)
		check(shipper.Sync(ctx))
	}
	check(shipper.Maintain(ctx))
	return float64(server.Uploaded()-start) / (points * perPoint)
}

func payNewOrders(ctx context.Context, m *node.Node, table *orders.File, count int) error {
	names := make([]string, count)
	for i := range names {
		names[i] = rand.Text()
	}
	customers, err := m.Vault.Issue(ctx, vault.Customer, names...)
	if err != nil {
		return err
	}
	placed := time.Now().Add(-3 * day).UTC().Truncate(time.Second)
	facts, requests := make([]domain.OrderFacts, count), make([]ledger.Request, count)
	for i := range facts {
		facts[i] = domain.OrderFacts{
			ID: rand.Text(), State: "completed", Customer: customers[i].Pseudonym, Total: domain.Money{Minor: 99_00, Currency: currency}, PlacedAt: placed, CompletedAt: placed.Add(day),
		}
		requests[i] = ledger.Request{Merchant: MerchantName(0), Key: rand.Text(), Actor: owner, Command: domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
			Money: domain.Money{Minor: 100, Currency: currency}, Reason: domain.ReasonShipping, Entry: "after_sales_detail", OrderNo: facts[i].ID, Order: &facts[i], Customer: &customers[i],
		}}}
	}
	if _, err := table.Put(ctx, MerchantName(0), facts...); err != nil {
		return err
	}
	return accept(ctx, m.Ledger, requests)
}
