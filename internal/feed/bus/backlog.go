package bus

import (
	"context"
	"fmt"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/eventstore"
)

const (
	// messageOverhead is less than what a stream stores for a message beside its subject and
	// body, and smallestMessage less than it stores for any. Because both are too low, the feed
	// skips no event that the stream would keep.
	messageOverhead = 128
	smallestMessage = 400
	// sizeSteps is into how many parts the size limit is divided: at most one more is published.
	sizeSteps = 64
)

// Idle reports whether the feed still waits for Options.Demand. Its position is then no lag.
func (f *Feed) Idle() bool {
	select {
	case <-f.o.Demand:
		return false
	default:
		return f.o.Demand != nil
	}
}

// skipExpired passes over the events that the stream would drop at once. It leaves the stream as
// if they had been published and dropped: without older messages, so that it has no gap, and with
// one sequence number used for each, on which noted and startsInLog rely.
func (f *Feed) skipExpired(ctx context.Context, js jetstream.JetStream, after eventstore.Position) (eventstore.Position, error) {
	last, err := f.lastExpired(ctx, after)
	if err != nil || last == after {
		return after, err
	}
	skipped, err := eventstore.Count(ctx, f.o.Store, after, last)
	if err != nil {
		return after, err
	}
	f.mu.Lock()
	seq := f.seq + uint64(skipped)
	f.mu.Unlock()
	stream, err := js.Stream(ctx, Stream)
	if err == nil {
		err = stream.Purge(ctx, jetstream.WithPurgeSequence(seq+1))
	}
	if err != nil {
		return after, fmt.Errorf("remove expired events from stream %s: %w", Stream, err)
	}
	f.mu.Lock()
	f.stats.Position, f.seq = last, seq
	f.mu.Unlock()
	f.save()
	return last, nil
}

// lastExpired is the last event that is beyond the age or size limit, or after if none behind it is.
func (f *Feed) lastExpired(ctx context.Context, after eventstore.Position) (eventstore.Position, error) {
	var oldest time.Time
	if f.o.Keep > 0 {
		oldest = f.o.Clock.Now().Add(-f.o.Keep)
	}
	after, err := f.seekRetained(ctx, after, oldest)
	if err != nil {
		return 0, err
	}
	type step struct {
		position eventstore.Position
		bytes    int64 // of the messages up to it
	}
	var (
		steps  = []step{{after, 0}} // the first is the result so far
		total  int64
		text   []byte
		shared = commons{}
	)
	for rec, err := range f.o.Store.ReadAll(ctx, after, eventstore.Filter{}, 0) {
		if err != nil {
			return 0, err
		}
		if total == 0 && rec.RecordedAt.Before(oldest) {
			steps[0].position = rec.Position
			continue
		}
		if f.o.Bytes <= 0 {
			break
		}
		c := shared.of(&rec)
		if text, err = appendEvent(text[:0], &rec, c); err != nil {
			return 0, err
		}
		total += int64(messageOverhead + len(c.subject) + len(text))
		if total-steps[len(steps)-1].bytes > f.o.Bytes/sizeSteps {
			steps = append(steps, step{rec.Position, total})
		}
		for len(steps) > 1 && total-steps[1].bytes >= f.o.Bytes {
			steps = steps[1:]
		}
	}
	return steps[0].position, nil
}

// seekRetained spares lastExpired the reading of years of events, where positions count events. It
// returns a position, after or later, up to which all events are beyond a limit.
func (f *Feed) seekRetained(ctx context.Context, after eventstore.Position, oldest time.Time) (eventstore.Position, error) {
	tail, err := f.o.Store.Tail(ctx)
	if err != nil {
		return 0, err
	}
	caps := f.o.Store.Caps()
	if _, counts := caps.Before(tail, 0); !counts {
		return after, nil
	}
	// A binary search for the number of events to keep. The ledger refuses a clock that goes back.
	least, most := uint64(0), caps.Between(after, tail)
	if f.o.Bytes > 0 {
		most = min(most, uint64(f.o.Bytes/smallestMessage)+1)
	}
	for least < most {
		middle := (least + most) / 2
		at, _ := caps.Before(tail, middle)
		e, err := eventstore.EventAt(ctx, f.o.Store, at)
		if err != nil {
			return 0, err
		}
		if e.RecordedAt.Before(oldest) {
			most = middle
		} else {
			least = middle + 1
		}
	}
	after, _ = caps.Before(tail, least)
	return after, nil
}

// endBacklog records where the subscription first reached the end of the log.
func (f *Feed) endBacklog(at eventstore.Position) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.backlogRead {
		f.backlogRead, f.backlogEnd = true, at
	}
	f.reached()
}

// reached calls Options.CaughtUp once the stream has the backlog. It needs mu.
func (f *Feed) reached() {
	if f.backlogRead && f.stats.Position >= f.backlogEnd && f.caughtUp != nil {
		go f.caughtUp() // it may wait for the server
		f.caughtUp = nil
	}
}
