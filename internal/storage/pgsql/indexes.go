package pgsql

import (
	"context"
)

// MakeIndexes runs statements that create missing indexes, unless the index named last exists.
// Writes to their tables wait meanwhile; reads do not.
func (s *Shared) MakeIndexes(ctx context.Context, last, statements string) error {
	there := false
	if err := s.Read(ctx, func(ctx context.Context, l Look) (err error) {
		there, err = l.Has(ctx, last)
		return err
	}); err != nil || there {
		return err
	}
	return s.again(Scan(ctx), scanLimit, true, func(ctx context.Context) error {
		return s.once(ctx, func(ctx context.Context, l Look) error {
			if err := l.Lock(ctx, last); err != nil {
				return err
			}
			_, err := l.Exec(ctx, statements)
			return err
		})
	})
}

// Scan is Read for statements that add up a large part of a table. With the default memory their
// groups would spill to disk, and compiling them takes longer than it saves.
func (s *Shared) Scan(ctx context.Context, ask func(context.Context, Look) error) error {
	return s.again(Scan(ctx), scanLimit, true, func(ctx context.Context) error {
		return s.once(ctx, func(ctx context.Context, l Look) error {
			if _, err := l.Exec(ctx, "SET LOCAL work_mem = '64MB'; SET LOCAL jit = off"); err != nil {
				return err
			}
			return ask(ctx, l)
		})
	})
}
