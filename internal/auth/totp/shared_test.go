package totp

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// Second factors of a file go on in a database, with the codes that were used; and no other
// file's come to them.
func TestTakeOver(t *testing.T) {
	w := newWorld(t)
	code := Code(w.enrol(), w.clock.Now())
	w.told(w.guard.Verify(ctx, boss, code), nil)
	want, err := w.guard.List(ctx)
	if err != nil {
		t.Fatal(err)
	}
	s := openShared(t, projtest.PostgresURL(t))
	for range 2 {
		if err := s.Take(ctx, "a file", w.fs.Bytes("/home/totp.json")); err != nil {
			t.Fatal(err)
		}
	}
	w.store = func() Store { return s }
	w.open()
	got, err := w.guard.List(ctx)
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("%v (-file +database):\n%s", err, diff)
	}
	w.told(w.guard.Verify(ctx, boss, code), ErrUsed)
	if err := s.Take(ctx, "another", w.fs.Bytes("/home/totp.json")); !errors.Is(err, pgsql.ErrOther) {
		t.Errorf("another file: %v", err)
	}
}
