package node

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/replication"
	"github.com/amends-ledger/amends/internal/config/datadir"
)

// SyncFiles is Home.SyncFiles for an open ledger.
func (m *Node) SyncFiles(ctx context.Context) error {
	if m.files == nil {
		return nil
	}
	if err := m.HistoryErr(); err != nil { // the database may be that of another history by now
		return err
	}
	return replication.Sync(ctx, m.files)
}

// joinFiles gives a data directory what it lacks of the cluster's, before anything reads it. A
// directory that is only looked at changes nothing in the database.
func joinFiles(ctx context.Context, h datadir.Home, m *Node, s datadir.Secrets, idle bool) (err error) {
	if err := fetchCheckpoint(ctx, h, m.shared, s); err != nil || idle {
		return err
	}
	if m.files, err = replication.Open(ctx, h, m.shared, s); err != nil {
		return err
	}
	return replication.Sync(ctx, m.files)
}

// replicate keeps the directory and the database in step until the node closes.
func replicate(ctx context.Context, h datadir.Home, m *Node) error {
	if m.files == nil {
		return nil
	}
	published := &publisher{home: h, node: m}
	if err := published.publish(ctx); err != nil {
		return err
	}
	m.Start("file replication", func(ctx context.Context) error {
		reported := ""
		for range clock.Ticks(ctx, syncInterval) {
			switch err := errors.Join(published.publish(ctx), m.SyncFiles(ctx)); {
			case err == nil:
				reported = ""
			case ctx.Err() == nil && err.Error() != reported:
				reported = err.Error()
				slog.Warn("cluster: cannot synchronize files", "error", err)
			}
		}
		last, cancel := context.WithTimeout(context.WithoutCancel(ctx), syncInterval)
		defer cancel()
		_ = errors.Join(published.publish(last), m.SyncFiles(last)) // else the next start does it
		return nil
	})
	return nil
}

// syncInterval is how often a node exchanges files with its cluster.
const syncInterval = 2 * time.Second
