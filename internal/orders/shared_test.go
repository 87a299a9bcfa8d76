package orders

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func TestMain(m *testing.M) {
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

func openShared(t testing.TB, address, from string) *File {
	t.Helper()
	db, err := pgsql.OpenShared(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	f, err := OpenShared(t.Context(), db, from)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// What one node is given counts on the others at once, also where they are given the same
// number at the same moment.
func TestNodesShareOrders(t *testing.T) {
	address := projtest.PostgresURL(t)
	nodes := []*File{openShared(t, address, ""), openShared(t, address, "")}
	if _, err := nodes[0].Put(t.Context(), "a", facts("1", 100)); err != nil {
		t.Fatal(err)
	}
	if got := totals(t, nodes[1], "1", "a", "b"); !cmp.Equal(got, []int64{100, 0}) {
		t.Errorf("the other node has %v", got)
	}
	const each = 50
	var mu sync.Mutex
	var sum Updated
	var work sync.WaitGroup
	for _, f := range nodes {
		for from := range 2 {
			work.Go(func() {
				var all []domain.OrderFacts
				for i := range each {
					all = append(all, facts(fmt.Sprint("n", (i*7+from*13)%each), 100))
				}
				done, err := f.Update(t.Context(), "a", all...)
				if err != nil {
					t.Error(err)
				}
				mu.Lock()
				defer mu.Unlock()
				sum.Added, sum.Replaced = sum.Added+done.Added, sum.Replaced+done.Replaced
			})
		}
	}
	work.Wait()
	if want := (Updated{Added: each, Replaced: 3 * each}); sum != want {
		t.Errorf("%+v, want %+v", sum, want)
	}
}

// Orders of a file go on in a database, and no other file's come to them.
func TestTakeOver(t *testing.T) {
	path, other := filepath.Join(t.TempDir(), "orders.db"), filepath.Join(t.TempDir(), "orders.db")
	for at, most := range map[string]int{path: takenAtOnce + 5, other: 3} {
		f := openFile(t, at)
		all := make([]domain.OrderFacts, most)
		for i := range all {
			all[i] = facts(fmt.Sprint(i), int64(i)+1)
		}
		if _, err := f.Put(t.Context(), "a", all...); err != nil {
			t.Fatal(err)
		}
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
	}
	address := projtest.PostgresURL(t)
	for range 2 {
		f := openShared(t, address, path)
		for _, i := range []int64{0, 1, takenAtOnce + 4} {
			if got := totals(t, f, fmt.Sprint(i), "a", "b"); !cmp.Equal(got, []int64{i + 1, 0}) {
				t.Errorf("order %d: %v", i, got)
			}
		}
	}
	db, err := pgsql.OpenShared(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if _, err := OpenShared(t.Context(), db, other); !errors.Is(err, pgsql.ErrOther) {
		t.Errorf("another file: %v", err)
	}
}
