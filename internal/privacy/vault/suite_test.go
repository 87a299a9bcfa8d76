package vault

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func TestMain(m *testing.M) {
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

// place is where a vault can be.
type place struct {
	// open opens the vault of the test, or begins it. Opened again it has nothing in memory.
	open    func(t *testing.T) *Vault
	openKey func(key []byte) (*Vault, error)
	inspect func(t *testing.T, visit func(Known) error) error
	// stores tells whether a value or a salt is kept, in the clear or sealed.
	stores func(t *testing.T, text string) bool
}

// eachPlace runs a test of what every vault does, wherever it is.
func eachPlace(t *testing.T, test func(t *testing.T, p place)) {
	t.Run("file", func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "vault with spaces?#.db")
		test(t, place{
			open:    func(t *testing.T) *Vault { return open(t, path) },
			openKey: func(key []byte) (*Vault, error) { return Open(path, key, nil) },
			inspect: func(t *testing.T, visit func(Known) error) error { return Inspect(t.Context(), path, testKey, visit) },
			stores:  func(t *testing.T, text string) bool { return onDisk(t, path, []byte(text)) },
		})
	})
	t.Run("shared", func(t *testing.T) {
		db := database(t, projtest.PostgresURL(t))
		test(t, place{
			open: func(t *testing.T) *Vault { return openIn(t, SharedOptions{DB: db, New: true}) },
			openKey: func(key []byte) (*Vault, error) {
				return OpenShared(t.Context(), SharedOptions{DB: db, Key: key, New: true})
			},
			inspect: func(t *testing.T, visit func(Known) error) error {
				return InspectShared(t.Context(), db, testKey, visit)
			},
			stores: func(t *testing.T, text string) bool { return strings.Contains(unsealed(t, db), text) },
		})
	})
}

func database(t *testing.T, address string) *pgsql.Shared {
	t.Helper()
	db, err := pgsql.OpenShared(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	return db
}

func openIn(t *testing.T, o SharedOptions) *Vault {
	t.Helper()
	o.Key = testKey
	v, err := OpenShared(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { v.Close() })
	return v
}

// unsealed is all that the rows say of people.
func unsealed(t *testing.T, db *pgsql.Shared) string {
	t.Helper()
	s, err := openShared(t.Context(), SharedOptions{DB: db, Key: testKey})
	if err != nil {
		t.Fatal(err)
	}
	var all strings.Builder
	var name string
	var sealed []byte
	err = db.Read(t.Context(), func(ctx context.Context, l pgsql.Look) error {
		return l.Each(ctx, []any{&name, &sealed}, func() error {
			value, salt, form, err := s.open(name, sealed)
			fmt.Fprintln(&all, value, salt, form)
			return err
		}, `SELECT pseudonym, sealed FROM ~persons WHERE sealed IS NOT NULL`)
	})
	if err != nil {
		t.Fatal(err)
	}
	return all.String()
}

// count is how many people a vault knows.
func count(t *testing.T, v *Vault) (n int) {
	t.Helper()
	var err error
	switch at := v.rows.(type) {
	case *file:
		err = at.read.QueryRow(`SELECT count(*) FROM persons`).Scan(&n)
	case *shared:
		err = InspectShared(t.Context(), at.db, testKey, func(Known) error { n++; return nil })
	}
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// fileOf is the file behind a vault that has one.
func fileOf(v *Vault) *file { return v.rows.(*file) }
