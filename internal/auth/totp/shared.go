package totp

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

const sharedTables = `CREATE TABLE IF NOT EXISTS ~factors (
	merchant text COLLATE "C",
	owner    text COLLATE "C",
	record   text NOT NULL, -- JSON, with sealed secrets
	PRIMARY KEY (merchant, owner)
)`

// SharedPart is what a database calls second factors.
const SharedPart = "factors"

// Shared is a Store in a database that several nodes share: a code that one of them took is used
// on all.
type Shared struct{ db *pgsql.Shared }

var _ Store = (*Shared)(nil)

// OpenShared opens the store, or begins it.
func OpenShared(ctx context.Context, db *pgsql.Shared) (*Shared, error) {
	if err := db.Make(ctx, sharedTables); err != nil {
		return nil, fmt.Errorf("open second factors in the database: %w", err)
	}
	return &Shared{db}, nil
}

// Take takes over what a file of second factors has, once: see pgsql.Shared.Take.
func (s *Shared) Take(ctx context.Context, source string, file []byte) error {
	c, err := decode(file)
	if err != nil {
		return err
	}
	err = s.db.Take(ctx, SharedPart, source, func(ctx context.Context, l pgsql.Look, _ int64) (int64, bool, error) {
		for _, e := range c.entries() {
			if err := store(ctx, l, e.Account, e.Record); err != nil {
				return 0, false, err
			}
		}
		return 0, true, nil
	})
	if err != nil {
		return fmt.Errorf("migrate second factors: %w", err)
	}
	return nil
}

// Change implements Store.
func (s *Shared) Change(ctx context.Context, a Account, change func(*Record) error) error {
	return s.db.Tx(ctx, func(ctx context.Context, l pgsql.Look) error {
		if err := l.Lock(ctx, string(binding(a))); err != nil { // there may be no row to lock
			return err
		}
		r, err := get(ctx, l, a)
		if err != nil {
			return err
		}
		if err := change(&r); err != nil {
			return err
		}
		return store(ctx, l, a, r)
	})
}

func store(ctx context.Context, l pgsql.Look, a Account, r Record) error {
	if r.empty() {
		_, err := l.Exec(ctx, `DELETE FROM ~factors WHERE merchant = $1 AND owner = $2`, a.Merchant, a.Owner)
		return err
	}
	text, err := json.Marshal(r)
	if err != nil {
		return err
	}
	_, err = l.Exec(ctx, `INSERT INTO ~factors (merchant, owner, record) VALUES ($1, $2, $3)
		ON CONFLICT (merchant, owner) DO UPDATE SET record = excluded.record`, a.Merchant, a.Owner, string(text))
	return err
}

func get(ctx context.Context, l pgsql.Look, a Account) (r Record, err error) {
	var text string
	there, err := l.One(ctx, []any{&text}, `SELECT record FROM ~factors WHERE merchant = $1 AND owner = $2`, a.Merchant, a.Owner)
	if err == nil && there {
		err = r.read(text)
	}
	return r, err
}

func (r *Record) read(text string) error {
	if err := json.Unmarshal([]byte(text), r); err != nil {
		return fmt.Errorf("read second factors: %w: %w", ErrDamaged, err)
	}
	return nil
}

// Get implements Store.
func (s *Shared) Get(ctx context.Context, a Account) (r Record, err error) {
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		r, err = get(ctx, l, a)
		return err
	})
	return r, err
}

// List implements Store.
func (s *Shared) List(ctx context.Context) (all []Entry, err error) {
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		all = nil
		var e Entry
		var text string
		return l.Each(ctx, []any{&e.Merchant, &e.Owner, &text}, func() error {
			e.Record = Record{}
			err := e.Record.read(text)
			all = append(all, e)
			return err
		}, `SELECT merchant, owner, record FROM ~factors ORDER BY merchant, owner`)
	})
	return all, err
}
