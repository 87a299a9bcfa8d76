package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// latestTable has one row, with what must outlive the node that knew it.
const latestTable = `CREATE TABLE IF NOT EXISTS ~latest (
	one        boolean PRIMARY KEY DEFAULT true CHECK (one),
	checkpoint bytea NOT NULL, -- a recent signed checkpoint of any node; empty until the first is signed
	backup_at  timestamptz -- of the newest backup by any node
)`

// publisher stores a node's checkpoint and the time of its last backup when they change.
type publisher struct {
	home datadir.Home
	node *Node

	done       bool
	checkpoint []byte
	backupAt   time.Time
}

func (p *publisher) publish(ctx context.Context) error {
	if err := p.node.HistoryErr(); err != nil { // its checkpoint may cover lost events
		return err
	}
	latest, _ := p.node.Checkpoints.Latest()
	last, made, _ := backup.Last(p.home) // doctor reports an unreadable note
	if p.done && bytes.Equal(latest.Signed, p.checkpoint) && last.MadeAt.Equal(p.backupAt) {
		return nil
	}
	var backupAt *time.Time
	if made {
		backupAt = &last.MadeAt
	}
	// The last writer wins, not the longest checkpoint: after a restore, that one is of a lost history.
	err := p.node.shared.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.Exec(ctx, `INSERT INTO ~latest AS l (checkpoint, backup_at) VALUES (coalesce($1, ''::bytea), $2) ON CONFLICT (one)
			DO UPDATE SET checkpoint = coalesce($1, l.checkpoint), backup_at = greatest(l.backup_at, $2)`, latest.Signed, backupAt)
		return err
	})
	if err != nil {
		return fmt.Errorf("store the checkpoint in the shared database: %w", err)
	}
	p.done, p.checkpoint, p.backupAt = true, latest.Signed, last.MadeAt
	return nil
}

// fetchCheckpoint gives a directory without a checkpoint that of the cluster, against which the
// log is then verified.
func fetchCheckpoint(ctx context.Context, h datadir.Home, db *pgsql.Shared, s datadir.Secrets) error {
	if err := db.Make(ctx, latestTable); err != nil {
		return err
	}
	file := filepath.Join(h.Checkpoints(), audit.LatestFile)
	if _, err := os.Stat(file); !errors.Is(err, fs.ErrNotExist) || s.Checkpoint == "" {
		return nil //nolint:nilerr // opening the checkpoints reports it
	}
	var signed []byte
	var found bool
	err := db.Read(ctx, func(ctx context.Context, l pgsql.Look) (err error) {
		found, err = l.One(ctx, []any{&signed}, `SELECT checkpoint FROM ~latest`)
		return err
	})
	if err != nil || !found {
		return err
	}
	key, err := audit.ParseKey(s.Checkpoint)
	if err != nil {
		return fmt.Errorf("read secrets in %s: %w: %w", h.SecretsFile(), datadir.ErrSecretsDamaged, err)
	}
	if err := os.MkdirAll(h.Checkpoints(), 0o700); err != nil {
		return err
	}
	if len(signed) > 0 {
		if _, err := key.Public.Checkpoint(signed); err != nil {
			return fmt.Errorf("verify the checkpoint in the shared database: %w", err)
		}
		if err := safefile.Write(vfs.OS, file, signed); err != nil {
			return err
		}
	}
	return safefile.Write(vfs.OS, filepath.Join(h.Checkpoints(), audit.PublicFile), []byte(key.Public.String()+"\n"))
}

// ClusterBackupAt is when any node last made a backup; zero if none has, or without a cluster.
func (m *Node) ClusterBackupAt(ctx context.Context) (at time.Time, err error) {
	if m.shared == nil {
		return at, nil
	}
	err = m.shared.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.One(ctx, []any{&at}, `SELECT backup_at FROM ~latest WHERE backup_at IS NOT NULL`)
		return err
	})
	return at, err
}
