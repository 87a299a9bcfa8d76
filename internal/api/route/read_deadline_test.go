package route

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

// remoteStore responds at once, or never.
type remoteStore struct {
	eventstore.Store
	away bool
}

func (remoteStore) Caps() eventstore.Caps { return eventstore.Caps{Shared: true} }

func (s remoteStore) Tail(ctx context.Context) (eventstore.Position, error) {
	if s.away {
		<-ctx.Done()
	}
	return 0, ctx.Err()
}

func TestReadDeadline(t *testing.T) {
	for _, c := range []struct {
		away  bool
		after time.Duration
		code  string
	}{
		{true, 18 * time.Second, "LOG_UNAVAILABLE"},
		{false, 30 * time.Second, "TIMEOUT"},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := &Router{Options: Options{Store: remoteStore{away: c.away}, Timeout: 30 * time.Second}}
			arrived := time.Now()
			admission, cancel := s.readContext(t.Context())
			defer cancel()
			time.Sleep(10 * time.Second)
			ctx, cancel := s.bounded(admission)
			defer cancel()
			<-ctx.Done()
			p := problemOf(withCause(ctx, errors.Join(eventstore.ErrUnknownOutcome, ctx.Err())))
			if time.Since(arrived) != c.after || p.Code != c.code || p.Status != 503 || !p.Retryable {
				t.Errorf("store away %t: %+v after %v, want a retryable %s after %v", c.away, p.Problem, time.Since(arrived), c.code, c.after)
			}
		})
	}
}
