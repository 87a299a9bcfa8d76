package node

import (
	"cmp"
	"context"
)

// openGuards opens what stops payments after a rollback, and what holds them for their upload.
func (m *Node) openGuards(ctx context.Context, p Place) error {
	guard, run, err := openGuard(ctx, GuardOptions{Store: m.Store, DB: m.shared, Keeper: p.History, Idle: p.Idle, Serves: p.Serves})
	if err != nil {
		return err
	}
	if m.guard = guard; run != nil {
		m.Start("history check", run)
	}
	o := GateOptions{BacksUp: p.BacksUp, TakeOver: p.TakeOver, PaysUnserved: !p.Serves && len(m.Connected.all) > 0}
	if p.Backup != nil {
		o.Recorded, _ = p.Backup() // doctor reports a damaged file, and the next upload replaces it
	}
	m.BackupGate, err = openBackupGate(ctx, m.Store, o)
	return err
}

// HistoryErr is why the node has stopped paying: its log or shared database went back in time, or
// another copy has replaced it.
func (m *Node) HistoryErr() error { return cmp.Or(m.guard.Err(), m.BackupGate.replacedErr()) }
