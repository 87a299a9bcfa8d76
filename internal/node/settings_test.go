package node_test

import (
	"cmp"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v4"

	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/node/live"
)

// sampleValues returns a valid value for every setting, other than its default. Only a service would use them.
func sampleValues(t *testing.T) map[string]string {
	candidates := []string{
		"7", "0.5", "3h", "on", "off", "json", "never", "warn", "stdout", "zh-Hant", "7/s burst 9", "127.0.0.1:7", "127.0.0.7", "shop.example", "https://shop.example",
		"nats://127.0.0.1:7", "postgres://127.0.0.1:7/amends", ",",
	}
	values := map[string]string{}
	for _, s := range settings.All {
		i := slices.IndexFunc(candidates, func(value string) bool {
			_, err := settings.Embedded("", map[string]string{s.Name: value})
			return err == nil && value != s.Default
		})
		if i < 0 {
			t.Fatalf("add a value that %s accepts", s.Name)
		}
		values[s.Name] = candidates[i]
	}
	return values
}

// configure sets every value that can be set in one way. It returns those, and what reads the node's configuration.
func configure(t *testing.T, h datadir.Home, way string) (given map[string]string, read func() *settings.Config) {
	given, outside, files := sampleValues(t), map[string]string{}, map[string]map[string]any{}
	put := func(name string, value any) {
		file := settings.NodeFile
		if way == "shared file" {
			file = settings.Named(name).File
		}
		if files[file] == nil {
			files[file] = map[string]any{}
		}
		if section, key, nested := strings.Cut(name, "."); !nested {
			files[file][name] = value
		} else if keys, ok := files[file][section].(map[string]any); ok {
			keys[key] = value
		} else {
			files[file][section] = map[string]any{key: value}
		}
	}
	for _, s := range settings.All {
		switch {
		case way == "flag" && s.Flag != "":
			outside[s.Flag[2:]] = given[s.Name]
		case way == "environment":
			outside[s.Env] = given[s.Name]
		case strings.HasSuffix(way, "file") && s.Name != "config" && s.Name != "context":
			put(s.Name, given[s.Name])
		case way != "program":
			delete(given, s.Name)
		}
	}
	if len(files) > 0 {
		put("limits.routes", map[string]any{"confirm-payout": "3/m burst 2"})
		put("identity.providers", []any{map[string]any{
			"name": "sso", "issuer": "https://sso.example", "audience": "ledger", "roles": map[string]any{"admin": "owner"}, "only_merchant": "007",
		}})
	}
	for name, content := range files {
		text, err := yaml.Marshal(content)
		check(t, err)
		write(t, h, name, string(text))
	}
	return given, func() *settings.Config {
		var file settings.File
		var err error
		if len(files) > 0 {
			file, err = settings.Read(h.Path(settings.NodeFile), true, nil)
			check(t, err)
		}
		c, err := settings.New(file, func(name string) string { return outside[name] }, func(name string) (string, bool) { return outside[name], outside[name] != "" })
		if way == "program" {
			c, err = settings.Embedded("", given)
		}
		check(t, err)
		return c
	}
}

// connectAll adds a connection of every group in one way.
func connectAll(t *testing.T, s *served, h datadir.Home, way string) {
	provider := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(provider.Close)
	keys := datadir.Home(t.TempDir())
	secret, bot := "whsec_MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=", provider.URL
	if way != "console" {
		write(t, keys, "secret", secret)
		write(t, keys, "bot", bot)
		secret, bot = "file:"+keys.Path("secret"), "file:"+keys.Path("bot")
	}
	stages, err := s.Live.Stages(t.Context())
	check(t, err)
	for kind, values := range map[string]map[string]string{
		"http": {"address": provider.URL, "token": secret}, "webhook": {"address": provider.URL, "secret": secret}, "wecom": {"address": bot},
		"s3": {"endpoint": provider.URL, "bucket": "b", "key_id": "id", "key_secret": secret}, "claims": {"url": provider.URL}, "shop": {"address": provider.URL, "secret": secret},
	} {
		g, recorded := connection.GroupOf(kind), ""
		c := &connection.Connection{Name: kind, Kind: kind, Settings: values, File: g.File(string(h), kind)}
		if way == "hand" {
			check(t, c.Create())
			continue
		}
		check(t, settings.Save(t.Context(), c, settings.Change{
			Dir: string(h), Console: way == "console", Staged: way == "console" && stages && settings.Named(g.Name).Staged, Sync: s.SyncFiles,
			Record: func(id string) error { recorded = id; return nil },
			Prepare: func(old *connection.Connection) error {
				if way != "console" {
					return nil
				}
				return c.Enter(connection.Entry{Settings: values, Networks: "127.0.0.1"}, old)
			},
		}))
		if !strings.HasSuffix(recorded, "@"+provider.Listener.Addr().String()) {
			t.Errorf("%s is recorded as %q", kind, recorded)
		}
	}
}

// Every row of the table is set in every way, and is then found exactly where the row promises it.
func TestEverySettingKeepsItsPromise(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts NATS and PostgreSQL")
	}
	for way, connectedBy := range map[string]string{"flag": "command", "environment": "console", "own file": "console", "shared file": "hand", "program": "command"} {
		t.Run(way+", "+connectedBy, func(t *testing.T) {
			c, inFile := newCluster(t), strings.HasSuffix(way, "file")
			given, own := configure(t, c.first, way)
			_, none := configure(t, "", "not at all")
			start := func(where string, h datadir.Home, o node.Options, config *settings.Config, promised func(settings.Setting) bool) *served {
				o.Config = config
				s := open(t, h, o)
				for _, row := range settings.All {
					want := row.Default
					if promised(row) {
						want = cmp.Or(given[row.Name], want)
					}
					if got := config.Text(row.Name); got != want {
						t.Errorf("%s, %s is %q, want %q", where, row.Name, got, want)
					}
				}
				for name, n := range map[string]int{"limits.routes": len(config.File.Routes), "identity.providers": len(config.File.Providers)} {
					if (n == 1) != (inFile && promised(settings.Named(name))) {
						t.Errorf("%s, %s has %d entries", where, name, n)
					}
				}
				for _, row := range settings.Connections {
					if all, err := s.Settings.All(row.Name); err != nil || (len(all) == 1 && all[0].Resolve() == nil) != promised(row) {
						t.Errorf("%s, %s has %d connections: %v", where, row.Name, len(all), err)
					}
				}
				return s
			}
			o, reopens := c.options("a"), make(chan struct{})
			o.Reopen = func() { close(reopens) }
			a := start("at the first start", c.first, o, own(), func(s settings.Setting) bool { return s.Applies != settings.OnSave })
			connectAll(t, a, c.first, connectedBy)
			if rails, _ := a.Settings.Reload().All(connection.Rails); (len(rails) == 1) != (connectedBy == "console") {
				t.Errorf("without a restart, %d rails apply", len(rails))
			} else if connectedBy == "console" {
				<-reopens
			}
			check(t, a.Node.Close())
			a = start("after a restart", c.first, c.options("a"), own(), func(settings.Setting) bool { return true })
			o, changed := c.options("b"), make(chan struct{})
			o.Reopen = func() { close(changed) }
			start("on a second node", c.emptyHome(), o, none(), func(s settings.Setting) bool {
				return s.Scope == settings.Ledger || s.Scope == settings.Cluster && inFile
			})
			write(t, c.first, settings.LedgerFile, "privacy: {retention_days: 99}")
			check(t, a.SyncFiles(t.Context()))
			<-changed

			h, single := datadir.Home(t.TempDir()), node.Options{Serves: true}
			_, own = configure(t, h, way)
			applies := func(s settings.Setting) bool { return s.Scope != settings.Cluster || way != "shared file" }
			a = start("in a sandbox", h, single, own(), func(s settings.Setting) bool { return applies(s) && s.Applies != settings.OnSave })
			a.shops("m1")
			connectAll(t, a, h, connectedBy)
			if check(t, a.Node.Close()); connectedBy == "console" {
				check(t, start("in a restarted sandbox", h, single, own(), func(s settings.Setting) bool { return !s.Staged }).Node.Close())
			}
			check(t, live.Switch(t.Context(), h, time.Now()))
			made, err := start("after going live", h, single, own(), applies).Backups(h).BackUp(t.Context(), t.TempDir(), backup.Options{Now: time.Now(), WithSecrets: true})
			check(t, err)
			start("from a backup", datadir.Home(made.Set.Dir), single, none(), func(s settings.Setting) bool { return s.Scope == settings.Ledger })
		})
	}
}
