// Package consumer runs resumable consumers of the log. A Cursor stores how far one has read and
// finds that event again after a move or a restore; a Runner restarts one that has failed.
package consumer

import (
	"context"
	"errors"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/backoff"
)

// Runner restarts a consumer with backoff.
type Runner struct {
	Name       string        // seeds the jitter
	First, Max time.Duration // delays before a restart
	ResetAfter time.Duration // a session that lasts longer resets the delay to First; 0: none does
	Failed     func(error)   // reports each failure that leads to a restart
}

// Run repeats session, which finds its position and subscribes, until ctx ends or the log closes.
func (r Runner) Run(ctx context.Context, session func(context.Context) error) error {
	for attempt := 0; ; attempt++ {
		began := time.Now()
		err := session(ctx)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if errors.Is(err, eventstore.ErrUnavailable) {
			return err
		}
		if r.ResetAfter > 0 && time.Since(began) > r.ResetAfter {
			attempt = 0
		}
		r.Failed(err)
		if err := clock.Sleep(ctx, backoff.Keyed(r.Name, attempt, r.First, r.Max)); err != nil {
			return err
		}
	}
}
