package operate

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/app/node"
	"github.com/amends-ledger/amends/internal/app/tune"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/projections"
)

// viewsPoll is the pause between checks of the views. Waiting for them instead would make their
// writer expect readers, and commit more often.
const viewsPoll = 100 * time.Millisecond

// favorThroughputOnceCurrent leaves the garbage collector alone until the views have what the log
// had at the start. After an upgrade that is a rebuild, whose batches are most of the heap.
func favorThroughputOnceCurrent(ctx context.Context, n *node.Node) {
	defer tune.FavorThroughput()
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
