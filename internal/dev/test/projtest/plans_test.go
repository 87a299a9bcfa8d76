package projtest_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

// asked is a query as it reached the database.
type asked struct {
	sql  string
	args []any
}

// lookups are what people look up, and the column by which it must be found, however many
// rows the table has.
var lookups = []struct {
	name, by string
	look     func(ctx context.Context, db *projections.DB) error
}{
	{"a merchant's payouts", "merchant", findRecords(records.Filter{Merchant: "m"})},
	{"all payouts of a day", "requested_at", findRecords(records.Filter{LocalFrom: "2024-01-02T00:00:00", LocalTo: "2024-01-03T00:00:00"})},
	{"a payout", "payout_no", findRecords(records.Filter{Merchant: "m", Payout: "P1"})},
	{"several payouts", "payout_no", findRecords(records.Filter{Merchant: "m", Payouts: []string{"P1", "P2"}})},
	{"an order's payouts", "order_no", findRecords(records.Filter{Merchant: "m", Order: "o"})},
	{"an order's payouts at any merchant", "order_no", findRecords(records.Filter{Order: "o"})},
	{"a merchant's own number", "external", findRecords(records.Filter{Merchant: "m", External: "x"})},
	{"a customer's payouts", "customer", findRecords(records.Filter{Merchant: "m", Customer: "cu"})},
	{"what was searched for", "order_no external payout_no customer rail_id", findRecords(records.Filter{Merchant: "m", Search: "o", SearchCustomers: []string{"cu"}})},
	{"what was searched for anywhere", "order_no external payout_no customer rail_id", findRecords(records.Filter{Search: "o", SearchCustomers: []string{"cu"}})},
	{"a merchant's open payouts", "status", findRecords(records.Filter{Merchant: "m", Statuses: []string{"AWAITING_SMS"}})},
	{"all that wait for approval", "_p2", findRecords(records.Filter{Statuses: []string{"AWAITING_APPROVAL"}})},
	{"all unpaid payouts", "_p8", findRecords(records.Filter{Unpaid: true})},
	{"an agent's approved payouts", "_p10", findRecords(records.Filter{Merchant: "m", Requesters: []string{"agent/amy"}, From: time.Unix(1, 0), ApprovedFrom: time.Unix(2, 0)})},
	{"a payout's story", "payout_no", func(ctx context.Context, db *projections.DB) error {
		_, err := records.Show(ctx, db, "m", "P1")
		return ignoreMissing(err)
	}},
	{"the requests of exported wallet entries", "payout_no", func(ctx context.Context, db *projections.DB) error {
		_, err := statistics.Requests(ctx, db, []string{"P1", "P2"})
		return err
	}},
	{"a payout's steps", "requested_position", func(ctx context.Context, db *projections.DB) error {
		_, err := records.Show(ctx, db, "", "P00000000000000000000") // the first sample
		return err
	}},
	{"an analyst's join with the history", "requested_position", func(ctx context.Context, db *projections.DB) error {
		return db.Read(ctx, records.Name, func(r *projections.Reader) error {
			_, err := projections.Collect(projections.Select(r, func(s *string) []any { return []any{s} },
				"SELECT h.type FROM records_history h JOIN records_payouts p USING (requested_position) WHERE p.position = 8"))
			return err
		})
	}},
	{"a merchant's disputes", "merchant", findDisputes(records.DisputeFilter{Merchant: "m"})},
	{"all open disputes", "state", findDisputes(records.DisputeFilter{State: records.DisputeOpen})},
	{"a merchant's open disputes of a kind", "kind", findDisputes(records.DisputeFilter{Merchant: "m", State: records.DisputeOpen, Kind: "other"})},
	{"a payout's disputes", "payout_no", findDisputes(records.DisputeFilter{Merchant: "m", Payout: "P1", State: records.DisputeOpen})},
	{"a payout's movements", "payout_no", func(ctx context.Context, db *projections.DB) error {
		_, err := wallet.Entries(ctx, db, wallet.EntryFilter{Merchant: "m", Payout: "P1"}, projections.PageOptions{})
		return err
	}},
	{"a wallet's movements", "merchant", func(ctx context.Context, db *projections.DB) error {
		_, err := wallet.Entries(ctx, db, wallet.EntryFilter{Merchant: "m"}, projections.PageOptions{})
		return err
	}},
	{"an order", "order_no", func(ctx context.Context, db *projections.DB) error {
		_, err := exposure.Show(ctx, db, "m", "o")
		return ignoreMissing(err)
	}},
	{"suspicious orders", "_p1", func(ctx context.Context, db *projections.DB) error {
		_, err := exposure.Orders(ctx, db, exposure.Filter{Suspicious: true}, projections.PageOptions{})
		return err
	}},
	{"orders that cost more than they brought", "_p2", func(ctx context.Context, db *projections.DB) error {
		_, err := exposure.Orders(ctx, db, exposure.Filter{Merchant: "m", Over: true}, projections.PageOptions{})
		return err
	}},
}

func findDisputes(f records.DisputeFilter) func(context.Context, *projections.DB) error {
	return func(ctx context.Context, db *projections.DB) error {
		_, err := records.FindDisputes(ctx, db, f, projections.PageOptions{})
		return err
	}
}

func findRecords(f records.Filter) func(context.Context, *projections.DB) error {
	return func(ctx context.Context, db *projections.DB) error {
		_, err := records.Find(ctx, db, f, projections.PageOptions{})
		return err
	}
}

func ignoreMissing(err error) error {
	if errors.Is(err, records.ErrNotFound) || errors.Is(err, exposure.ErrNotFound) {
		return nil
	}
	return err
}

// checkPlans looks everything up and has the engine explain how it finds it. used tells
// whether a plan finds rows by a column, or by an index with such a name; scans tells that
// it goes through a whole table.
func checkPlans(t *testing.T, db *projections.DB, heard *[]asked, explain func(asked) (string, error), used func(plan, by string) bool, scans func(plan string) bool) {
	t.Helper()
	for _, l := range lookups {
		*heard = nil
		if err := l.look(t.Context(), db); err != nil {
			t.Fatalf("%s: %v", l.name, err)
		}
		plans := ""
		for _, q := range *heard {
			if strings.Contains(q.sql, "projection_generations") || strings.Contains(q.sql, "sqlite_master") || strings.Contains(q.sql, "information_schema") {
				continue
			}
			plan, err := explain(q)
			if err != nil {
				t.Fatalf("%s: %v", q.sql, err)
			}
			plans += plan
		}
		for _, by := range strings.Fields(l.by) {
			if !used(plans, by) || scans(plans) {
				t.Errorf("%s is not found by %s:\n%s", l.name, by, plans)
			}
		}
	}
}

func sqlitePlan(conn *lite.Conn, q asked) (plan string, _ error) {
	const detail = 3 // the column
	lines, err := conn.Prepare("EXPLAIN QUERY PLAN " + q.sql)
	if err != nil {
		return "", err
	}
	defer lines.Close()
	for {
		if more, err := lines.Next(); !more {
			return plan, err
		}
		plan += string(lines.Bytes(detail)) + "\n"
	}
}

func postgresPlan(db *sql.DB, q asked) (plan string, _ error) {
	lines, err := db.Query("EXPLAIN "+withDollars(q.sql), q.args...)
	if err != nil {
		return "", err
	}
	defer lines.Close()
	for lines.Next() {
		var line string
		if err := lines.Scan(&line); err != nil {
			return "", err
		}
		plan += line + "\n"
	}
	return plan, lines.Err()
}

// Whatever people look up is found by an index: it takes as long among a million payouts
// as among a thousand.
func TestLookupsHaveAnIndex(t *testing.T) {
	t.Run("SQLite", func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "views.db")
		var heard []asked
		db, err := projections.OpenSQLite(path, projections.Options{Query: func(text string, args []any) { heard = append(heard, asked{text, args}) }})
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		if _, err := projections.Bulk(t.Context(), db, views(), samples(100)); err != nil {
			t.Fatal(err)
		}
		raw, err := lite.Open(lite.URI(path)) // which plans as the views' own connections do
		if err != nil {
			t.Fatal(err)
		}
		defer raw.Close()
		checkPlans(t, db, &heard, func(q asked) (string, error) { return sqlitePlan(raw, q) },
			func(plan, by string) bool {
				if strings.HasPrefix(by, "_") {
					return strings.Contains(plan, by)
				}
				worded := slices.Contains([]string{"payout_no", "order_no", "customer", "external", "rail_id"}, by) &&
					strings.Contains(plan, "SCAN projection_words VIRTUAL TABLE") && !strings.Contains(plan, "(merchant=?)")
				return worded || strings.Contains(plan, by+"=?") || strings.Contains(plan, by+">?")
			},
			func(plan string) bool {
				return strings.Contains(plan, "SCAN records_history") || strings.Contains(plan, "SCAN records_payouts_g1\n") || strings.Contains(strings.ReplaceAll(plan, "SCAN projection_words", ""), "SCAN ") && !strings.Contains(plan, "_p")
			})
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		address := projtest.PostgresURL(t)
		var heard []asked
		db, err := projections.OpenPostgres(t.Context(), address, projections.Options{Query: func(text string, args []any) { heard = append(heard, asked{text, args}) }})
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		if _, err := projections.Bulk(t.Context(), db, views(), samples(20_000)); err != nil {
			t.Fatal(err)
		}
		raw, err := sql.Open("pgx", address)
		if err != nil {
			t.Fatal(err)
		}
		defer raw.Close()
		raw.SetMaxOpenConns(1)
		const movements = `INSERT INTO wallet_entries_g1 SELECT n, 'm', 'CNY', 'hold', 1, 1, 1, 'P' || n, '', n, n, n, 0, 0, '', 'hold', '', '' FROM generate_series(1, 20000) n`
		const references = `INSERT INTO records_references_g1 SELECT n, 'R' || n, 'P' || n FROM generate_series(1, 20000) n`
		for _, s := range []string{movements, references, "ANALYZE", "SET enable_seqscan = off"} { // tables without rows would rather be gone through
			if _, err := raw.Exec(s); err != nil {
				t.Fatal(err)
			}
		}
		checkPlans(t, db, &heard, func(q asked) (string, error) { return postgresPlan(raw, q) }, func(plan, by string) bool {
			if strings.HasPrefix(by, "_") {
				return strings.Contains(plan, by)
			}
			for line := range strings.Lines(plan) {
				if strings.Contains(line, "Index Cond") && strings.Contains(line, by) {
					return true
				}
			}
			return false
		}, func(plan string) bool { return strings.Contains(plan, "Seq Scan") })
	})
}

// withDollars gives a query PostgreSQL's parameters.
func withDollars(query string) (text string) {
	n := 0
	for _, part := range strings.SplitAfter(query, "?") {
		if cut, found := strings.CutSuffix(part, "?"); found {
			n++
			part = fmt.Sprintf("%s$%d", cut, n)
		}
		text += part
	}
	return text
}
