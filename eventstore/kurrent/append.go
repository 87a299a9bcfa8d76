package kurrent

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/backoff"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
)

const (
	// streamsAtOnce bounds how many streams of one batch are written to at the same time: the
	// server syncs once for what comes together.
	streamsAtOnce = 128
	// firstBackoff and lastBackoff limit the pause after another writer was first. The other
	// writes of the batch wait for it, so it stays short.
	firstBackoff = 2 * time.Millisecond
	lastBackoff  = 64 * time.Millisecond
)

// Append implements eventstore.Store. A retry of a write with NoStream or Exact is looked for
// at the place where its condition puts it. One with Exists or Any may be anywhere: the first
// such write to a stream reads all of it, for its ids.
func (s *Store) Append(ctx context.Context, w eventstore.Write) (eventstore.Commit, error) {
	r := s.AppendBatch(ctx, []eventstore.Write{w})[0]
	return r.Commit, r.Err
}

// AppendBatch implements eventstore.Store. Writes that follow each other in a stream are
// stored together.
func (s *Store) AppendBatch(ctx context.Context, ws []eventstore.Write) []eventstore.Result {
	return remotelog.AppendBatch(ctx, s.life, ws, func(runs []*remotelog.Run) {
		remotelog.Each(runs, streamsAtOnce, func(r *remotelog.Run) {
			head, known := s.heads.get(r.Stream)
			if err := r.Append(ctx, &writer{Run: r, store: s, head: head}, known); err != nil {
				r.Fail(len(r.Writes), err)
			}
		})
	})
}

// writer implements remotelog.Writer.
type writer struct {
	*remotelog.Run
	store *Store
	head  int64
}

func (r *writer) Head() int64 { return r.head }

func (r *writer) Refresh(ctx context.Context) (err error) {
	r.head, err = r.store.writableHead(ctx, r.Stream)
	return err
}

// BackOff also lets readers see the revision that the server has compared with.
func (r *writer) BackOff(ctx context.Context) {
	delay := backoff.Delay(r.store.heads.lost(r.Stream)-1, firstBackoff, lastBackoff)
	_ = clock.Sleep(ctx, backoff.Jitter(delay)) // if ctx has ended, the next request reports it
}

func (r *writer) Resolve(ctx context.Context, w *eventstore.Write) (eventstore.Commit, error) {
	return r.store.resolve(ctx, w, r.head)
}

func (r *writer) Write(ctx context.Context) (remotelog.Attempt, error) {
	s := r.store
	events, end, err := r.plan(ctx, r.Done, r.head)
	if err != nil || end == r.Done {
		return remotelog.Misfit, err
	}
	// The server appends to a deleted or truncated stream without complaint. After an exact
	// revision the events still get the right ones, but a first append would continue the old stream.
	length := r.head + 1
	if length == 0 {
		length = uncached
	}
	if err := s.checkRetained(ctx, r.Stream, length); err != nil {
		return 0, err
	}
	position, sent, err := s.send(ctx, r.Stream, r.head, events)
	if sent {
		r.Sent = max(r.Sent, end)
	}
	if errors.Is(err, errMoved) {
		return remotelog.LostRace, nil
	}
	if err == nil {
		err = r.commit(ctx, r.Done, end, r.head, events, position)
	}
	if err != nil {
		r.Fail(end, err)
		if errors.Is(err, eventstore.ErrTooLarge) { // and nothing else is wrong
			return remotelog.Rejected, nil
		}
		return 0, distant.NotWritten(err)
	}
	r.head, r.Done = r.head+int64(len(events)), end
	s.heads.won(r.Stream, r.head)
	s.retention.observe(wire{stream: s.prefix + r.Stream, revision: r.head})
	s.recent.expect(position)
	return remotelog.Stored, nil
}

// writableHead is Head for a writer: ErrCorrupt if the stream was deleted, or if its last event is
// not the ledger's.
func (s *Store) writableHead(ctx context.Context, stream string) (int64, error) {
	page, err := s.streamPage(ctx, s.prefix+stream, endOfStream, true, 1)
	if err != nil {
		return -1, err
	}
	if len(page) == 0 {
		return -1, s.checkRetained(ctx, stream, 0)
	}
	r, ours, err := s.decode(ctx, page[0])
	if err == nil && !ours {
		err = intrusionError(s.prefix + stream)
	}
	if err != nil {
		return -1, err
	}
	s.heads.learn(stream, r.Revision)
	return r.Revision, nil
}

// plan takes the writes from i on that follow each other behind head, up to j.
func (r *writer) plan(ctx context.Context, i int, head int64) (events []wire, j int, err error) {
	next, bytes := head+1, 0
	for j = i; j < len(r.Writes); j++ {
		w := r.Writes[j]
		size := bytesOf(w)
		if j > i && bytes+size > maxAppendBytes {
			break
		}
		var fits bool
		switch w.Expect.Kind {
		case eventstore.NoStream:
			fits = next == 0
		case eventstore.Exact:
			fits = next == w.Expect.Revision+1
		default:
			if j > i { // its ids may be in what is not stored yet
				return events, j, nil
			}
			place, err := r.store.find(ctx, w, head)
			if err != nil {
				return nil, i, err
			}
			fits = place == distant.NotThere && (w.Expect.Kind == eventstore.Any || next > 0)
		}
		if !fits {
			break
		}
		for k := range w.Events {
			events = append(events, toWire(eventstore.Recorded{Event: w.Events[k], Stream: w.Stream, Revision: next}))
			next++
		}
		bytes += size
	}
	return events, j, nil
}

// bytesOf is about what the server counts of a write.
func bytesOf(w *eventstore.Write) (n int) {
	for i := range w.Events {
		n += eventstore.EnvelopeSize(w.Stream, &w.Events[i]) + aboutBytes
	}
	return n
}

// aboutBytes is what an event's own metadata takes.
const aboutBytes = 100

// send stores events behind head. It sends the very same again until there is an answer: the
// server knows them by their ids, and never stores them twice behind the same revision. sent
// tells whether some try had no answer. position is that of the last event, or 0 if unknown.
func (s *Store) send(ctx context.Context, stream string, head int64, events []wire) (position uint64, sent bool, err error) {
	limited, cancel := context.WithTimeout(ctx, s.o.Patience)
	defer cancel()
	limited, end := s.life.Bound(limited)
	defer end()
	var d time.Duration
	for {
		if err := remotelog.Admit(limited); err != nil {
			return 0, sent, distant.Outcome(sent, err)
		}
		position, err := s.remote.append(limited, s.prefix+stream, head, events)
		switch {
		case err == nil && sent: // only the stream says for certain where an earlier try put them
			return 0, sent, nil
		case err == nil, errors.Is(err, errMoved):
			return position, sent, err
		case errors.Is(err, errNoAnswer):
			sent = true
		case !passing(err):
			return 0, sent, distant.Outcome(sent, err)
		}
		if !s.life.Pause(limited, &d) {
			if ctx.Err() != nil {
				err = fmt.Errorf("%w: %w", err, ctx.Err())
			}
			return 0, sent, distant.Outcome(sent, err)
		}
	}
}

// commit fills in the results of writes i to j, whose events were stored after head. The server
// reports only the last event's position. The others come from this store's subscription, which
// receives the events anyway, and are read back only if there is none or it lags.
func (r *writer) commit(ctx context.Context, i, j int, head int64, events []wire, position uint64) error {
	if j > i+1 && position > 0 {
		r.store.recent.await(ctx, position)
	}
	var unknown []*eventstore.Result
	revision := head
	for k := i; k < j; k++ {
		revision += int64(len(r.Writes[k].Events))
		at := position
		if k < j-1 {
			at = r.store.recent.position(events[revision-head-1].id)
		}
		r.Results[k].Commit = eventstore.Commit{Revision: revision, Position: eventstore.Position(at)}
		if at == 0 {
			unknown = append(unknown, r.Results[k])
		}
	}
	if len(unknown) == 0 {
		return nil
	}
	err := r.store.reading(ctx, r.Stream, unknown[0].Revision, unknown[len(unknown)-1].Revision)(func(e eventstore.Recorded) bool {
		if e.Revision == unknown[0].Revision {
			unknown[0].Position, unknown = e.Position, unknown[1:]
		}
		return len(unknown) > 0
	})
	if err == nil && len(unknown) > 0 {
		err = fmt.Errorf("revision %d was acknowledged and cannot be read", unknown[0].Revision)
	}
	if err != nil {
		return distant.Outcome(true, err) // they are stored, which a retry of the write will find
	}
	return nil
}
