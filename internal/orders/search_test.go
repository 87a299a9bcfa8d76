package orders

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// engines open an empty store each.
var engines = map[string]func(testing.TB) *File{
	"SQLite": func(t testing.TB) *File {
		f, err := OpenFile(filepath.Join(t.TempDir(), "orders.db"))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { f.Close() })
		return f
	},
	"PostgreSQL": func(t testing.TB) *File { return openShared(t, projtest.PostgresURL(t), "") },
}

// execute runs a statement in which ~orders is the table.
func execute(t testing.TB, f *File, statement string) {
	t.Helper()
	var err error
	switch store := f.kept.(type) {
	case *sqliteTable:
		_, err = store.db.Exec(strings.ReplaceAll(statement, "~", ""))
	case *shared:
		err = store.db.Tx(t.Context(), func(ctx context.Context, l pgsql.Look) error {
			_, err := l.Exec(ctx, statement)
			return err
		})
	}
	if err != nil {
		t.Fatal(err)
	}
}

// fill adds the orders from and up to a number: four for each customer, a tenth of them shared,
// and the others of two merchants. A third have no time, so that many rows tie.
func fill(t testing.TB, f *File, from, to int) {
	const chunk = 100_000 // within the time limit of a transaction
	for ; from < to; from += chunk {
		if file, ok := f.kept.(*sqliteTable); ok {
			fillFile(t, file, from, min(from+chunk, to))
			continue
		}
		execute(t, f, fmt.Sprintf(`WITH RECURSIVE n(i) AS (SELECT %d UNION ALL SELECT i + 1 FROM n WHERE i + 1 < %d)
			INSERT INTO ~orders SELECT 'o' || (10000000 + i), CASE WHEN i %% 10 = 0 THEN '' ELSE 'm' || (i %% 2) END,
			'{"id":"o' || (10000000 + i) || '","customer":"cu_' || (i / 4) || '","total":{"amount":"1.00","currency":"CNY"}' ||
			CASE WHEN i %% 3 = 0 THEN '' ELSE ',"placed_at":"2026-01-01T00:00:00.' || (10000000 + i) || 'Z"' END || '}', 0 FROM n`, from, min(from+chunk, to)))
	}
	if _, ok := f.kept.(*shared); ok { // as autovacuum would
		execute(t, f, "ANALYZE ~orders")
	}
}

func fillFile(t testing.TB, file *sqliteTable, from, to int) {
	patches := map[string][]Patch{}
	for i := from; i < to; i++ {
		o, merchant := domain.OrderFacts{ID: fmt.Sprint("o", 10000000+i), Customer: fmt.Sprint("cu_", i/4), Total: domain.Money{Minor: 100, Currency: "CNY"}}, ""
		if i%10 != 0 {
			merchant = fmt.Sprint("m", i%2)
		}
		if i%3 != 0 {
			o.PlacedAt = time.Date(2026, 1, 1, 0, 0, 0, 10*(10000000+i), time.UTC)
		}
		patches[merchant] = append(patches[merchant], Patch{Facts: o})
	}
	for merchant, all := range patches {
		if _, err := file.update(t.Context(), merchant, Origin{}, all); err != nil {
			t.Fatal(err)
		}
	}
}

// allPages lists "merchant/number" of all results, read two at a time.
func allPages(t *testing.T, f *File, q Query) (all []string) {
	t.Helper()
	for q.Limit = 2; ; {
		page, err := f.Search(t.Context(), q)
		if err != nil {
			t.Fatal(err)
		}
		if len(page) == 0 {
			return all
		}
		for _, o := range page {
			all, q.After = append(all, o.Merchant+"/"+o.ID), o.Key
		}
	}
}

func TestSearch(t *testing.T) {
	for name, open := range engines {
		t.Run(name, func(t *testing.T) {
			f := open(t)
			for i, o := range []struct {
				merchant, no, customer string
				day                    int
			}{
				{"", "1", "cu_a", 1},
				{"", "2", "cu_b", 2},
				{"m1", "2", "cu_a", 5},
				{"m1", "3", "cu_c", 3},
				{"m1", "4", "cu_a", 0},
				{"m1", "5", "", 3},
				{"m 3", "a b", "", 3},
				{"m 3", "a c", "", 3},
				{"m 3", "a d", "", 3},
				{"m2", "3", "cu_a", 4},
				{"m1", `"customer":"cu_a"`, "", 0},
			} {
				order := domain.OrderFacts{ID: o.no, Customer: o.customer, Total: domain.Money{Minor: int64(i + 1), Currency: "CNY"}}
				if o.day > 0 {
					order.PlacedAt = time.Date(2026, 1, o.day, 0, 0, 0, 0, time.UTC)
				}
				if _, err := f.Put(t.Context(), o.merchant, order); err != nil {
					t.Fatal(err)
				}
			}
			for _, test := range []struct {
				q    Query
				want string
			}{
				{Query{Merchant: "m1"}, `m1/2 m1/5 m1/3 /1 m1/4 m1/"customer":"cu_a"`},
				{Query{Merchant: "m 3"}, "m 3/a d m 3/a c m 3/a b /2 /1"},
				{Query{Merchant: "m1", After: "2026-01-03T00:00:00Z 5 m1"}, `m1/3 /1 m1/4 m1/"customer":"cu_a"`}, // a released cursor
				{Query{Merchant: "m2"}, "m2/3 /2 /1"},
				{Query{Merchant: "m1", Number: "2"}, "m1/2"},
				{Query{Merchant: "m2", Number: "2"}, "/2"},
				{Query{Merchant: "m2", Number: "4"}, ""},
				{Query{Merchant: "m1", Customers: []string{"cu_a"}}, "m1/2 /1 m1/4"},
				{Query{Merchant: "m1", Customers: []string{"cu_b"}}, ""}, // hidden by the merchant's own order 2
				{Query{Merchant: "m1", Number: "2", Customers: []string{"cu_a", "cu_c"}}, "m1/2 m1/3 /1 m1/4"},
				{Query{Number: "3"}, "m2/3 m1/3"},
				{Query{}, ""},
			} {
				if got := strings.Join(allPages(t, f, test.q), " "); got != test.want {
					t.Errorf("%+v finds %s, want %s", test.q, got, test.want)
				}
			}
		})
	}
}

// A store without the indexes gets them when it is opened, even if a row is corrupt.
func TestIndexesAreAdded(t *testing.T) {
	for name, place := range map[string]func(*testing.T) func() *File{
		"SQLite": func(t *testing.T) func() *File {
			path := filepath.Join(t.TempDir(), "orders.db")
			return func() *File { return openFile(t, path) }
		},
		"PostgreSQL": func(t *testing.T) func() *File {
			address := projtest.PostgresURL(t)
			return func() *File { return openShared(t, address, "") }
		},
	} {
		t.Run(name, func(t *testing.T) {
			open := place(t)
			old := open()
			execute(t, old, "DROP INDEX ~orders_by_time; DROP INDEX ~orders_by_customer; DROP INDEX IF EXISTS ~orders_by_ending; DROP INDEX IF EXISTS ~orders_by_ending_start")
			if name == "PostgreSQL" {
				execute(t, old, "INSERT INTO ~orders VALUES ('x', 'm9', '{', 1)")
			}
			fill(t, old, 0, map[string]int{"SQLite": 100, "PostgreSQL": 10_000}[name]) // the latter scans small tables
			if err := old.Close(); err != nil {
				t.Fatal(err)
			}
			f := open()
			defer f.Close()
			if got := allPages(t, f, Query{Merchant: "m1", Customers: []string{"cu_2"}}); !cmp.Equal(got, []string{"m1/o10000011", "/o10000010", "m1/o10000009"}) {
				t.Errorf("the customer has %v", got)
			}
			checkPlans(t, f)
		})
	}
}

// checkPlans fails unless each lookup reads a range of its index, and lists need no sorting.
func checkPlans(t *testing.T, f *File) {
	const after = "2026-01-01T00:00:00.10005000Z o10005000 m1"
	for _, test := range []struct {
		q       Query
		indexes []string // one of these
	}{
		{Query{Merchant: "m1"}, []string{"orders_by_time"}},
		{Query{Merchant: "m1", After: after}, []string{"orders_by_time"}},
		{Query{Merchant: "m1", Customers: []string{"cu_2"}}, []string{"orders_by_customer"}},
		{Query{Customers: []string{"cu_2"}, After: after}, []string{"orders_by_customer"}},
		{Query{Merchant: "m1", Ending: "0011"}, []string{"orders_by_ending"}},
		{Query{Merchant: "m1", Ending: "000011", After: after}, []string{"orders_by_ending"}},
		{Query{Merchant: "m1", Number: "o10000011"}, []string{"o USING PRIMARY KEY (order_no=?)", "orders_pkey on orders o "}},
	} {
		test.q.Limit = 51
		for _, plan := range plans(t, f, test.q) {
			sorts := test.indexes[0] == "orders_by_time" && (strings.Contains(plan, "TEMP B-TREE") || strings.Contains(plan, "Sort"))
			seeks := test.q.After == "" || strings.Contains(plan, ")<(?,?") || regexp.MustCompile(`Index Cond: .* < `).MatchString(plan)
			if sorts || !seeks || strings.Contains(plan, "SCAN ") || strings.Contains(plan, "Seq Scan") ||
				!slices.ContainsFunc(test.indexes, func(index string) bool { return strings.Contains(plan, index) }) {
				t.Errorf("%+v has the plan\n%s", test.q, plan)
			}
		}
	}
}

func plans(t *testing.T, f *File, q Query) (all []string) {
	var line, plan string
	add := func() error { plan += line + "\n"; return nil }
	explain := func(l lookup) error {
		return f.kept.(*shared).db.Read(t.Context(), func(ctx context.Context, look pgsql.Look) error {
			return look.Each(ctx, []any{&line}, add, "EXPLAIN "+l.sql, l.args...)
		})
	}
	d := postgres
	if file, ok := f.kept.(*sqliteTable); ok {
		d, explain = sqlite, func(l lookup) error {
			rows, err := file.db.Query("EXPLAIN QUERY PLAN "+l.sql, l.args...)
			if err != nil {
				return err
			}
			for err == nil && rows.Next() {
				err = errors.Join(rows.Scan(new(int), new(int), new(int), &line), add())
			}
			return errors.Join(err, rows.Close())
		}
	}
	for _, l := range d.lookups(q) {
		plan = ""
		if err := explain(l); err != nil {
			t.Fatal(err)
		}
		all = append(all, plan)
	}
	return all
}

// BenchmarkSearch compares a store of 100,000 orders with one of a million.
func BenchmarkSearch(b *testing.B) {
	for _, engine := range slices.Sorted(maps.Keys(engines)) {
		b.Run(engine, func(b *testing.B) {
			f, stored := engines[engine](b), 0
			for _, size := range []int{100_000, 1_000_000} {
				fill(b, f, stored, size)
				stored = size
				spread := func(i int) int { return i*7919%(size/2)*2 + 1 } // an order of m1
				for _, kind := range []struct {
					name  string
					query func(i int) Query
				}{
					{"list", func(int) Query { return Query{} }},
					{"later page", func(i int) Query { return Query{After: fmt.Sprintf("2026-01-01T00:00:00.%dZ", 10000000+spread(i))} }},
					{"number", func(i int) Query { return Query{Number: fmt.Sprint("o", 10000000+spread(i))} }},
					{"customer", func(i int) Query { return Query{Customers: []string{fmt.Sprint("cu_", spread(i)/4)}} }},
				} {
					b.Run(fmt.Sprint(kind.name, "/", size), func(b *testing.B) {
						for i := 0; b.Loop(); i++ {
							q := kind.query(i)
							q.Merchant, q.Limit = "m1", 51
							if found, err := f.Search(b.Context(), q); err != nil || len(found) == 0 {
								b.Fatal(q, err)
							}
						}
					})
				}
			}
		})
	}
}

func TestSearchByEnding(t *testing.T) {
	for name, open := range engines {
		t.Run(name, func(t *testing.T) {
			f := open(t)
			put := func(merchant, no, item string) {
				t.Helper()
				facts := domain.OrderFacts{ID: no, Total: domain.Money{Minor: 100, Currency: "CNY"}}
				if _, err := f.Merge(t.Context(), merchant, Patch{Facts: facts, Item: item}); err != nil {
					t.Fatal(err)
				}
			}
			put("m1", "A-110042", "mug")
			put("m1", "A-110042", "") // keeps the item
			put("m1", "A-220042", "pot")
			put("m2", "B-110042", "tea")
			for ending, want := range map[string]string{"0042": "pot mug", "10042": "mug", "042": "", "%042": "", "XA-110042": ""} {
				found, err := f.Search(t.Context(), Query{Merchant: "m1", Ending: ending, Limit: 5})
				var items []string
				for _, o := range found {
					items = append(items, o.Item)
				}
				if got := strings.Join(items, " "); got != want || err != nil {
					t.Errorf("%s finds %q, want %q: %v", ending, got, want, err)
				}
			}
		})
	}
}
