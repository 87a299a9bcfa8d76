package orders

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
)

func TestMerge(t *testing.T) { files(t, testMerge) }

func testMerge(t *testing.T, f *File) {
	type facts = domain.OrderFacts
	cny := func(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: "CNY"} }
	at := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	rest := []string{"refunded", "state", "customer", "payee", "placed_at", "completed_at", "version", "changed_at"}
	all := append([]string{"total", "currency"}, rest...)
	want := facts{ID: "1", State: "paid", Customer: "li", Payee: "li's", Total: cny(100), Refunded: cny(10), PlacedAt: at, CompletedAt: at, Version: "2", ChangedAt: at}
	if _, err := f.Put(t.Context(), "", want); err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		name   string
		patch  Patch
		change func()
	}{
		{"only a total, under a merchant's name", Patch{Facts: facts{Total: cny(100)}, Keep: rest}, func() {}},
		{"a total from before a kept refund", Patch{Facts: facts{Total: cny(100)}, Keep: rest, TotalAfterRefunds: true}, func() {}},
		{"a total after an unknown refund", Patch{Facts: facts{Total: cny(85)}, Keep: rest, TotalAfterRefunds: true}, func() { want.State = domain.OrderUnreadable }},
		{"a total after a stated refund", Patch{Facts: facts{Total: cny(80), Refunded: cny(10)}, Keep: rest[1:], TotalAfterRefunds: true}, func() { want.Total, want.State = cny(90), "paid" }},
		{"an older version", Patch{Facts: facts{Total: cny(5), Version: "1"}}, func() {}},
		{"listed refunds", Patch{Facts: facts{Total: cny(0)}, Keep: all, Refunds: map[string]int64{"a": 10, "b": 5}}, func() { want.Refunded = cny(15) }},
		{"an overlapping list", Patch{Facts: facts{Total: cny(0)}, Keep: all, Refunds: map[string]int64{"b": 5, "c": 1}}, func() { want.Refunded = cny(16) }},
		{"a lower refund that is not newer", Patch{Facts: facts{Total: cny(90), Refunded: cny(0)}, Keep: rest[1:]}, func() {}},
		{
			"a lower refund",
			Patch{Facts: facts{Total: cny(90), Refunded: cny(0), Version: "3"}, Keep: []string{"state", "customer", "payee", "placed_at", "completed_at", "changed_at"}},
			func() { want.Refunded, want.Version = cny(0), "3" },
		},
		{"a list after the correction", Patch{Facts: facts{Total: cny(0)}, Keep: all, Refunds: map[string]int64{"d": 2}}, func() { want.Refunded = cny(2) }},
		{
			"another customer",
			Patch{Facts: facts{Total: cny(90), Customer: "wu"}, Keep: append([]string{"refunded", "state"}, rest[3:]...)},
			func() { want.Customer, want.Payee = "wu", "" },
		},
	} {
		step.patch.Facts.ID = "1"
		step.change()
		done, err := f.Merge(t.Context(), "a", step.patch)
		if err != nil || done.Added > 0 {
			t.Fatalf("%s: %+v, %v", step.name, done, err)
		}
		got, err := f.Order(t.Context(), "a", "1")
		if diff := cmp.Diff(&want, got); diff != "" || err != nil {
			t.Fatalf("%s: %v\n%s", step.name, err, diff)
		}
	}
	done, err := f.Merge(t.Context(), "a", Patch{Facts: facts{ID: "2"}, Keep: all}, Patch{Facts: facts{ID: "3", Total: cny(1), Refunded: cny(2)}})
	if diff := cmp.Diff(Merged{Updated: Updated{Added: 1}, Unknown: []string{"2"}, OverRefunded: []string{"3"}}, done); diff != "" || err != nil {
		t.Errorf("%v\n%s", err, diff)
	}
	_, err = f.Merge(t.Context(), "a", Patch{Facts: facts{ID: "1", Total: domain.Money{Minor: 90, Currency: "JPY"}}, Keep: rest})
	if _, ok := errors.AsType[*domain.Invalid](err); !ok {
		t.Errorf("a refund in CNY was kept for a total in JPY: %v", err)
	}
}

// A batch that fails stores nothing and leaves the writer usable, and an unchanged order is not
// written again.
func TestMergeWritesOnlyWhatItMust(t *testing.T) {
	path := filepath.Join(t.TempDir(), "orders.db")
	f := openFile(t, path)
	defer f.Close()
	order := func(id string, c domain.Currency) Patch {
		return Patch{Facts: domain.OrderFacts{ID: id, Total: domain.Money{Minor: 100, Currency: c}}, Keep: []string{"currency"}}
	}
	logged := func() int64 {
		info, err := os.Stat(path + "-wal")
		if err != nil {
			t.Fatal(err)
		}
		return info.Size()
	}
	if _, err := f.Merge(t.Context(), "m", order("1", "CNY")); err != nil {
		t.Fatal(err)
	}
	before := logged()
	if _, err := f.Merge(t.Context(), "m", order("2", "CNY"), order("1", "JPY")); err == nil {
		t.Error("an order changed its currency")
	}
	if got, err := f.Order(t.Context(), "m", "2"); got != nil || err != nil {
		t.Errorf("the failed batch left %+v, %v", got, err)
	}
	if done, err := f.Merge(t.Context(), "m", order("1", "CNY")); err != nil || done.Replaced != 1 || logged() != before {
		t.Errorf("the same order again: %+v, %v, and %d bytes written", done, err, logged()-before)
	}
}
