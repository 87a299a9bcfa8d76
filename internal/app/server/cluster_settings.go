package server

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/node"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/app/settings"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/vfs"
)

// openWithSecrets opens the ledger after giving a new node its secrets. They are taken back if it
// does not open, since they may be the wrong ones.
func (o *Options) openWithSecrets(ctx context.Context) (*node.Node, error) {
	file := o.Config.Text("serve.ledger_keys")
	if file == "" {
		return o.open(ctx)
	}
	_, absent := os.Stat(o.Home.SecretsFile())
	if err := o.Home.UseSecrets(file); err != nil {
		return nil, err
	}
	m, err := o.open(ctx)
	if err != nil && errors.Is(absent, fs.ErrNotExist) {
		err = errors.Join(err, os.Remove(o.Home.SecretsFile()))
	}
	return m, err
}

// shareSettings gives the cluster what changed in this node's settings file, and takes from the
// cluster what this node does not set.
func (o *Options) shareSettings(ctx context.Context, m *node.Node) error {
	if err := o.Config.UseLedger(o.Home.Path(datadir.LedgerSettingsFile)); err != nil || m.Members == nil {
		return err
	}
	if err := exportSettings(o.Home, o.Config.File.Name); err != nil {
		return err
	}
	if err := m.SyncFiles(ctx); err != nil {
		return err
	}
	cluster, err := settings.ReadShared(o.Home.Path(datadir.ClusterSettingsFile), o.Open.Clock)
	if err != nil {
		return err
	}
	if err := o.Config.Inherit(cluster); err != nil {
		return err
	}
	return o.Check()
}

// exportSettings applies to the cluster's file the changes made to a node's own file ("" for none)
// since its last start. A node that restarts with an outdated file therefore reverts nothing.
func exportSettings(h datadir.Home, ownFile string) error {
	clusterFile, exportedFile := h.Path(datadir.ClusterSettingsFile), filepath.Join(h.Path(datadir.SyncFolder), "exported.yaml")
	own, err := settings.ExtractShared(ownFile)
	if err != nil {
		return err
	}
	exported, err := settings.ExtractShared(exportedFile)
	if err != nil {
		return err
	}
	cluster, err := settings.ExtractShared(clusterFile)
	if err != nil {
		return err
	}
	next := settings.Shared{}
	maps.Copy(next, cluster)
	var changed, differ []string
	for name, value := range own {
		if reflect.DeepEqual(value, exported[name]) || reflect.DeepEqual(value, cluster[name]) {
			continue
		}
		if exported == nil && cluster[name] != nil { // the node's first start: neither value is known to be newer
			differ = append(differ, name)
		}
		next[name], changed = value, append(changed, name)
	}
	for name, value := range exported {
		if own != nil && own[name] == nil && reflect.DeepEqual(value, cluster[name]) { // deleting the whole file removes nothing
			delete(next, name)
			changed = append(changed, name)
		}
	}
	if len(differ) > 0 {
		slices.Sort(differ)
		return &problem.Problem{
			Exit: problem.ExitConflict, Code: datadir.CodeSettingsDiffer,
			Message: ownFile + " differs from the cluster's settings in " + strings.Join(differ, ", "),
			Why:     "these settings apply to all nodes",
			Try:     "remove them from that file to use the cluster's values, or change them in " + clusterFile,
		}
	}
	if len(changed) > 0 {
		if err := writeSettings(clusterFile, next); err != nil {
			return err
		}
		slices.Sort(changed)
		slog.Info("cluster: settings changed; other nodes apply them when they restart", "settings", strings.Join(changed, " "))
	}
	return writeSettings(exportedFile, own)
}

func writeSettings(file string, cfg settings.Shared) error {
	text, err := cfg.Format()
	if err != nil {
		return err
	}
	return safefile.Write(vfs.OS, file, text)
}
