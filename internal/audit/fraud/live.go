package fraud

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/backoff"
	"github.com/amends-ledger/amends/internal/eventlog/consumer"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
)

// Live has the detectors look at a log as it grows. All fields but Moves and Snapshot are required.
type Live struct {
	Store  eventstore.Store
	Keeper follow.Keeper // of the place up to which hits were raised
	// Raise writes a hit down. After a crash the last ones come again, under the same
	// Finding.
	Raise func(context.Context, *Hit) error
	Log   *slog.Logger
	// Moves translates a cursor that an earlier release stored before the log was moved.
	Moves *moves.Table
	// Snapshot stores what the detectors remember, up to tens of megabytes.
	Snapshot follow.Keeper
}

const (
	// retryFirst and retryMax bound the pause after a fault; it doubles.
	retryFirst, retryMax = 100 * time.Millisecond, time.Minute
	// saveEvery is how old the place may get while nothing is found.
	saveEvery = 10 * time.Second
	// snapshotEvery limits the events that are read again after a crash.
	snapshotEvery = 100_000
)

// Run looks until ctx ends or the log closes. It begins at the snapshot or, without one, with the
// whole log, and raises what is complete behind the place where the last run ended. The first run
// raises nothing of history.
func (l *Live) Run(ctx context.Context) error {
	return consumer.Runner{
		Name: "detectors", First: retryFirst, Max: retryMax, ResetAfter: retryMax,
		Failed: func(err error) { l.Log.Warn("detectors: restarting after an error", "error", err) },
	}.Run(ctx, l.run)
}

func (l *Live) run(ctx context.Context) error {
	start, _, err := l.cursor().Resume(ctx, &checkpoint{})
	if err == nil {
		err = l.save(start)
	}
	if err != nil {
		return err
	}
	raised := start.Position
	watch, seen := l.loadSnapshot(ctx)
	saved, unsaved, busy := time.Now(), 0, false
	defer func() {
		if unsaved > 0 && !busy { // else the snapshot would skip a hit that was not raised
			l.saveSnapshot(watch, seen)
		}
	}()
	filter := eventstore.Filter{StreamPrefix: domain.MerchantStream(""), Types: Types()}
	return l.Store.Subscribe(ctx, seen.Position, filter, func(ctx context.Context, n eventstore.Notice) error {
		found := false
		if n.Kind == eventstore.EventNotice {
			busy = true
			hits, err := watch.See(&n.Event)
			if err != nil {
				return err
			}
			for i := range hits {
				if n.Position <= raised {
					break
				}
				if err := l.raise(ctx, &hits[i]); err != nil {
					return err
				}
				found = true
			}
			seen, unsaved, busy = moves.Mark(&n.Event), (unsaved+1)%snapshotEvery, false
			if unsaved == 0 {
				l.saveSnapshot(watch, seen)
			}
		}
		if n.Position <= raised || !found && time.Since(saved) < saveEvery {
			return nil
		}
		raised, saved = n.Position, time.Now()
		if n.Kind == eventstore.EventNotice {
			return l.save(moves.Mark(&n.Event))
		}
		at, err := moves.MarkAt(ctx, l.Store, raised)
		if err != nil {
			return err
		}
		return l.save(at)
	})
}

// raise tries until the hit is written down. One that can't be is told in the log.
func (l *Live) raise(ctx context.Context, h *Hit) error {
	for attempt := 0; ; attempt++ {
		err := l.Raise(ctx, h)
		var invalid *domain.Invalid
		switch {
		case err == nil:
			return nil
		case errors.As(err, &invalid):
			l.Log.Warn("detectors: cannot record a finding", "finding", h.Finding(), "merchant", h.Merchant, "error", err)
			return nil
		}
		if err := clock.Sleep(ctx, backoff.Keyed(h.Finding(), attempt, retryFirst, retryMax)); err != nil {
			return err
		}
	}
}

// checkpoint is the event up to which hits were raised. Earlier releases stored a bare number.
type checkpoint moves.Bookmark

func (c *checkpoint) Bookmark() moves.Bookmark { return moves.Bookmark(*c) }

func (c *checkpoint) UnmarshalJSON(data []byte) error {
	if json.Unmarshal(data, &c.Position) == nil {
		return nil
	}
	return json.Unmarshal(data, (*moves.Bookmark)(c))
}

func (l *Live) cursor() consumer.Cursor {
	return consumer.Cursor{Store: l.Store, Keeper: l.Keeper, Moves: l.Moves}
}

func (l *Live) save(at moves.Bookmark) error {
	if err := l.cursor().Save(at); err != nil {
		return fmt.Errorf("save the detectors' position: %w", err)
	}
	return nil
}
