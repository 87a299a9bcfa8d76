package orders

import (
	"database/sql"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
)

// stores are all kinds of order tables: they follow the same rules.
func stores(t *testing.T, test func(t *testing.T, put func(merchant string, f domain.OrderFacts) bool, s Source)) {
	t.Run("memory", func(t *testing.T) {
		var table Table
		test(t, func(merchant string, f domain.OrderFacts) bool { return put(t, &table, merchant, f) }, &table)
	})
	files(t, func(t *testing.T, f *File) {
		test(t, func(merchant string, o domain.OrderFacts) bool {
			replaced, err := f.Put(t.Context(), merchant, o)
			if err != nil {
				t.Fatal(err)
			}
			return replaced == 1
		}, f)
	})
}

// files are those that keep orders.
func files(t *testing.T, test func(t *testing.T, f *File)) {
	t.Run("file", func(t *testing.T) {
		f := openFile(t, filepath.Join(t.TempDir(), "orders.db"))
		defer f.Close()
		test(t, f)
	})
	t.Run("shared", func(t *testing.T) { test(t, openShared(t, projtest.PostgresURL(t), "")) })
}

// totals are what each merchant's order of this number comes to, 0 where there is none.
func totals(t *testing.T, s Source, no string, merchants ...string) (all []int64) {
	t.Helper()
	for _, m := range merchants {
		f, err := s.Order(t.Context(), m, no)
		if err != nil {
			t.Fatal(err)
		}
		if f == nil {
			f = &domain.OrderFacts{}
		}
		all = append(all, f.Total.Minor)
	}
	return all
}

// order is one of somebody's, placed on some day.
func order(minor int64, customer string, day int) domain.OrderFacts {
	f := facts("#1001", minor)
	f.Customer, f.PlacedAt = customer, time.Date(2026, 12, day, 9, 0, 0, 0, time.UTC)
	return f
}

func TestNumbersOfMerchants(t *testing.T) {
	for _, tt := range []struct {
		name string
		puts []given
		want []int64 // of shops a, b and c
	}{
		{"two shops", []given{{"a", new(order(100, "li", 1))}, {"b", new(order(200, "wu", 2))}}, []int64{100, 200, 0}},
		{"two shops, all alike", []given{{"a", new(order(100, "li", 1))}, {"b", new(order(100, "li", 1))}, {"b", new(order(90, "li", 1))}}, []int64{100, 90, 0}},
		{"a shop without its name, then another", []given{{"", new(order(100, "li", 1))}, {"b", new(order(200, "wu", 2))}, {"", new(order(90, "li", 1))}}, []int64{90, 200, 90}},
		{"anybody's becomes a shop's", []given{{"", new(order(100, "li", 1))}, {"a", new(order(90, "li", 1))}}, []int64{90, 0, 0}},
		{"a shop's becomes anybody's", []given{{"a", new(order(100, "li", 1))}, {"", new(order(90, "li", 1))}}, []int64{90, 90, 90}},
		{"a shop's stays its own where the number is taken", []given{{"", new(order(100, "li", 1))}, {"b", new(order(200, "wu", 2))}, {"", new(order(190, "wu", 2))}}, []int64{100, 190, 100}},
		{"totals alone tell", []given{{"", new(domain.OrderFacts{ID: "#1001", Total: domain.Money{Minor: 100, Currency: "CNY"}})}, {"b", new(domain.OrderFacts{ID: "#1001", Total: domain.Money{Minor: 200, Currency: "CNY"}})}}, []int64{100, 200, 100}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			stores(t, func(t *testing.T, put func(string, domain.OrderFacts) bool, s Source) {
				for _, p := range tt.puts {
					put(p.merchant, *p.facts)
				}
				if diff := cmp.Diff(tt.want, totals(t, s, "#1001", "a", "b", "c")); diff != "" {
					t.Errorf("(-want +got):\n%s", diff)
				}
			})
		})
	}
}

func TestOlderFactsReplaceNothing(t *testing.T) {
	stores(t, func(t *testing.T, put func(string, domain.OrderFacts) bool, s Source) {
		newer, older := order(0, "li", 1), order(100, "li", 1)
		newer.Version, older.Version = "10", "9"
		put("", newer)
		if put("", older) || put("a", older) {
			t.Error("version 9 replaces version 10")
		}
		if got := totals(t, s, "#1001", "a"); got[0] != 0 {
			t.Errorf("the order comes to %d", got[0])
		}
		older.Version = "11"
		if !put("a", older) || totals(t, s, "#1001", "a")[0] != 100 {
			t.Error("version 11 does not replace version 10")
		}
	})
	files(t, func(t *testing.T, f *File) {
		var now, before []domain.OrderFacts
		for i := range 3 {
			o := facts(fmt.Sprint(i), 100)
			o.ChangedAt = time.Date(2026, 12, 19, 0, 0, 0, 0, time.UTC)
			now = append(now, o)
			o.ChangedAt = o.ChangedAt.AddDate(0, 0, i-1)
			before = append(before, o)
		}
		for _, step := range []struct {
			facts []domain.OrderFacts
			want  Updated
		}{{now, Updated{Added: 3}}, {append(before, facts("3", 100)), Updated{Added: 1, Replaced: 2, Older: 1}}} {
			if got, err := f.Update(t.Context(), "m", step.facts...); err != nil || got != step.want {
				t.Errorf("%+v, %v, want %+v", got, err, step.want)
			}
		}
	})
}

// TestOneMerchantReleaseOpens: tables in which a number was one merchant's order keep what
// they hold, and then take another merchant's.
func TestOneMerchantReleaseOpens(t *testing.T) {
	path := filepath.Join(t.TempDir(), "orders.db")
	old, err := sql.Open("sqlite", "file:"+path)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := old.Exec(`CREATE TABLE orders (order_no TEXT PRIMARY KEY, merchant TEXT NOT NULL, facts TEXT NOT NULL, sum INTEGER NOT NULL DEFAULT 0) WITHOUT ROWID, STRICT`); err != nil {
		t.Fatal(err)
	}
	for no, merchant := range map[string]string{"#1001": "a", "#1002": ""} {
		text := `{"id":"` + no + `","total":{"amount":"1.00","currency":"GBP"}}`
		if _, err := old.Exec(`INSERT INTO orders VALUES (?, ?, ?, ?)`, no, merchant, text, checksum(no, merchant, text)); err != nil {
			t.Fatal(err)
		}
	}
	if err := old.Close(); err != nil {
		t.Fatal(err)
	}
	if n, err := Inspect(t.Context(), path); n != 2 || err != nil {
		t.Errorf("before it was opened: %d orders, %v", n, err)
	}
	for range 2 {
		f := openFile(t, path)
		if _, err := f.Put(t.Context(), "b", facts("#1001", 200)); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff([]int64{100, 200, 0}, totals(t, f, "#1001", "a", "b", "c")); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
		if diff := cmp.Diff([]int64{100, 100}, totals(t, f, "#1002", "a", "b")); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
	}
	if n, err := Inspect(t.Context(), path); n != 3 || err != nil {
		t.Errorf("%d orders, %v", n, err)
	}
}

// given is an order as a merchant, or nobody, submits it.
type given struct {
	merchant string
	facts    *domain.OrderFacts
}
