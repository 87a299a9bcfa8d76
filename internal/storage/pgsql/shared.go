package pgsql

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"net"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/amends-ledger/amends/internal/clock"
)

const (
	// Beside is what the schema's name has behind that of the views: one of its own, since
	// who may read the views may not read this.
	Beside = "_nodes"

	// patience is how long something is tried again, as for the log: a server that restarts, or a
	// standby that takes over, needs some seconds. It is half of a request's deadline.
	patience = 15 * time.Second
	pause    = 100 * time.Millisecond

	// maxConns bounds what one node takes of the server's connections, 100 by default.
	maxConns = 8
	// idleTime lets connections go that nobody uses, also those of a verb's short life.
	idleTime = 30 * time.Second
)

// LimitIdle starts every transaction that takes locks. A node that is paused or cut off cannot roll
// back, so the server must, or the other nodes would wait for its locks indefinitely. It is set per
// transaction because PgBouncer keeps no session settings.
const LimitIdle = "SET LOCAL idle_in_transaction_session_timeout = '10s'"

// ErrUnsure says that the connection broke while something was committed: it may be stored.
var ErrUnsure = errors.New("the database did not confirm the commit; outcome unknown")

// Shared is a schema in which all nodes of a ledger keep what they share. Its methods may be
// called concurrently. What goes wrong for a moment is tried again, and a database that stays
// away is ErrUnreachable until it is back.
type Shared struct {
	db     *sql.DB
	schema string // with a point behind it, as statements need it
	// volatile: this server answers a commit before it is durable, unless it is told not to.
	volatile bool
	held     chan struct{} // a slot for each lock of Hold
	lease    time.Duration // holdLease
}

// OpenShared opens the schema beside the one that address leads to, or makes it. The errors are
// those of Connect.
func OpenShared(ctx context.Context, address string) (*Shared, error) {
	config, begin, err := Config(address)
	if err != nil {
		return nil, err
	}
	conn, err := Connect(ctx, config, begin)
	if err != nil {
		return nil, err
	}
	defer conn.Close(ctx)
	s := &Shared{held: make(chan struct{}, maxHeld), lease: holdLease}
	if err := s.find(ctx, conn, begin); err != nil {
		return nil, err
	}
	s.db = Pool(config, maxConns)
	if err := s.Make(ctx, partsTable); err != nil {
		return nil, errors.Join(err, s.db.Close())
	}
	return s, nil
}

// find makes the schema if it is not there: whoever may not do that can have it made.
func (s *Shared) find(ctx context.Context, conn *pgx.Conn, begin string) error {
	tx, err := conn.Begin(ctx)
	if err != nil {
		return fmt.Errorf("%w: %w", whyNot(err), err)
	}
	defer tx.Rollback(ctx)
	if _, err := tx.Exec(ctx, LimitIdle+begin); err != nil {
		return fmt.Errorf("%w: %w", whyNot(err), err)
	}
	var name, user, commits string
	err = tx.QueryRow(ctx, "SELECT current_schema(), current_user, current_setting('synchronous_commit')").Scan(&name, &user, &commits)
	if err != nil {
		return fmt.Errorf("%w: %w", whyNot(err), err)
	}
	name += Beside
	quoted := pgx.Identifier{name}.Sanitize()
	s.schema, s.volatile = quoted+".", commits == "off"
	if _, err = tx.Exec(ctx, "SELECT pg_advisory_xact_lock($1)", s.lockOf("schema")); err != nil {
		return fmt.Errorf("%w: %w", whyNot(err), err)
	}
	var there, may bool
	err = tx.QueryRow(ctx, "SELECT count(*) > 0, coalesce(bool_or(has_schema_privilege(oid, 'CREATE')), false) FROM pg_namespace WHERE nspname = $1", name).Scan(&there, &may)
	if err == nil && !there {
		_, err = tx.Exec(ctx, "CREATE SCHEMA "+quoted)
		may = err == nil
	}
	if err == nil {
		err = tx.Commit(ctx)
	}
	switch {
	case err != nil && whyNot(err) == ErrUnreachable:
		return fmt.Errorf("%w: %w", ErrUnreachable, err)
	case !may:
		return fmt.Errorf("%w: schema %s is where nodes keep what they share, and user %s may not make it or its tables: CREATE SCHEMA %s AUTHORIZATION %s does it",
			ErrUnusable, name, user, quoted, pgx.Identifier{user}.Sanitize())
	}
	return nil
}

// Close ends all connections.
func (s *Shared) Close() error { return s.db.Close() }

// lockOf is the number of a lock that is this schema's own.
func (s *Shared) lockOf(name string) int64 {
	return int64(crc32.ChecksumIEEE([]byte(s.schema)))<<32 | int64(crc32.ChecksumIEEE([]byte(name)))
}

// Look is how statements get to the database: on their own, or within a transaction. In their
// text ~ stands before the name of each table.
type Look struct {
	s  *Shared
	on interface {
		ExecContext(ctx context.Context, query string, args ...any) (sql.Result, error)
		QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
	}
}

// Exec carries out a statement, and tells how many rows it changed.
func (l Look) Exec(ctx context.Context, query string, args ...any) (int64, error) {
	done, err := l.on.ExecContext(ctx, l.s.named(query), args...)
	if err != nil {
		return 0, err
	}
	return done.RowsAffected()
}

// Each calls next for each row, after fields were set.
func (l Look) Each(ctx context.Context, fields []any, next func() error, query string, args ...any) error {
	rows, err := l.on.QueryContext(ctx, l.s.named(query), args...)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		if err := rows.Scan(fields...); err != nil {
			return err
		}
		if err := next(); err != nil {
			return err
		}
	}
	return rows.Err()
}

// One sets fields from the only row, and tells whether there is one.
func (l Look) One(ctx context.Context, fields []any, query string, args ...any) (there bool, err error) {
	err = l.Each(ctx, fields, func() error { there = true; return nil }, query, args...)
	return there, err
}

// Has tells whether the schema has a table.
func (l Look) Has(ctx context.Context, table string) (there bool, err error) {
	_, err = l.One(ctx, []any{&there}, `SELECT to_regclass($1) IS NOT NULL`, l.s.schema+table)
	return there, err
}

// Lock waits until nobody else has the locks of these names, and keeps them until the
// transaction ends.
func (l Look) Lock(ctx context.Context, names ...string) error {
	locks := make([]int64, len(names))
	for i, name := range names {
		locks[i] = l.s.lockOf(name)
	}
	slices.Sort(locks) // else two wait for each other
	_, err := l.Exec(ctx, "SELECT pg_advisory_xact_lock(one) FROM unnest($1::bigint[]) AS one", slices.Compact(locks))
	return err
}

func (s *Shared) named(query string) string { return strings.ReplaceAll(query, "~", s.schema) }

// made finds the tables that statements make.
var made = regexp.MustCompile(`CREATE TABLE IF NOT EXISTS ~(\w+)`)

// Make makes tables that are not there yet, with their indexes. Where all are, it takes no lock:
// to look for an index would stop those who write.
func (s *Shared) Make(ctx context.Context, tables string) error {
	var names []string
	for _, m := range made.FindAllStringSubmatch(tables, -1) {
		names = append(names, s.schema+m[1])
	}
	there := false
	if err := s.Read(ctx, func(ctx context.Context, l Look) error {
		_, err := l.One(ctx, []any{&there}, `SELECT coalesce(bool_and(to_regclass(name) IS NOT NULL), false) FROM unnest($1::text[]) AS name`, names)
		return err
	}); err != nil || there {
		return err
	}
	return s.Repeat(ctx, func(ctx context.Context, l Look) error {
		if err := l.Lock(ctx, "schema"); err != nil { // two who make the same at once get in each other's way
			return err
		}
		_, err := l.Exec(ctx, tables) // several statements go as they are, where there are no arguments
		return err
	})
}

// Read asks the database something, outside a transaction.
func (s *Shared) Read(ctx context.Context, ask func(context.Context, Look) error) error {
	return s.again(ctx, ResponseLimit, false, func(ctx context.Context) error { return ask(ctx, Look{s, s.db}) })
}

// Tx changes something in a transaction, durably when it returns nil. change is called again if
// nothing of it was stored; that it may have been is ErrUnsure. What change assigns is valid only
// if Tx returns nil: the commit comes after it.
func (s *Shared) Tx(ctx context.Context, change func(context.Context, Look) error) error {
	return s.again(ctx, statementLimit, false, func(ctx context.Context) error { return s.once(ctx, change) })
}

// Repeat is Tx for a change that may be done twice: it is never ErrUnsure.
func (s *Shared) Repeat(ctx context.Context, change func(context.Context, Look) error) error {
	return s.again(ctx, statementLimit, true, func(ctx context.Context) error { return s.once(ctx, change) })
}

// Write is Repeat for a change of one statement, which then needs no round trips to begin and to commit.
func (s *Shared) Write(ctx context.Context, change func(context.Context, Look) error) error {
	if s.volatile { // only a transaction can ask for a durable commit
		return s.Repeat(ctx, change)
	}
	return s.again(committing(ctx), statementLimit, true, func(ctx context.Context) error { return change(ctx, Look{s, s.db}) })
}

func (s *Shared) once(ctx context.Context, change func(context.Context, Look) error) error {
	tx, err := s.db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback() // nothing to do after the commit
	l := Look{s, tx}
	settings := LimitIdle
	if s.volatile {
		settings += "; SET LOCAL synchronous_commit = on"
	}
	if _, err := l.Exec(ctx, settings); err != nil {
		return err
	}
	if err := change(ctx, l); err != nil {
		return err
	}
	err = tx.Commit()
	if err != nil && mayHaveCommitted(err) {
		return fmt.Errorf("%w: %w", ErrUnsure, err)
	}
	return err
}

// mayHaveCommitted reports whether the error of a commit leaves its outcome open. Not every message is
// a refusal: a server that shuts down, or a PgBouncer that has lost its server, also sends one afterwards.
func mayHaveCommitted(err error) bool {
	if said, ok := errors.AsType[*pgconn.PgError](err); ok {
		return strings.HasPrefix(said.Code, "08") || strings.HasPrefix(said.Code, "57P")
	}
	return !pgconn.SafeToRetry(err)
}

// again tries what goes wrong for a moment until it works, or patience is over.
func (s *Shared) again(ctx context.Context, limit time.Duration, repeatable bool, try func(context.Context) error) error {
	return Await(ctx, func() error {
		for collisions := 0; ; collisions++ {
			once, cancel := context.WithTimeout(ctx, limit)
			err := try(once)
			cancel()
			if !repeatable && errors.Is(err, ErrUnsure) {
				return err
			}
			if !collided(err) || collisions == maxCollisions || ctx.Err() != nil {
				return Unavailable(err)
			}
		}
	})
}

// Await repeats a call that fails with ErrUnreachable, until patience is over or ctx ends.
func Await(ctx context.Context, call func() error) error {
	for began := time.Now(); ; {
		err := call()
		if !errors.Is(err, ErrUnreachable) || time.Since(began) > patience || clock.Sleep(ctx, pause) != nil {
			return err
		}
	}
}

// maxCollisions bounds how often others may be first: each time one of them was served.
const maxCollisions = 20

// collided tells whether two transactions stood in each other's way, which the second try sees.
func collided(err error) bool {
	var said *pgconn.PgError
	return errors.As(err, &said) && (said.Code == "40001" || said.Code == "40P01" || said.Code == "23505")
}

// Unavailable marks an error that a retry may not meet as ErrUnreachable, and returns others as they are.
func Unavailable(err error) error {
	if err != nil && passing(err) {
		return fmt.Errorf("%w: %w", ErrUnreachable, oneLine{err})
	}
	return err
}

// passing tells whether an error is one of the connection or of the server's state, so that the
// same may work soon: it restarts, is full, or has become a standby.
func passing(err error) bool {
	var said *pgconn.PgError
	if errors.As(err, &said) {
		switch said.Code {
		case "57P01", "57P02", "57P03", "53300", readOnlyCode, "25P03": // shutdown, crash, starting, too many connections, read only, LimitIdle
			return true
		}
		return strings.HasPrefix(said.Code, "08")
	}
	var network net.Error
	return errors.As(err, &network) || errors.Is(err, ErrUnsure) || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) ||
		errors.Is(err, driver.ErrBadConn) ||
		errors.Is(err, pgconn.ErrConnClosed) || errors.Is(err, pgconn.ErrReadOnlyConnection) || errors.Is(err, context.DeadlineExceeded) || pgconn.SafeToRetry(err)
}
