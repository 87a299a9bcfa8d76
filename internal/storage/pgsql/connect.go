// Package pgsql is what all that is kept in PostgreSQL has in common: which server will do,
// connections that may go through a PgBouncer, what goes by itself when it is tried again, and
// a schema in which several nodes of one ledger keep what they share.
package pgsql

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// ErrUnusable says that a database can't hold what is to be kept there as it is: its address,
// its version or what it allows must change first.
var ErrUnusable = errors.New("unsuitable database")

// ErrUnreachable says that a database does not answer now. Nothing is lost by
// trying again.
var ErrUnreachable = errors.New("database is unavailable")

// least is the oldest server that the tests run on.
const least = 15

// readOnlyCode is the SQLSTATE with which a standby refuses a write.
const readOnlyCode = "25006"

// Config reads an address, a URL or a keyword string as libpq takes it, for connections that
// may lead to another server process with each transaction, as PgBouncer's do when it pools
// transactions: nothing may be kept in a session, and PgBouncer takes no search path when a
// connection begins. So no statement is prepared under a name, and the schema is set in each
// transaction: begin is the rest of its first statement, "" where the address names none.
func Config(address string) (config *pgx.ConnConfig, begin string, err error) {
	if config, err = pgx.ParseConfig(address); err != nil {
		return nil, "", fmt.Errorf("%w: %w", ErrUnusable, err)
	}
	if config.ConnectTimeout == 0 {
		config.ConnectTimeout = ResponseLimit
	}
	config.Tracer = timeouts{}
	if config.ValidateConnect == nil { // after a failover, an address may lead to a standby for a while
		config.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite
	}
	fatal := config.OnPgError
	config.OnPgError = func(conn *pgconn.PgConn, err *pgconn.PgError) bool { // false closes the connection
		return err.Code != readOnlyCode && fatal(conn, err)
	}
	config.DefaultQueryExecMode = pgx.QueryExecModeCacheDescribe
	config.StatementCacheCapacity = 0
	path, named := config.RuntimeParams["search_path"]
	if !named {
		return config, "", nil
	}
	delete(config.RuntimeParams, "search_path")
	return config, "; SELECT set_config('search_path', '" + strings.ReplaceAll(path, "'", "''") + "', true)", nil
}

// Connect connects, and finds out now, in words, what the first statement would fail of. Errors
// are ErrUnusable or ErrUnreachable, and never tell a password.
func Connect(ctx context.Context, config *pgx.ConnConfig, begin string) (*pgx.Conn, error) {
	conn, err := pgx.ConnectConfig(ctx, config)
	if errors.Is(err, pgconn.ErrReadOnlyConnection) {
		return nil, fmt.Errorf("at %s: %w: database %s is read-only", config.Host, ErrUnusable, config.Database)
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", whyNot(err), oneLine{err})
	}
	if err := fit(ctx, conn, begin); err != nil {
		conn.Close(ctx)
		return nil, fmt.Errorf("at %s: %w", config.Host, err)
	}
	return conn, nil
}

// poolerRefusals are PgBouncer's messages that waiting does not clear. It reports them with the same
// code, 08P01, as a server that is down or full.
var poolerRefusals = []string{"unsupported startup parameter", "authentication failed", "no such database", "no such user", "SSL required", "login rejected"}

// whyNot tells a server that says no from one that does not answer, or is only just
// starting or full (https://www.postgresql.org/docs/current/errcodes-appendix.html).
func whyNot(err error) error {
	var said *pgconn.PgError
	if errors.As(err, &said) {
		switch said.Code[:2] {
		case "28", "3D", "42": // authorization, no such database, permission
			return ErrUnusable
		}
		if slices.ContainsFunc(poolerRefusals, func(text string) bool { return strings.Contains(said.Message, text) }) {
			return ErrUnusable
		}
	}
	return ErrUnreachable
}

// fit tells why the server or what we may do there is not enough.
func fit(ctx context.Context, conn *pgx.Conn, begin string) error {
	server := conn.PgConn()
	version := server.ParameterStatus("server_version")
	if major, ok := majorOf(version); !ok || major < least {
		return fmt.Errorf("%w: the server is PostgreSQL %s, but %d or later is required", ErrUnusable, version, least)
	}
	if encoding := server.ParameterStatus("server_encoding"); encoding != "UTF8" {
		return fmt.Errorf("%w: its encoding is %s, not UTF8", ErrUnusable, encoding)
	}
	var schema, user, database string
	var readOnly, create bool
	if _, err := conn.Exec(ctx, "BEGIN"+begin); err != nil {
		return fmt.Errorf("%w: %w", whyNot(err), err)
	}
	err := conn.QueryRow(ctx, "SELECT coalesce(current_schema(), ''), current_user, current_database(),"+
		" pg_is_in_recovery() OR current_setting('default_transaction_read_only')::bool,"+
		" coalesce(has_schema_privilege(current_schema(), 'CREATE'), false)").Scan(&schema, &user, &database, &readOnly, &create)
	if err == nil {
		_, err = conn.Exec(ctx, "ROLLBACK")
	}
	switch {
	case err != nil:
		return fmt.Errorf("%w: %w", whyNot(err), err)
	case readOnly:
		return fmt.Errorf("%w: database %s is read-only", ErrUnusable, database)
	case schema == "":
		return fmt.Errorf("%w: database %s has none of the schemas in the search path", ErrUnusable, database)
	case !create:
		return fmt.Errorf("%w: user %s may not create tables in schema %s of database %s", ErrUnusable, user, schema, database)
	}
	return nil
}

// majorOf is the first number of a version: 15 of "15.14 (Debian 15.14-0+deb12u1)",
// 18 of "18beta1".
func majorOf(version string) (int, bool) {
	end := strings.IndexFunc(version, func(r rune) bool { return r < '0' || r > '9' })
	if end < 0 {
		end = len(version)
	}
	major, err := strconv.Atoi(version[:end])
	return major, err == nil
}

// oneLine is an error that says it in one line: of each address that was tried the
// driver writes one.
type oneLine struct{ error }

func (e oneLine) Error() string { return strings.Join(strings.Fields(e.error.Error()), " ") }
func (e oneLine) Unwrap() error { return e.error }
