package pgsql_test

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// Connections that go silent, as after a failover behind a proxy, are given up although the
// caller has no deadline.
func TestSilentConnectionsAreReplaced(t *testing.T) {
	if testing.Short() {
		t.Skip("long: waits for the timeouts")
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	w, address := newWire(t, projtest.PostgresURL(t))
	config, begin, err := pgsql.Config(address)
	must(err)
	conn, err := pgsql.Connect(t.Context(), config, begin)
	must(err)
	pool := pgsql.Pool(config, 1)
	defer pool.Close()
	must(pool.PingContext(t.Context()))

	w.silenced.Add(1)
	if _, err := conn.Exec(t.Context(), "BEGIN"); !errors.Is(pgsql.Unavailable(err), pgsql.ErrUnreachable) || !conn.IsClosed() {
		t.Errorf("BEGIN on a silent connection: %v; closed: %t", err, conn.IsClosed())
	}
	_, err = pool.ExecContext(t.Context(), "SELECT 1")
	must(err)
}
