package orders

import (
	"database/sql"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

// A table of the first release, which had no checksums, opens and is read.
func TestFirstReleaseOpens(t *testing.T) {
	path := filepath.Join(t.TempDir(), "orders.db")
	old, err := sql.Open("sqlite", "file:"+path)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range []string{
		`CREATE TABLE orders (order_no TEXT PRIMARY KEY, merchant TEXT NOT NULL, facts TEXT NOT NULL) WITHOUT ROWID, STRICT`,
		`INSERT INTO orders VALUES ('o1', 'm', '{"id":"o1","total":{"amount":"3.00","currency":"CNY"}}')`,
	} {
		if _, err := old.Exec(s); err != nil {
			t.Fatal(err)
		}
	}
	if err := old.Close(); err != nil {
		t.Fatal(err)
	}
	if n, err := Inspect(t.Context(), path); n != 1 || err != nil {
		t.Errorf("before it was opened: %d orders, %v", n, err)
	}
	for range 2 {
		f, err := OpenFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if o, err := f.Order(t.Context(), "m", "o1"); err != nil || o == nil || o.Total.Minor != 300 {
			t.Errorf("%+v, %v", o, err)
		}
		if _, err := f.Put(t.Context(), "m", domain.OrderFacts{ID: "o2", Total: domain.Money{Minor: 500, Currency: "CNY"}}); err != nil {
			t.Fatal(err)
		}
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
	}
	if n, err := Inspect(t.Context(), path); n != 2 || err != nil {
		t.Errorf("%d orders, %v", n, err)
	}
}

// A row that is another than was stored is neither used nor called sound.
func TestDamagedOrder(t *testing.T) {
	path := filepath.Join(t.TempDir(), "orders.db")
	f, err := OpenFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.Put(t.Context(), "m", domain.OrderFacts{ID: "o1", Total: domain.Money{Minor: 300, Currency: "CNY"}}); err != nil {
		t.Fatal(err)
	}
	if _, err := f.kept.(*sqliteTable).db.Exec(`UPDATE orders SET total = 900`); err != nil {
		t.Fatal(err)
	}
	if o, err := f.Order(t.Context(), "m", "o1"); err == nil || !strings.Contains(err.Error(), "checksum mismatch") {
		t.Errorf("%+v, %v", o, err)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := Inspect(t.Context(), path); err == nil || !strings.Contains(err.Error(), "order o1: checksum mismatch") {
		t.Errorf("Inspect: %v", err)
	}
}
