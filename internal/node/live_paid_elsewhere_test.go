package node_test

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/node"
)

// On PostgreSQL, connecting a rail takes the ledger live. That voids an order's test payout, but not its record.
func TestPaidElsewhereOutlastsGoingLiveOnPostgreSQL(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	t.Parallel()
	home, options := datadir.Home(t.TempDir()), node.Options{Views: projtest.PostgresURL(t), Serves: true}
	s := open(t, home, options)
	wantCompensated := func(want int64) {
		t.Helper()
		check(t, s.Node.Ledger.ViewOrder(t.Context(), "m1", "o-test", func(m *domain.Merchant) {
			if got := m.Purchase([]string{"o-test"}).Amount; got != want {
				t.Errorf("the order's limits count %d, want %d", got, want)
			}
		}))
	}
	s.shops("m1")
	s.Wait("m1", s.payout(t, "m1", "test"), "PayoutPaid")
	s.Give("m1", "record", ledgertest.Owner, time.Time{}, domain.RecordPaidElsewhere{OrderNo: "o-test", Money: ledgertest.CNY(8_00), External: "packet"})
	wantCompensated(13_00)
	check(t, s.Node.Close())

	connectBank(t, home, "")
	s = open(t, home, options)
	first[domain.PayoutVoided](t, s, "m1")
	wantCompensated(8_00)
}
