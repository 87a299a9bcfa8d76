package pgsql

import (
	"context"
	"errors"
)

// What a ledger had in files before it had several nodes is taken over once, part by part. For
// each part the schema says which file it came from and how far that is, in the same transaction
// as the rows: whoever goes on after a crash, on this node or another, goes on there.
const partsTable = `CREATE TABLE IF NOT EXISTS ~parts (
	name   text COLLATE "C" PRIMARY KEY,
	source text NOT NULL, -- says which file; '' is none: the part began here
	taken  bigint NOT NULL, -- how far the file was taken over
	whole  boolean NOT NULL
)`

var (
	// ErrMissing says that the schema does not have a part, or not all of it yet.
	ErrMissing = errors.New("the data is missing from the database or incomplete")
	// ErrOther says that it has the part, and not from this file.
	ErrOther = errors.New("the database already has a different copy")
)

// Has is ErrMissing unless the schema has all of a part.
func (s *Shared) Has(ctx context.Context, part string) error {
	var whole bool
	err := s.Read(ctx, func(ctx context.Context, l Look) error {
		_, err := l.One(ctx, []any{&whole}, `SELECT whole FROM ~parts WHERE name = $1`, part)
		return err
	})
	if err == nil && !whole {
		err = ErrMissing
	}
	return err
}

// Begin begins a part that is not there with nothing in it.
func (s *Shared) Begin(ctx context.Context, part string) error {
	err := s.Repeat(ctx, func(ctx context.Context, l Look) error {
		_, err := l.Exec(ctx, `INSERT INTO ~parts (name, source, taken, whole) VALUES ($1, '', 0, true) ON CONFLICT DO NOTHING`, part)
		return err
	})
	if err != nil {
		return err
	}
	return s.Has(ctx, part)
}

// Take takes a part over from the file that source stands for. step stores what comes behind
// after, and says how far it came and whether that was all. A part that was taken over from the
// same file stays as it is, and one from another is ErrOther.
func (s *Shared) Take(ctx context.Context, part, source string, step func(ctx context.Context, l Look, after int64) (upto int64, all bool, err error)) error {
	for whole := false; !whole; {
		err := s.Repeat(ctx, func(ctx context.Context, l Look) error {
			if _, err := l.Exec(ctx, `INSERT INTO ~parts (name, source, taken, whole) VALUES ($1, $2, 0, false) ON CONFLICT DO NOTHING`, part, source); err != nil {
				return err
			}
			var from string
			var after int64
			if _, err := l.One(ctx, []any{&from, &after, &whole}, `SELECT source, taken, whole FROM ~parts WHERE name = $1 FOR UPDATE`, part); err != nil {
				return err
			}
			if from != source {
				return ErrOther
			}
			if whole {
				return nil
			}
			upto, all, err := step(ctx, l, after)
			if err != nil {
				return err
			}
			whole = all
			_, err = l.Exec(ctx, `UPDATE ~parts SET taken = $2, whole = $3 WHERE name = $1`, part, upto, all)
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}
