package spool

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"reflect"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/eventstore/storetest"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

type harness struct {
	fs  vfs.FS
	dir string
}

func (h harness) Open(ctx context.Context) (eventstore.Store, error) {
	log, err := segment.Open(ctx, segment.Options{Dir: "/log", FS: h.fs})
	if err != nil {
		return nil, err
	}
	return New(log, h.dir), nil
}

func TestConformance(t *testing.T) {
	storetest.Run(t, func(t *testing.T) storetest.Harness { return harness{vfs.NewMem(), t.TempDir()} })
}

const logEvents = 1000

// remote is a log that counts the events that it sends. Its positions are 10, 20, 30, …, and like
// KurrentDB it rejects any other.
type remote struct {
	eventstore.Store
	log    []eventstore.Recorded
	sent   atomic.Int64
	delay  time.Duration       // before each event
	failAt eventstore.Position // the store is unavailable for this event
}

func (r *remote) write(n int, second int64) {
	for range n {
		i := len(r.log)
		e := eventstore.Event{Type: fmt.Sprint("T", i%2), Version: 1, RecordedAt: time.Unix(second, 0).UTC(), Data: fmt.Append(nil, i)}
		r.log = append(r.log, eventstore.Recorded{Event: e, Stream: "a", Revision: int64(i), Position: eventstore.Position(10 * (i + 1))})
	}
}

func (r *remote) Close() error { return nil }

func (r *remote) Tail(context.Context) (eventstore.Position, error) {
	return eventstore.Position(10 * len(r.log)), nil
}

func (r *remote) EventAt(_ context.Context, at eventstore.Position) (eventstore.Recorded, error) {
	if int(at/10) > len(r.log) {
		return eventstore.Recorded{}, eventstore.ErrPosition
	}
	return r.log[at/10-1], nil
}

func (r *remote) ReadAll(_ context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		if after%10 != 0 || int(after/10) > len(r.log) {
			yield(eventstore.Recorded{}, eventstore.ErrPosition)
			return
		}
		for _, e := range r.log[after/10:] {
			time.Sleep(r.delay)
			if e.Position == r.failAt {
				yield(eventstore.Recorded{}, eventstore.ErrUnavailable)
				return
			}
			r.sent.Add(1)
			if !distant.Matches(f, &e) {
				continue
			}
			limit--
			if !yield(e, nil) || limit == 0 {
				return
			}
		}
	}
}

type fixture struct {
	*testing.T
	remote *remote
	store  *Store
}

// simulate runs a test under simulated time.
func simulate(t *testing.T, test func(fixture)) {
	synctest.Test(t, func(t *testing.T) {
		r := new(remote)
		r.write(logEvents, 1)
		s := New(r, t.TempDir())
		defer s.Close()
		test(fixture{t, r, s})
	})
}

func collect(events iter.Seq2[eventstore.Recorded, error]) (all []eventstore.Recorded, _ error) {
	for e, err := range events {
		if err != nil {
			return all, err
		}
		all = append(all, e)
	}
	return all, nil
}

// read compares the events after a position with the remote log's.
func (f fixture) read(after eventstore.Position) {
	f.Helper()
	got, err := collect(f.store.ReadAll(f.Context(), after, eventstore.Filter{}, 0))
	if err != nil || !reflect.DeepEqual(got, f.remote.log[after/10:]) {
		f.Errorf("the %d events after %d are not the log's; error %v", len(got), after, err)
	}
}

// wantSent checks the number of events that were sent since its last call.
func (f fixture) wantSent(want int64) {
	f.Helper()
	if got := f.remote.sent.Swap(0); got != want {
		f.Errorf("the store sent %d events, want %d", got, want)
	}
}

// pause starts a reader that stops after its first event.
func (f fixture) pause() {
	next, stop := iter.Pull2(f.store.ReadAll(f.Context(), 0, eventstore.Filter{}, 0))
	f.Cleanup(stop)
	if _, err, _ := next(); err != nil {
		f.Fatal(err)
	}
}

func TestReadersShareOneDownload(t *testing.T) {
	simulate(t, func(f fixture) {
		f.remote.delay = time.Millisecond
		f.pause()
		f.wantSent(pageEvents)
		f.remote.write(5, 2)
		var readers sync.WaitGroup
		for range 8 {
			readers.Go(func() { f.read(0) })
		}
		readers.Wait()
		f.read(0)
		f.wantSent(logEvents + 5 - pageEvents)
	})
}

func TestReadsEqualTheStores(t *testing.T) {
	for name, c := range map[string]struct {
		after  eventstore.Position
		types  []string
		limit  int
		bypass bool
		sent   int64
	}{
		"from the start":           {sent: 10},
		"from inside a page":       {after: 70, sent: 10},
		"from the end of a page":   {after: 10 * pageEvents, limit: 300},
		"from an invalid position": {after: 75},
		"from after the download":  {after: 10 * (logEvents + 4), sent: 6},
		"filter and limit":         {after: 20, types: []string{"T1"}, limit: logEvents / 2, sent: 2},
		"look-up":                  {limit: 1, sent: 1},
		"bypass":                   {bypass: true, sent: logEvents + 10},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(f fixture) {
				f.read(0)
				f.remote.write(10, 2)
				ctx, filter := f.Context(), eventstore.Filter{Types: c.types}
				if c.bypass {
					ctx = Bypass(ctx)
				}
				want, wantErr := collect(f.remote.ReadAll(ctx, c.after, filter, c.limit))
				f.remote.sent.Store(0)
				got, err := collect(f.store.ReadAll(ctx, c.after, filter, c.limit))
				if !reflect.DeepEqual(got, want) || !errors.Is(err, wantErr) {
					f.Errorf("got %d events and %v, want %d and %v", len(got), err, len(want), wantErr)
				}
				f.wantSent(c.sent)
			})
		})
	}
}

func TestDownloadSurvivesTimeoutsAndOutages(t *testing.T) {
	simulate(t, func(f fixture) {
		f.remote.delay, f.remote.failAt = time.Second, 6010
		short, cancel := context.WithTimeout(f.Context(), time.Minute)
		defer cancel()
		began := time.Now()
		_, err := collect(f.store.ReadAll(short, 0, eventstore.Filter{}, 0))
		if !errors.Is(err, context.DeadlineExceeded) || time.Since(began) != time.Minute {
			f.Errorf("got %v after %v, want the reader's deadline", err, time.Since(began))
		}
		got, err := collect(f.store.ReadAll(f.Context(), 0, eventstore.Filter{}, 0))
		if len(got) != 600 || !errors.Is(err, eventstore.ErrUnavailable) {
			f.Errorf("got %d events and %v, want 600 and the outage", len(got), err)
		}
		f.remote.failAt = 0
		f.read(0)
		f.wantSent(logEvents)
	})
}

func TestLostEventsAreNotServed(t *testing.T) {
	for _, rewritten := range []int{0, 500, 600} {
		for _, after := range []eventstore.Position{0, 70} {
			simulate(t, func(f fixture) {
				f.read(0)
				f.remote.log = f.remote.log[:500]
				f.remote.write(rewritten, 2)
				f.read(after)
			})
		}
	}
}

func TestUnusableFileFallsBackToTheStore(t *testing.T) {
	t.Run("not created", func(t *testing.T) {
		simulate(t, func(f fixture) {
			f.store.dir = filepath.Join(f.store.dir, "missing")
			f.read(0)
		})
	})
	t.Run("not written", func(t *testing.T) {
		simulate(t, func(f fixture) {
			f.pause()
			f.store.current.file.data.Close()
			f.read(10 * pageEvents)
		})
	})
	t.Run("damaged", func(t *testing.T) {
		simulate(t, func(f fixture) {
			f.read(0)
			file := f.store.current.file
			if _, err := file.data.WriteAt([]byte{'x'}, file.size-3); err != nil {
				f.Fatal(err)
			}
			f.read(0)
			f.wantSent(logEvents + logEvents%pageEvents)
		})
	})
}

func TestIdleFileIsDeleted(t *testing.T) {
	simulate(t, func(f fixture) {
		f.remote.delay = time.Second
		const took = logEvents * time.Second
		for range 3 { // a slow download is kept for longer
			f.read(0)
			time.Sleep(took)
		}
		f.wantSent(logEvents)

		f.remote.write(1, 2)
		f.read(10 * logEvents) // following the log's end does not keep the file
		time.Sleep(minIdle)
		if _, err := f.store.current.file.data.Stat(); err == nil {
			f.Error("the file is still open")
		}
		if left, err := os.ReadDir(f.store.dir); err != nil || len(left) > 0 {
			f.Errorf("the directory has %v; error %v", left, err)
		}
		f.wantSent(1)
		f.read(0)
		f.read(0)
		f.wantSent(logEvents + 1)
	})
}
