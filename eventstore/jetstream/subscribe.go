package jetstream

import (
	"context"
	"errors"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
)

const (
	// lookEvery is how often the end of the log is asked for while nobody says that it has
	// moved: what other processes say may get lost.
	lookEvery = 500 * time.Millisecond
)

// Subscribe implements eventstore.Store. It goes on by itself when servers were away.
func (s *Store) Subscribe(ctx context.Context, after eventstore.Position, f eventstore.Filter, h eventstore.Handler) error {
	u := &subscription{store: s, Teller: distant.NewTeller(s.life, after, f, h)}
	return distant.Ended(ctx, after, remotelog.Resubscribe(ctx, s.life, u.follow))
}

type subscription struct {
	*distant.Teller
	store *Store
	live  bool
}

// follow delivers the stored events, and then new ones.
func (u *subscription) follow(ctx context.Context) error {
	last, err := u.store.lastSequence(ctx)
	if err != nil {
		return err
	}
	for {
		if err := u.advance(ctx, last); err != nil {
			return err
		}
		if err := u.Level(ctx); err != nil {
			return err
		}
		if !u.live {
			u.live = true
			if err := u.Tell(ctx, eventstore.CaughtUpNotice); err != nil {
				return err
			}
		}
		select {
		case <-u.store.grown.above(last):
		case <-ctx.Done():
			return ctx.Err()
		case <-u.store.life.Ended():
			return distant.ErrClosed
		}
		if now := u.store.grown.level(); now > last+batchMessages && u.live {
			u.live = false
			if err := u.Tell(ctx, eventstore.FellBehindNotice); err != nil {
				return err
			}
		}
		last = u.store.grown.level()
	}
}

func (u *subscription) advance(ctx context.Context, last uint64) error {
	var failed error
	err := u.store.readAll(ctx, u.At, last, batchMessages, func(r eventstore.Recorded) bool {
		failed = u.Deliver(ctx, r)
		return failed == nil
	})
	return errors.Join(failed, err)
}

// listen notices what other processes write: they say so, and now and then the leader is
// asked.
func (s *Store) listen() error {
	said := make(chan struct{}, 1)
	if _, err := s.link.conn.Subscribe(s.hints(), func(m *nats.Msg) {
		if len(m.Data) > 0 { // a trace event, see survey
			return
		}
		select {
		case said <- struct{}{}:
		default:
		}
	}); err != nil {
		return err
	}
	s.watching.Go(func() {
		look := time.NewTicker(lookEvery)
		defer look.Stop()
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		for {
			select {
			case <-said:
			case <-look.C:
			case <-s.life.Ended():
				return
			}
			if i, err := s.writes.askInfo(ctx, infoQuestion{}); err == nil { // else the next look tells
				s.grown.raise(i.State.LastSeq)
			}
		}
	})
	return nil
}

// hint tells other processes that the log has grown. Should it get lost, they look.
func (s *Store) hint() { _ = s.link.conn.Publish(s.hints(), nil) }
