package lossguard

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
)

func firstError(events iter.Seq2[eventstore.Recorded, error]) error {
	for _, err := range events {
		return err
	}
	return nil
}

// reads are what a view, a cursor and the key index ask of a log that had two events in stream a.
var reads = map[string]func(context.Context, eventstore.Store) error{
	"tail": func(ctx context.Context, s eventstore.Store) error {
		_, err := s.Tail(ctx)
		return err
	},
	"head": func(ctx context.Context, s eventstore.Store) error {
		_, err := s.Head(ctx, "a")
		return err
	},
	"lost event": func(ctx context.Context, s eventstore.Store) error {
		return firstError(s.ReadStream(ctx, "a", 1, eventstore.ReadOptions{Limit: 1}))
	},
	"latest event": func(ctx context.Context, s eventstore.Store) error {
		return firstError(s.ReadStream(ctx, "a", -1, eventstore.ReadOptions{Backwards: true}))
	},
	"whole log": func(ctx context.Context, s eventstore.Store) error {
		return firstError(s.ReadAll(ctx, 0, eventstore.Filter{}, 0))
	},
}

// No periodic check runs here, and each read has a guard of its own, so it is the first to meet the older log.
func TestFirstReadOfAnOlderLog(t *testing.T) {
	t.Parallel()
	for engine, start := range servers {
		for _, restored := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, restored %t", engine, restored), func(t *testing.T) {
				s, ctx := start(t), t.Context()
				noError(t, note(ctx, s.log, "a", -1))
				s.stop()
				s.copy()
				s.start()
				noError(t, note(ctx, s.log, "a", 0))
				guards := map[string]*Guard{}
				for name := range reads {
					g, _, err := OpenGuard(ctx, GuardOptions{Store: s.log})
					noError(t, err)
					guards[name] = g
				}

				s.stop()
				var want error
				if restored {
					s.restore()
					want = epochs.ErrDiverged
				}
				s.start()
				for name, read := range reads {
					g := guards[name]
					first, again := read(ctx, g.Writer()), read(ctx, g.Reader())
					if !errors.Is(first, want) || !errors.Is(again, want) {
						t.Errorf("%s: got %v and then %v, want %v", name, first, again, want)
					}
				}
			})
		}
	}
}
