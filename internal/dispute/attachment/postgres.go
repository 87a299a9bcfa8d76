package attachment

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

const postgresSchema = `CREATE TABLE IF NOT EXISTS ~attachments (
	merchant text COLLATE "C" NOT NULL,
	payout   text COLLATE "C" NOT NULL,
	sha256   text COLLATE "C" NOT NULL,
	side     text NOT NULL,
	bytes    bigint NOT NULL,
	name     bytea, -- encrypted; NULL when erased, as is the content
	content  bytea,
	PRIMARY KEY (merchant, payout, sha256)
)`

type postgres struct {
	db   *pgsql.Shared
	seal pgsql.Seal
}

// OpenShared returns the store in a cluster's database, where files are encrypted with a key derived
// from secret. The first write creates the table.
func OpenShared(db *pgsql.Shared, secret []byte) (*Store, error) {
	seal, err := pgsql.NewSeal(secret, "attachments")
	if err != nil {
		return nil, err
	}
	return &Store{postgres{db, seal}}, nil
}

func (p postgres) read(ctx context.Context, use func(context.Context, session) error) error {
	return p.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		if exists, err := l.Has(ctx, "attachments"); !exists {
			return err
		}
		return use(ctx, l)
	})
}

func (p postgres) write(ctx context.Context, lock string, change func(context.Context, session) error) error {
	if err := p.db.Make(ctx, postgresSchema); err != nil {
		return err
	}
	return p.db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		if err := l.Lock(ctx, "attachments of "+lock); err != nil {
			return err
		}
		return change(ctx, l)
	})
}

func (postgres) scrub(context.Context) error { return nil }

func (p postgres) encrypt(label string, value []byte) []byte { return p.seal.Close(label, value) }

func (p postgres) decrypt(label string, stored []byte) ([]byte, error) {
	return p.seal.Open(label, stored)
}

// Import copies the files of the SQLite database at path. It can be repeated after a crash, and
// does not bring back a file that s has erased.
func (s *Store) Import(ctx context.Context, path string) error {
	err := Open(path).db.read(ctx, func(ctx context.Context, from session) error {
		return eachRow(ctx, from, func(r *row) error {
			return s.db.write(ctx, r.merchant, func(ctx context.Context, tx session) error { return s.insert(ctx, tx, r) })
		})
	})
	if err != nil {
		return fmt.Errorf("migrate %s: %w", path, err)
	}
	return nil
}
