package datadir

import (
	"context"
	"errors"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
)

const (
	// turnLimit is how long a command waits for one other process, which normally has the ledger
	// for a fraction of a second.
	turnLimit = 10 * time.Second
	// queueLimit is how long it waits while the ledger passes from one process to the next.
	queueLimit = 2 * time.Minute
	// turnLook is the polling interval.
	turnLook = 25 * time.Millisecond
)

// InTurn opens a ledger as soon as no other process has it: only one can write, but people and
// scripts run several commands at once. After a timeout, the error names the process that has it.
func InTurn[T any](ctx context.Context, open func(context.Context) (T, error)) (T, error) {
	start := time.Now()
	holder, since := "", start
	for {
		opened, err := open(ctx)
		if !errors.Is(err, eventstore.ErrLocked) {
			return opened, err
		}
		if named := err.Error(); named != holder {
			holder, since = named, time.Now()
		}
		if time.Since(since) >= turnLimit || time.Since(start) >= queueLimit {
			return opened, err
		}
		if clock.Sleep(ctx, turnLook) != nil { // naming the holder is more useful than reporting --timeout
			return opened, err
		}
	}
}
