package node

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/app/config"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/pgsql"
	"github.com/amends-ledger/amends/internal/storage/filesync"
)

// In a cluster, the parts that are declared as replicated are stored in the shared database, and
// each data directory has a copy that the rest of the program reads and writes as a plain file.

const (
	// ClusterSettingsFile has the settings that apply to all nodes.
	ClusterSettingsFile = "cluster.yaml"
	// SyncFolder has what a node remembers of its last synchronization.
	SyncFolder = "sync"

	// CodeSettingsDiffer is the error code for a node whose settings conflict with the cluster's.
	CodeSettingsDiffer = "SETTINGS_DIFFER"
)

var errNoCluster = problem.Sentinel("this data directory does not belong to a cluster", problem.ExitConflict, "NO_CLUSTER",
	"only nodes with a remote event store and PostgreSQL share files", "edit the file and restart; see docs/operating/cluster.md")

func (h Home) checkRails() error {
	_, err := connection.Read(h.Connections())
	return err
}

func (h Home) checkSMS() error {
	_, err := connection.ReadSender(h.Texting())
	return err
}

func (h Home) checkNotices() error {
	_, err := connection.ReadNotices(h.Notices())
	return err
}

func (h Home) checkShops() error {
	_, err := connection.ReadShops(h.Shops())
	return err
}

func (h Home) checkClusterSettings() error {
	_, err := config.ReadShared(h.Path(ClusterSettingsFile), nil)
	return err
}

func (h Home) fileGroups() (groups []filesync.Group) {
	for _, p := range h.Parts() {
		if p.replicated {
			groups = append(groups, filesync.Group{Pattern: p.Name, WriteOnce: p.Class != Configuration, Strict: p.validate != nil, Check: p.validate})
		}
	}
	return groups
}

func (h Home) openFiles(ctx context.Context, db *pgsql.Shared, s Secrets) (*filesync.Dir, error) {
	seal, err := pgsql.NewSeal(s.Vault, "files")
	if err != nil {
		return nil, err
	}
	return filesync.Open(ctx, filesync.Options{DB: db, Seal: seal, Dir: string(h), State: h.Path(SyncFolder), Groups: h.fileGroups()})
}

// withFiles is for subcommands. It returns errNoCluster unless the directory has joined one.
func (h Home) withFiles(ctx context.Context, do func(*filesync.Dir) error) (err error) {
	if note, err := h.readShared(); err != nil {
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
	files, err := h.openFiles(ctx, db, s)
	if err != nil {
		return err
	}
	return do(files)
}

// syncFiles fails on a conflict. An invalid file is merely not uploaded: whatever reads it reports it.
func syncFiles(ctx context.Context, files *filesync.Dir) error {
	r, err := files.Sync(ctx)
	if err != nil {
		return fmt.Errorf("synchronize the cluster's files: %w", err)
	}
	if len(r.Conflicts) == 0 {
		return nil
	}
	return &problem.Problem{
		Exit: problem.ExitConflict, Code: CodeSettingsDiffer,
		Message: "this node's files differ from the cluster's: " + strings.Join(r.Conflicts, ", "),
		Why:     "all nodes must use the same settings, or a payout would depend on the node that handles it",
		Try: "compare each file with that of another node; move it out of the data directory to use the cluster's version, or run amends config push " +
			r.Conflicts[0] + " to give this version to all nodes",
	}
}

// SyncFiles synchronizes the replicated files with the cluster, if there is one.
func (h Home) SyncFiles(ctx context.Context) error {
	err := h.withFiles(ctx, func(files *filesync.Dir) error { return syncFiles(ctx, files) })
	if errors.Is(err, errNoCluster) {
		return nil
	}
	return err
}

// SyncFiles is Home.SyncFiles for an open ledger.
func (m *Node) SyncFiles(ctx context.Context) error {
	if m.files == nil {
		return nil
	}
	if err := m.HistoryErr(); err != nil { // the database may be that of another history by now
		return err
	}
	return syncFiles(ctx, m.files)
}

// PushFile makes this directory's version of a replicated file that of all nodes.
func (h Home) PushFile(ctx context.Context, name string) error {
	return h.withFiles(ctx, func(files *filesync.Dir) error { return files.Push(ctx, name) })
}

// RemoveFile deletes a replicated file, in a cluster on all nodes. name is relative to the directory.
func (h Home) RemoveFile(ctx context.Context, name string) error {
	err := h.withFiles(ctx, func(files *filesync.Dir) error { return files.Remove(ctx, name) })
	if !errors.Is(err, errNoCluster) {
		return err
	}
	if !fs.ValidPath(name) || !slices.ContainsFunc(h.ReplicatedFiles(), func(pattern string) bool {
		matches, _ := path.Match(pattern, name) // the patterns are constants
		return matches
	}) {
		return fmt.Errorf("%s: %w", name, filesync.ErrNotShared)
	}
	return os.Remove(h.Path(name))
}

// ReplicatedFiles are the patterns of the files that nodes share.
func (h Home) ReplicatedFiles() (patterns []string) {
	for _, g := range h.fileGroups() {
		patterns = append(patterns, g.Pattern)
	}
	return patterns
}

// joinFiles gives a data directory what it lacks of the cluster's, before anything reads it. A
// directory that is only looked at changes nothing in the database.
func (h Home) joinFiles(ctx context.Context, m *Node, s Secrets, idle bool) (err error) {
	if err := h.fetchCheckpoint(ctx, m.shared, s); err != nil || idle {
		return err
	}
	if m.files, err = h.openFiles(ctx, m.shared, s); err != nil {
		return err
	}
	return syncFiles(ctx, m.files)
}

// replicate keeps the directory and the database in step until the node closes.
func (h Home) replicate(ctx context.Context, m *Node) error {
	if m.files == nil {
		return nil
	}
	published := &publisher{home: h, node: m}
	if err := published.publish(ctx); err != nil {
		return err
	}
	m.Start("file replication", func(ctx context.Context) error {
		reported := ""
		for range clock.Ticks(ctx, settingsInterval) {
			switch err := errors.Join(published.publish(ctx), m.SyncFiles(ctx)); {
			case err == nil:
				reported = ""
			case ctx.Err() == nil && err.Error() != reported:
				reported = err.Error()
				slog.Warn("cluster: cannot synchronize files", "error", err)
			}
		}
		last, cancel := context.WithTimeout(context.WithoutCancel(ctx), settingsInterval)
		defer cancel()
		_ = errors.Join(published.publish(last), m.SyncFiles(last)) // else the next start does it
		return nil
	})
	return nil
}

// UseSecrets copies the ledger's secrets from a file into a data directory that has none.
func (h Home) UseSecrets(file string) error {
	given, err := ReadSecretsFile(file)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
		return problem.Usage("--secrets: %v", err)
	}
	if err != nil {
		return err
	}
	own, err := h.ReadSecrets()
	if errors.Is(err, fs.ErrNotExist) {
		if err := os.MkdirAll(string(h), 0o700); err != nil {
			return err
		}
		return h.writeSecrets(given)
	}
	if err == nil && !slices.Equal(own.Vault, given.Vault) {
		return &problem.Problem{
			Exit: problem.ExitConflict, Code: "SECRETS_DIFFER", Message: file + " and " + h.SecretsFile() + " belong to different ledgers",
			Try: "check --secrets and --home; a new node starts with an empty directory",
		}
	}
	return err
}
