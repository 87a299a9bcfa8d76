package orders

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

type salesReader func(ctx context.Context, merchants []string, from, to time.Time, visit func(Sale)) error

// sums adds up a period of merchant a, by local day or by item, as a count and an amount.
func sums(t *testing.T, read salesReader, from, to time.Time) map[string][2]int64 {
	t.Helper()
	all := map[string][2]int64{}
	err := read(t.Context(), []string{"", "a"}, from, to, func(s Sale) {
		key := s.Item
		if !s.PlacedAt.IsZero() {
			key = s.PlacedAt.In(from.Location()).Format(time.DateOnly)
		}
		all[key] = [2]int64{all[key][0] + s.Orders, all[key][1] + s.Total.Minor}
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestSalesAreTheSameOnBothEngines(t *testing.T) {
	file, err := OpenFile(filepath.Join(t.TempDir(), "orders.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	zone, err := time.LoadLocation("America/Sao_Paulo") // 4 November 2018 began at 01:00
	if err != nil {
		t.Fatal(err)
	}
	const odd = "\"茶\"\x00 \\u0000"
	start := time.Date(2018, 11, 3, 0, 0, 0, 0, zone)
	for _, f := range []*File{file, openShared(t, projtest.PostgresURL(t), "")} {
		for i, hours := range []time.Duration{-1, 0, 23, 24, 46, 47, 24 * 400} {
			p := Patch{Facts: facts(fmt.Sprint(i), 1<<i), Item: []string{"Mug; Tray", odd}[i%2]}
			p.Facts.PlacedAt = start.Add(hours * time.Hour).In(time.FixedZone("", 3600*i))
			if _, err := f.Merge(t.Context(), []string{"a", "a", ""}[i%3], p); err != nil {
				t.Fatal(err)
			}
		}
		for _, days := range []int{3, 365} {
			end := start.AddDate(0, 0, days)
			want := map[string][2]int64{"2018-11-03": {2, 6}, "2018-11-04": {2, 24}, "2018-11-05": {1, 32}}
			for _, read := range []salesReader{f.Sales, f.SalesByDay} {
				if diff := cmp.Diff(want, sums(t, read, start, end)); diff != "" {
					t.Errorf("%T by day:\n%s", f.kept, diff)
				}
			}
			got := sums(t, f.SalesByItem, start, end)
			if len(got) != 2 || got["Mug; Tray"] != [2]int64{2, 0} || got[odd][0]+got[strings.Replace(odd, "\x00", "\n", 1)][0] != 3 {
				t.Errorf("%T by item: %v", f.kept, got)
			}
		}
		if got := sums(t, f.SalesByDay, start.AddDate(5, 0, 0), start.AddDate(6, 0, 0)); len(got) != 0 {
			t.Errorf("%T has sales in an empty year: %v", f.kept, got)
		}
	}
}

// A node of an earlier release knows only the first four columns.
func TestSalesFollowEarlierReleases(t *testing.T) {
	address := projtest.PostgresURL(t)
	db, err := pgsql.OpenShared(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := db.Make(t.Context(), sharedTables); err != nil {
		t.Fatal(err)
	}
	store := func(no, text string) {
		t.Helper()
		err := db.Tx(t.Context(), func(ctx context.Context, l pgsql.Look) error {
			_, err := l.Exec(ctx, `INSERT INTO ~orders (order_no, merchant, facts, sum) VALUES ($1, 'a', $2, 0)
				ON CONFLICT (order_no, merchant) DO UPDATE SET facts = excluded.facts, sum = excluded.sum`, no, text)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	const order = `{"id":"1","total":{"amount":"12.30","currency":"CNY"},"placed_at":"2025-03-01T00:30:00.123456789+08:00"%s}`
	store("1", fmt.Sprintf(order, `,"item":"Mug"`))
	store("2", fmt.Sprintf(order, `,"item":"Engraved for Bea"`))
	store("damaged", `{"id":`)
	f := openShared(t, address, "")
	expect := func(want map[string][2]int64) {
		t.Helper()
		from := time.Date(2025, 2, 28, 0, 0, 0, 0, time.UTC)
		if diff := cmp.Diff(want, sums(t, f.SalesByItem, from, from.AddDate(0, 0, 1))); diff != "" {
			t.Error(diff)
		}
	}
	expect(map[string][2]int64{"Mug": {1, 0}, "Engraved for Bea": {1, 0}})
	store("2", fmt.Sprintf(order, "")) // an erasure
	store("3", fmt.Sprintf(order, `,"item":"Mug"`))
	expect(map[string][2]int64{"Mug": {2, 0}, "": {1, 0}})
}

func TestShortenedItemKeepsTheArticles(t *testing.T) {
	f, err := OpenFile(filepath.Join(t.TempDir(), "orders.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	whole := strings.Repeat("a", 199) + "; Tray"
	for _, item := range []string{whole, strings.Repeat("a", 199) + "…"} {
		if _, err := f.Merge(t.Context(), "a", Patch{Facts: facts("1", 100), Item: item}); err != nil {
			t.Fatal(err)
		}
	}
	if items, err := f.Items(t.Context(), "a", []string{"1"}); err != nil || items[0] != whole {
		t.Errorf("the item is %q: %v", items, err)
	}
}
