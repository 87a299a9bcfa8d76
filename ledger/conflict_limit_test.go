package ledger

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
)

// outrunStore lets another writer go first before each append.
type outrunStore struct {
	eventstore.Store
	rival func()
}

func (s outrunStore) AppendBatch(ctx context.Context, writes []eventstore.Write) []eventstore.Result {
	s.rival()
	return s.Store.AppendBatch(ctx, writes)
}

func TestCommandOutlastsAnotherNodesBacklog(t *testing.T) {
	for backlog, want := range map[int]error{30: nil, 1_000: ErrBusy} {
		h := newShared(t)
		h.merchant("m", 1_000_00, 100_00)
		slow := h.besideOn(outrunStore{h.store, func() {
			if backlog == 0 {
				return
			}
			backlog--
			if _, err := h.Do(t.Context(), payout("m", fmt.Sprint("rival", backlog), 1_00)); err != nil {
				t.Error(err)
			}
		}}, "slow")
		if _, err := slow.Do(t.Context(), payout("m", "own", 1_00)); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}
}
