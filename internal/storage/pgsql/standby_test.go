package pgsql_test

import (
	"context"
	"database/sql"
	"errors"
	"net"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/postgres"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// lonePrimary is a server whose synchronous standby is down. Only transactions that ask for it wait.
type lonePrimary struct {
	t   *testing.T
	url string
	db  *sql.DB
}

func startLonePrimary(t *testing.T) *lonePrimary {
	server, err := postgres.Start(t.Context(), "", "fsync=off", "synchronous_standby_names=absent", "synchronous_commit=local")
	if errors.Is(err, postgres.ErrNone) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	p := &lonePrimary{t: t, url: server.URL}
	p.db, _ = p.pool(func(*pgx.ConnConfig) {})
	if _, err := p.db.ExecContext(t.Context(), "CREATE TABLE notes (name text PRIMARY KEY)"); err != nil {
		t.Fatal(err)
	}
	return p
}

// countedConn counts its closing. pgx closes that of a cancel request once the server has handled the request.
type countedConn struct {
	net.Conn
	closed *atomic.Int64
}

func (c countedConn) Close() error {
	defer c.closed.Add(1)
	return c.Conn.Close()
}

// pool has one connection. cancels counts the further ones that have ended.
func (p *lonePrimary) pool(change func(*pgx.ConnConfig)) (db *sql.DB, cancels *atomic.Int64) {
	config, _, err := pgsql.Config(p.url)
	if err != nil {
		p.t.Fatal(err)
	}
	change(config)
	cancels, dial := new(atomic.Int64), config.DialFunc
	var dialled atomic.Bool
	config.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := dial(ctx, network, address)
		if err == nil && dialled.Swap(true) {
			conn = countedConn{conn, cancels}
		}
		return conn, err
	}
	db = pgsql.Pool(config, 1)
	p.t.Cleanup(func() { db.Close() })
	return db, cancels
}

func (p *lonePrimary) has(rows string, args ...any) (found bool) {
	if err := p.db.QueryRowContext(p.t.Context(), "SELECT EXISTS (SELECT FROM "+rows+")", args...).Scan(&found); err != nil {
		p.t.Fatal(err)
	}
	return found
}

func (p *lonePrimary) waitsFor(event string) bool {
	return p.has("pg_stat_activity WHERE wait_event = $1", event)
}

// giveUp runs a statement until the server waits for an event, and returns when the server has got its cancel request.
func (p *lonePrimary) giveUp(event string, cancels *atomic.Int64, run func(context.Context) error) {
	ctx, cancel := context.WithCancel(p.t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() { ended <- run(ctx) }()
	poll.Until(p.t, "the server to wait for "+event, func() bool { return p.waitsFor(event) })
	cancel()
	if <-ended == nil {
		p.t.Fatal("the statement counts as done")
	}
	poll.Until(p.t, "the cancel request", func() bool { return cancels.Load() > 0 })
}

func addNote(ctx context.Context, db *sql.DB, name, synchronousCommit string) error {
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	_, err = tx.ExecContext(ctx, "INSERT INTO notes SELECT $1 FROM set_config('synchronous_commit', $2, true) ON CONFLICT DO NOTHING", name, synchronousCommit)
	if err != nil {
		return err
	}
	return tx.Commit()
}

func TestCommitThatIsGivenUpWaitsForItsStandby(t *testing.T) {
	t.Parallel()
	p := startLonePrimary(t)

	// The control: pgx alone makes the write visible, although no standby has it.
	plain, cancels := p.pool(func(c *pgx.ConnConfig) { c.Tracer = nil })
	p.giveUp("SyncRep", cancels, func(ctx context.Context) error { return addNote(ctx, plain, "plain", "on") })
	poll.Until(t, "the cancelled commit to show", func() bool { return p.has("notes WHERE name = 'plain'") })

	// Other statements are still cancelled, also after a commit.
	db, cancels := p.pool(func(*pgx.ConnConfig) {})
	if err := addNote(t.Context(), db, "local", "local"); err != nil {
		t.Fatal(err)
	}
	p.giveUp("PgSleep", cancels, func(ctx context.Context) error {
		_, err := db.ExecContext(ctx, "SELECT pg_sleep(3600)")
		return err
	})
	poll.Until(t, "the statement to end", func() bool { return !p.waitsFor("PgSleep") })

	db, cancels = p.pool(func(*pgx.ConnConfig) {})
	p.giveUp("SyncRep", cancels, func(ctx context.Context) error { return addNote(ctx, db, "guarded", "on") })
	retry, _ := p.pool(func(*pgx.ConnConfig) {})
	var done atomic.Bool
	go func() { done.Store(addNote(t.Context(), retry, "guarded", "on") == nil) }()
	poll.Until(t, "the retry to wait or end", func() bool { return done.Load() || p.waitsFor("transactionid") })
	if visible := p.has("notes WHERE name = 'guarded'"); visible || done.Load() || !p.waitsFor("SyncRep") {
		t.Errorf("without a standby, the write is visible: %t; its retry is done: %t", visible, done.Load())
	}
}

func TestSingleWriteThatIsGivenUpWaitsForItsStandby(t *testing.T) {
	t.Parallel()
	p := startLonePrimary(t)
	db, cancels := p.pool(func(c *pgx.ConnConfig) { c.RuntimeParams["synchronous_commit"] = "on" })
	p.giveUp("SyncRep", cancels, func(ctx context.Context) error {
		_, err := db.ExecContext(pgsql.Committing(ctx), "INSERT INTO notes VALUES ($1)", "single")
		return err
	})
	if !p.waitsFor("SyncRep") || p.has("notes WHERE name = 'single'") {
		t.Error("the write has stopped waiting for its standby")
	}
}
