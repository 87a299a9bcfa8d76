package lossguard

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/jetstream"
	"github.com/amends-ledger/amends/eventstore/kurrent"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

// server is a remote store that can be stopped, and started with an earlier copy.
type server struct {
	log                        remoteLog
	stop, start, copy, restore func() // copy and restore need it stopped
}

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

var servers = map[string]func(*testing.T) server{
	"JetStream": func(t *testing.T) server {
		nats, earlier := natstest.NewDurable(t), filepath.Join(t.TempDir(), "earlier")
		store, err := jetstream.Open(t.Context(), jetstream.Options{Address: nats.URL, Patience: poll.Timeout})
		noError(t, err)
		t.Cleanup(func() { store.Close() })
		return server{
			log: remoteLog{store}, stop: nats.Kill, start: nats.Start,
			copy:    func() { noError(t, os.CopyFS(earlier, os.DirFS(nats.Dir()))) },
			restore: func() { noError(t, os.RemoveAll(nats.Dir()), os.Rename(earlier, nats.Dir())) },
		}
	},
	"KurrentDB": func(t *testing.T) server {
		fake := kurrenttest.New(t, 1)
		store, err := kurrent.Open(t.Context(), kurrent.Options{Address: fake.URL(), Patience: poll.Timeout})
		noError(t, err)
		t.Cleanup(func() { store.Close() })
		var earlier kurrenttest.Copy
		return server{
			log: remoteLog{store}, stop: fake.Stop, start: fake.Start,
			copy:    func() { earlier = fake.Copy() },
			restore: func() { fake.Restore(earlier) },
		}
	},
}

func note(ctx context.Context, store eventstore.Store, stream string, after int64) error {
	e := eventstore.Event{ID: uuid.New(), Type: "Noted", Version: 1, RecordedAt: time.Unix(1, 0).UTC(), Data: []byte("{}")}
	_, err := store.Append(ctx, eventstore.Write{Stream: stream, Expect: eventstore.At(after), Events: []eventstore.Event{e}})
	return err
}

// No periodic check runs here, so only the write's own can notice the restore. The lost event is
// in another stream, so the server itself would accept the write.
func TestWriteThatWaitsThroughAnOutage(t *testing.T) {
	t.Parallel()
	for engine, start := range servers {
		for _, restored := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, restored %t", engine, restored), func(t *testing.T) {
				s := start(t)
				g := &Guard{store: s.log, turn: make(chan struct{}, 1)}
				noError(t, note(t.Context(), g.Writer(), "a", -1), note(t.Context(), g.Writer(), "a", 0))
				s.stop()
				s.copy()
				s.start()
				noError(t, note(t.Context(), g.Writer(), "b", -1), g.CheckLog(t.Context()))

				before, result := g.doubts(), make(chan error, 1)
				s.stop()
				go func() { result <- note(t.Context(), g.Writer(), "a", 1) }()
				poll.Until(t, "the outage to be noticed", func() bool { return g.doubts() > before })
				wantErr, wantHead := error(nil), int64(2)
				if restored {
					s.restore()
					wantErr, wantHead = ErrLogBehind, 1
				}
				s.start()

				if err := <-result; !errors.Is(err, wantErr) || !errors.Is(g.Err(), wantErr) {
					t.Errorf("the write returned %v and the guard %v, want %v", err, g.Err(), wantErr)
				}
				if head, err := s.log.Head(t.Context(), "a"); err != nil || head != wantHead {
					t.Errorf("the stream is at revision %d (%v), want %d", head, err, wantHead)
				}
			})
		}
	}
}

// With no connection lost, the reused position gives the restore away.
func TestWriteAtAReusedPosition(t *testing.T) {
	t.Parallel()
	fake := kurrenttest.New(t, 1)
	store, err := kurrent.Open(t.Context(), kurrent.Options{Address: fake.URL()})
	noError(t, err)
	defer store.Close()
	g := &Guard{store: remoteLog{store}, turn: make(chan struct{}, 1)}
	noError(t, note(t.Context(), g.Writer(), "a", -1))
	earlier := fake.Copy()
	noError(t, note(t.Context(), g.Writer(), "b", -1))
	fake.Restore(earlier)
	if err := note(t.Context(), g.Writer(), "a", 0); !errors.Is(err, ErrLogBehind) || !errors.Is(err, eventstore.ErrUnknownOutcome) {
		t.Errorf("got %v, want an unknown outcome because the log is behind", err)
	}
}

// A check is the only call that the guard adds to a write.
func TestSteadyWritesNeedNoCheck(t *testing.T) {
	t.Parallel()
	for engine, start := range servers {
		g := &Guard{store: start(t).log, turn: make(chan struct{}, 1)}
		noError(t, note(t.Context(), g.Writer(), "a", -1))
		before := g.checks.Load()
		for revision := range int64(50) {
			noError(t, note(t.Context(), g.Writer(), "a", revision))
		}
		if checks := g.checks.Load() - before; checks != 0 {
			t.Errorf("%s: %d checks for 50 writes, want 0", engine, checks)
		}
	}
}
