package node

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/eventstore/kurrent"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
)

// RescueStreams is what to do about a stream that is damaged on KurrentDB.
const RescueStreams = "amends backup DEST, before the server's next scavenge; then see docs/operating/cluster.md, \"A deleted or truncated stream\""

// WatchStreams logs each stream that is deleted or truncated on KurrentDB, until the node closes.
// The result has those that are damaged now, each with the time at which that was noticed.
func (m *Node) WatchStreams() (damaged func() map[string]time.Time) {
	var reported atomic.Pointer[map[string]time.Time]
	reported.Store(new(map[string]time.Time))
	if store, ok := lossguard.RemoteEngine(m.Store).(*kurrent.Store); ok {
		m.Start("stream watch", func(ctx context.Context) error {
			for range clock.Ticks(ctx, time.Second) {
				losses, _ := store.Losses(ctx) // other parts report an outage, and the next call catches up
				before, since := *reported.Load(), map[string]time.Time{}
				for stream, loss := range losses {
					if since[stream] = before[stream]; since[stream].IsZero() {
						since[stream] = time.Now()
						slog.Error("event store: a stream was deleted or truncated", "stream", stream, "error", loss, "fix", RescueStreams)
					}
				}
				reported.Store(&since)
			}
			return ctx.Err()
		})
	}
	return func() map[string]time.Time { return *reported.Load() }
}
