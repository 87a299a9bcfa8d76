package sandbox

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func TestMoveResumesBehindTheLastBatch(t *testing.T) {
	ctx, db, file := t.Context(), roundrobin.Database(t), filepath.Join(t.TempDir(), "book.db")
	bank, err := Open(file)
	if err != nil {
		t.Fatal(err)
	}
	_, err = bank.write.Exec(`WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1500)
		INSERT INTO payments SELECT 2 * i, 'P' || i, 'm1', i, 'CNY', '', '', 'paid', '', '' FROM n`)
	if err := errors.Join(err, bank.Close()); err != nil {
		t.Fatal(err)
	}
	shared, err := OpenShared(ctx, db, "")
	if err != nil {
		t.Fatal(err)
	}
	alter := func(change string) {
		t.Helper()
		err := db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
			_, err := l.Exec(ctx, `ALTER TABLE ~demo_rail `+change)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	moved := func() (n int) {
		t.Helper()
		for e, err := range shared.Entries(ctx) {
			n++
			if err != nil || e.Reference != fmt.Sprint("P", n) {
				t.Fatalf("entry %d is %s, %v", n, e.Reference, err)
			}
		}
		return n
	}

	alter(`ADD CONSTRAINT interruption CHECK (amount <> 1200)`)
	_, err = OpenShared(ctx, db, file)
	if n := moved(); err == nil || n != 1000 || !errors.Is(db.Has(ctx, sharedPart), pgsql.ErrMissing) {
		t.Fatalf("an interrupted move leaves %d entries, %v", n, err)
	}
	alter(`DROP CONSTRAINT interruption`)
	_, err = OpenShared(ctx, db, file)
	if n := moved(); err != nil || n != 1500 || db.Has(ctx, sharedPart) != nil {
		t.Errorf("the resumed move leaves %d entries, %v", n, err)
	}
}
