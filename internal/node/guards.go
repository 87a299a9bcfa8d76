package node

import (
	"cmp"
	"context"
	"errors"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
)

// openGuards opens what stops payments after a rollback, and what holds them for their upload.
func (m *Node) openGuards(ctx context.Context, p Place) error {
	guard, run, err := lossguard.OpenGuard(ctx, lossguard.GuardOptions{Store: m.Unchecked, DB: m.shared, Keeper: p.History, Idle: p.Idle, Serves: p.Serves})
	if err != nil {
		return err
	}
	m.guard = guard
	m.Store = checkLog(m.Unchecked, guard)
	m.Index = logindex.New(m.Store, p.Cursor(datadir.IndexCursor), eventtypes.Rare())
	if run != nil {
		m.Start("history check", run)
	}
	o := backup.GateOptions{BacksUp: p.BacksUp, TakeOver: p.TakeOver, PaysUnserved: !p.Serves && len(m.Connected.all) > 0}
	if p.Backup != nil {
		o.Recorded, _ = p.Backup() // doctor reports a damaged file, and the next upload replaces it
	}
	o.Recorded.Holder = cmp.Or(o.Recorded.Holder, p.BackupHolder)
	m.BackupGate, err = backup.OpenGate(ctx, m.Store, o)
	return err
}

// HistoryErr is why the node has stopped paying: its log or shared database went back in time, or
// another copy has replaced it.
func (m *Node) HistoryErr() error { return cmp.Or(m.guard.Err(), m.BackupGate.ReplacedErr()) }

// closeCheckpoints signs only a log that has passed the history check. An older one would look
// corrupt, or leave a checkpoint that refuses the newest log when that is put back.
func (m *Node) closeCheckpoints() error {
	if m.guard == nil || m.guard.Err() != nil {
		return m.Checkpoints.Leave()
	}
	err := m.Checkpoints.Close()
	if !errors.Is(err, eventstore.ErrCorrupt) {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout/2)
	defer cancel()
	if cause := m.explain(ctx, err); lossguard.IsMismatch(cause) {
		return cause
	}
	return err
}
