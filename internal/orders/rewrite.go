package orders

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func (f *sqliteTable) rewrite(_ context.Context, of []Found, change func(*record) bool) error {
	return f.writer.inTransaction(func() error {
		for i := range of {
			if err := f.writer.rewrite(&of[i], change); err != nil {
				return err
			}
		}
		return nil
	})
}

func (w *writer) inTransaction(do func() error) (err error) {
	w.turn <- struct{}{}
	defer func() { <-w.turn }()
	if w.conn == nil {
		return errClosed
	}
	if err := w.conn.Exec("BEGIN IMMEDIATE"); err != nil {
		return err
	}
	defer func() {
		if err != nil {
			_ = w.conn.Exec("ROLLBACK") // after some errors, SQLite has rolled back already
		}
	}()
	if err := do(); err != nil {
		return err
	}
	return w.conn.Exec("COMMIT")
}

func (w *writer) rewrite(o *Found, change func(*record) bool) error {
	_, known, err := w.known(o.ID)
	i := indexOf(known, o.Merchant)
	if err != nil || i < 0 {
		return err
	}
	indexed := indexEntries(known)
	changed := change(known[i].facts)
	if !changed {
		return nil
	}
	r, err := newRow(o.Merchant, known[i].facts)
	if err != nil {
		return err
	}
	if _, err := w.remove.Exec(o.ID, o.Merchant); err != nil {
		return err
	}
	if _, err := w.store.Exec(r.fields()...); err != nil {
		return err
	}
	return w.reindex(o.ID, indexed, indexEntries(known))
}

func (f *sqliteTable) dropOldCopies(ctx context.Context) error {
	w := f.writer
	w.turn <- struct{}{}
	defer func() { <-w.turn }()
	if w.conn == nil {
		return errClosed
	}
	truncate, err := w.conn.Prepare(`PRAGMA wal_checkpoint(TRUNCATE)`)
	if err != nil {
		return err
	}
	defer truncate.Close()
	busy := false
	err = eachStep(ctx, truncate, func() { busy = truncate.Int(0) != 0 })
	if busy {
		return errors.New("a reader blocks the truncation of the write-ahead log; repeat the erasure")
	}
	return err
}

func (s *shared) rewrite(ctx context.Context, of []Found, change func(*record) bool) error {
	numbers := make([]string, len(of))
	for i, o := range of {
		numbers[i] = o.ID
	}
	return s.changeLocked(ctx, numbers, func(c *changes, known map[string][]entry) error {
		for _, o := range of {
			i := indexOf(known[o.ID], o.Merchant)
			if i < 0 {
				continue
			}
			c.remember(o.ID)
			changed := change(known[o.ID][i].facts)
			if !changed {
				continue
			}
			text, err := json.Marshal(known[o.ID][i].facts)
			if err != nil {
				return err
			}
			c.now[key{o.ID, o.Merchant}] = string(text)
		}
		return nil
	})
}

// changeLocked locks some order numbers, and stores what change makes of their entries. It may call change again.
func (s *shared) changeLocked(ctx context.Context, numbers []string, change func(*changes, map[string][]entry) error) error {
	names := make([]string, len(numbers))
	for i, no := range numbers {
		names[i] = lockOf(no)
	}
	return s.db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		if err := l.Lock(ctx, names...); err != nil {
			return err
		}
		known, err := knownOf(ctx, l, numbers)
		if err != nil {
			return err
		}
		c := newChanges(nil, known)
		if err := change(c, known); err != nil {
			return err
		}
		return c.store(ctx, l)
	})
}

// dropOldCopies leaves dead rows to the database's own vacuum.
func (s *shared) dropOldCopies(context.Context) error { return nil }
