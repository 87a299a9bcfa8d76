package operate

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/server/tune"
	"github.com/amends-ledger/amends/projections"
)

// viewsPoll is the pause between checks of the views. Waiting for them instead would make their
// writer expect readers, and commit more often.
const viewsPoll = 100 * time.Millisecond

// A ledger is busy while it appends busyEvents in each loadPoll, and for busyFor after that.
const (
	loadPoll   = time.Second
	busyEvents = 1_000
	busyFor    = time.Minute
)

// favorThroughputWhileBusy spends memory only on a load that repays it. A shop would otherwise
// hold five times its live heap for a few payouts a day.
func favorThroughputWhileBusy(ctx context.Context, n *node.Node) {
	awaitViews(ctx, n)
	followLoad(ctx, n.Store, tune.FavorThroughput, tune.FavorMemory)
}

// followLoad calls busy when the log begins to grow fast, and quiet when that is over or ctx ends.
func followLoad(ctx context.Context, log eventstore.Store, busy, quiet func()) {
	var last eventstore.Position
	var until time.Time // zero while the ledger is quiet
	defer quiet()
	for ok := true; ok; ok = clock.Sleep(ctx, loadPoll) == nil {
		tail, err := log.Tail(ctx)
		if err != nil {
			tail = 0 // unknown, like the one before the first
		}
		grew := last > 0 && tail > last && log.Caps().Between(last, tail) >= busyEvents
		switch {
		case grew:
			if until.IsZero() {
				busy()
			}
			until = time.Now().Add(busyFor)
		case !until.IsZero() && !time.Now().Before(until):
			quiet()
			until = time.Time{}
		}
		last = tail
	}
}

// awaitViews returns when the views have what the log had at the start. After an upgrade that is a
// rebuild, whose batches are most of the heap.
func awaitViews(ctx context.Context, n *node.Node) {
	tail, err := n.Store.Tail(ctx)
	if err != nil {
		return
	}
	behind := func(s projections.Status) bool { return willCatchUp(s, tail) }
	for {
		views, err := n.Runner.Status(ctx)
		if err == nil && !slices.ContainsFunc(views, behind) {
			return
		}
		if clock.Sleep(ctx, viewsPoll) != nil {
			return
		}
	}
}

// willCatchUp reports whether a view has yet to reach a position. One that is not open yet may
// count as stopped, since dropping a large ledger's outdated tables looks like a stall.
func willCatchUp(s projections.Status, tail eventstore.Position) bool {
	stuck := s.State == projections.Stopped && s.Generation != 0
	return s.Position < tail && !stuck
}
