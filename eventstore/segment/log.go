// Package segment is the embedded event store: append-only files in one directory. It needs no server.
//
//	store, err := segment.Open(ctx, segment.Options{Dir: "events"})
//	defer store.Close()
//
// Pass the store to ledger.Open and projections.NewRunner, as the example of package projections does. Only
// one process can write to a directory. An append returns after its fsync, so a crash loses nothing that was
// acknowledged; docs/reference/segment-format.md describes the files and the reason.
//
// # Goroutines
//
// One writer takes all waiting appends from a bounded queue, writes them together and syncs once. Background
// goroutines preallocate space and the next file, index full files, and compress them. Readers run in their
// callers' goroutines, and see only durable events.
package segment

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"

	"github.com/klauspost/compress/zstd"

	"github.com/amends-ledger/amends/eventstore"
)

var errClosed = fmt.Errorf("the log is closed: %w", eventstore.ErrUnavailable)

// Log is an open log. It implements eventstore.Store.
type Log struct {
	opt   Options
	lock  io.Closer
	files *handles
	logID uint64
	pair  *pairFS // nil: there is no mirror

	queue    chan *request
	requests *sync.Pool   // apart: the runtime keeps a pool, and what it is part of, for two collections
	gate     sync.RWMutex // held for reading while a request is put into queue
	shut     bool         // guarded by gate: nothing goes into queue any more
	done     chan struct{}
	writers  sync.WaitGroup

	failed chan struct{} // closed when the log is poisoned
	cause  atomic.Pointer[error]

	// mu guards what readers see: durable events only.
	mu      sync.RWMutex
	streams map[string]*stream
	touched []*stream  // those with events in the segment being written
	segs    []*segment // in order; the last with events is the one being written
	tail    uint64     // position of the last durable event
	// snapshots is how many are open: full files must not be replaced.
	snapshots int
	damage    error // see Damaged
	repairs   []Repair

	ring     ring
	subs     listeners
	recovery Recovery

	// The background: see keeper and indexer.
	room      room
	roomWork  chan struct{}
	indexWork chan struct{}
	quit      chan struct{}
	helpers   sync.WaitGroup
	packWork  chan struct{}
	repair    latch                // held while an index is made again
	finishing latch                // held while full segments are finished
	packing   latch                // held while full segments are compressed
	encoder   func() *zstd.Encoder // made when it is needed first
	swapping  latch                // held while a file is replaced by its compressed form
}

// Failed is closed when the log is poisoned: a write or a sync failed, so that
// nothing is known about the disk any more. The process should exit with an
// error and be started again; Err says what happened.
func (l *Log) Failed() <-chan struct{} { return l.failed }

// Err is why the log is poisoned, or nil.
func (l *Log) Err() error {
	if p := l.cause.Load(); p != nil {
		return *p
	}
	return nil
}

// poison makes every later call fail. The first cause stays.
func (l *Log) poison(err error) {
	if l.cause.CompareAndSwap(nil, &err) {
		close(l.failed)
		l.subs.wake()
	}
}

// check is the start of every call.
func (l *Log) check(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	if err := l.Err(); err != nil {
		return fmt.Errorf("%w: %w", eventstore.ErrUnavailable, err)
	}
	select {
	case <-l.done:
		return errClosed
	default:
		return nil
	}
}

// Head is the last durable revision of stream, -1 for none. It reads memory
// only.
func (l *Log) Head(ctx context.Context, name string) (int64, error) {
	if err := l.check(ctx); err != nil {
		return 0, fmt.Errorf("head of %s: %w", name, err)
	}
	return l.head(name), nil
}

func (l *Log) head(name string) int64 {
	l.mu.RLock()
	defer l.mu.RUnlock()
	if s := l.streams[name]; s != nil {
		return s.head
	}
	return -1
}

// Tail is the position of the last durable event. Positions of this engine are
// 1, 2, 3, …
func (l *Log) Tail(ctx context.Context) (eventstore.Position, error) {
	if err := l.check(ctx); err != nil {
		return 0, fmt.Errorf("tail: %w", err)
	}
	return eventstore.Position(l.durable()), nil
}

func (l *Log) durable() uint64 {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.tail
}

// Caps describes this engine.
func (l *Log) Caps() eventstore.Caps {
	return eventstore.Caps{
		Engine:     "segment",
		Durability: "an acknowledged write has been synced to the local disk (fdatasync) and survives the loss of power",
	}
}

// Seal writes a seal now, not after the idle time. A seal proves how much of the
// log was durable, so that a damaged end is noticed. On a full disk it may be
// ErrFull. To copy the files of an open log, take a Snapshot.
func (l *Log) Seal(ctx context.Context) error {
	err := l.check(ctx)
	if err == nil {
		r := &request{seal: true, done: make(chan struct{}, 1)}
		if err = l.submit(ctx, r); err == nil {
			err = r.sealErr
		}
	}
	if err == nil {
		err = l.check(ctx)
	}
	if err != nil {
		return fmt.Errorf("seal log %s: %w", l.opt.Dir, err)
	}
	return nil
}

// Close waits for the writes under way, seals the log and releases it. It
// returns Err if the log is poisoned.
func (l *Log) Close() error {
	l.gate.Lock()
	if l.shut {
		l.gate.Unlock()
		<-l.done
		return nil
	}
	l.shut = true
	close(l.queue)
	l.gate.Unlock()
	l.writers.Wait()
	close(l.quit)
	l.helpers.Wait()
	close(l.done)
	l.subs.wake()
	err := errors.Join(l.Err(), l.files.close(), l.lock.Close())
	if err != nil {
		return fmt.Errorf("close log %s: %w", l.opt.Dir, err)
	}
	return nil
}
