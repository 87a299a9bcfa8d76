package jobs

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

var testLimits = Limits{Running: 1, Unfinished: 3, Kept: 4, KeptPerScope: 3, Bytes: 10, Retention: time.Hour}

// connection is one node's way to a store that the nodes of a test share. Cutting it is, to the
// others, the node's death.
type connection struct {
	Store
	cut atomic.Bool
}

func (*connection) Shared() bool { return true }
func (*connection) close() error { return nil }

func (c *connection) readTable(ctx context.Context) ([]byte, error) {
	if c.cut.Load() {
		return nil, io.ErrClosedPipe
	}
	return c.Store.readTable(ctx)
}

// node writes a job's request into its file and returns its own name, when the test lets it.
type node struct {
	*Queue[string]
	connection
	proceed    chan struct{}
	ineligible atomic.Bool
}

func newNode(t *testing.T, store Store, name string) *node {
	n := &node{connection: connection{Store: store}, proceed: make(chan struct{})}
	n.Queue = New(Options[string]{
		Store: &n.connection, Prefix: "j", Limits: testLimits, Now: time.Now, Log: slog.New(slog.DiscardHandler),
		Abandon:  func(string) string { return "abandoned" },
		Eligible: func(string) bool { return !n.ineligible.Load() },
		Work: func(ctx context.Context, run *Run, request string) (string, error) {
			run.Done.Store(7)
			return name, run.WriteFile(ctx, func(w io.Writer) error {
				if _, err := io.WriteString(w, request); err != nil {
					return err
				}
				select {
				case <-n.proceed:
					return nil
				case <-ctx.Done():
					return ctx.Err()
				}
			})
		},
	})
	t.Cleanup(func() { n.Close() })
	synctest.Wait()
	return n
}

func (n *node) submit(t *testing.T, scope, request string) string {
	t.Helper()
	j, err := n.Submit(t.Context(), scope, "", request)
	if err != nil {
		t.Fatal(err)
	}
	synctest.Wait()
	return j.ID
}

// expect lets simulated time pass, and checks where a job stands.
func (n *node) expect(t *testing.T, after time.Duration, id string, state State, data string) Job[string] {
	t.Helper()
	time.Sleep(after)
	synctest.Wait()
	j, err := n.Get(t.Context(), id)
	if err != nil || j.State != state || j.Data != data {
		t.Fatalf("got %+v, %v; want %s with %q", j, err, state, data)
	}
	return j
}

func wantFiles(t *testing.T, dir string, want int) {
	t.Helper()
	if files, err := os.ReadDir(dir); err != nil || len(files) != want {
		t.Errorf("files: %v, %v; want %d", files, err, want)
	}
}

// simulate runs a test in simulated time with two nodes.
func simulate(t *testing.T, test func(t *testing.T, dir string, a, b *node)) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		store := Local(dir, "j")
		test(t, dir, newNode(t, store, "a"), newNode(t, store, "b"))
	})
}

func TestTakeoverFromDeadNode(t *testing.T) {
	simulate(t, func(t *testing.T, dir string, a, b *node) {
		close(b.proceed)
		id := a.submit(t, "", "rows")
		if j := b.expect(t, 5*lease, id, Running, "rows"); j.Attempt != 1 || j.Done != 7 {
			t.Fatalf("a job whose node is alive: %+v", j)
		}
		a.cut.Store(true)
		j := b.expect(t, lease+3*heartbeatEvery, id, Done, "b")
		f, err := b.Open(t.Context(), &j)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		if content, err := io.ReadAll(f); err != nil || string(content) != "rows" {
			t.Errorf("file: %q, %v", content, err)
		}
		wantFiles(t, dir, 1)

		close(a.proceed) // it was only cut off, and its result is too late
		a.cut.Store(false)
		a.expect(t, lease, id, Done, "b")
		wantFiles(t, dir, 1)
	})
}

func TestHandoverOnClose(t *testing.T) {
	simulate(t, func(t *testing.T, _ string, a, b *node) {
		close(b.proceed)
		id := a.submit(t, "", "rows")
		if err := a.Close(); err != nil {
			t.Fatal(err)
		}
		if j := b.expect(t, heartbeatEvery, id, Done, "b"); j.Crashes != 0 {
			t.Errorf("a handover counts as a crash: %+v", j)
		}
		if _, err := a.Submit(t.Context(), "", "", "more"); !errors.Is(err, ErrBusy) {
			t.Errorf("a closed queue: %v", err)
		}
	})
}

func TestJobThatKillsNodesIsAbandoned(t *testing.T) {
	simulate(t, func(t *testing.T, dir string, a, b *node) {
		id := a.submit(t, "", "poison")
		a.cut.Store(true)
		b.expect(t, 2*lease, id, Running, "poison")
		b.cut.Store(true)
		newNode(t, b.Store, "c").expect(t, 2*sweepEvery, id, Failed, "abandoned")
		wantFiles(t, dir, 0)
	})
}

func TestOutcomeSurvivesOutage(t *testing.T) {
	simulate(t, func(t *testing.T, _ string, a, b *node) {
		id := a.submit(t, "", "rows")
		time.Sleep(2 * heartbeatEvery)
		synctest.Wait() // for the heartbeat of this instant, which could else store the outcome
		a.cut.Store(true)
		b.cut.Store(true)
		close(a.proceed)
		time.Sleep(5 * lease)
		synctest.Wait()
		b.cut.Store(false)
		b.expect(t, 2*heartbeatEvery, id, Running, "rows")
		a.cut.Store(false)
		b.expect(t, heartbeatEvery, id, Done, "a")
	})
}

func TestCancelOnAnotherNode(t *testing.T) {
	simulate(t, func(t *testing.T, _ string, a, b *node) {
		id := a.submit(t, "", "rows")
		if err := b.Cancel(t.Context(), id); err != nil {
			t.Fatal(err)
		}
		b.expect(t, heartbeatEvery, id, Failed, "a")
	})
}

func TestOnlyEligibleNodeRunsJob(t *testing.T) {
	simulate(t, func(t *testing.T, _ string, a, b *node) {
		close(a.proceed)
		close(b.proceed)
		a.ineligible.Store(true)
		a.expect(t, heartbeatEvery, a.submit(t, "", "rows"), Done, "b")
	})
}

func TestKeyFindsJobOnAnotherNode(t *testing.T) {
	simulate(t, func(t *testing.T, _ string, a, b *node) {
		first, err1 := a.Submit(t.Context(), "", "key", "rows")
		again, err2 := b.Submit(t.Context(), "", "key", "rows")
		if err1 != nil || err2 != nil || again.ID != first.ID {
			t.Errorf("%+v, %v; again %+v, %v", first, err1, again, err2)
		}
	})
}

func TestLimits(t *testing.T) {
	simulate(t, func(t *testing.T, dir string, a, b *node) {
		b.ineligible.Store(true)
		gone := func(id, why string) {
			t.Helper()
			if _, err := b.Get(t.Context(), id); !errors.Is(err, ErrNotFound) {
				t.Errorf("%s: %v", why, err)
			}
		}
		other, first, second := a.submit(t, "other", "1"), a.submit(t, "m", "1"), a.submit(t, "m", "1")
		b.expect(t, lease, first, Waiting, "1")
		if _, err := b.Submit(t.Context(), "m", "", "1"); !errors.Is(err, ErrBusy) {
			t.Errorf("too many unfinished jobs: %v", err)
		}
		close(a.proceed)
		synctest.Wait()
		a.submit(t, "m", "1")
		a.submit(t, "m", "1")
		gone(first, "the oldest job of a full scope")
		b.expect(t, 0, other, Done, "a")
		a.submit(t, "third", "1")
		gone(other, "the oldest job of a full queue")
		b.expect(t, 0, second, Done, "a")
		wantFiles(t, dir, testLimits.Kept)

		large := a.submit(t, "third", "0123456789")
		b.expect(t, 0, large, Done, "a")
		wantFiles(t, dir, 1)

		time.Sleep(testLimits.Retention + 2*sweepEvery) // without a request
		wantFiles(t, dir, 0)
		gone(large, "an expired job")
	})
}

func TestLocalStoreRemovesItsFilesOnly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		for _, name := range []string{"j-of-an-earlier-process", "other"} {
			if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		n := newNode(t, Local(dir, "j"), "a")
		close(n.proceed)
		n.submit(t, "", "rows")
		wantFiles(t, dir, 2)
		if err := n.Store.close(); err != nil {
			t.Fatal(err)
		}
		wantFiles(t, dir, 1)
	})
}
