package projections

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/amends-ledger/amends/internal/storage/lite"
)

// sqliteReaders are connections for reading, made when they are needed and kept.
type sqliteReaders struct {
	open  func() (*lite.Conn, error)
	turns chan struct{} // taken by who reads

	era    atomic.Int64    // counts the files: a look ends with its own
	damage func(err error) // is told of a damaged file; may be nil

	mu     sync.Mutex
	idle   []*sqliteReader
	closed bool
}

// sqliteReader is a connection with the statements that it has prepared.
type sqliteReader struct {
	conn     *lite.Conn
	prepared map[string]*lite.Stmt
	of       *sqliteReaders
	era      int64 // of the file
}

// maxPrepared bounds the statements that a reader keeps: filters make many texts. The console's
// daily pages alone have over a hundred.
const maxPrepared = 256

// checkEvery is after how many rows a long read looks whether it is still wanted.
const checkEvery = 256

func newSQLiteReaders(open func() (*lite.Conn, error)) *sqliteReaders {
	return &sqliteReaders{open: open, turns: make(chan struct{}, maxReaders)}
}

func (r *sqliteReaders) look(ctx context.Context) (session, error) {
	select {
	case r.turns <- struct{}{}:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	s, err := r.take()
	if err == nil {
		err = s.exec("BEGIN")
	}
	if err != nil {
		if s != nil {
			s.close()
		}
		<-r.turns
		return nil, err
	}
	return s, nil
}

// stay opens one connection ahead. While there is one, the file in which SQLite's
// connections meet stays: on a full disk nobody could make it again, and read, after the
// writer has given up. What is wrong with the database, the first look tells.
func (r *sqliteReaders) stay() {
	s, err := r.take()
	if err != nil {
		return
	}
	if err := s.conn.Exec("PRAGMA schema_version"); err != nil {
		s.close()
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.idle = append(r.idle, s)
}

func (r *sqliteReaders) take() (*sqliteReader, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return nil, ErrClosed
	}
	if n := len(r.idle); n > 0 {
		s := r.idle[n-1]
		r.idle = r.idle[:n-1]
		return s, nil
	}
	conn, err := r.open()
	if err != nil {
		return nil, fmt.Errorf("open views for reading: %w", err)
	}
	return &sqliteReader{conn, map[string]*lite.Stmt{}, r, r.era.Load()}, nil
}

// close ends the connections that nobody uses; one that somebody uses ends with its
// look.
func (r *sqliteReaders) close() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.closed = true
	var err error
	for _, s := range r.idle {
		err = errors.Join(err, s.close())
	}
	r.idle = nil
	return err
}

func (s *sqliteReader) close() error {
	for _, p := range s.prepared {
		p.Close()
	}
	return s.conn.Close()
}

// exec runs a statement without arguments or rows, and keeps it prepared.
func (s *sqliteReader) exec(sql string) (err error) {
	stmt := s.prepared[sql]
	if stmt == nil {
		if stmt, err = s.conn.Prepare(sql); err != nil {
			return err
		}
		s.prepared[sql] = stmt
	}
	_, err = stmt.Exec()
	return err
}

func (s *sqliteReader) end() {
	err := s.exec("ROLLBACK")
	r := s.of
	r.mu.Lock()
	defer func() {
		r.mu.Unlock()
		<-r.turns
	}()
	if err != nil || r.closed || s.era != r.era.Load() {
		s.close()
		return
	}
	r.idle = append(r.idle, s)
}

// rows of a look may be asked for while others are gone through, but not by the same
// query: a statement has one place at a time.
func (s *sqliteReader) rows(ctx context.Context, query string, args, fields []any, next func() bool) error {
	err := s.each(ctx, query, args, fields, next)
	if damaged(err) && s.of.damage != nil {
		s.of.damage(err)
	}
	return err
}

func (s *sqliteReader) each(ctx context.Context, query string, args, fields []any, next func() bool) error {
	stmt := s.prepared[query]
	if stmt == nil {
		for text, p := range s.prepared { // in random order
			if len(s.prepared) < maxPrepared {
				break
			}
			p.Close()
			delete(s.prepared, text)
		}
		var err error
		if stmt, err = s.conn.Prepare(query); err != nil {
			return err
		}
	}
	delete(s.prepared, query) // in use
	defer func() {
		stmt.Reset()
		if s.prepared[query] != nil {
			stmt.Close()
			return
		}
		s.prepared[query] = stmt
	}()
	values := make([]any, len(args))
	for i, a := range args {
		values[i] = argument(a)
	}
	if err := stmt.Bind(values...); err != nil {
		return err
	}
	for n := 0; ; n++ {
		if n%checkEvery == 0 && ctx.Err() != nil {
			return ctx.Err()
		}
		if n%checkEvery == 0 && s.era != s.of.era.Load() {
			return errRenewed
		}
		if more, err := stmt.Next(); err != nil || !more {
			return err
		}
		for i, f := range fields {
			if err := column(stmt, i, f); err != nil {
				return fmt.Errorf("column %d: %w", i+1, err)
			}
		}
		if !next() {
			return nil
		}
	}
}
