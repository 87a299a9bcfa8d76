package datadir

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/books/reconcile"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/storage/archive"
	"github.com/amends-ledger/amends/internal/storage/runs"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Verification is what fsck gives to Part.Verify.
type Verification struct {
	Path  string      // of the part, which exists
	Files vfs.FS      // keeps writes in memory
	Temp  string      // a directory for copies
	Tree  *audit.Tree // hashed from the log
	Store eventstore.Store
}

func (v Verification) countRows(ctx context.Context, inspect func(context.Context, string) (int, error)) (int, error) {
	path, err := SettledSQLite(ctx, v.Path, v.Temp)
	if err != nil {
		return 0, err
	}
	return inspect(ctx, path)
}

func verifyOrders(ctx context.Context, v Verification) (string, error) {
	n, err := v.countRows(ctx, orders.Inspect)
	return fmt.Sprintf("%d orders, all checksums valid", n), err
}

func verifyWebhooks(ctx context.Context, v Verification) (string, error) {
	n, err := v.countRows(ctx, webhooks.Inspect)
	if n == 0 {
		return "", err
	}
	return fmt.Sprintf("%d webhooks", n), err
}

func verifyMerkle(_ context.Context, v Verification) (string, error) {
	differs, kept, err := audit.CompareKept(v.Files, v.Path, v.Tree)
	if err == nil && differs != "" {
		err = errors.New(differs)
	}
	return fmt.Sprintf("%d stored hashes, matching the log", kept), err
}

func verifySnapshots(_ context.Context, v Verification) (string, error) {
	s, err := snapshot.Open(snapshot.Options{FS: v.Files, Dir: v.Path, Shape: domain.Shape(), Inline: true})
	if err != nil {
		return "", err
	}
	defer s.Close()
	entries, err := s.Verify()
	return fmt.Sprintf("%d records, all checksums valid", entries), runs.Worst(append(s.Dropped(), err)...)
}

func verifyStatementFiles(_ context.Context, v Verification) (string, error) {
	dir := archive.Dir(v.Path)
	records, err := dir.Records()
	for _, r := range records {
		var f reconcile.FileRecord
		if err := json.Unmarshal(r.Content, &f); err != nil {
			return "", err
		}
		for _, hash := range slices.Concat(f.Chunks, f.MovementChunks) {
			if err := dir.Check(hash); err != nil {
				return "", fmt.Errorf("statement file %q: %w", f.Name, err)
			}
		}
	}
	return fmt.Sprintf("%d files, all checksums valid", len(records)), err
}
