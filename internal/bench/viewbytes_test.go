package bench

import (
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/amends-ledger/amends/internal/dev/test/projbench"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/refusals"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

// mostViewBytes is what all views in PostgreSQL may take of a payout with SMS, indexes included.
const mostViewBytes = 6_000

var viewsMeasured = []*projections.View{
	wallet.View(), quota.View(), records.View(), exposure.View(), refusals.View(), statistics.View(),
}

// What a payout takes in PostgreSQL decides how long a large ledger can keep its views.
func TestViewBytesInPostgres(t *testing.T) {
	if testing.Short() {
		t.Skip("long: runs a benchmark")
	}
	for name, sms := range map[string]bool{"with_sms": true, "without": false} {
		t.Run(name, func(t *testing.T) {
			const merchants = 100
			payouts := torture.Of(2_000, 100_000)
			rig, err := OpenRig(t.Context(), RigOptions{Dir: t.TempDir(), Merchants: merchants, SMS: sms})
			if err != nil {
				t.Fatal(err)
			}
			defer rig.Close()
			if err := NewPayouts(rig, merchants, 1).Fill(t.Context(), payouts); err != nil {
				t.Fatal(err)
			}
			address := projtest.PostgresURL(t)
			db, err := projections.OpenPostgres(t.Context(), address, projections.Options{})
			if err != nil {
				t.Fatal(err)
			}
			defer db.Close()
			if _, err := projbench.Build(t.Context(), rig.Store, db, viewsMeasured); err != nil {
				t.Fatal(err)
			}
			conn, err := pgx.Connect(t.Context(), address)
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close(t.Context())
			var rows, indexes int64
			if err := conn.QueryRow(t.Context(), `SELECT sum(pg_table_size(c.oid))::bigint, sum(pg_indexes_size(c.oid))::bigint
				FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE c.relkind = 'r' AND n.nspname = current_schema()`).Scan(&rows, &indexes); err != nil {
				t.Fatal(err)
			}
			each := int64(payouts)
			t.Logf("%d payouts: %d bytes each in PostgreSQL, %d of them indexes", payouts, (rows+indexes)/each, indexes/each)
			if (rows+indexes)/each > mostViewBytes {
				t.Errorf("more than %d bytes", mostViewBytes)
			}
		})
	}
}
