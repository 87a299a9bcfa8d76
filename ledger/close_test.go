package ledger

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// outage is a remote store that, as the real ones, waits 15 s for its servers in each call.
type outage struct {
	eventstore.Store
	ends atomic.Pointer[time.Time] // nil: it has not started
}

func (o *outage) Caps() eventstore.Caps { return eventstore.Caps{Shared: true} }

func (o *outage) Head(ctx context.Context, stream string) (int64, error) {
	if ends := o.ends.Load(); ends != nil {
		if err := clock.Sleep(ctx, min(15*time.Second, time.Until(*ends))); err != nil {
			return -1, err
		}
		if time.Now().Before(*ends) {
			return -1, eventstore.ErrUnavailable
		}
	}
	return o.Store.Head(ctx, stream)
}

func TestCloseDuringAnOutage(t *testing.T) {
	t.Parallel()
	for length, want := range map[time.Duration]error{closeGrace / 2: nil, time.Hour: eventstore.ErrUnavailable} {
		synctest.Test(t, func(t *testing.T) {
			store := &outage{}
			h := &harness{t: t, fs: vfs.NewMem(), wrap: func(s eventstore.Store) eventstore.Store {
				store.Store = s
				return store
			}}
			h.open()
			h.merchant("m", 100_00, 10_00)
			time.Sleep(policiesFor) // the next command asks the store for them
			store.ends.Store(new(time.Now().Add(length)))
			results := make(chan error, 5)
			for i := range cap(results) {
				h.DoLater(t.Context(), payout("m", fmt.Sprint(i), 100), func(_ Receipt, err error) { results <- err })
			}
			began := time.Now()
			h.shut()
			if took := time.Since(began); took > closeGrace+time.Second {
				t.Errorf("outage of %v: closing took %v", length, took)
			}
			for range cap(results) {
				if err := <-results; !errors.Is(err, want) {
					t.Errorf("outage of %v: a command ended with %v, want %v", length, err, want)
				}
			}
		})
	}
}
