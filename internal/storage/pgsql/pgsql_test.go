package pgsql_test

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"net"
	"net/url"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func TestMain(m *testing.M) {
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

func open(t *testing.T, address string) *pgsql.Shared {
	t.Helper()
	s, err := pgsql.OpenShared(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

func seal(t *testing.T, purpose string) pgsql.Seal {
	t.Helper()
	s, err := pgsql.NewSeal([]byte("thirty-two bytes are a good key!"), purpose)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func document(t *testing.T, s *pgsql.Shared, name string) *pgsql.Document {
	t.Helper()
	d, err := s.Document(t.Context(), name, seal(t, "test"))
	if err != nil {
		t.Fatal(err)
	}
	return d
}

// wire leads to a server, until it is cut.
type wire struct {
	t    *testing.T
	to   string
	at   string
	mu   sync.Mutex
	open []io.Closer

	silenced atomic.Int64 // connections made before its last change drop what they receive
}

func newWire(t *testing.T, address string) (*wire, string) {
	t.Helper()
	u, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	w := &wire{t: t, to: u.Host, at: "127.0.0.1:0"}
	w.mend()
	t.Cleanup(w.cut)
	u.Host = w.at
	return w, u.String()
}

func (w *wire) mend() {
	w.t.Helper()
	l, err := net.Listen("tcp", w.at)
	if err != nil {
		w.t.Fatal(err)
	}
	w.at = l.Addr().String()
	w.keep(l)
	go func() {
		for {
			from, err := l.Accept()
			if err != nil {
				return
			}
			to, err := net.Dial("tcp", w.to)
			if err != nil {
				from.Close()
				continue
			}
			w.keep(from, to)
			go w.relay(to, from, w.silenced.Load())
			go w.relay(from, to, w.silenced.Load())
		}
	}()
}

func (w *wire) relay(to, from net.Conn, born int64) {
	defer to.Close()
	for buffer := make([]byte, 32<<10); ; {
		n, err := from.Read(buffer)
		if err == nil && born == w.silenced.Load() {
			_, err = to.Write(buffer[:n])
		}
		if err != nil {
			return
		}
	}
}

func (w *wire) keep(c ...io.Closer) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.open = append(w.open, c...)
}

func (w *wire) cut() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, c := range w.open {
		c.Close()
	}
	w.open = nil
}

// A database that is away is told as that, and used again when it is back.
func TestAwayAndBack(t *testing.T) {
	w, address := newWire(t, projtest.PostgresURL(t))
	d := document(t, open(t, address), "one")
	put := func(ctx context.Context, text string) error {
		return d.Change(ctx, func([]byte) ([]byte, error) { return []byte(text), nil })
	}
	if err := put(t.Context(), "before"); err != nil {
		t.Fatal(err)
	}
	w.cut()
	soon, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
	defer cancel()
	if err := put(soon, "meanwhile"); !errors.Is(err, pgsql.ErrUnreachable) {
		t.Errorf("while it is away: %v", err)
	}
	time.AfterFunc(200*time.Millisecond, w.mend) // whoever asks now waits for it
	if err := put(t.Context(), "after"); err != nil {
		t.Errorf("when it is back: %v", err)
	}
	if got, err := d.Read(); err != nil || string(got) != "after" {
		t.Errorf("it has %q, %v", got, err)
	}
}

// A document is the same on all nodes, one writer at a time, and sealed.
func TestDocument(t *testing.T) {
	for name, address := range map[string]func(testing.TB) string{"direct": projtest.PostgresURL, "PgBouncer": projtest.PgBouncerURL} {
		t.Run(name, func(t *testing.T) {
			at := address(t)
			one, other := document(t, open(t, at), "one"), document(t, open(t, at), "one")
			if _, err := one.Read(); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("before it is written: %v", err)
			}
			const each = 20
			var work sync.WaitGroup
			for _, d := range []*pgsql.Document{one, other} {
				for range each {
					work.Go(func() {
						if err := d.Change(context.Background(), func(old []byte) ([]byte, error) { return append(old, '.'), nil }); err != nil {
							t.Error(err)
						}
					})
				}
			}
			work.Wait()
			for _, d := range []*pgsql.Document{one, other, one} {
				if got, err := d.Read(); err != nil || string(got) != strings.Repeat(".", 2*each) {
					t.Errorf("it has %q, %v", got, err)
				}
			}
			stop := errors.New("no")
			if err := one.Change(t.Context(), func([]byte) ([]byte, error) { return nil, stop }); !errors.Is(err, stop) {
				t.Errorf("a change that was refused: %v", err)
			}
			stranger, err := open(t, at).Document(t.Context(), "one", seal(t, "another"))
			if err != nil {
				t.Fatal(err)
			}
			if _, err := stranger.Read(); !errors.Is(err, pgsql.ErrKey) {
				t.Errorf("with another key: %v", err)
			}
		})
	}
}

// A file is taken over once, whoever comes again with it, and no other one.
func TestTake(t *testing.T) {
	s := open(t, projtest.PostgresURL(t))
	d := document(t, s, "one")
	if err := s.Has(t.Context(), "one"); !errors.Is(err, pgsql.ErrMissing) {
		t.Errorf("before: %v", err)
	}
	for range 2 {
		if err := d.Take(t.Context(), "a file", []byte("its content")); err != nil {
			t.Fatal(err)
		}
		if err := d.Change(t.Context(), func(old []byte) ([]byte, error) { return append(old, '.'), nil }); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := d.Read(); err != nil || string(got) != "its content.." {
		t.Errorf("it has %q, %v", got, err)
	}
	if err := d.Take(t.Context(), "another", []byte("x")); !errors.Is(err, pgsql.ErrOther) {
		t.Errorf("another file: %v", err)
	}
	if err := errors.Join(s.Has(t.Context(), "one"), s.Begin(t.Context(), "two"), s.Has(t.Context(), "two")); err != nil {
		t.Error(err)
	}
}

// Who may not make the schema is told how somebody else does, and with that it works.
func TestSchemaThatMayNotBeMade(t *testing.T) {
	address := projtest.PostgresURL(t)
	u, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	schema := u.Query().Get("search_path")
	user := projtest.PostgresReader(t, address, "SECRET")
	admin := open(t, address)
	run := func(sql string) {
		t.Helper()
		if err := admin.Read(t.Context(), func(ctx context.Context, l pgsql.Look) error { _, err := l.Exec(ctx, sql); return err }); err != nil {
			t.Fatal(err)
		}
	}
	run("DROP SCHEMA " + schema + pgsql.Beside + " CASCADE")
	run("GRANT CREATE ON SCHEMA " + schema + " TO " + user)
	u.User = url.UserPassword(user, "SECRET")
	_, err = pgsql.OpenShared(t.Context(), u.String())
	if !errors.Is(err, pgsql.ErrUnusable) || strings.Contains(err.Error(), "SECRET") {
		t.Fatalf("a user without rights: %v", err)
	}
	_, cure, _ := strings.Cut(err.Error(), "its tables: ")
	cure, _, found := strings.Cut(cure, " does it")
	if !found {
		t.Fatalf("the error names no cure: %v", err)
	}
	run(cure)
	open(t, u.String())
}

// A node that is paused inside a transaction loses its locks, and its change is not stored.
func TestPausedNodeLosesItsLocks(t *testing.T) {
	if testing.Short() {
		t.Skip("waits for the server's idle timeout")
	}
	address := projtest.PostgresURL(t)
	paused, other := open(t, address), open(t, address)
	lock := func(ctx context.Context, l pgsql.Look) error { return l.Lock(ctx, "row") }
	var otherErr error
	err := paused.Tx(t.Context(), func(ctx context.Context, l pgsql.Look) error {
		if err := lock(ctx, l); err != nil {
			return err
		}
		otherErr = other.Tx(ctx, lock)
		return nil
	})
	if otherErr != nil {
		t.Errorf("the other node: %v", otherErr)
	}
	if !errors.Is(err, pgsql.ErrUnreachable) && !errors.Is(err, pgsql.ErrUnsure) {
		t.Errorf("the paused node: %v, want a temporary error", err)
	}
}
