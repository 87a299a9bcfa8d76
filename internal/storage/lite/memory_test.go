package lite_test

import (
	"database/sql"
	"testing"

	"github.com/amends-ledger/amends/internal/storage/lite"
)

func openMemory(t *testing.T) *sql.DB {
	t.Helper()
	db, err := lite.OpenDB(lite.Memory, lite.Create)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	if _, err := db.Exec(`CREATE TABLE t (n INTEGER); INSERT INTO t VALUES (7)`); err != nil {
		t.Fatal(err)
	}
	return db
}

func TestMemoryOutlastsItsConnection(t *testing.T) {
	t.Parallel()
	db := openMemory(t)
	openMemory(t)         // another database, or its table could not be created
	db.SetMaxIdleConns(0) // discards the connection, as a cancelled query does
	var n int
	if err := db.QueryRow(`SELECT n FROM t`).Scan(&n); err != nil || n != 7 {
		t.Errorf("read %d, %v, want 7", n, err)
	}
}
