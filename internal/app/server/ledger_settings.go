package server

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/app/settings"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/vfs"
)

// ledgerSettingsInterval is how soon a service notices a change of the ledger's settings.
const ledgerSettingsInterval = time.Second

// exportLedgerSettings stores in the ledger what the node's own configuration sets of its settings.
// In a cluster only a change since the node's last start replaces a value, so that a node with an
// outdated configuration reverts nothing.
func exportLedgerSettings(h datadir.Home, c *settings.Config, cluster bool) error {
	file, memory := h.Path(datadir.LedgerSettingsFile), filepath.Join(h.Path(datadir.SyncFolder), "given.json")
	stored, err := settings.ReadLedger(file)
	if err != nil {
		return err
	}
	var before map[string]settings.Given
	text, err := os.ReadFile(memory)
	if err == nil {
		err = json.Unmarshal(text, &before)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("read %s (delete it if it is corrupt): %w", memory, err)
	}
	next := maps.Clone(stored)
	for _, name := range slices.Sorted(maps.Keys(c.Own)) {
		switch own := c.Own[name].Value; {
		case !cluster || stored[name] == "" || stored[name] == own:
			next[name] = own
		case before == nil: // neither value is known to be newer
			return &problem.Problem{
				Exit: problem.ExitConflict, Code: datadir.CodeSettingsDiffer, Message: "this node's " + name + " differs from the ledger's, " + stored[name],
				Why: "this setting applies to all nodes", Try: "remove it from this node's configuration, or change it in " + file,
			}
		case before[name].Value != own:
			next[name] = own
		default:
			slog.Warn("settings: this node's value is outdated; using the ledger's", "setting", name, "value", stored[name])
		}
	}
	for name, was := range before { // a missing file or variable removes nothing
		if _, still := c.Own[name]; !still && was.InFile && c.File.Name != "" && was.Value == stored[name] {
			delete(next, name)
		}
	}
	if !maps.Equal(next, stored) {
		cfg := settings.Shared{}
		for name, value := range next {
			cfg[name] = value
		}
		if err := writeSettings(file, cfg); err != nil {
			return err
		}
	}
	if maps.Equal(before, c.Own) && (before != nil || !cluster) {
		return nil
	}
	if text, err = json.Marshal(c.Own); err != nil {
		return err
	}
	return errors.Join(os.MkdirAll(filepath.Dir(memory), 0o700), safefile.Write(vfs.OS, memory, text))
}

// followLedgerSettings reopens the ledger when its settings change, here or on another node.
func followLedgerSettings(s *Service) {
	s.Start("ledger settings", func(ctx context.Context) error {
		for range clock.Ticks(ctx, ledgerSettingsInterval) {
			if changed, err := s.SettingsChanged(); changed && err == nil { // doctor reports an invalid file
				s.Reopen(nil)
				<-ctx.Done()
			}
		}
		return nil
	})
}

// mayInheritClaims reports whether the ledger has claims.url, or a new node cannot know yet.
func (o *Options) mayInheritClaims() bool {
	stored, _ := settings.ReadLedger(o.Home.Path(datadir.LedgerSettingsFile)) // opening the ledger reports it
	return stored["claims.url"] != "" || o.Config.Text("serve.ledger_keys") != ""
}
