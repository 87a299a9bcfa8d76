package jetstream

import (
	"bytes"
	"context"
	"fmt"
	"iter"
	"slices"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
)

// backWindow is how many events are read at once by who reads backwards.
const backWindow = 256

// maxBackWindow is the largest limit that is read backwards in one piece.
const maxBackWindow = 1024

// ReadStream implements eventstore.Store.
func (s *Store) ReadStream(ctx context.Context, stream string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	return remotelog.ReadStream(ctx, s.life, stream, func(yield func(eventstore.Recorded) bool) error {
		return s.readStream(ctx, stream, from, o, yield)
	})
}

func (s *Store) readStream(ctx context.Context, stream string, from int64, o eventstore.ReadOptions, yield func(eventstore.Recorded) bool) error {
	t, err := s.streams.lastOf(ctx, stream)
	if err != nil || t.seq == 0 {
		return err
	}
	if !o.Backwards {
		to := t.revision
		if o.Limit > 0 {
			to = min(to, max(from, 0)+int64(o.Limit)-1)
		}
		return s.streams.span(ctx, stream, t, max(from, 0), to, yield)
	}
	if from < 0 {
		from = t.revision
	}
	high := min(from, t.revision)
	end := int64(0)
	if o.Limit > 0 {
		end = max(0, high-int64(o.Limit)+1)
	}
	size := int64(backWindow)
	if o.Limit > 0 && o.Limit <= maxBackWindow { // each window may download the same large message again
		size = int64(o.Limit)
	}
	var window []eventstore.Recorded
	for high >= end {
		low := max(end, high-size+1)
		window = window[:0]
		if err := s.streams.span(ctx, stream, t, low, high, func(r eventstore.Recorded) bool {
			window = append(window, r)
			return true
		}); err != nil {
			return err
		}
		for _, r := range slices.Backward(window) {
			if !yield(r) {
				return nil
			}
		}
		high = low - 1
	}
	return nil
}

// span yields revisions from to to of a stream that ends at t.
func (l *lane) span(ctx context.Context, stream string, t tail, from, to int64, yield func(eventstore.Recorded) bool) error {
	if from > to {
		return nil
	}
	seq, err := l.locate(ctx, stream, t, from)
	if err != nil {
		return err
	}
	next := from
	c := scan{subject: l.store.subject(stream), from: seq, upTo: t.seq, batch: int(min(to-from+1, batchMessages))}
	c.follows = func(f *frame) bool { return f.first == next || next == from && f.first < next }
	err = l.frames(ctx, c, func(f *frame) bool {
		for i := int(next - f.first); i < len(f.events) && next <= to; i++ {
			next++
			if !yield(f.recorded(i)) {
				next = to + 1
			}
		}
		return next <= to
	})
	if err == nil && next <= to {
		err = fmt.Errorf("revision %d of %s is missing: %w", next, stream, eventstore.ErrCorrupt)
	}
	return err
}

// locate finds the message that has a revision, or one before it: by where it should be if
// the stream had grown evenly, and by halves, in turn. A replica that skips a message can only
// make the result too low.
func (l *lane) locate(ctx context.Context, stream string, t tail, revision int64) (uint64, error) {
	if revision >= t.first {
		return t.seq, nil
	}
	type mark struct {
		seq uint64
		rev int64
	}
	low, high := mark{1, 0}, mark{t.seq, t.first} // what is looked for is from low on and before high
	for even := true; revision > low.rev && low.seq < high.seq; even = !even {
		at := low.seq + (high.seq-low.seq)/2
		if even {
			at = low.seq + uint64(float64(high.seq-low.seq)*float64(revision-low.rev)/float64(high.rev-low.rev+1))
		}
		q := getQuestion{Seq: at, NextFor: l.store.subject(stream)}
		m, err := l.one(ctx, q, false)
		if err == nil && m == nil { // that replica lags
			m, err = l.fromLeader(ctx, q)
		}
		if err != nil || m == nil {
			return low.seq, err
		}
		first, last, err := readRevisions(m.says)
		switch {
		case err != nil:
			return 0, err
		case first > revision:
			high = mark{at, first}
		case last >= revision:
			return m.seq, nil
		default:
			low = mark{m.seq + 1, last + 1}
		}
	}
	return low.seq, nil
}

// ReadAll implements eventstore.Store.
func (s *Store) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return remotelog.ReadAll(after, f, limit, func(yield func(eventstore.Recorded) bool) error {
		last, err := s.lastSequence(ctx)
		if err != nil {
			return err
		}
		batch := batchMessages
		if limit > 0 { // a message has at least one event; if a filter needs more, the batches grow
			batch = min(limit, batchMessages)
		}
		return s.readAll(ctx, after, last, batch, yield)
	})
}

// readAll yields everything behind after, up to a message that the leader has. batch is scan.batch.
func (s *Store) readAll(ctx context.Context, after eventstore.Position, last uint64, batch int, yield func(eventstore.Recorded) bool) error {
	if after > endOf(last) {
		return fmt.Errorf("position %d is past the end of the log, %d: %w", after, endOf(last), eventstore.ErrCorrupt)
	}
	from := sequence(after)
	if after >= endOf(from) { // also a number below the first message
		from++
	}
	return s.log.frames(ctx, scan{from: from, upTo: last, batch: batch}, func(f *frame) bool {
		s.tails.advance(f)
		for i := range f.events {
			if position(f.seq, i, len(f.events)) > after && !yield(f.recorded(i)) {
				return false
			}
		}
		return true
	})
}

// EventAt implements eventstore.Locator. It reads the one message that the position names.
func (s *Store) EventAt(ctx context.Context, at eventstore.Position) (eventstore.Recorded, error) {
	events, err := s.Span(ctx, at, at)
	if err == nil && len(events) == 0 {
		err = eventstore.ErrPosition
	}
	if err != nil {
		return eventstore.Recorded{}, fmt.Errorf("read position %d: %w", at, err)
	}
	return events[0], nil
}

// Span reads the events from one position to another, both included. It is for positions that
// are close together.
//
// A node checks the log's last event every second, and its message may be large. So that message
// is not downloaded again while the leader reports the same sequence and storage time for it.
func (s *Store) Span(ctx context.Context, from, to eventstore.Position) (events []eventstore.Recorded, err error) {
	end, storedAt, err := s.lastMessage(ctx)
	first, last := max(sequence(from), 1), min(sequence(to), end)
	if err != nil || first > last {
		return nil, err
	}
	isEnd := func(f *frame) bool { return f.seq == end && !storedAt.IsZero() && f.storedAt.Equal(storedAt) }
	known := s.lastFrame.Load()
	if first == end && known != nil && isEnd(known) {
		return known.between(from, to), nil
	}
	err = s.streams.frames(ctx, scan{from: first, upTo: last, batch: int(min(last-first+1, batchMessages))}, func(f *frame) bool {
		if isEnd(f) {
			s.lastFrame.Store(f)
		}
		events = append(events, f.between(from, to)...)
		return true
	})
	return events, err
}

// between returns copies of the frame's events from one position to another, both included.
func (f *frame) between(from, to eventstore.Position) (events []eventstore.Recorded) {
	for i := range f.events {
		at := position(f.seq, i, len(f.events))
		if from <= at && at <= to {
			e := f.recorded(i)
			e.Data, e.Meta = bytes.Clone(e.Data), bytes.Clone(e.Meta)
			events = append(events, e)
		}
	}
	return events
}
