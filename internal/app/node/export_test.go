package node

import (
	"context"

	"github.com/amends-ledger/amends/eventstore"
)

// GoLiveUntil is GoLive as far as a crash after some steps lets it get. It reports whether steps are left.
func (h Home) GoLiveUntil(ctx context.Context, steps int) (left bool, err error) {
	if err := h.withLog(ctx, func(log eventstore.Store) error { return h.prepareLive(ctx, log) }); err != nil {
		return false, err
	}
	all := h.liveSteps(ctx)
	for _, step := range all[:steps] {
		if err := step(); err != nil {
			return false, err
		}
	}
	return steps < len(all), nil
}
