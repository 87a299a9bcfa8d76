package node

import (
	"context"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
)

// checkedLog is a remote log that is read through lossguard.Guard.Reader.
type checkedLog struct {
	eventstore.Store
	log   datadir.Log
	guard *lossguard.Guard
}

// checkLog leaves a local log as it is: it cannot go back under the process that holds its lock.
func checkLog(log datadir.Log, guard *lossguard.Guard) datadir.Log {
	if !log.Caps().Shared {
		return log
	}
	return checkedLog{guard.Reader(), log, guard}
}

// Err implements datadir.Log.
func (l checkedLog) Err() error { return l.log.Err() }

// Failed implements datadir.Log.
func (l checkedLog) Failed() <-chan struct{} { return l.log.Failed() }

// Remote is for lossguard.RemoteEngine.
func (l checkedLog) Remote() remotelog.Engine { return lossguard.RemoteEngine(l.log) }

// Received confirms a position from the shared subscription, without a round trip.
func (l checkedLog) Received(at eventstore.Position) bool {
	subscribed, ok := l.log.(interface {
		Received(eventstore.Position) bool
	})
	return ok && l.guard.Err() == nil && subscribed.Received(at)
}

// EventAt implements eventstore.Locator.
func (l checkedLog) EventAt(ctx context.Context, at eventstore.Position) (eventstore.Recorded, error) {
	return eventstore.EventAt(ctx, l.Store, at)
}
