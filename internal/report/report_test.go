package report

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

func TestMain(m *testing.M) {
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// rig is a Source and the writer of its orders, which in PostgreSQL is another node.
type rig struct {
	Source
	store   *orders.File
	address string // of the orders in PostgreSQL
}

func newRig(t testing.TB, postgres bool) *rig {
	r, key := &rig{}, []byte("thirty-two bytes are a good key!")
	r.Policy = func(context.Context, string) (*domain.Policy, error) {
		return &domain.Policy{OrderStates: map[string]string{"binned": domain.OrderCancelled}}, nil
	}
	r.ViewPayouts = func(context.Context, string, []string, func(*domain.Merchant)) error { return nil } // the API's tests have promises
	var err error
	r.Vault, err = vault.OpenMemory(key, nil)
	check(t, err)
	t.Cleanup(func() { r.Vault.Close() })
	if !postgres {
		r.store, err = orders.OpenFile(filepath.Join(t.TempDir(), "orders.db"))
		check(t, err)
		t.Cleanup(func() { r.store.Close() })
		r.Views, r.Orders = projtest.SQLite(t)(t, projections.Options{}), r.store
		return r
	}
	address := projtest.PostgresURL(t)
	r.address = address
	node := func() *orders.File {
		db, err := pgsql.OpenShared(t.Context(), address)
		check(t, err)
		t.Cleanup(func() { db.Close() })
		f, err := orders.OpenShared(t.Context(), db, "")
		check(t, err)
		return f
	}
	r.Views, r.Orders, r.store = projtest.Postgres(t)(t, projections.Options{}), node(), node()
	return r
}

func onBothEngines(t *testing.T, test func(*testing.T, *rig)) {
	t.Parallel()
	t.Run("SQLite", func(t *testing.T) { test(t, newRig(t, false)) })
	t.Run("PostgreSQL", func(t *testing.T) {
		if testing.Short() {
			t.Skip("long: starts PostgreSQL")
		}
		test(t, newRig(t, true))
	})
}

func views() []*projections.View {
	return []*projections.View{records.View(), statistics.View(), wallet.View()}
}

// play fills the views with a story, and returns its log and merchants.
func (r *rig) play(t *testing.T, merchants, commands int) (*projtest.Log, []*domain.Merchant) {
	log := projtest.NewLog()
	story, err := projtest.NewStory(11, log, merchants)
	check(t, err)
	check(t, story.Play(commands))
	projtest.Run(t, log, r.Views, views(), projections.RunnerOptions{})
	return log, story.Merchants()
}

func (r *rig) put(t testing.TB, merchant string, patches ...orders.Patch) {
	t.Helper()
	_, err := r.store.Merge(t.Context(), merchant, patches...)
	check(t, err)
}

func order(no, item string, minor int64, at time.Time) orders.Patch {
	return orders.Patch{Item: item, Facts: domain.OrderFacts{
		ID: no, Customer: "cu-" + no, PlacedAt: at, State: domain.OrderCompleted, Total: domain.Money{Minor: minor, Currency: "CNY"}, Refunded: domain.Money{Currency: "CNY"},
	}}
}

func (r *rig) groups(t testing.TB, f statistics.Filter, by string, limit int) []Group {
	t.Helper()
	if by == ByItem {
		found, err := r.Articles(t.Context(), f, SortNet, limit)
		check(t, errors.Join(err, found.SalesError))
		return found.Groups
	}
	if by == ByCustomer || by == ByRule {
		groups, _, err := r.Groups(t.Context(), f, by, "net", limit)
		check(t, err)
		return groups
	}
	rows, _, err := statistics.Sum(t.Context(), r.Views, f, by)
	check(t, err)
	var groups []Group
	for _, d := range rows {
		groups = append(groups, Group{Name: d.Day, Day: d})
	}
	return groups
}

var groupings = []string{statistics.ByMonth, statistics.ByDay, statistics.ByReason, statistics.ByRequester, ByItem, ByCustomer, ByRule}

func byCurrency(groups []Group) map[string]statistics.Day {
	all := map[string]statistics.Day{}
	for _, g := range groups {
		d := all[g.Currency]
		d.Add(g.Day)
		all[g.Currency] = d
	}
	return all
}

// Every grouping has the wallet's money and the statistics' outcomes, and leads to the payouts of
// the wallet's entries: in periods that cut between requests, payments, returns and recoveries.
func TestGroupsAddUp(t *testing.T) {
	onBothEngines(t, func(t *testing.T, r *rig) {
		log, merchants := r.play(t, 3, 1500)
		var stored []orders.Patch
		for i := 0; i < 200; i += 2 {
			stored = append(stored, order(fmt.Sprint("o-", i), fmt.Sprintf("item %d; item %d", i%7, i%3), 100, time.Time{}))
		}
		r.put(t, "", stored...)
		days, cut := r.groups(t, statistics.Filter{}, statistics.ByDay, 0), false
		if all := byCurrency(days)["CNY"]; all.BookedReturned.Count == 0 || all.BookedRecovered.Count == 0 {
			t.Fatalf("the story lacks returns or recoveries: %+v", all)
		}
		filters := []statistics.Filter{{}, {Reasons: []string{"quality"}, Currency: "CNY"}}
		for week := range slices.Chunk(days, len(days)/6) {
			for _, merchant := range []string{"", merchants[0].ID} {
				filters = append(filters, statistics.Filter{Merchant: merchant, From: week[0].Name, To: week[len(week)-1].Name})
			}
		}
		for _, f := range filters {
			want := byCurrency(r.groups(t, f, statistics.ByDay, 0))
			cut = cut || want["CNY"].BookedPaid.Count != want["CNY"].Paid.Count+want["CNY"].Returned.Count
			for _, by := range groupings {
				if diff := cmp.Diff(want, byCurrency(r.groups(t, f, by, 3))); diff != "" {
					t.Errorf("%+v by %s:\n%s", f, by, diff)
				}
			}
			if f.Reasons == nil {
				r.equalsWallet(t, f, want["CNY"].BookedNet())
			}
		}
		if !cut {
			t.Error("no payout was paid in another period than that of its request")
		}

		before := r.groups(t, statistics.Filter{Currency: "CNY"}, ByItem, 3)
		if len(before) != 5 || before[4].Others != 4 {
			t.Errorf("want three items, the payouts without one and four others: %+v", before)
		}
		named := func(limit int) []Group {
			return slices.DeleteFunc(r.groups(t, statistics.Filter{Currency: "CNY"}, ByCustomer, limit), func(g Group) bool { return g.Name == "" })
		}
		if diff := cmp.Diff(named(9000)[:3], named(3)); diff != "" {
			t.Errorf("the first three customers:\n%s", diff)
		}
		runner, stop := projtest.Start(t, log, r.Views, views(), projections.RunnerOptions{})
		defer stop()
		tail, err := log.Tail(t.Context())
		check(t, err)
		check(t, runner.WaitFor(t.Context(), tail))
		check(t, runner.Rebuild(t.Context(), records.Name))
		if diff := cmp.Diff(before, r.groups(t, statistics.Filter{Currency: "CNY"}, ByItem, 3)); diff != "" {
			t.Errorf("after a rebuild:\n%s", diff)
		}
	})
}

func (r *rig) equalsWallet(t *testing.T, f statistics.Filter, figure int64) {
	net := figure
	span, err := spanOf(f)
	check(t, err)
	entries, want, got := wallet.EntryFilter{Merchant: f.Merchant}, map[string]bool{}, map[string]bool{}
	entries.During(span)
	_, err = wallet.EachEntry(t.Context(), r.Views, entries, func(e wallet.Entry) error {
		if net -= e.Net(); e.Net() != 0 {
			want[e.Payout] = true
		}
		return nil
	})
	check(t, err)
	selected, err := r.Select(t.Context(), f, true, nil)
	check(t, err)
	positions, listed := selected.Positions(), map[int64]bool{}
	for _, position := range positions {
		listed[position] = true
	}
	var listedNet int64
	for _, d := range selected.Sum(listed) {
		listedNet += d.BookedNet()
	}
	if listedNet != figure {
		t.Errorf("%+v: the list adds up to %d, and its figure is %d", f, listedNet, figure)
	}
	_, err = records.Each(t.Context(), r.Views, records.Filter{Only: &records.Selection{Positions: positions}}, func(p records.Record) error { got[p.Payout] = true; return nil })
	check(t, err)
	if diff := cmp.Diff(want, got); diff != "" || net != 0 {
		t.Errorf("%+v differs from the wallet by %d, and by the payouts\n%s", f, net, diff)
	}
}

func TestItemsOfMerchantsAndErasures(t *testing.T) {
	onBothEngines(t, func(t *testing.T, r *rig) {
		ctx := t.Context()
		r.put(t, "", order("1", "shared", 100, time.Time{}), order("2", `"茶" <b>`, 100, time.Time{}))
		own := order("1", "own", 200, time.Unix(1e9, 0))
		own.Facts.Customer = "cu-other"
		r.put(t, "b", own, order("3", "only b's", 100, time.Time{}))
		expect := func(merchant string, want ...string) {
			t.Helper()
			for _, times := range []int{1, 10} { // few and many are looked up differently
				var rows []records.Record
				for _, no := range slices.Repeat([]string{"3", "1", "2", "15", "9"}, times) {
					rows = append(rows, records.Record{Merchant: merchant, OrderNo: no, Customer: "cu-" + no})
				}
				if got, err := r.Items(ctx, rows); err != nil || !slices.Equal(got, slices.Repeat(append(want, "", ""), times)) {
					t.Errorf("at %s: %q, want %q: %v", merchant, got, want, err)
				}
			}
		}
		expect("a", "", "shared", `"茶" <b>`)
		check(t, r.Vault.At("a").Erase(ctx, time.Unix(1, 0), "cu-2"))
		expect("a", "", "shared", "")
		expect("b", "only b's", "own", `"茶" <b>`)
		check(t, r.store.EraseItems(ctx, []orders.Found{{OrderFacts: own.Facts, Merchant: "b"}}))
		expect("b", "only b's", "", `"茶" <b>`)
		expect("a", "", "shared", "")
		if o, err := r.store.Order(ctx, "b", "1"); err != nil || o.Total.Minor != 200 {
			t.Errorf("the order without its item: %+v, %v", o, err)
		}
	})
}

func TestSalesOnlyWhereOrdersAreKnown(t *testing.T) {
	onBothEngines(t, func(t *testing.T, r *rig) {
		_, merchants := r.play(t, 2, 300)
		one := merchants[0].ID
		zone, err := time.LoadLocation(merchants[0].Profile.Zone)
		check(t, err)
		first := func(m time.Month) time.Time { return time.Date(2025, m, 1, 0, 0, 0, 0, zone).UTC() }
		expect := func(f statistics.Filter, want map[string]int64) {
			t.Helper()
			groups, err := r.AddSales(t.Context(), f, statistics.ByMonth, r.groups(t, f, statistics.ByMonth, 0))
			check(t, err)
			got := map[string]int64{}
			for _, g := range groups {
				if g.Sales != nil {
					got[g.Name+" "+g.Currency] = g.Sales.Amount
				}
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("%+v:\n%s", f, diff)
			}
		}
		cancelled, fetched, dollars := order("c", "", 8, first(2)), order("f", "", 16, first(3)), order("d", "", 32, first(2))
		cancelled.Facts.State, fetched.Facts.FetchedAt = "binned", first(3)
		dollars.Facts.Total.Currency, dollars.Facts.Refunded.Currency = "USD", "USD"
		r.put(t, one, order("1", "", 1, first(2).Add(-time.Second)), order("2", "", 2, first(2)), order("3", "", 4, first(3).Add(time.Hour)), cancelled, fetched, dollars)
		expect(statistics.Filter{Merchant: one}, map[string]int64{"2025-01 CNY": 1, "2025-02 CNY": 2, "2025-02 USD": 32})
		expect(statistics.Filter{Merchant: one, From: "2025-01-31", To: "2025-01-31"}, map[string]int64{"2025-01 CNY": 1})
		expect(statistics.Filter{Currency: "CNY"}, map[string]int64{}) // the other merchant paid, and has no orders
		r.put(t, "", order("s", "", 64, first(2).AddDate(0, 0, 9)))
		expect(statistics.Filter{Currency: "CNY"}, map[string]int64{"2025-01 CNY": 1, "2025-02 CNY": 66})
		expect(statistics.Filter{Merchant: one, Currency: "CNY"}, map[string]int64{"2025-01 CNY": 1}) // the shared order may be anybody's
	})
}
