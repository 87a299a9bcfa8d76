package orders

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/amends-ledger/amends/internal/storage/lite"
)

const (
	// durable syncs each commit: who was told that orders are stored may throw the file away.
	durable = "synchronous(FULL)"
	// writerCache, of 16 MB, holds the pages that an import's batch changes, one of the customer
	// index for nearly every order. Pages that do not fit are written several times.
	writerCache = "cache_size(-16384)"
	// checkpointEvery lets the write-ahead log grow to 64 MB, so that an index page which every
	// batch changes is copied to the database once for several batches.
	checkpointEvery = "wal_autocheckpoint(16000)"
	// settleEvery is after how many orders the growing cache may have filled the allocator's block.
	settleEvery = 256
)

var errClosed = errors.New("the file is closed")

// writer is the one connection that changes a file.
type writer struct {
	turn                chan struct{} // held by the caller that uses conn
	conn                *lite.Conn    // nil once closed
	find, remove, store *lite.Stmt
	enlist, unlist      *lite.Stmt   // of order_numbers
	numbered            *atomic.Bool // see sqliteTable
}

func openWriter(path string, numbered *atomic.Bool) (*writer, error) {
	conn, err := lite.Open(lite.URI(path))
	if err != nil {
		return nil, err
	}
	w := &writer{turn: make(chan struct{}, 1), conn: conn, numbered: numbered}
	for _, pragma := range [...]string{lite.BusyTimeout, durable, overwrite, writerCache, checkpointEvery} {
		if err := conn.Exec("PRAGMA " + pragma); err != nil {
			return nil, errors.Join(err, w.close())
		}
	}
	for _, s := range [...]struct {
		to  **lite.Stmt
		sql string
	}{
		{&w.find, `SELECT * FROM orders WHERE order_no = ?`},
		{&w.remove, `DELETE FROM orders WHERE order_no = ? AND merchant = ?`},
		{&w.store, insertRow},
		{&w.enlist, `INSERT OR IGNORE INTO order_numbers VALUES (?, ?, ?)`},
		{&w.unlist, `DELETE FROM order_numbers WHERE number = ? AND merchant = ? AND order_no = ?`},
	} {
		if *s.to, err = conn.Prepare(s.sql); err != nil {
			return nil, errors.Join(err, w.close())
		}
	}
	return w, nil
}

func (w *writer) close() error {
	w.turn <- struct{}{}
	defer func() { <-w.turn }()
	if w.conn == nil {
		return nil
	}
	for _, s := range [...]*lite.Stmt{w.find, w.remove, w.store, w.enlist, w.unlist} {
		if s != nil {
			s.Close()
		}
	}
	conn := w.conn
	w.conn = nil
	return conn.Close()
}

// update applies patches in one transaction.
func (w *writer) update(ctx context.Context, merchant string, from Origin, patches []Patch) (done Merged, err error) {
	select {
	case w.turn <- struct{}{}:
		defer func() { <-w.turn }()
	case <-ctx.Done():
		return Merged{}, fmt.Errorf("put orders: %w", ctx.Err())
	}
	if w.conn == nil {
		return Merged{}, fmt.Errorf("put orders: %w", errClosed)
	}
	if err := w.conn.Exec("BEGIN IMMEDIATE"); err != nil {
		return Merged{}, fmt.Errorf("put orders: %w", err)
	}
	committed := false
	defer func() {
		if !committed {
			_ = w.conn.Exec("ROLLBACK") // after some errors, SQLite has rolled back already
		}
	}()
	b := newBatch(merchant, from)
	for i := range patches {
		if i%settleEvery == settleEvery-1 {
			w.conn.Settle()
		}
		if err = ctx.Err(); err == nil {
			err = w.put(b, &patches[i])
		}
		if err != nil {
			return Merged{}, fmt.Errorf("put order %s: %w", patches[i].Facts.ID, err)
		}
	}
	if from.DryRun {
		return b.done, nil
	}
	if change, due := b.toRecord(); due {
		if err := from.Record(change); err != nil {
			return Merged{}, err
		}
	}
	if err := w.conn.Exec("COMMIT"); err != nil {
		return Merged{}, fmt.Errorf("put orders: %w", err)
	}
	committed = true
	return b.done, nil
}

func (w *writer) put(b *batch, p *Patch) error {
	no := p.Facts.ID
	rows, known, err := w.known(no)
	if err != nil {
		return err
	}
	out, err := b.apply(known, p)
	i, next := out.at, out.next
	if err != nil || next.facts == nil {
		return err
	}
	if indexed := indexEntries(known); len(indexed) > 0 || !next.facts.Numbers.none() || next.facts.Taken {
		if err := w.reindex(no, indexed, indexEntries(out.into(known))); err != nil {
			return err
		}
	}
	for _, merchant := range out.drop {
		if _, err := w.remove.Exec(no, merchant); err != nil {
			return err
		}
	}
	r, err := newRow(next.merchant, next.facts)
	switch {
	case err != nil:
		return err
	case i < 0:
	case rows[i] == r: // as for most rows of exports that overlap
		return nil
	default:
		if _, err := w.remove.Exec(no, rows[i].merchant); err != nil {
			return err
		}
	}
	_, err = w.store.Exec(r.fields()...)
	return err
}

// known returns the rows of a number, and their entries.
func (w *writer) known(orderNo string) (rows []row, all []entry, err error) {
	defer w.find.Reset()
	if err := w.find.Bind(orderNo); err != nil {
		return nil, nil, err
	}
	for {
		if more, err := w.find.Next(); err != nil || !more {
			return rows, all, err
		}
		var r row
		for i, field := range r.fields() {
			switch v := field.(type) {
			case *string:
				*v = string(w.find.Bytes(i))
			case *int64:
				*v = w.find.Int(i)
			}
		}
		facts, _ := r.record() // a damaged row has none, and is replaced
		rows, all = append(rows, r), append(all, entry{merchant: r.merchant, facts: facts})
	}
}
