package node

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node/live"
)

// GoLiveUntil is GoLive as far as a crash after some steps lets it get. It reports whether steps are left.
func GoLiveUntil(ctx context.Context, h datadir.Home, steps int) (left bool, err error) {
	if err := h.WithLog(ctx, func(log eventstore.Store) error { return live.Prepare(ctx, h, log, time.Now()) }); err != nil {
		return false, err
	}
	all := h.LiveSteps(ctx)
	for _, step := range all[:steps] {
		if err := step(); err != nil {
			return false, err
		}
	}
	return steps < len(all), nil
}
