package detect

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/follow"
	"github.com/amends-ledger/amends/internal/storage/moves"
)

// Live has the detectors look at a log as it grows. All fields but Moves are required.
type Live struct {
	Store  eventstore.Store
	Keeper follow.Keeper // of the place up to which hits were raised
	// Raise writes a hit down. After a crash the last ones come again, under the same
	// Finding.
	Raise func(context.Context, *Hit) error
	Log   *slog.Logger
	// Moves translates a cursor that an earlier release stored before the log was moved.
	Moves *moves.Table
}

const (
	// retryFirst and retryMax bound the pause after a fault; it doubles.
	retryFirst, retryMax = 100 * time.Millisecond, time.Minute
	// saveEvery is how old the place may get while nothing is found.
	saveEvery = 10 * time.Second
)

// Run looks until ctx ends or the log closes. It begins with the whole log, since that is
// what the detectors remember, and raises what is complete behind the place where the last
// run ended. The first run raises nothing of history.
func (l *Live) Run(ctx context.Context) error {
	for attempt := 0; ; attempt++ {
		began := time.Now()
		err := l.run(ctx)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if errors.Is(err, eventstore.ErrUnavailable) { // the log was closed
			return err
		}
		l.Log.Warn("detectors: restarting after an error", "error", err)
		if time.Since(began) > retryMax {
			attempt = 0
		}
		select {
		case <-time.After(follow.Backoff("detectors", attempt, retryFirst, retryMax)):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (l *Live) run(ctx context.Context) error {
	raised, err := l.place(ctx)
	if err != nil {
		return err
	}
	watch, saved := New(Defaults(), nil), time.Now()
	filter := eventstore.Filter{StreamPrefix: domain.MerchantStream(""), Types: Types()}
	return l.Store.Subscribe(ctx, 0, filter, func(ctx context.Context, n eventstore.Notice) error {
		found := false
		if n.Kind == eventstore.EventNotice {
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
		select {
		case <-time.After(follow.Backoff(h.Finding(), attempt, retryFirst, retryMax)):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// place is where the last run ended, the log's end for the first one.
func (l *Live) place(ctx context.Context) (eventstore.Position, error) {
	text, err := l.Keeper.Load()
	if err != nil && !errors.Is(err, follow.ErrDamaged) {
		return 0, err
	}
	var at moves.Bookmark
	err = eventstore.ErrPosition
	if json.Unmarshal(text, &at) == nil || json.Unmarshal(text, &at.Position) == nil { // earlier releases stored a number
		at, err = at.Find(ctx, l.Store, l.Moves)
	}
	if errors.Is(err, eventstore.ErrPosition) { // also in a restored ledger, which is shorter
		var last eventstore.Recorded
		last, err = eventstore.Last(ctx, l.Store)
		at = moves.Mark(&last)
	}
	if err != nil {
		return 0, err
	}
	return at.Position, l.save(at)
}

func (l *Live) save(at moves.Bookmark) error {
	text, err := json.Marshal(at)
	if err == nil {
		err = l.Keeper.Save(text)
	}
	if err != nil {
		return fmt.Errorf("save the detectors' position: %w", err)
	}
	return nil
}
