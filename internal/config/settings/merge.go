package settings

import (
	"cmp"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/jsonfile"
)

// CodeDiffer is the error code for a node whose settings conflict with the cluster's.
const CodeDiffer = "SETTINGS_DIFFER"

// given is a node's own value for a shared setting.
type given struct {
	Value  any  `json:"value"`
	InFile bool `json:"in_file"` // and not in the environment
}

// in returns the file's settings of a scope; nil if there is no file.
func (f File) in(scope Scope) map[string]given {
	if f.Name == "" {
		return nil
	}
	all := map[string]given{}
	for name, value := range f.plain {
		if Named(name).Scope == scope {
			all[name] = given{value, true}
		}
	}
	return all
}

// Export stores the node's own values in the files that it shares, and remembers them for its next start.
func (c *Config) Export(dir string, cluster bool) error {
	memory := filepath.Join(dir, SyncDir, "given.json")
	before, err := jsonfile.Read[map[string]given](memory, memory+" (delete it if it is corrupt)")
	if err == nil {
		err = c.merge(dir, ofLedger, c.own, before, cluster)
	}
	if err == nil && (!maps.Equal(before, c.own) || before == nil && cluster) {
		err = errors.Join(os.MkdirAll(filepath.Dir(memory), 0o700), jsonfile.Write(memory, c.own))
	}
	if err != nil || !cluster {
		return err
	}
	exported := Rule{Scope: Cluster, File: filepath.Join(SyncDir, "exported.yaml")}
	last, err := readShared(dir, exported, nil)
	if err == nil {
		err = c.merge(dir, ofCluster, c.File.in(Cluster), last.in(Cluster), cluster)
	}
	if err != nil {
		return err
	}
	return writeShared(filepath.Join(dir, exported.File), c.File.in(Cluster))
}

// merge applies a node's values to a shared file. In a cluster only a change since the node's last
// start replaces a value, so that an outdated node reverts nothing. before is nil at its first start.
func (c *Config) merge(dir string, r Rule, own, before map[string]given, cluster bool) error {
	f, err := readShared(dir, r, nil)
	if err != nil {
		return err
	}
	stored := map[string]given{}
	maps.Copy(stored, f.in(r.Scope))
	same := func(a, b given) bool { return reflect.DeepEqual(a.Value, b.Value) }
	var changed, differ []string
	for _, name := range slices.Sorted(maps.Keys(own)) {
		unset := stored[name].Value == nil || stored[name].Value == ""
		switch {
		case same(own[name], stored[name]):
		case cluster && before == nil && !unset: // neither value is known to be newer
			differ = append(differ, name)
		case !cluster || !same(own[name], before[name]) || unset && r.Scope == Ledger:
			stored[name], changed = own[name], append(changed, name)
		case r.Scope == Ledger:
			slog.Warn("settings: this node's value is outdated; using the ledger's", "setting", name, "value", stored[name].Value)
		}
	}
	for name, was := range before { // a missing file or variable removes nothing
		if _, still := own[name]; !still && was.InFile && c.File.Name != "" && same(was, stored[name]) {
			delete(stored, name)
			changed = append(changed, name)
		}
	}
	if len(differ) > 0 {
		return &problem.Problem{
			Exit: problem.ExitConflict, Code: CodeDiffer, Message: "this node's settings differ from the " + string(r.Scope) + "'s in " + strings.Join(differ, ", "),
			Why: "these settings apply to all nodes", Try: "remove them from this node's configuration, or change them in " + f.Name,
		}
	}
	if len(changed) == 0 {
		return nil
	}
	slog.Info("settings: shared values changed", "file", r.File, "settings", changed, "applies", r.Applies)
	return writeShared(filepath.Join(dir, r.File), stored)
}

// Inherit applies the ledger's values, and the cluster's wherever the node sets none. A single
// node keeps its own, which Export stores when it starts.
func (c *Config) Inherit(s *Snapshot, cluster bool, wall clock.Clock) (err error) {
	var shared File
	if cluster {
		shared, err = readShared(s.dir, ofCluster, wall)
	}
	for _, row := range All {
		stored, ofLedger := s.ledger.Values[row.Name]
		inherited, ofCluster := shared.Values[row.Name]
		switch own, given := c.own[row.Name]; {
		case ofLedger && (!given || cluster && (own.Value != stored.Value || c.Text(row.Name) != stored.Value)):
			c.Set(row.Name, stored.Value)
			c.Source[row.Name] = stored.File
		case row.Scope == Ledger && !given: // it may have been removed since the last opening
			c.Set(row.Name, row.Default)
			delete(c.Source, row.Name)
		case ofCluster && c.Source[row.Name] == "":
			c.Set(row.Name, inherited.Value)
			c.Source[row.Name] = fmt.Sprintf("%s:%d", inherited.File, inherited.Line)
		}
	}
	if len(c.File.Routes) == 0 {
		c.File.Routes = shared.Routes
	}
	if len(c.File.Providers) == 0 {
		c.File.Providers, c.File.Logins = shared.Providers, shared.Logins
	}
	return cmp.Or(err, s.errs[LedgerFile])
}
