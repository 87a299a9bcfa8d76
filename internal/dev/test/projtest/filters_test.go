package projtest_test

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"encoding/json"
	"fmt"
	"iter"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"modernc.org/sqlite"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// odd is how many payouts differ from all others in every column that a list filters by. They
// are the oldest, so that reading in the list's order finds them last.
const odd = 7

var sampleStart = time.Date(2024, 1, 1, 0, 0, 0, 0, time.UTC)

// oneMerchant gives all samples to the merchant m, but for every tenth: those are another
// merchant's, for whom the odd values are common.
func oneMerchant(n int) iter.Seq2[*projections.Schema, []any] {
	return func(yield func(*projections.Schema, []any) bool) {
		i := 0
		for s, values := range samples(n) {
			set := func(column string, v any) {
				values[slices.IndexFunc(s.Columns, func(c projections.Column) bool { return c.Name == column })] = v
			}
			set("merchant", "m")
			switch {
			case i < odd:
				for column, v := range map[string]any{
					"status": "UNKNOWN", "failure_code": "ODD", "reason": "odd", "entry": "odd", "rail": "odd", "currency": "USD",
					"requested_by": "agent/odd", "amount": int64(9_100), "dispute": "D1", "unpaid_at": int64(1), "position": int64(8*n + 1 + i),
				} {
					set(column, v)
				}
			case i%10 == 0:
				set("merchant", "other")
				set("reason", "odd")
			}
			if i++; !yield(s, values) {
				return
			}
		}
	}
}

// scanned is a database of n payouts in which the rows that queries visit can be counted.
type scanned struct {
	db     *projections.DB
	heard  []asked
	visits func(q asked) int
}

// otherTables fills the tables that have no samples.
func otherTables(tb testing.TB, raw *sql.DB, n int) {
	series := fmt.Sprintf("WITH RECURSIVE s (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM s WHERE n + 1 < %d) ", n)
	for _, statement := range []string{
		fmt.Sprintf(`INSERT INTO wallet_entries_g1 SELECT n, 'm', 'CNY', CASE WHEN n < %[1]d THEN 'release' ELSE 'pay' END, 1, 1, 1, '', '', n + 1, 1, n, 0, 0, '',
			CASE WHEN n < %[1]d THEN 'release' ELSE 'paid' END, '', '' FROM s`, odd),
		`INSERT INTO exposure_orders_g1 SELECT ` + orderColumns() + ` FROM s`,
	} {
		if _, err := raw.Exec(series + statement); err != nil {
			tb.Fatalf("%s: %v", statement, err)
		}
	}
}

func orderColumns() string {
	var values []string
	for _, s := range exposure.View().Tables {
		for _, c := range s.Columns {
			switch {
			case s.Name != "exposure_orders":
			case c.Name == "merchant":
				values = append(values, "'m' || (n % 3)")
			case c.Type == projections.Text:
				values = append(values, "'o' || n")
			default:
				values = append(values, "0")
			}
		}
	}
	return strings.Join(values, ", ")
}

var (
	visited  atomic.Int64
	register = sync.OnceFunc(func() {
		sqlite.MustRegisterScalarFunction("visit", 1, func(*sqlite.FunctionContext, []driver.Value) (driver.Value, error) {
			visited.Add(1)
			return int64(1), nil
		})
	})
)

func (s *scanned) options() projections.Options {
	return projections.Options{Query: func(text string, args []any) { s.heard = append(s.heard, asked{text, args}) }}
}

func (s *scanned) fill(tb testing.TB, err error, engine, address string, n int) *sql.DB {
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() { s.db.Close() })
	if _, err := projections.Bulk(tb.Context(), s.db, views(), oneMerchant(n)); err != nil {
		tb.Fatal(err)
	}
	raw, err := sql.Open(engine, address)
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() { raw.Close() })
	raw.SetMaxOpenConns(1)
	otherTables(tb, raw, n)
	return raw
}

// scannedSQLite repeats queries on temporary views that count each row which reaches them.
func scannedSQLite(tb testing.TB, n int) *scanned {
	register()
	s, path := &scanned{}, filepath.Join(tb.TempDir(), "views.db")
	var err error
	s.db, err = projections.OpenSQLite(path, s.options())
	raw := s.fill(tb, err, "sqlite", path, n)
	for table, key := range map[string]string{
		"records_payouts": "requested_position", "wallet_entries": "position", "exposure_orders": "merchant",
	} {
		if _, err := raw.Exec(fmt.Sprintf("CREATE TEMP VIEW %[1]s AS SELECT * FROM main.%[1]s WHERE visit(%s)", table, key)); err != nil {
			tb.Fatal(err)
		}
	}
	s.visits = func(q asked) int {
		visited.Store(0)
		if _, err := raw.Exec(q.sql, q.args...); err != nil {
			tb.Fatalf("%s: %v", q.sql, err)
		}
		return int(visited.Load())
	}
	return s
}

// planNode is a node of EXPLAIN ANALYZE.
type planNode struct {
	Table   string  `json:"Relation Name"`
	Rows    float64 `json:"Actual Rows"`
	Removed float64 `json:"Rows Removed by Filter"`
	Loops   float64 `json:"Actual Loops"`
	Plans   []planNode
}

func (p planNode) visits() (n int) {
	if p.Table != "" {
		n = int((p.Rows + p.Removed) * p.Loops)
	}
	for _, child := range p.Plans {
		n += child.visits()
	}
	return n
}

func scannedPostgres(tb testing.TB, n int) *scanned {
	s, address := &scanned{}, projtest.PostgresURL(tb)
	var err error
	s.db, err = projections.OpenPostgres(tb.Context(), address, s.options())
	raw := s.fill(tb, err, "pgx", address, n)
	if _, err := raw.Exec("ANALYZE records_payouts_g1, wallet_entries_g1, exposure_orders_g1"); err != nil {
		tb.Fatal(err)
	}
	s.visits = func(q asked) int {
		var text []byte
		var plans []struct{ Plan planNode }
		if err := raw.QueryRow("EXPLAIN (ANALYZE, FORMAT JSON) "+withDollars(q.sql), q.args...).Scan(&text); err != nil {
			tb.Fatalf("%s: %v", q.sql, err)
		}
		if err := json.Unmarshal(text, &plans); err != nil {
			tb.Fatal(err)
		}
		return plans[0].Plan.visits()
	}
	return s
}

var scannedEngines = []struct {
	name string
	open func(testing.TB, int) *scanned
}{{"SQLite", scannedSQLite}, {"PostgreSQL", scannedPostgres}}

// listing is a request for a list, and the number of rows that it returns.
type listing struct {
	name string
	want int
	list func(ctx context.Context, db *projections.DB) (int, error)
}

func listings(n int) (all []listing) {
	page := projections.PageOptions{}
	for _, merchant := range []string{"m", ""} {
		add := func(name string, want int, list func(context.Context, *projections.DB) (int, error)) {
			all = append(all, listing{name + " of " + cmp.Or(merchant, "all"), want, list})
		}
		payouts := func(name string, want int, f records.Filter) {
			f.Merchant = merchant
			add(name, want, func(ctx context.Context, db *projections.DB) (int, error) {
				found, err := records.Find(ctx, db, f, page)
				return len(found.Rows), err
			})
		}
		movements := func(name string, f wallet.EntryFilter) {
			f.Merchant = merchant
			add(name, odd, func(ctx context.Context, db *projections.DB) (int, error) {
				found, err := wallet.Entries(ctx, db, f, page)
				return len(found.Rows), err
			})
		}
		changed := eventstore.Position(8 * n)
		payouts("reason", map[string]int{"m": odd, "": projections.DefaultPage}[merchant], records.Filter{Reasons: []string{"odd", "unused"}})
		payouts("common reason", projections.DefaultPage, records.Filter{Reasons: []string{"shipping"}})
		payouts("entry", odd, records.Filter{Entries: []string{"odd"}})
		payouts("rail", odd, records.Filter{Rail: "odd"})
		payouts("agent", odd, records.Filter{Agent: "odd"})
		payouts("currency", odd, records.Filter{Currency: "USD"})
		payouts("failure code", odd, records.Filter{FailureCodes: []string{"ODD"}})
		payouts("status", odd, records.Filter{Statuses: []string{"UNKNOWN"}})
		payouts("statuses", odd, records.Filter{Statuses: []string{"SUBMITTED", "UNKNOWN"}})
		payouts("common statuses", projections.DefaultPage, records.Filter{Statuses: []string{"REFUSED", "UNKNOWN"}})
		payouts("dispute", odd, records.Filter{Disputed: true})
		payouts("unpaid", odd, records.Filter{Unpaid: true, Now: sampleStart})
		payouts("unpaid of a requester", odd, records.Filter{Unpaid: true, Now: sampleStart, Statuses: []string{"FAILED", "UNKNOWN"}, Requesters: []string{"agent/odd"}})
		add("count of unpaid", odd, func(ctx context.Context, db *projections.DB) (int, error) {
			count, _, err := records.CountUnpaid(ctx, db, records.Filter{Merchant: merchant, Now: sampleStart})
			return count, err
		})
		payouts("large amount", odd, records.Filter{MinAmount: 9_100})
		payouts("small amount", 0, records.Filter{Currency: "CNY", MaxAmount: 99})
		payouts("changes", odd, records.Filter{After: changed})
		payouts("changes with a common value", odd, records.Filter{After: changed, MinAmount: 1})
		payouts("rare value since the start", odd, records.Filter{After: 1, Rail: "odd"})
		payouts("first minutes", odd, records.Filter{To: sampleStart.Add(odd * 31 * time.Second)})
		add("export of changes", odd, func(ctx context.Context, db *projections.DB) (rows int, err error) {
			_, err = records.EachBrief(ctx, db, records.Filter{Merchant: merchant, After: changed}, func(records.Record) error { rows++; return nil })
			return rows, err
		})
		movements("movement kind", wallet.EntryFilter{Kinds: []string{wallet.Release, wallet.Credit}})
		add("no such movements", 0, func(ctx context.Context, db *projections.DB) (int, error) {
			found, err := wallet.Entries(ctx, db, wallet.EntryFilter{Merchant: merchant, Categories: []string{wallet.CategoryWithdrawal}}, page)
			return len(found.Rows), err
		})
		movements("movement category", wallet.EntryFilter{Categories: []string{wallet.CategoryRelease}})
		movements("first movements", wallet.EntryFilter{To: time.Unix(0, odd+1)})
	}
	return append(all, listing{"order of any merchant", 1, func(ctx context.Context, db *projections.DB) (int, error) {
		found, err := exposure.Orders(ctx, db, exposure.Filter{Order: "o500"}, page)
		return len(found.Rows), err
	}})
}

// cost runs list and counts the rows that its queries visit.
func (s *scanned) cost(list func()) (visits int, queries string) {
	s.heard = nil
	list()
	for _, q := range s.heard {
		n := s.visits(q)
		visits, queries = visits+n, queries+fmt.Sprintf("\n%6d  %s", n, q.sql[max(0, strings.Index(q.sql, " FROM ")):])
	}
	return visits, queries
}

// No filter reads the table to find a few rows in it.
func TestFiltersVisitFewRows(t *testing.T) {
	if testing.Short() {
		t.Skip("long: loads 12,000 payouts into each database")
	}
	const n, most = 12_000, 3_300
	for _, engine := range scannedEngines {
		t.Run(engine.name, func(t *testing.T) {
			s := engine.open(t, n)
			for _, l := range listings(n) {
				visits, queries := s.cost(func() {
					if got, err := l.list(t.Context(), s.db); err != nil || got != l.want {
						t.Errorf("%s: %d rows, want %d: %v", l.name, got, l.want, err)
					}
				})
				if visits > most || visits < l.want {
					t.Errorf("%s visits %d rows for %d:%s", l.name, visits, l.want, queries)
				}
			}
			checkPaging(t, s, n, 2*most)
		})
	}
}

// checkPaging compares the pages of filters that match at various rates with the whole table.
func checkPaging(t *testing.T, s *scanned, n, most int) {
	var all []records.Record
	if _, err := records.EachBrief(t.Context(), s.db, records.Filter{Merchant: "m"}, func(r records.Record) error { all = append(all, r); return nil }); err != nil {
		t.Fatal(err)
	}
	slices.Reverse(all)
	for _, f := range []records.Filter{
		{MinAmount: 255, MaxAmount: 273},
		{MinAmount: 4_095, MaxAmount: 4_400},
		{MinAmount: 8_000},
		{MinAmount: 5, MaxAmount: 4},
		{MinAmount: 1, MaxAmount: 9_099, To: sampleStart.Add(time.Duration(n) * 31 * time.Second)},
	} {
		f.Merchant = "m"
		var got, want []int64
		for _, r := range all {
			if r.Amount >= f.MinAmount && (f.MaxAmount == 0 || r.Amount <= f.MaxAmount) {
				want = append(want, r.RequestedPosition)
			}
		}
		o := projections.PageOptions{Limit: max(len(want)/12, 10)}
		for {
			page, err := records.Find(t.Context(), s.db, f, o)
			if err != nil {
				t.Fatal(err)
			}
			for _, r := range page.Rows {
				got = append(got, r.RequestedPosition)
			}
			if page.Next == "" {
				break
			}
			o.Cursor = page.Next
		}
		if !slices.Equal(got, want) {
			t.Errorf("%+v: the pages have %d rows, want %d in order", f, len(got), len(want))
		}
		o.Limit = 10
		if visits, queries := s.cost(func() { _, _ = records.Find(t.Context(), s.db, f, o) }); visits > most {
			t.Errorf("%+v: the last page visits %d rows:%s", f, visits, queries)
		}
	}
}

// BenchmarkFilters times each filter at two sizes, and counts the rows that it visits.
func BenchmarkFilters(b *testing.B) {
	for _, engine := range scannedEngines {
		for _, n := range []int{5_000, 50_000} {
			b.Run(fmt.Sprint(engine.name, "/", n), func(b *testing.B) {
				s := engine.open(b, n)
				for _, l := range listings(n) {
					b.Run(l.name, func(b *testing.B) {
						for b.Loop() {
							s.heard = s.heard[:0]
							if got, err := l.list(b.Context(), s.db); err != nil || got != l.want {
								b.Fatalf("%d rows, want %d: %v", got, l.want, err)
							}
						}
						visits, _ := s.cost(func() { _, _ = l.list(b.Context(), s.db) })
						b.ReportMetric(float64(visits), "rows/op")
					})
				}
			})
		}
	}
}
