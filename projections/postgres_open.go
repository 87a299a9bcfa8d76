package projections

import (
	"context"
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// ErrUnusable says that a database can't hold views as it is: its address, its
// version or what it allows must change first.
var ErrUnusable = pgsql.ErrUnusable

// ErrUnreachable says that a database does not answer now. Nothing is lost by
// trying again.
var ErrUnreachable = pgsql.ErrUnreachable

// OpenPostgres opens the views in a PostgreSQL database (15 or later, encoded in
// UTF-8), in the first schema of its search path, also through a PgBouncer that pools
// transactions. dsn is a URL or a keyword string, as libpq takes it. One process at a
// time should run a Runner on it; others may query. Errors are ErrUnusable or
// ErrUnreachable, and never tell a password.
func OpenPostgres(ctx context.Context, dsn string, o Options) (*DB, error) {
	config, begin, err := pgsql.Config(dsn)
	if err != nil {
		return nil, fmt.Errorf("open views in PostgreSQL: %w", err)
	}
	open := func(ctx context.Context) (engine, error) {
		conn, err := pgsql.Connect(ctx, config, begin)
		if err != nil {
			return nil, fmt.Errorf("open views in PostgreSQL: %w", err)
		}
		// A commit does not wait for the server's disk: a crash of the server may take the
		// last ones, rows and position together, and they are made again from the log,
		// which is what is durable.
		e := &postgresEngine{conn: conn, statement: o.Statement, opening: "BEGIN; SET LOCAL synchronous_commit = off; " + byIndex + pgsql.LimitIdle + begin}
		if e.statement == nil {
			e.statement = func(string) error { return nil }
		}
		return e, nil
	}
	first, err := open(ctx)
	if err != nil {
		return nil, err
	}
	read := pgsql.Pool(config, maxReaders)
	return &DB{queried: o.Query, dialect: postgresDialect, read: &sqlReaders{read, postgresDialect, strings.TrimPrefix(begin, "; ")}, engine: first, open: open}, nil
}

// byIndex makes a commit find its rows by their keys. The planner would read a table of some ten thousand payouts whole.
const byIndex = "SET LOCAL enable_hashjoin = off; SET LOCAL enable_mergejoin = off; "
