package pgsql_test

import (
	"context"
	"slices"
	"strconv"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func TestLookupGivesEachCallerItsOwnRows(t *testing.T) {
	t.Parallel()
	for name, address := range map[string]func(testing.TB) string{"direct": projtest.PostgresURL, "PgBouncer": projtest.PgBouncerURL} {
		t.Run(name, func(t *testing.T) {
			s := open(t, address(t))
			if err := s.Make(t.Context(), `CREATE TABLE IF NOT EXISTS ~notes (shop text, name text)`); err != nil {
				t.Fatal(err)
			}
			notes := pgsql.NewLookup(s, `SELECT shop || ' ' || name FROM ~notes WHERE shop = asked.merchant AND name = asked.key`,
				func(text *string) []any { return []any{text} })
			var callers sync.WaitGroup
			for n := range 20 {
				callers.Go(func() {
					shop := strconv.Itoa(n)
					if _, err := notes.Rows(t.Context(), shop, "no\x00text"); err == nil {
						t.Error("the server took a key that is no text")
					}
					if found, err := notes.Rows(t.Context(), shop, "a"); err != nil || found != nil {
						t.Errorf("before the write: %q, %v", found, err)
					}
					if err := s.Write(t.Context(), func(ctx context.Context, l pgsql.Look) error {
						_, err := l.Exec(ctx, `INSERT INTO ~notes VALUES ($1, 'a'), ($1, 'b'), ($1, 'c')`, shop)
						return err
					}); err != nil {
						t.Error(err)
					}
					unknown := make([]string, n%2*pgsql.MaxShared) // every other caller asks alone
					found, err := notes.Rows(t.Context(), shop, append(unknown, "a", "b")...)
					slices.Sort(found)
					if err != nil || !slices.Equal(found, []string{shop + " a", shop + " b"}) {
						t.Errorf("shop %s got %q, %v", shop, found, err)
					}
				})
			}
			callers.Wait()
		})
	}
}
