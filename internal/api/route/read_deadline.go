package route

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

// A read that is still running after storeWait goes on only if the event store responds within
// probeWait. It may be queued behind other calls, each of which waits 15 seconds for the store.
const (
	storeWait = 16 * time.Second
	probeWait = 2 * time.Second
)

var (
	errStoreSilent = fmt.Errorf("the event store does not respond: %w", eventstore.ErrUnavailable)
	errReadTimeout = fmt.Errorf("the read timed out: %w", context.DeadlineExceeded)
)

// readContext gives a read its one deadline, which covers its admission too. It ends earlier if a
// remote event store is away; a read that is only slow keeps the whole timeout.
func (s *Router) readContext(ctx context.Context) (context.Context, context.CancelFunc) {
	cancel := context.CancelFunc(func() {})
	if !owned(ctx) { // as in bounded
		ctx, cancel = context.WithTimeoutCause(ctx, s.Timeout, errReadTimeout)
	}
	if s.Store == nil || !s.Store.Caps().Shared {
		return ctx, cancel
	}
	ctx, giveUp := context.WithCancelCause(ctx)
	timer := time.AfterFunc(storeWait, func() {
		probe, stop := context.WithTimeout(ctx, probeWait)
		defer stop()
		_, err := s.Store.Tail(probe)
		if err != nil {
			giveUp(errStoreSilent)
		}
	})
	return ctx, func() {
		timer.Stop()
		giveUp(nil)
		cancel()
	}
}

// withCause returns why a read was ended, in place of an error that only reports that. The ledger
// calls every abandoned task an unknown outcome, which a read does not have.
func withCause(ctx context.Context, err error) error {
	switch cause := context.Cause(ctx); {
	case errors.Is(cause, errStoreSilent) && errors.Is(err, context.Canceled):
		return cause
	case errors.Is(cause, errReadTimeout) && errors.Is(err, eventstore.ErrUnknownOutcome):
		return cause
	}
	return err
}
