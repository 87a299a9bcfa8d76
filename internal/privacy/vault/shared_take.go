package vault

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// takenAtOnce is how many rows are taken over in one transaction: half a second's worth.
const takenAtOnce = 10_000

// take takes over all rows of a file, also of those who were erased, in their order: which
// pseudonym of a person is given out again depends on it.
func (s *shared) take(ctx context.Context, path string) error {
	from, err := newFile(s.key, nil)
	if err == nil {
		err = from.openFile(path) // one of an earlier release is brought up to date
	}
	if err != nil {
		return fmt.Errorf("migrate %s: %w", path, err)
	}
	defer func() { from.read.Close(); from.write.Close() }()
	first, err := from.first()
	if errors.Is(err, sql.ErrNoRows) {
		return s.db.Begin(ctx, sharedPart)
	}
	if err == nil {
		err = s.db.Take(ctx, sharedPart, first, func(ctx context.Context, l pgsql.Look, after int64) (int64, bool, error) {
			return s.takeSome(ctx, l, from, after)
		})
	}
	if err == nil {
		err = s.takeTombstones(ctx, from)
	}
	if err != nil {
		return fmt.Errorf("migrate %s: %w", path, err)
	}
	return nil
}

// first is the pseudonym that was issued first, which tells the file from any other for ever.
func (v *file) first() (pseudonym string, err error) {
	err = v.write.QueryRow(`SELECT pseudonym FROM persons ORDER BY id LIMIT 1`).Scan(&pseudonym)
	return pseudonym, err
}

func (s *shared) takeSome(ctx context.Context, l pgsql.Look, from *file, after int64) (last int64, all bool, err error) {
	some, err := s.readSome(ctx, from, after)
	if err != nil {
		return 0, false, err
	}
	n := len(some.ids)
	if n == 0 {
		_, err := l.Exec(ctx, `SELECT setval(pg_get_serial_sequence('~persons', 'id'), $1)`, after)
		return after, true, err
	}
	stored := int64(0)
	for _, nr := range []string{"0", "i"} { // the first row of a person, then all others
		if stored == int64(n) {
			break
		}
		more, err := l.Exec(ctx, `INSERT INTO ~persons (id, pseudonym, kind, lookup, customer, sealed, nr)
			SELECT i, p, k, nullif(l, ''), nullif(c, ''), s, `+nr+`
			FROM unnest($1::bigint[], $2::text[], $3::text[], $4::text[], $5::text[], $6::bytea[]) AS r (i, p, k, l, c, s)
			ON CONFLICT DO NOTHING`, some.ids, some.pseudonyms, some.kinds, some.lookups, some.customers, some.sealed)
		if err != nil {
			return 0, false, err
		}
		stored += more
	}
	if stored != int64(n) {
		return 0, false, fmt.Errorf("of %d rows after row %d, %d already exist", n, after, int64(n)-stored)
	}
	return some.ids[n-1], false, nil
}

func (s *shared) readSome(ctx context.Context, from *file, after int64) (some sharedRows, err error) {
	rows, err := from.read.QueryContext(ctx, `SELECT id, pseudonym, kind, coalesce(lookup, ''), coalesce(value, ''), coalesce(salt, ''), coalesce(form, value, '')
		FROM persons WHERE id > ? ORDER BY id LIMIT ?`, after, takenAtOnce)
	if err != nil {
		return some, err
	}
	defer rows.Close()
	for rows.Next() {
		var r sharedRow
		if err := rows.Scan(&r.id, &r.pseudonym, &r.kind, &r.lookup, &r.value, &r.salt, &r.form); err != nil {
			return some, err
		}
		some.add(s, r)
	}
	return some, rows.Err()
}

// InspectShared is Inspect of a vault that nodes share, also while they use it.
func InspectShared(ctx context.Context, db *pgsql.Shared, key []byte, visit func(Known) error) error {
	s, err := openShared(ctx, SharedOptions{DB: db, Key: key})
	var hidden map[string]bool
	if err == nil {
		hidden, err = s.hidden(ctx)
	}
	for after, more := int64(0), true; err == nil && more; {
		after, more, err = s.inspectSome(ctx, after, markHidden(hidden, visit))
	}
	if err != nil {
		return fmt.Errorf("inspect vault in the database: %w", err)
	}
	return nil
}

func (s *shared) inspectSome(ctx context.Context, after int64, visit func(Known) error) (last int64, more bool, err error) {
	type stored struct {
		id              int64
		pseudonym, kind string
		lookup          *string
		sealed          []byte
	}
	var some []stored
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		var r stored
		some = nil
		return l.Each(ctx, []any{&r.id, &r.pseudonym, &r.kind, &r.lookup, &r.sealed}, func() error { some = append(some, r); return nil },
			`SELECT id, pseudonym, kind, lookup, sealed FROM ~persons WHERE id > $1 ORDER BY id LIMIT $2`, after, takenAtOnce)
	})
	for _, r := range some {
		known := Known{Pseudonym: r.pseudonym, Erased: r.sealed == nil}
		if !known.Erased {
			e := entry{}
			var salt string
			if e.value, salt, e.form, err = s.open(r.pseudonym, r.sealed); err != nil {
				return 0, false, err
			}
			if e.kind = Kind(r.kind); r.lookup == nil || *r.lookup != lookupWith(s.key, e.whom) {
				return 0, false, fmt.Errorf("the value of %s is corrupt", r.pseudonym)
			}
			if err := e.fill(r.pseudonym, salt); err != nil {
				return 0, false, err
			}
			known.Commitment = e.subject.Commitment
		}
		if err := visit(known); err != nil {
			return 0, false, err
		}
		last = r.id
	}
	return last, len(some) > 0, err
}
