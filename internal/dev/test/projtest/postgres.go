package projtest

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/amends-ledger/amends/internal/dev/test/postgres"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/projections"
)

// Postgres opens databases on a real server: the one that AMENDS_TEST_POSTGRES names,
// where tests make schemas of their own and drop them, else a private one, started once
// for the test binary if the server's programs are installed. Without either the test is
// skipped, loudly. A test binary that uses it calls StopPostgres at its end (TestMain).
func Postgres(t testing.TB) Opener {
	t.Helper()
	return opener(PostgresURL(t))
}

func opener(dsn string) Opener {
	return func(t testing.TB, o projections.Options) *projections.DB {
		t.Helper()
		db, err := projections.OpenPostgres(t.Context(), dsn, o)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { db.Close() })
		return db
	}
}

// PgBouncer opens databases on that server through a PgBouncer, which gives each
// transaction another of its connections. Where there is none, the test is skipped.
func PgBouncer(t testing.TB) Opener {
	t.Helper()
	return opener(PgBouncerURL(t))
}

// PgBouncerURL is a schema of the test's own behind a PgBouncer of its own.
func PgBouncerURL(t testing.TB) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	pooler, err := postgres.StartPooler(ctx, "", address(t))
	if errors.Is(err, postgres.ErrNoPooler) {
		fmt.Fprintf(os.Stderr, "\n*** %s: SKIPPED: %v\n\n", t.Name(), err)
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(pooler.Close)
	direct, err1 := url.Parse(PostgresURL(t))
	through, err2 := url.Parse(pooler.URL)
	if err := errors.Join(err1, err2); err != nil {
		t.Fatal(err)
	}
	direct.Host = through.Host
	return direct.String()
}

// PostgresURL is a schema of the test's own on that server.
func PostgresURL(t testing.TB) string {
	t.Helper()
	dsn, schema := address(t), fmt.Sprintf("amends_test_%d_%d", os.Getpid(), schemas.Add(1))
	admin(t, dsn, "CREATE SCHEMA "+schema)
	t.Cleanup(func() {
		admin(t, dsn, "DROP SCHEMA "+schema+" CASCADE; DROP SCHEMA IF EXISTS "+schema+pgsql.Beside+" CASCADE")
	})
	u, err := url.Parse(dsn)
	if err != nil {
		t.Fatal(err)
	}
	q := u.Query()
	q.Set("search_path", schema)
	q.Set("application_name", schema)
	u.RawQuery = q.Encode()
	return u.String()
}

// PostgresReader makes a user who may read what is in the schema of a PostgresURL,
// and make nothing there.
func PostgresReader(t testing.TB, dsn, password string) (user string) {
	t.Helper()
	u, err := url.Parse(dsn)
	if err != nil {
		t.Fatal(err)
	}
	schema := u.Query().Get("search_path")
	user = schema + "_reader"
	admin(t, dsn, "CREATE ROLE "+user+" LOGIN PASSWORD '"+password+"'")
	admin(t, dsn, "GRANT USAGE ON SCHEMA "+schema+" TO "+user)
	t.Cleanup(func() { admin(t, dsn, "DROP OWNED BY "+user+"; DROP ROLE "+user) })
	return user
}

var schemas atomic.Int64

// address is where the server is, or the end of the test.
func address(t testing.TB) string {
	t.Helper()
	if dsn := os.Getenv(postgres.Variable); dsn != "" {
		return dsn
	}
	dsn, err := private()
	if err != nil {
		fmt.Fprintf(os.Stderr, "\n*** %s: SKIPPED: %v\n\n", t.Name(), err)
		t.Skip(err)
	}
	return dsn
}

// CutPostgres ends all connections of this test binary's databases, as a server
// that is restarted does.
func CutPostgres(t testing.TB) {
	t.Helper()
	admin(t, address(t), fmt.Sprintf("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name LIKE 'amends\\_test\\_%d\\_%%'", os.Getpid()))
}

func admin(t testing.TB, dsn, sql string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	conn, err := pgx.Connect(ctx, dsn)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(ctx)
	if _, err := conn.Exec(ctx, sql); err != nil {
		t.Fatal(err)
	}
}

// server is the private one of this test binary, while it runs.
var server struct {
	sync.Mutex
	begun bool
	is    *postgres.Server
	err   error
}

// private starts it when it is first asked for. Nothing of it is meant to last, so it
// does not sync.
func private() (string, error) {
	server.Lock()
	defer server.Unlock()
	if !server.begun {
		server.begun = true
		ctx, cancel := context.WithTimeout(context.Background(), patience)
		defer cancel()
		server.is, server.err = postgres.Start(ctx, "", "fsync=off", "full_page_writes=off", "shared_buffers=64MB", "max_connections=200")
	}
	if server.err != nil {
		return "", server.err
	}
	return server.is.URL, nil
}

// StopPostgres ends the private server, if one was started. The next test that needs
// one starts another.
func StopPostgres() {
	server.Lock()
	defer server.Unlock()
	if server.is != nil {
		server.is.Close()
	}
	server.begun, server.is, server.err = false, nil, nil
}
