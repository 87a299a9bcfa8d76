package server

import (
	"os"
	"testing"

	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/app/settings"
)

func TestLedgerSettings(t *testing.T) {
	const short, long, other = "privacy: {retention_days: 30}\n", "privacy: {retention_days: 90}\n", "log: {level: warn}\n"
	for name, c := range map[string]struct {
		before, stored, own string // the node's file at its last start, the ledger's, and the node's now
		alone               bool
		want, code          string
	}{
		"first node":             {own: short, want: "30"},
		"new node":               {stored: short, want: "30"},
		"new node that differs":  {stored: short, own: long, want: "30", code: datadir.CodeSettingsDiffer},
		"single node":            {stored: short, own: long, alone: true, want: "90"},
		"edited":                 {before: short, stored: short, own: long, want: "90"},
		"outdated node restarts": {before: short, stored: long, own: short, want: "90"},
		"removed":                {before: short, stored: short, own: other, want: "0"},
		"file deleted":           {before: short, stored: short, want: "30"},
	} {
		t.Run(name, func(t *testing.T) {
			must := func(err error) {
				if err != nil {
					t.Fatal(err)
				}
			}
			h := datadir.Home(t.TempDir())
			start := func(own string) (*settings.Config, error) {
				var file settings.File
				var err error
				if own != "" {
					file, err = settings.Read(writeTemp(t, own), true, nil)
					must(err)
				}
				cfg, err := settings.New(file, func(string) string { return "" }, func(string) (string, bool) { return "", false })
				must(err)
				return cfg, exportLedgerSettings(h, cfg, !c.alone)
			}
			if c.before != "" {
				_, err := start(c.before)
				must(err)
			}
			must(os.WriteFile(h.Path(datadir.LedgerSettingsFile), []byte(c.stored), 0o600))
			cfg, err := start(c.own)
			if (err != nil) != (c.code != "") || err != nil && problem.Of(err).Code != c.code {
				t.Errorf("got %v, want the code %q", err, c.code)
			}
			must(cfg.UseLedger(h.Path(datadir.LedgerSettingsFile)))
			if got := cfg.Text("privacy.retention_days"); got != c.want {
				t.Errorf("the node uses %s, want %s", got, c.want)
			}
		})
	}
}
