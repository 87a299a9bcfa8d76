package orders

import (
	"context"
	"database/sql"
	"sync"

	"github.com/amends-ledger/amends/internal/storage/lite"
)

// spareConn keeps one connection between scans, since opening it costs more than a small scan.
type spareConn struct {
	mu     sync.Mutex
	conn   *lite.Conn
	closed bool
}

// take returns the spare connection, or opens another while that is in use.
func (s *spareConn) take(path string) (*lite.Conn, error) {
	s.mu.Lock()
	conn := s.conn
	s.conn = nil
	s.mu.Unlock()
	if conn != nil {
		return conn, nil
	}
	return lite.Open(lite.URI(path) + "mode=rw")
}

// giveBack keeps a connection that has no open transaction, or closes it.
func (s *spareConn) giveBack(conn *lite.Conn) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed || s.conn != nil {
		return conn.Close()
	}
	s.conn = conn
	return nil
}

func (s *spareConn) close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	conn := s.conn
	s.conn, s.closed = nil, true
	if conn == nil {
		return nil
	}
	return conn.Close()
}

// compiledQueries keeps statements prepared: compiling a search costs as much as running it.
type compiledQueries struct {
	db  *sql.DB
	mu  sync.Mutex
	all map[string]*sql.Stmt
}

// maxCompiled leaves room for every kind of search. Only unusual page sizes make more.
const maxCompiled = 64

// QueryContext implements querier.
func (c *compiledQueries) QueryContext(ctx context.Context, query string, args ...any) (_ *sql.Rows, err error) {
	c.mu.Lock()
	defer c.mu.Unlock() // the database has one connection, so searches take turns anyway
	stmt := c.all[query]
	if stmt == nil && len(c.all) == maxCompiled {
		return c.db.QueryContext(ctx, query, args...)
	}
	if stmt == nil {
		if stmt, err = c.db.PrepareContext(ctx, query); err != nil {
			return nil, err
		}
		c.all[query] = stmt
	}
	return stmt.QueryContext(ctx, args...)
}
