package orders

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

func TestScansShareAConnectionAndSeeNewOrders(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "orders.db")
	f := openFile(t, path)
	spare := &f.kept.(*sqliteTable).scanner
	connections := map[string]bool{}
	for _, no := range []string{"1", "2", "3"} {
		if _, err := f.Put(t.Context(), "shop", facts(no, 100)); err != nil {
			t.Fatal(err)
		}
		sales, err := f.SalesOf(t.Context(), "shop", []string{no})
		if err != nil || sales[0].Orders != 1 || spare.conn == nil {
			t.Fatalf("order %s: %+v, %v, connection %p", no, sales, err, spare.conn)
		}
		connections[fmt.Sprintf("%p", spare.conn)] = true
	}
	if len(connections) != 1 {
		t.Errorf("three scans used %d connections", len(connections))
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(path + "-wal"); err == nil { // SQLite removes it with the last connection
		t.Error("a connection is still open")
	}
}

func TestQueriesBeyondTheCompiledOnesRun(t *testing.T) {
	t.Parallel()
	f := openFile(t, filepath.Join(t.TempDir(), "orders.db"))
	defer f.Close()
	searches := &f.kept.(*sqliteTable).searches
	for round := range 2 {
		for i := range maxCompiled + 3 {
			rows, err := searches.QueryContext(t.Context(), fmt.Sprintf("SELECT ? + %d", i), round)
			if err != nil {
				t.Fatal(err)
			}
			var sum int
			if !rows.Next() || rows.Scan(&sum) != nil || rows.Close() != nil || sum != round+i {
				t.Fatalf("%d + %d = %d", round, i, sum)
			}
		}
	}
	if len(searches.all) != maxCompiled {
		t.Errorf("%d statements are kept, want %d", len(searches.all), maxCompiled)
	}
}
