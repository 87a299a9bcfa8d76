// Package replication keeps the replicated files of a cluster's data directories equal.
package replication

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/cluster/filesync"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

var errNoCluster = problem.Sentinel("this data directory does not belong to a cluster", problem.ExitConflict, "NO_CLUSTER",
	"only nodes with a remote event store and PostgreSQL share files", "edit the file and restart; see docs/operating/cluster.md")

func fileGroups(h datadir.Home) (groups []filesync.Group) {
	for _, p := range h.Parts() {
		if p.Replicated {
			groups = append(groups, filesync.Group{Pattern: p.Name, WriteOnce: p.Class != datadir.Configuration, Strict: p.Validate != nil, Check: p.Validate})
		}
	}
	return groups
}

// Open connects a data directory with the files in the shared database.
func Open(ctx context.Context, h datadir.Home, db *pgsql.Shared, s datadir.Secrets) (*filesync.Dir, error) {
	seal, err := pgsql.NewSeal(s.Vault, "files")
	if err != nil {
		return nil, err
	}
	return filesync.Open(ctx, filesync.Options{DB: db, Seal: seal, Dir: string(h), State: h.Path(settings.SyncDir), Groups: fileGroups(h)})
}

// withFiles is for subcommands. It returns errNoCluster unless the directory has joined one.
func withFiles(ctx context.Context, h datadir.Home, do func(*filesync.Dir) error) (err error) {
	if note, err := h.ReadShared(); err != nil {
		return err
	} else if note.Database == "" {
		return errNoCluster
	}
	s, err := h.ReadSecrets()
	if err != nil {
		return err
	}
	db, err := h.OpenShared(ctx, "")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	files, err := Open(ctx, h, db, s)
	if err != nil {
		return err
	}
	return do(files)
}

// Sync fails on a conflict. An invalid file is merely not uploaded: whatever reads it reports it.
func Sync(ctx context.Context, files *filesync.Dir) error {
	r, err := files.Sync(ctx)
	if err != nil {
		return fmt.Errorf("synchronize the cluster's files: %w", err)
	}
	if len(r.Conflicts) == 0 {
		return nil
	}
	return &problem.Problem{
		Exit: problem.ExitConflict, Code: settings.CodeDiffer,
		Message: "this node's files differ from the cluster's: " + strings.Join(r.Conflicts, ", "),
		Why:     "all nodes must use the same settings, or a payout would depend on the node that handles it",
		Try: "compare each file with that of another node; move it out of the data directory to use the cluster's version, or run amends config push " +
			r.Conflicts[0] + " to give this version to all nodes",
	}
}

// SyncDirectory synchronizes the replicated files with the cluster, if there is one.
func SyncDirectory(ctx context.Context, h datadir.Home) error {
	err := withFiles(ctx, h, func(files *filesync.Dir) error { return Sync(ctx, files) })
	if errors.Is(err, errNoCluster) {
		return nil
	}
	return err
}

// Push makes this directory's version of a replicated file that of all nodes.
func Push(ctx context.Context, h datadir.Home, name string) error {
	return withFiles(ctx, h, func(files *filesync.Dir) error { return files.Push(ctx, name) })
}

// Remove deletes a replicated file, in a cluster on all nodes. name is relative to the directory.
func Remove(ctx context.Context, h datadir.Home, name string) error {
	err := withFiles(ctx, h, func(files *filesync.Dir) error { return files.Remove(ctx, name) })
	if !errors.Is(err, errNoCluster) {
		return err
	}
	if !fs.ValidPath(name) || !slices.ContainsFunc(Patterns(h), func(pattern string) bool {
		matches, _ := path.Match(pattern, name) // the patterns are constants
		return matches
	}) {
		return fmt.Errorf("%s: %w", name, filesync.ErrNotShared)
	}
	return os.Remove(h.Path(name))
}

// Patterns are the patterns of the files that nodes share.
func Patterns(h datadir.Home) (patterns []string) {
	for _, g := range fileGroups(h) {
		patterns = append(patterns, g.Pattern)
	}
	return patterns
}
