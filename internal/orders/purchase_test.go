package orders

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// numbered is a store, seen by the merchant "a".
type numbered struct {
	*testing.T
	*File
}

func onBothEngines(t *testing.T, test func(numbered)) {
	t.Run("sqlite", func(t *testing.T) { test(fileAt(t, filepath.Join(t.TempDir(), "orders.db"))) })
	t.Run("postgres", func(t *testing.T) { test(numbered{t, openShared(t, projtest.PostgresURL(t), "")}) })
}

func fileAt(t *testing.T, path string) numbered {
	f, err := OpenFile(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { f.Close() })
	return numbered{t, f}
}

func listing(no, customer string, other ...string) Patch {
	p := Patch{Facts: facts(no, 50_00), OtherNumbers: &other}
	p.Facts.Customer = customer
	return p
}

func (n numbered) must(_ any, err error) {
	n.Helper()
	if err != nil {
		n.Fatal(err)
	}
}

func (n numbered) store(patches ...Patch) { n.must(n.Merge(n.Context(), "a", patches...)) }

func (n numbered) upload(patches ...Patch) {
	n.must(n.MergeFrom(n.Context(), "a", Origin{Staff: "owner/boss", Upload: "u"}, patches...))
}

// finds compares each purchase of a number: its main number, the stored parts and the listed ones.
func (n numbered) finds(number string, want ...string) {
	n.Helper()
	all, _, err := n.Purchases(n.Context(), "a", number)
	n.must(nil, err)
	var got []string
	for _, p := range all {
		got = append(got, fmt.Sprint(p.ID, p.Stored, p.Listed))
	}
	if strings.Join(got, ", ") != strings.Join(want, ", ") {
		n.Errorf("%s finds %q, want %q", number, got, want)
	}
}

func (n numbered) search(q Query) []Found {
	q.Merchant, q.Limit = "a", 10
	found, err := n.Search(n.Context(), q)
	n.must(nil, err)
	return found
}

func TestEachNumberFindsItsOrder(t *testing.T) {
	onBothEngines(t, func(n numbered) {
		a, b := listing("A", "c1", "A", "A1"), listing("B", "c1")
		a.TrackingNumbers, b.TrackingNumbers = &[]string{"SF1"}, &[]string{"SF1", "SF2"}
		n.store(a, b)
		n.must(n.Merge(n.Context(), "other", listing("C", "c2", "A1", "C1")))
		n.must(n.Merge(n.Context(), "", listing("Shared", "c3", "S1")))
		n.finds("A1", "A[] [A1]")
		n.finds("sf2", "B[] []")
		n.finds("SF1", "A[] [A1]", "B[] []")
		n.finds("C1")
		n.finds("S1", "Shared[] [S1]")
		if found := n.search(Query{AnyCase: "sHARED"}); len(found) != 1 {
			n.Errorf("another case finds %v", found)
		}

		n.store(Patch{Facts: a.Facts})
		n.finds("A1", "A[] [A1]")
		n.store(listing("A", "c1", "A2"))
		n.finds("A1")
		n.finds("SF1", "A[] [A2]", "B[] []")
	})
}

// countingTable counts the queries of the index of numbers.
type countingTable struct {
	kept
	queries int
}

func (c *countingTable) listing(ctx context.Context, merchant, key string) ([]string, error) {
	c.queries++
	return c.kept.listing(ctx, merchant, key)
}

// Every payout looks up its purchase, and with PostgreSQL each query is a round trip.
func TestPlainOrderNeedsOneQueryOfNumbers(t *testing.T) {
	onBothEngines(t, func(n numbered) {
		n.store(listing("A", "c1"))
		counter := &countingTable{kept: n.kept}
		n.kept = counter
		all, exact, err := n.Purchases(n.Context(), "a", "A")
		if err != nil || !exact || len(all) != 1 || counter.queries != 1 {
			n.Errorf("%d queries give %v, %t, %v", counter.queries, all, exact, err)
		}
	})
}

func TestStoredOrderBecomesAPart(t *testing.T) {
	onBothEngines(t, func(n numbered) {
		part := listing("B", "c1", "B1")
		part.Facts.Refunded = domain.Money{Minor: 7_00, Currency: part.Facts.Total.Currency}
		n.store(part, listing("X", "c2"), listing("A", "c1", "B", "X"))
		n.finds("B", "A[B] [B1]")
		n.finds("B1", "A[B] [B1]")
		n.finds("X", "X[] []", "A[B] [B1]")
		if all, _, _ := n.Purchases(n.Context(), "a", "A"); all[0].Refunded.Minor != 7_00 {
			n.Errorf("the part's refund counts as %v", all[0].Refunded)
		}
		n.store(listing("A", "c1"))
		n.finds("B", "B[] [B1]")

		n.store(listing("P", "c1", "Q"), listing("Q", "c1", "P"))
		n.finds("P", "P[Q] []")
		n.finds("Q", "Q[P] []")
	})
}

func TestStaffCannotWidenWithNumbers(t *testing.T) {
	onBothEngines(t, func(n numbered) {
		n.store(listing("A", "c1", "A1"), listing("B", "c1"))
		n.upload(listing("A", "c1", "A2"), listing("A1", "c9"), listing("Big", "c1", "B"))
		n.finds("A1", "A[A1] [A2]")
		n.finds("B", "B[Big] []")
		n.store(Patch{Facts: listing("A", "c1").Facts})
		n.finds("A2", "A[A1] [A2]")
	})
}

func TestNumbersAreErased(t *testing.T) {
	erase := func(n numbered) {
		a := listing("A", "c1", "PART-1")
		a.TrackingNumbers = &[]string{"PARCEL-1"}
		n.store(a)
		n.must(nil, n.EraseItems(n.Context(), n.search(Query{Number: "A"})))
		n.finds("A", "A[] []")
		for _, key := range []string{"PART-1", "PARCEL-1"} {
			if listed, err := n.kept.listing(n.Context(), "a", key); err != nil || len(listed) > 0 {
				n.Errorf("the index has %s: %v", key, err)
			}
		}
	}
	onBothEngines(t, erase)
	path := filepath.Join(t.TempDir(), "orders.db")
	erase(fileAt(t, path))
	for _, name := range []string{path, path + "-wal"} {
		if data, _ := os.ReadFile(name); bytes.Contains(data, []byte("PAR")) {
			t.Errorf("%s still has a number", name)
		}
	}
}

func TestNumbersSurviveReopeningAndMoving(t *testing.T) {
	path := filepath.Join(t.TempDir(), "orders.db")
	n := fileAt(t, path)
	n.store(listing("Old", "c1"))
	n.must(n.kept.(*sqliteTable).db.Exec(`DROP TABLE order_numbers`)) // as 0.5.0 left it
	n.must(nil, n.Close())
	for range 2 {
		n = fileAt(t, path)
		n.finds("Old", "Old[] []")
		n.store(listing("A", "c1", "A1"))
		n.must(nil, n.Close())
	}
	n = fileAt(t, path)
	n.finds("A1", "A[] [A1]")
	n.must(nil, n.Close())
	numbered{t, openShared(t, projtest.PostgresURL(t), path)}.finds("A1", "A[] [A1]")
}

func TestSharedTableOfAnEarlierRelease(t *testing.T) {
	address := projtest.PostgresURL(t)
	old := openShared(t, address, "").kept.(*shared)
	const text = `{"id":"Old","customer":"c1","total":{"amount":"5.00","currency":"CNY"}}`
	err := old.db.Repeat(t.Context(), func(ctx context.Context, l pgsql.Look) error {
		if _, err := l.Exec(ctx, `DROP TABLE ~order_numbers`); err != nil {
			return err
		}
		_, err := l.Exec(ctx, `INSERT INTO ~orders VALUES ('Old', 'a', $1, $2)`, text, checksum("Old", "a", text))
		return err
	})
	n := numbered{t, openShared(t, address, "")}
	n.must(nil, err)
	n.store(listing("A", "c1", "Old"))
	n.finds("Old", "A[Old] []")
}

func TestUndatedOrderKeepsWhenItWasFirstSeen(t *testing.T) {
	first := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	onBothEngines(t, func(n numbered) {
		undated, dated := listing("U", "c1"), listing("D", "c1")
		undated.Facts.PlacedAt, dated.Facts.PlacedAt = time.Time{}, first
		seen := func(no string, want time.Time) {
			n.Helper()
			if got := n.search(Query{Number: no})[0].FirstSeen; !got.Equal(want) {
				n.Errorf("%s was first seen at %v, want %v", no, got, want)
			}
		}
		for day := range 2 {
			n.must(n.MergeFrom(n.Context(), "a", Origin{Now: first.AddDate(0, 0, day)}, undated, dated))
		}
		seen("U", first)
		seen("D", time.Time{})

		all := n.search(Query{})
		forget := func(r *record) bool {
			r.FirstSeen = time.Time{} // as an earlier release stores it
			return true
		}
		n.must(nil, n.kept.rewrite(n.Context(), all, forget))
		for day := range 2 {
			n.must(nil, n.NoteSeen(n.Context(), all, first.AddDate(0, 0, 5+day)))
		}
		seen("U", first.AddDate(0, 0, 5))
		seen("D", time.Time{})
	})
}
