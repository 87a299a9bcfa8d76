package kurrent

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
)

// Subscribe implements eventstore.Store. It goes on by itself when servers were away.
func (s *Store) Subscribe(ctx context.Context, after eventstore.Position, f eventstore.Filter, h eventstore.Handler) error {
	u := &subscription{store: s, watched: after, Teller: distant.NewTeller(s.life, after, f, h)}
	return distant.Ended(ctx, after, remotelog.Resubscribe(ctx, s.life, u.follow))
}

type subscription struct {
	*distant.Teller
	store   *Store
	watched eventstore.Position // metadata after it may not have been received
}

// follow delivers the history by pages, and then new events by a subscription.
func (u *subscription) follow(ctx context.Context) error {
	s := u.store
	end, err := u.catchUp(ctx)
	if err != nil {
		return err
	}
	if err := u.Level(ctx); err != nil {
		return err
	}
	if err := u.Tell(ctx, eventstore.CaughtUpNotice); err != nil {
		return err
	}
	bound, unbind := s.life.Bound(ctx)
	defer unbind()
	s.recent.attach()
	defer s.recent.detach()
	s.retention.attach(uint64(u.watched))
	defer s.retention.detach()
	var failed error
	err = s.remote.subscribe(bound, end.Until, s.prefix, func(w wire) bool {
		if w.position <= uint64(u.At) {
			return true
		}
		s.recent.add(w.id, w.position)
		r, ours, err := s.decode(ctx, w)
		if failed = err; failed == nil && ours {
			failed = u.Deliver(ctx, r)
		}
		if failed == nil {
			failed = u.Level(ctx)
		}
		return failed == nil
	})
	u.watched = u.At
	return errors.Join(failed, err)
}

// catchUp delivers events up to the tail, and returns the gap that follows it.
func (u *subscription) catchUp(ctx context.Context) (gap, error) {
	for {
		end, err := u.store.tail(ctx)
		if err != nil || uint64(u.At) == end.After {
			return end, err
		}
		var failed error
		before := u.At
		err = u.store.readAll(ctx, u.At, eventstore.Position(end.After), 0, func(r eventstore.Recorded) bool {
			failed = u.Deliver(ctx, r)
			return failed == nil
		})
		if failed == nil && err == nil && u.At == before {
			err = fmt.Errorf("the last event of the log, at position %d, is missing: %w", end.After, eventstore.ErrCorrupt)
		}
		if failed != nil || err != nil {
			return end, errors.Join(failed, err)
		}
	}
}
