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

var errStoreSilent = fmt.Errorf("the event store does not respond: %w", eventstore.ErrUnavailable)

// readContext gives a read its one deadline, which covers its admission too. It ends earlier if a
// remote event store is away; a read that is only slow keeps the whole timeout.
func (s *Router) readContext(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := s.bounded(ctx)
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

// withCause returns errStoreSilent for an error that only reports the end of such a read.
func withCause(ctx context.Context, err error) error {
	if errors.Is(err, context.Canceled) && errors.Is(context.Cause(ctx), errStoreSilent) {
		return errStoreSilent
	}
	return err
}
