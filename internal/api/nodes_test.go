package api

import (
	"errors"
	"net/http"
	"os"
	"runtime/debug"
	"testing"

	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/replica"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
)

func TestMain(m *testing.M) {
	if !roundrobin.Enabled() { // with three servers for each test, memory matters more than CPU time
		debug.SetGCPercent(400) // each test builds a service and discards it
	}
	users.UseMinimalCost()
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

// serve starts the world's first server with these options, its further ones, and what listens.
func (w *world) serve(first Options) {
	w.t.Helper()
	first.Cluster = w.openCluster()
	w.server = New(first)
	w.servers, w.replicas = []*Server{w.server}, nil
	handlers := []http.Handler{w.server}
	for w.db != nil && len(w.servers) < roundrobin.Nodes {
		n, err := replica.Open(w.t.Context(), &w.clock, w.store, key32, w.views, w.runner.Views())
		if err != nil {
			w.t.Fatal(err)
		}
		o := w.options
		o.Ledger, o.Past, o.Runner, o.Exports = n.Ledger, n.Past, n.Runner, w.t.TempDir()
		o.NextSend, o.SendVerdict = w.idleSender(n.Ledger)
		w.change(&o)
		o.Cluster = w.openCluster()
		s := New(o)
		w.servers, w.replicas, handlers = append(w.servers, s), append(w.replicas, n), append(handlers, s)
	}
	w.http = roundrobin.Serve(w.t, handlers...)
}

func (w *world) openCluster() *Cluster {
	w.t.Helper()
	if w.db == nil {
		return nil
	}
	c, err := OpenCluster(w.t.Context(), w.db, key32)
	if err != nil {
		w.t.Fatal(err)
	}
	return c
}

// stopServing undoes serve.
func (w *world) stopServing() (err error) {
	w.http.Close()
	for _, s := range w.servers {
		err = errors.Join(err, s.Close())
	}
	for _, n := range w.replicas {
		err = errors.Join(err, n.Close())
	}
	return err
}
