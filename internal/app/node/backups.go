package node

import (
	"context"

	"github.com/amends-ledger/amends/eventstore/follow"
	"github.com/amends-ledger/amends/internal/app/backups"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/offsite"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/app/settings"
	"github.com/amends-ledger/amends/internal/storage/bucket"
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

// BackupDestination opens, without a request, backup.to, or else the console's bucket, or else the
// one that the ledger had before its restore. To is nil if there is none. config may be nil.
func (m *Node) BackupDestination(ctx context.Context, config *settings.Config) (c backups.Continuous, err error) {
	if config != nil {
		c.Address = config.Text("backup.to")
	}
	if c.Address == "" {
		connected, err := m.Settings.One(connection.Backup)
		if err != nil {
			return c, err
		}
		if connected != nil {
			if c.To, err = connected.OpenBucket(); err != nil {
				err = problem.Usage("%s: %v", connected.File, err)
			}
			return c, err
		}
		inherited := m.BackupGate.State().Inherited
		if recovery, err := m.Ledger.Recovery(ctx); err != nil || inherited == "" || recovery.StartedAt.IsZero() { // never resumed
			return c, err
		}
		c.Address, c.Inherited = inherited, true
	}
	if c.To, err = backups.OpenBucket(c.Address); err == nil {
		c.Address = bucket.Address(c.To, true)
	}
	return c, err
}

// applyStagedBucket is for a service that starts with a real rail. That takes the ledger live
// without the console, and its payouts need the bucket that was waiting for going live.
func applyStagedBucket(h datadir.Home) error {
	g := connection.GroupNamed(connection.Backup)
	staged, inUse := g.File(string(h.Staged()), g.Name), g.File(string(h), g.Name)
	if !datadir.PathExists(staged) || datadir.PathExists(inUse) {
		return nil
	}
	if rails, _ := connection.Read(h.Connections()); len(rails) == 0 { // connecting them reports an invalid file
		return nil
	}
	return datadir.MoveDurably(staged, inUse)
}
