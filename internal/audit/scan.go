package audit

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/amends-ledger/amends/eventstore"
)

// Consumer is handed the events of a log in order, some hundred at a time. It may
// keep nothing of them.
type Consumer func(events []eventstore.Recorded) error

const (
	// batchEvents and batchBytes bound what is handed over at once: few enough to
	// stay in a processor's cache, and enough that handing over costs nothing.
	batchEvents = 512
	batchBytes  = 256 << 10
	// batchesAhead is how far reading is ahead of the slowest consumer.
	batchesAhead = 4
)

// Scan reads all events that the store has at the call, once, and hands them to
// the consumers, each of which works in a goroutine of its own. It returns how
// many there were. The first error ends it.
func Scan(ctx context.Context, store eventstore.Store, consumers ...Consumer) (events int64, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	s := &scan{consumers: len(consumers), free: make(chan *batch, batchesAhead*2)}
	for range cap(s.free) {
		s.free <- &batch{bytes: make([]byte, 0, batchBytes)}
	}
	queues := make([]chan *batch, len(consumers))
	var all sync.WaitGroup
	for i, consume := range consumers {
		queues[i] = make(chan *batch, batchesAhead)
		all.Go(func() {
			failed := false
			for b := range queues[i] {
				if !failed {
					if err := consume(b.events); err != nil {
						failed = true
						cancel(err)
					}
				}
				s.release(b)
			}
		})
	}
	events, err = s.read(ctx, store, queues)
	for _, q := range queues {
		close(q)
	}
	all.Wait()
	if cause := context.Cause(ctx); err == nil || ctx.Err() != nil && cause != nil {
		err = cause
	}
	return events, err
}

type scan struct {
	consumers int
	free      chan *batch
}

// batch is events with bytes of their own.
type batch struct {
	events []eventstore.Recorded
	bytes  []byte
	users  atomic.Int32
}

func (s *scan) release(b *batch) {
	if b.users.Add(-1) <= 0 {
		s.free <- b
	}
}

func (s *scan) read(ctx context.Context, store eventstore.Store, queues []chan *batch) (n int64, err error) {
	b := <-s.free
	send := func() error {
		b.users.Store(int32(s.consumers))
		for _, q := range queues {
			select {
			case q <- b:
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		if s.consumers == 0 {
			s.free <- b
		}
		select {
		case b = <-s.free:
		case <-ctx.Done():
			return ctx.Err()
		}
		b.events, b.bytes = b.events[:0], b.bytes[:0]
		return nil
	}
	for e, err := range store.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if err != nil {
			return n, err
		}
		if len(b.events) == batchEvents || len(b.events) > 0 && len(b.bytes)+len(e.Data)+len(e.Meta) > cap(b.bytes) {
			if err := send(); err != nil {
				return n, err
			}
		}
		b.add(e)
		n++
	}
	if len(b.events) > 0 {
		if err := send(); err != nil {
			return n, err
		}
	}
	if err := ctx.Err(); err != nil {
		return n, fmt.Errorf("read the log: %w", err)
	}
	return n, nil
}

// add copies an event, whose bytes are the store's.
func (b *batch) add(e eventstore.Recorded) {
	if need := len(e.Data) + len(e.Meta); need > cap(b.bytes)-len(b.bytes) {
		b.bytes = make([]byte, 0, max(need, batchBytes)) // the first of a batch, and longer than any other
	}
	at := len(b.bytes)
	b.bytes = append(b.bytes, e.Data...)
	mid := len(b.bytes)
	b.bytes = append(b.bytes, e.Meta...)
	e.Data, e.Meta = b.bytes[at:mid:mid], b.bytes[mid:len(b.bytes):len(b.bytes)]
	b.events = append(b.events, e)
}
