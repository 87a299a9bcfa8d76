// Package spool lets the readers in a process share one download of a remote event store's log.
//
// The first read from the start of the log creates a temporary file. A reader takes what the file
// has, and the reader that is furthest ahead causes the next page to be downloaded. So each event
// is downloaded once, no reader waits for a slower one, and each holds one page in memory. The file
// is deleted when it has not been read for a while.
//
// The file only supplies events. Every read first checks that the store still has the event at
// which the download ends, and takes all later events from the store. If the file cannot be
// written or read, reads continue from the store.
package spool

import (
	"context"
	"errors"
	"iter"
	"log/slog"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

// Store is an event store whose ReadAll uses the shared download. All other calls go to the
// wrapped store; package fanout turns a subscriber's catch-up into ReadAll.
type Store struct {
	eventstore.Store
	dir     string
	life    *distant.Life
	running sync.WaitGroup

	mu      sync.Mutex
	current *download // nil before the first
}

var _ eventstore.Locator = (*Store)(nil)

// New wraps a store, with the temporary file in dir. Close closes both.
func New(inner eventstore.Store, dir string) *Store {
	return &Store{Store: inner, dir: dir, life: distant.NewLife()}
}

type bypassKey struct{}

// Bypass makes reads go to the store itself, for callers that must notice damage there.
func Bypass(ctx context.Context) context.Context { return context.WithValue(ctx, bypassKey{}, true) }

// EventAt implements eventstore.Locator.
func (s *Store) EventAt(ctx context.Context, at eventstore.Position) (eventstore.Recorded, error) {
	return eventstore.EventAt(ctx, s.Store, at)
}

// Close implements eventstore.Store.
func (s *Store) Close() error {
	s.life.End(s.running.Wait)
	return s.Store.Close()
}

// ReadAll implements eventstore.Store.
func (s *Store) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	lookup := limit > 0 && limit < pageEvents // such as the history check's, which must see the store
	if lookup || ctx.Value(bypassKey{}) != nil {
		return s.Store.ReadAll(ctx, after, f, limit)
	}
	return func(yield func(eventstore.Recorded, error) bool) {
		at, left := after, limit
		for e, err := range s.shared(ctx, after) {
			if err != nil {
				yield(eventstore.Recorded{}, err)
				return
			}
			at = e.Position
			if !distant.Matches(f, &e) {
				continue
			}
			if !yield(e, nil) || left == 1 {
				return
			}
			left = max(left-1, 0)
		}
		s.Store.ReadAll(ctx, at, f, left)(yield)
	}
}

// shared yields the events after a position, as far as the download supplies them.
func (s *Store) shared(ctx context.Context, after eventstore.Position) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		d, err := s.join(ctx, after)
		switch {
		case errors.Is(err, eventstore.ErrCorrupt): // the store still yields the events before the damage
		case err != nil:
			yield(eventstore.Recorded{}, err)
		case d != nil:
			d.read(ctx, after, yield)
		}
	}
}

// join returns the download that continues after a position, or nil. Only a read from the start
// creates one or moves its goal, so readers that follow the log's end do not keep the file alive.
func (s *Store) join(ctx context.Context, after eventstore.Position) (*download, error) {
	if after > 0 {
		return s.confirmed(ctx, after)
	}
	last, err := eventstore.Last(ctx, s.Store)
	if err != nil || last.Position == 0 {
		return nil, err
	}
	if _, err := s.confirmed(ctx, 0); err != nil {
		return nil, err
	}
	if err := s.life.Enter(ctx); err != nil {
		return nil, err
	}
	defer s.life.Leave()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.current == nil || s.current.discarded() {
		f, err := createFile(s.dir)
		if err != nil {
			warn(err)
			return nil, nil
		}
		s.current = newDownload(s.life, s.Store, f)
		s.running.Go(s.current.run)
	}
	s.current.extend(markOf(last))
	return s.current, nil
}

// confirmed returns the current download if it continues after a position. It discards a download
// whose goal the store has lost, as after a restore from an older copy.
func (s *Store) confirmed(ctx context.Context, after eventstore.Position) (*download, error) {
	s.mu.Lock()
	d := s.current
	s.mu.Unlock()
	if d == nil || d.discarded() {
		return nil, nil
	}
	end, goal := d.progress()
	if after > end || after >= goal.position {
		return nil, nil
	}
	e, err := s.EventAt(ctx, goal.position)
	if err != nil && !errors.Is(err, eventstore.ErrPosition) {
		return nil, err
	}
	if markOf(e) != goal {
		d.discard()
		return nil, nil
	}
	return d, nil
}

func warn(err error) {
	slog.Warn("event store: cannot use a temporary copy of the log, so each reader downloads it", "error", err)
}
