package kurrent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"math"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
)

// pageEvents is how many events are read with one question.
const pageEvents = 500

// ReadStream implements eventstore.Store.
func (s *Store) ReadStream(ctx context.Context, stream string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	return remotelog.ReadStream(ctx, s.life, stream, func(yield func(eventstore.Recorded) bool) error {
		return s.readStream(ctx, stream, from, o, yield)
	})
}

// readStream reads page by page, and each page anew if the connection is cut.
func (s *Store) readStream(ctx context.Context, stream string, from int64, o eventstore.ReadOptions, yield func(eventstore.Recorded) bool) error {
	step, left := int64(1), o.Limit
	next := max(from, 0)
	if o.Backwards {
		step, next = -1, from
		if from < 0 {
			next = endOfStream
		}
	}
	for next >= 0 {
		count := pageEvents
		if o.Limit > 0 {
			count = min(count, left)
		}
		page, err := s.eventPage(ctx, stream, next, o.Backwards, count)
		if err != nil {
			return err
		}
		for _, r := range page {
			if r.Revision != next && !(o.Backwards && r.Revision < next && (next == endOfStream || next == from)) {
				return scavengedError(s.prefix+stream, next)
			}
			if !yield(r) {
				return nil
			}
			next = r.Revision + step
		}
		if left -= len(page); len(page) < count || o.Limit > 0 && left == 0 {
			return nil
		}
	}
	return nil
}

// eventPage reads part of a stream of the ledger: from $all, if the server hides some of it or
// another application has appended to it.
func (s *Store) eventPage(ctx context.Context, stream string, from int64, backwards bool, count int) ([]eventstore.Recorded, error) {
	name := s.prefix + stream
	page, err := s.streamPage(ctx, name, from, backwards, count)
	if errors.Is(err, eventstore.ErrCorrupt) { // deleted for good
		return s.salvagePage(ctx, name, from, backwards, count, err)
	}
	// A soft-deleted stream looks like one that never existed, and a truncated one starts late.
	if n := len(page); err == nil && (n == 0 || !backwards && page[0].revision != from || backwards && n < count && page[n-1].revision != 0) {
		length := from
		if n > 0 {
			length = uncached
		} else if backwards {
			length = 0
		}
		if err = s.checkRetained(ctx, stream, length); errors.Is(err, eventstore.ErrCorrupt) {
			return s.salvagePage(ctx, name, from, backwards, count, nil) // a scavenge keeps its last event, if it had any
		}
	}
	events := make([]eventstore.Recorded, len(page))
	for i := 0; i < len(page) && err == nil; i++ {
		var ours bool
		if events[i], ours, err = s.decode(ctx, page[i]); err == nil && !ours {
			return s.salvagePage(ctx, name, from, backwards, count, intrusionError(name))
		}
	}
	return events, err
}

// streamPage reads part of a stream as the server shows it, by its name there.
func (s *Store) streamPage(ctx context.Context, name string, from int64, backwards bool, count int) (page []wire, err error) {
	err = s.patiently(ctx, func(ctx context.Context) error {
		page, err = s.remote.readStream(ctx, name, from, backwards, count)
		return err
	})
	return page, err
}

var _ eventstore.Locator = (*Store)(nil)

// EventAt implements eventstore.Locator.
func (s *Store) EventAt(ctx context.Context, at eventstore.Position) (r eventstore.Recorded, err error) {
	var w wire
	ours := false
	if err = s.life.Open(ctx); err == nil && at > 0 && at < math.MaxInt64 { // the server's positions are signed
		w, ours, err = s.recordAt(ctx, uint64(at))
	}
	if ours {
		r, ours, err = s.decode(ctx, w)
	}
	if err == nil && !ours {
		err = eventstore.ErrPosition
	}
	if err != nil {
		return eventstore.Recorded{}, fmt.Errorf("read position %d: %w", at, err)
	}
	return r, nil
}

// spanRecords limits what Span reads of $all, other applications' records included.
const spanRecords = 64

// Span reads the events from one position to another, both included, in one call. It is for
// positions that are close together: it may end early, and it omits damaged events.
func (s *Store) Span(ctx context.Context, from, to eventstore.Position) (events []eventstore.Recorded, err error) {
	err = s.patiently(ctx, func(ctx context.Context) error {
		events = nil
		return s.remote.readAll(ctx, uint64(from), false, spanRecords, nil, func(w wire) bool {
			r, damage := s.fromWire(w)
			if damage == nil && r.Position <= to {
				events = append(events, r)
			}
			return w.position < uint64(to)
		})
	})
	return events, err
}

// recordAt reads the record of $all that starts exactly at a position, or the last one for
// endOfAll. It uses no filter, so the server scans nothing.
func (s *Store) recordAt(ctx context.Context, position uint64) (record wire, found bool, err error) {
	err = s.patiently(ctx, func(ctx context.Context) error {
		return s.remote.readAll(ctx, position, position == endOfAll, 1, nil, func(w wire) bool {
			record, found = w, position == endOfAll || w.position == position
			return false
		})
	})
	if errors.Is(err, eventstore.ErrPosition) {
		err = nil
	}
	return record, found, err
}

// ReadAll implements eventstore.Store.
func (s *Store) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return remotelog.ReadAll(after, f, limit, func(yield func(eventstore.Recorded) bool) error {
		last, err := s.Tail(ctx)
		if err != nil {
			return err
		}
		return s.readAll(ctx, after, last, limit, yield)
	})
}

// readAll yields the ledger's events after a position, up to last. expected is about how many the
// caller needs, or 0 for all.
func (s *Store) readAll(ctx context.Context, after, last eventstore.Position, expected int, yield func(eventstore.Recorded) bool) (err error) {
	if after > last {
		return fmt.Errorf("position %d is past the end of the log, %d: %w: %w", after, last, eventstore.ErrPosition, eventstore.ErrCorrupt)
	}
	c := &cursor{
		store: s, at: uint64(after), atMatch: true, count: cmp.Or(max(expected, 0), pageEvents),
		endsPage: func(position uint64) bool { return position >= uint64(last) || s.gaps.after(position) != gap{} },
	}
	for c.at < uint64(last) {
		if c.at, err = s.skipGap(ctx, c.at); err != nil {
			return err
		}
		// A filtered read has no end: it would search the gap for the rest of its page, until the
		// cancellation arrives. Without a filter, the count limits the server's work.
		if c.prefixes = []string{s.prefix}; s.gaps.near(c.at) {
			c.prefixes = nil
		}
		page, err := c.next(ctx)
		if err != nil {
			return err
		}
		if len(page) == 0 {
			return fmt.Errorf("events from %d to %d are missing: %w", c.at, last, eventstore.ErrCorrupt)
		}
		for _, w := range page {
			if w.position > uint64(last) {
				return nil
			}
			r, ours, err := s.decode(ctx, w)
			if err != nil || ours && !yield(r) {
				return err
			}
		}
	}
	return nil
}

// scanTimeout limits one filtered read. The server is silent while it passes over the records of
// other applications, some 250,000 a second; a dead server is noticed by the keepalive.
const scanTimeout = 10 * time.Minute

// cursor pages through the records of $all that match its prefixes.
type cursor struct {
	store     *Store
	at        uint64 // excluded from the next page
	atMatch   bool   // the record there matches, so a forward read starts with it
	backwards bool
	prefixes  []string
	count     int                        // of the next page; it grows to pageEvents
	endsPage  func(position uint64) bool // ends a page early, and so the server's search; may be nil
}

// next returns the next page, which is empty at the end.
func (c *cursor) next(ctx context.Context) (page []wire, err error) {
	s, count := c.store, min(c.count, pageEvents)
	asked, repeated := count, false
	if c.atMatch && !c.backwards {
		asked++
	}
	err = s.patiently(ctx, func(limited context.Context) error {
		if _, err := s.remote.connected(limited); err != nil {
			return err
		}
		scan, cancel := context.WithTimeout(ctx, scanTimeout)
		defer cancel()
		scan, end := s.life.Bound(scan)
		defer end()
		page = page[:0]
		return s.remote.readAll(scan, c.at, c.backwards, asked, c.prefixes, func(w wire) bool {
			if w.position == c.at {
				repeated = true
				return true
			}
			page = append(page, w)
			// Stop at a full page too: the server ends the call only when it finds one more match.
			return len(page) < count && (c.endsPage == nil || !c.endsPage(w.position))
		})
	})
	switch {
	case err != nil:
	case len(page) > 0:
		c.at, c.atMatch, c.count = page[len(page)-1].position, true, 8*count
	case repeated && !c.atMatch: // it may have been all that was asked for
		c.atMatch = true
		return c.next(ctx)
	}
	return page, err
}
