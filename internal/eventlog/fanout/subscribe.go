package fanout

import (
	"context"
	"errors"
	"iter"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

// Subscribe implements eventstore.Store. Like the stores that it wraps, it waits while their
// servers are unavailable and then resumes.
func (s *Store) Subscribe(ctx context.Context, after eventstore.Position, f eventstore.Filter, h eventstore.Handler) error {
	u := &subscriber{Teller: distant.NewTeller(s.life, after, f, h), store: s}
	err := u.run(ctx)
	if ended := s.life.Open(ctx); ended != nil && !distant.FromHandler(err) {
		err = ended
	}
	return distant.Ended(ctx, after, err)
}

// subscriber alternates between catching up from the store and following the window. Both
// continue after Teller.At, so a switch neither skips nor repeats an event.
type subscriber struct {
	*distant.Teller
	store *Store
}

func (u *subscriber) run(ctx context.Context) error {
	var pause time.Duration
	for {
		// The window starts before the read that catches up, so that the two overlap.
		w, err := u.store.join(ctx)
		if err == nil {
			err = u.catchUp(ctx)
		}
		if isOutage(err) && u.store.life.Pause(ctx, &pause) {
			continue
		}
		if err != nil {
			return err
		}
		pause = 0
		if err := u.follow(ctx, w); err != nil {
			return err
		}
	}
}

func isOutage(err error) bool {
	return errors.Is(err, eventstore.ErrUnavailable) && !errors.Is(err, distant.ErrClosed) && !distant.FromHandler(err)
}

// catchUp delivers everything up to the store's tail as of the call.
func (u *subscriber) catchUp(ctx context.Context) error {
	for e := range u.store.recent(ctx, u.At) {
		if err := u.Deliver(ctx, *e); err != nil {
			return err
		}
	}
	if err := u.readPages(ctx); err != nil {
		return err
	}
	if err := u.Level(ctx); err != nil {
		return err
	}
	return u.Tell(ctx, eventstore.CaughtUpNotice)
}

// readPages reads from the store to its tail. It holds a slot while it fetches a page but not
// while the handler runs, so a stalled subscriber delays no other.
func (u *subscriber) readPages(ctx context.Context) error {
	// Unfiltered, so that the checkpoint advances through events that do not match.
	next, stop := iter.Pull2(u.store.Store.ReadAll(ctx, u.At, eventstore.Filter{}, 0))
	defer stop()
	for {
		events, failed := u.fetch(ctx, next)
		for _, e := range events {
			if err := u.Deliver(ctx, *e); err != nil {
				return err
			}
		}
		if failed != nil || len(events) == 0 {
			return failed
		}
	}
}

// fetch returns the next page, which is empty at the tail. The events before an error are valid.
func (u *subscriber) fetch(ctx context.Context, next func() (eventstore.Recorded, error, bool)) (events []*eventstore.Recorded, _ error) {
	if err := acquire(ctx, u.store.slots); err != nil {
		return nil, err
	}
	defer func() { <-u.store.slots }()
	for size := 0; len(events) < pageEvents && size < pageBytes; {
		e, err, more := next()
		if err != nil || !more {
			return events, err
		}
		events = append(events, clone(e))
		size += sizeOf(&e)
	}
	return events, nil
}

// follow delivers events as they enter the window. It returns nil when the subscriber has
// fallen out of it.
func (u *subscriber) follow(ctx context.Context, w *window) error {
	var p page
	for {
		p = w.after(u.At, p.events)
		switch {
		case p.evicted:
			return u.Tell(ctx, eventstore.FellBehindNotice)
		case len(p.events) > 0:
			for _, e := range p.events {
				if err := u.Deliver(ctx, *e); err != nil {
					return err
				}
			}
			continue
		case p.err != nil:
			return p.err
		}
		if err := u.Level(ctx); err != nil {
			return err
		}
		select {
		case <-p.changed:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}
