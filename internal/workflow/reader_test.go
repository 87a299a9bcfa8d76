package workflow

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

// storeKind is a store that has only its capabilities.
type storeKind struct {
	eventstore.Store
	remote bool
}

func (s storeKind) Caps() eventstore.Caps { return eventstore.Caps{Shared: s.remote} }

func TestReadsOutlastAFailoverOfARemoteStore(t *testing.T) {
	for store, want := range map[storeKind]time.Duration{{}: 5 * time.Second, {remote: true}: 20 * time.Second} {
		runner, err := projections.NewRunner(store, new(projections.DB), nil, projections.RunnerOptions{})
		if err != nil {
			t.Fatal(err)
		}
		r := Reader{Store: store, Runner: runner}
		if got := r.WaitLimit(t.Context()); got != want {
			t.Errorf("remote %v: %v, want %v", store.remote, got, want)
		}
		if got := r.WaitLimit(WithWaitLimit(t.Context(), time.Second)); got != time.Second {
			t.Errorf("remote %v: %v, want the caller's own limit", store.remote, got)
		}
	}
}
