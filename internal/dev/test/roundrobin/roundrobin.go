// Package roundrobin is the second mode of the API and console suites: several servers on one
// ledger, behind a proxy that sends each request to the next one. A test that passes there does not
// depend on what an earlier request left on one server.
package roundrobin

import (
	"bytes"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"os"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// Nodes is the number of servers in this mode. With two, every other request would meet the same one.
const Nodes = 3

// Enabled reports whether the suite runs in this mode.
func Enabled() bool { return os.Getenv("AMENDS_TEST_ROUND_ROBIN") != "" }

// Skip skips a test that cannot apply in this mode. docs/internals/testing.md lists them.
func Skip(t testing.TB, reason string) {
	t.Helper()
	if Enabled() {
		t.Skip("not behind a proxy: " + reason)
	}
}

// Database returns a shared schema of the test's own, or skips the test where PostgreSQL is not
// installed. TestMain must call projtest.StopPostgres.
func Database(t testing.TB) *pgsql.Shared {
	t.Helper()
	db, err := pgsql.OpenShared(t.Context(), projtest.PostgresURL(t))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	return db
}

// Serve listens on a loopback port for one handler, or as a proxy for several, each of which gets
// a port of its own. Close the server before the handlers.
func Serve(t testing.TB, nodes ...http.Handler) *httptest.Server {
	if len(nodes) == 1 {
		return httptest.NewServer(nodes[0])
	}
	var addresses []string
	for _, h := range nodes {
		backend := httptest.NewServer(h)
		// A finished parallel test holds its cleanups until its parent ends, and through them the
		// handler. OnceFunc drops the function after the call.
		t.Cleanup(sync.OnceFunc(backend.Close))
		addresses = append(addresses, backend.Listener.Addr().String())
	}
	transport := &http.Transport{DisableCompression: true}
	t.Cleanup(transport.CloseIdleConnections)
	var requests atomic.Uint64
	proxy := &httputil.ReverseProxy{
		Transport: transport, ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelInfo), // browsers leave in mid-response
		Rewrite: func(r *httputil.ProxyRequest) {
			r.Out.URL.Scheme, r.Out.URL.Host = "http", addresses[requests.Add(1)%uint64(len(addresses))]
			r.Out.URL.RawQuery = r.In.URL.RawQuery // malformed ones too
			r.Out.Header["X-Forwarded-Proto"] = r.In.Header["X-Forwarded-Proto"]
		},
	}
	// Bodies are buffered, as nginx does it. The server closes a body when the response starts, and
	// a transport that still reads it then cuts the response off.
	return httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		r.Body = io.NopCloser(bytes.NewReader(body))
		proxy.ServeHTTP(w, r)
	}))
}
