package node

import (
	"context"

	"github.com/amends-ledger/amends/eventstore/follow"
	"github.com/amends-ledger/amends/internal/app/offsite"
)

// Backups makes backups and snapshots of the open ledger.
func (m *Node) Backups(h Home) backupSource {
	return backupSource{Home: h, Store: m.Store, Checkpoints: m.Checkpoints}
}

// Uploader is the ledger's continuous backup, not yet running.
func (m *Node) Uploader(h Home) Uploader {
	return Uploader{
		backupSource: m.Backups(h), Gate: m.BackupGate, Ledger: m.Ledger, HistoryErr: m.HistoryErr, Series: m.Cursor(h, seriesCursor),
		Members: m.Members, Progress: &cursor{db: m.shared, name: "backup-state", own: &follow.Memory{}},
	}
}

// StartBackup runs the continuous backup until the node closes.
func (m *Node) StartBackup(ctx context.Context, h Home, o ContinuousBackup) (*offsite.Shipper, error) {
	shipper, run, err := m.Uploader(h).Prepare(ctx, o)
	if err == nil {
		m.AtEnd("backup gate", m.BackupGate.Close)
		m.Start("continuous backup", m.AfterRecovery(run))
	}
	return shipper, err
}
