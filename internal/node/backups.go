package node

import (
	"context"

	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/node/clockwatch"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

// Backups makes backups and snapshots of the open ledger.
func (m *Node) Backups(h datadir.Home) backup.Source {
	return backup.Source{Home: h, Store: m.Store, Checkpoints: m.Checkpoints}
}

// Uploader is the ledger's continuous backup, not yet running.
func (m *Node) Uploader(h datadir.Home) backup.Uploader {
	return backup.Uploader{
		Source: m.Backups(h), Gate: m.BackupGate, Ledger: m.Ledger, HistoryErr: m.HistoryErr, Series: m.Cursor(h, datadir.SeriesCursor),
		Members: m.Members, Progress: &cursor{db: m.shared, name: "backup-state", own: &follow.Memory{}},
		Preferred:   &cursor{db: m.shared, name: "backup-uploader", own: &follow.Memory{}},
		ClockDoubts: m.backupClockDoubts, ConsoleBuckets: m.consoleBuckets(),
	}
}

func (m *Node) backupClockDoubts() continuous.Doubts {
	if m.ClockWatch == nil {
		return continuous.Doubts{}
	}
	return continuous.Doubts{Dates: m.ClockWatch.CheckVerified() != nil, Expiry: m.ClockWatch.Doubtful(clockwatch.Probation)}
}

// consoleBuckets is backups.Uploader.ConsoleBuckets. BackupDestination reports one that does not open.
func (m *Node) consoleBuckets() (all []bucket.Bucket) {
	for _, snapshot := range []*settings.Snapshot{m.formerSettings, m.Settings.Snapshot} {
		if snapshot == nil {
			continue
		}
		connected, _ := snapshot.One(connection.Backup)
		if connected == nil {
			continue
		}
		if b, err := connected.OpenBucket(); err == nil {
			all = append(all, b)
		}
	}
	return all
}

// checkNewLedger refuses to create a ledger in place of the one that backup.to holds. A new node of
// a cluster has an empty directory too, but comes with the ledger's secrets and its event store.
func checkNewLedger(ctx context.Context, h datadir.Home, o Options, hasSecrets bool) error {
	address := o.BackupTo
	if o.Config != nil {
		address = o.Config.Text("backup.to")
	}
	joins := hasSecrets && o.Store.Address != "" && o.Store.Address != datadir.OwnFolder
	if address == "" || joins {
		return nil
	}
	if exists, err := h.Exists(); err != nil || exists {
		return err
	}
	return backup.CheckNewLedger(ctx, h, address, o.Serves)
}

// StartBackup runs the continuous backup until the node closes.
func (m *Node) StartBackup(ctx context.Context, h datadir.Home, o backup.Continuous) (*continuous.Shipper, error) {
	shipper, run, err := m.Uploader(h).Prepare(ctx, o)
	if err == nil {
		m.AtEnd("backup gate", m.BackupGate.Close)
		m.Start("continuous backup", m.AfterRecovery(run))
	}
	return shipper, err
}

// BackupDestination opens, without a request, backup.to, or else the console's bucket, or else the
// one that the ledger had before its restore. To is nil if there is none. config may be nil.
func (m *Node) BackupDestination(ctx context.Context, config *settings.Config) (c backup.Continuous, err error) {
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
	if c.To, err = backup.OpenBucket(c.Address); err == nil {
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
