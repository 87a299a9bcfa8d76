package server

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/app/settings"
)

func TestExportSettings(t *testing.T) {
	const on, off, none = "audit: {detect: on}\n", "audit: {detect: off}\n", "(no file)"
	for name, c := range map[string]struct {
		before, cluster, own string // the node's file at its last start, the cluster's, and the node's now
		want                 settings.Shared
		code                 string
	}{
		"first node":             {before: none, own: on + "nats: {listen: 'localhost:1'}\nserve: {peer: 'https://n1'}\n", want: settings.Shared{"audit.detect": "on"}},
		"same on both":           {before: none, cluster: on, own: on, want: settings.Shared{"audit.detect": "on"}},
		"different on both":      {before: none, cluster: on, own: off, want: settings.Shared{"audit.detect": "on"}, code: datadir.CodeSettingsDiffer},
		"added":                  {before: none, cluster: on, own: "nats: {url: off}\n", want: settings.Shared{"audit.detect": "on", "nats.url": "off"}},
		"edited":                 {before: on, cluster: on, own: off, want: settings.Shared{"audit.detect": "off"}},
		"outdated node restarts": {before: on, cluster: off, own: on, want: settings.Shared{"audit.detect": "off"}},
		"removed":                {before: on, cluster: on, own: "log: {level: warn}\n", want: settings.Shared{}},
		"outdated value removed": {before: on, cluster: off, own: "log: {level: warn}\n", want: settings.Shared{"audit.detect": "off"}},
		"file deleted":           {before: on, cluster: on, own: none, want: settings.Shared{"audit.detect": "on"}},
	} {
		t.Run(name, func(t *testing.T) {
			h := datadir.Home(t.TempDir())
			own, cluster := h.Path(datadir.SettingsFile), h.Path(datadir.ClusterSettingsFile)
			err := os.Mkdir(h.Path(datadir.SyncFolder), 0o700)
			if c.before != none {
				err = errors.Join(err, os.WriteFile(own, []byte(c.before), 0o600), exportSettings(h, own), os.Remove(own))
			}
			err = errors.Join(err, os.WriteFile(cluster, []byte(c.cluster), 0o600))
			if c.own != none {
				err = errors.Join(err, os.WriteFile(own, []byte(c.own), 0o600))
			}
			if err != nil {
				t.Fatal(err)
			}
			if err := exportSettings(h, own); (err != nil) != (c.code != "") || err != nil && problem.Of(err).Code != c.code {
				t.Errorf("got %v, want the code %q", err, c.code)
			}
			got, err := settings.ExtractShared(cluster)
			if _, invalid := settings.ReadShared(cluster, nil); err != nil || invalid != nil || !cmp.Equal(got, c.want) {
				t.Errorf("the cluster has %v (%v, %v), want %v", got, err, invalid, c.want)
			}
		})
	}
}

// A node without a settings file gets the first node's, except for what its environment sets.
func TestInheritSettings(t *testing.T) {
	h, own := datadir.Home(t.TempDir()), filepath.Join(t.TempDir(), "amends.yaml")
	err := errors.Join(os.Mkdir(h.Path(datadir.SyncFolder), 0o700), os.WriteFile(own, []byte(`
audit: {detect: on}
nats: {megabytes: 7}
limits: {routes: {confirm-payout: 3/m burst 2}}
identity:
  providers:
    - {name: sso, issuer: "https://sso.example", audience: ledger, roles: {admin: owner}, only_merchant: 007}
`), 0o600), exportSettings(h, own))
	if err != nil {
		t.Fatal(err)
	}
	cluster, err := settings.ReadShared(h.Path(datadir.ClusterSettingsFile), nil)
	if err != nil {
		t.Fatal(err)
	}
	env := map[string]string{"AMENDS_NATS_MEGABYTES": "9"}
	c, err := settings.New(settings.File{}, func(name string) string { return env[name] }, func(string) (string, bool) { return "", false })
	if err == nil {
		err = c.Inherit(cluster)
	}
	if err != nil {
		t.Fatal(err)
	}
	if c.Text("audit.detect") != "on" || c.Count("nats.megabytes") != 9 || c.Rates().Routes["confirm-payout"].Burst != 2 || len(c.File.Providers) != 1 {
		t.Errorf("detect %s, megabytes %s, file %+v", c.Text("audit.detect"), c.Text("nats.megabytes"), c.File)
	}
	if _, err := settings.ReadShared(writeTemp(t, "serve: {listen: 'localhost:1'}\n"), nil); err == nil {
		t.Error("a node's own setting was accepted for the cluster")
	}
}

func writeTemp(t *testing.T, content string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "cluster.yaml")
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}
