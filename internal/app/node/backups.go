package node

import (
	"context"

	"github.com/amends-ledger/amends/eventstore/follow"
	"github.com/amends-ledger/amends/internal/app/backups"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/offsite"
)

// Backups makes backups and snapshots of the open ledger.
func (m *Node) Backups(h datadir.Home) backups.Source {
	return backups.Source{Home: h, Store: m.Store, Checkpoints: m.Checkpoints}
}

// Uploader is the ledger's continuous backup, not yet running.
func (m *Node) Uploader(h datadir.Home) backups.Uploader {
	return backups.Uploader{
		Source: m.Backups(h), Gate: m.BackupGate, Ledger: m.Ledger, HistoryErr: m.HistoryErr, Series: m.Cursor(h, datadir.SeriesCursor),
		Members: m.Members, Progress: &cursor{db: m.shared, name: "backup-state", own: &follow.Memory{}},
		Preferred: &cursor{db: m.shared, name: "backup-uploader", own: &follow.Memory{}},
	}
}

// StartBackup runs the continuous backup until the node closes.
func (m *Node) StartBackup(ctx context.Context, h datadir.Home, o backups.Continuous) (*offsite.Shipper, error) {
	shipper, run, err := m.Uploader(h).Prepare(ctx, o)
	if err == nil {
		m.AtEnd("backup gate", m.BackupGate.Close)
		m.Start("continuous backup", m.AfterRecovery(run))
	}
	return shipper, err
}
