package projections

import (
	"context"
	"database/sql"
	"errors"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// readers give out looks at the database.
type readers interface {
	// look begins one. It waits while as many as there may be are under way.
	look(ctx context.Context) (session, error)
	close() error
}

// session is one consistent look at the database: a transaction that reads. One
// goroutine uses it.
type session interface {
	// rows runs a query, with ? for arguments; for each row it sets the fields and
	// calls next, until that says no.
	rows(ctx context.Context, query string, args, fields []any, next func() bool) error
	end()
}

// sqlReaders are readers behind database/sql.
type sqlReaders struct {
	db    *sql.DB
	d     dialect
	begin string // a statement that each transaction begins with; "" is none
}

func (r *sqlReaders) close() error { return r.db.Close() }

func (r *sqlReaders) look(ctx context.Context) (session, error) {
	opts := r.d.snapshot
	tx, err := r.db.BeginTx(ctx, &opts)
	if err != nil {
		return nil, pgsql.Unavailable(err)
	}
	if r.begin != "" {
		if _, err := tx.ExecContext(ctx, r.begin); err != nil {
			return nil, errors.Join(pgsql.Unavailable(err), tx.Rollback())
		}
	}
	return &sqlSession{tx, r.d}, nil
}

type sqlSession struct {
	tx *sql.Tx
	d  dialect
}

func (s *sqlSession) end() { s.tx.Rollback() }

func (s *sqlSession) rows(ctx context.Context, query string, args, fields []any, next func() bool) error {
	rows, err := s.tx.QueryContext(pgsql.Scan(ctx), s.d.rewrite(query), args...) // a request has a deadline of its own
	if err != nil {
		return pgsql.Unavailable(err)
	}
	defer rows.Close()
	for rows.Next() {
		if err := rows.Scan(fields...); err != nil {
			return err
		}
		if !next() {
			return nil
		}
	}
	return pgsql.Unavailable(rows.Err())
}
