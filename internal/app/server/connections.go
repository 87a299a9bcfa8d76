package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/node"
	"github.com/amends-ledger/amends/internal/app/replication"
	"github.com/amends-ledger/amends/internal/app/settings"
	"github.com/amends-ledger/amends/internal/clock"
)

// connector implements api.Connections. A change is a file in the data directory, which a cluster
// replicates, and takes effect by Service.Reopen.
type connector struct {
	*Service
	config *settings.Config
	mu     sync.Mutex // one change at a time, since each is checked against the others

	leavesSandbox bool // GoLive has asked for the reopening
}

// overrides are the server's settings that apply instead of a group's connection.
var overrides = map[string]string{connection.Backup: "backup.to", connection.Claims: "claims.url"}

func (s *connector) overridden(g connection.Group) string {
	if name := overrides[g.Name]; name != "" && s.config.Text(name) != "" {
		return name
	}
	return ""
}

// target is the directory that a group's connections are saved in now. A sandbox uses no real rail,
// SMS provider or bucket, so these wait for it to go live.
func (s *connector) target(ctx context.Context, g connection.Group) (datadir.Home, error) {
	if g.Name == connection.Notices || g.Name == connection.Claims || g.Name == connection.Shops {
		return s.Home, nil
	}
	if staged, err := s.Live.Stages(ctx); err != nil || staged {
		return s.Home.Staged(), err
	}
	return s.Home, nil
}

// read returns a group's connections. A staged one hides the one in use that it will replace.
func (s *connector) read(g connection.Group) ([]connection.Connection, error) {
	all, err := g.Read(string(s.Home.Staged()))
	inUse, unreadable := g.Read(string(s.Home))
	for _, c := range inUse {
		if named(all, c.Name) == nil {
			all = append(all, c)
		}
	}
	return all, errors.Join(err, unreadable)
}

func named(all []connection.Connection, name string) *connection.Connection {
	if i := slices.IndexFunc(all, func(c connection.Connection) bool { return c.Name == name }); i >= 0 {
		return &all[i]
	}
	return nil
}

func nameIn(g connection.Group, kind, name string) string {
	if g.Several {
		return cmp.Or(name, kind)
	}
	return g.Name
}

func (s *connector) isStaged(c *connection.Connection) bool {
	return c.File != connection.GroupOf(c.Kind).File(string(s.Home), c.Name)
}

// removable excludes what payouts may depend on, and what the operator wrote.
func (s *connector) removable(c *connection.Connection) bool {
	group := connection.GroupOf(c.Kind).Name
	return s.isStaged(c) || c.SavedAt != "" && (group == connection.Notices || group == connection.Backup || group == connection.Shops)
}

func (s *connector) List(ctx context.Context) (types.Connections, error) {
	out, troubles := types.Connections{Connections: []types.Connection{}}, s.Troubles()
	for _, g := range connection.Groups() {
		to, err := s.target(ctx, g)
		all, unreadable := s.read(g)
		if err := errors.Join(err, unreadable); err != nil {
			return out, err
		}
		for _, k := range g.Kinds {
			kind := types.ConnectionKind{Kind: k.Name, Group: g.Name, Several: g.Several, Staged: to != s.Home, Overridden: s.overridden(g)}
			for _, f := range k.Settings {
				kind.Settings = append(kind.Settings, types.ConnectionSetting{Name: f.Name, Required: f.Required, Usual: f.Usual, Secret: f.Secret, Document: f.Document})
			}
			out.Kinds = append(out.Kinds, kind)
		}
		for _, c := range all {
			one := types.Connection{Staged: s.isStaged(&c), Removable: s.removable(&c)}
			one.ConnectionSettings = types.ConnectionSettings{Kind: c.Kind, Name: c.Name, Merchants: c.Merchants, ClaimsOnly: c.ClaimsOnly, Closed: c.Closed}
			one.Settings, one.Secrets = c.Shown()
			if err := c.Resolve(); err != nil {
				one.Trouble = err.Error()
			} else if g.Name == connection.Shops {
				if _, err := c.OpenShop(); err != nil {
					one.Trouble = err.Error()
				}
			} else if g.Name == connection.Rails && !one.Staged {
				one.Trouble = c.Redact(troubles[c.Name])
			}
			out.Connections = append(out.Connections, one)
		}
	}
	live, err := s.goingLive(ctx)
	out.Live = live
	return out, err
}

// refusal is the result of a change that was not made.
func refusal(name string, why error) types.ConnectionResult {
	return types.ConnectionResult{Findings: []types.RailTrial{{Rail: name, What: "settings", Tell: why.Error()}}}
}

func (s *connector) Save(ctx context.Context, in types.ConnectionSave, lang explain.Lang, record func(string) error) (out types.ConnectionResult, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	g := connection.GroupOf(in.Kind)
	if g.Name == "" {
		return refusal(in.Name, fmt.Errorf("unknown kind %q", in.Kind)), nil
	}
	if err := s.SyncFiles(ctx); err != nil { // another node may have changed the same
		return out, err
	}
	to, err := s.target(ctx, g)
	others, unreadable := s.read(g)
	if err := errors.Join(err, unreadable); err != nil {
		return out, err
	}
	c := &connection.Connection{Name: nameIn(g, in.Kind, in.Name), Kind: in.Kind, SavedAt: time.Now().UTC().Format(time.RFC3339Nano)}
	c.File = g.File(string(to), c.Name)
	if err := s.enter(ctx, c, &in, others); err != nil {
		return refusal(c.Name, err), nil
	}
	if !c.Closed { // a provider that fails must not prevent its own closing
		out.Findings = s.test(ctx, c, in.Phone, lang)
	}
	if slices.ContainsFunc(out.Findings, func(f types.RailTrial) bool { return !f.OK }) {
		return out, nil
	}
	if err := s.Level.Require(ctx, "connecting a provider in the console"); err != nil { // older nodes cannot decrypt its secrets
		return out, err
	}
	if err := record(c.Kind + "/" + c.Name); err != nil {
		return out, err
	}
	if err := c.Save(); err != nil {
		return out, err
	}
	out.Changed = true
	if to != s.Home {
		return out, nil
	}
	defer s.Reopen(nil)
	if old := named(others, c.Name); old != nil && s.isStaged(old) { // the ledger went live without it
		err = os.Remove(old.File)
	}
	return out, errors.Join(err, s.SyncFiles(ctx))
}

// enter completes a connection from a request, or says why it cannot be saved.
func (s *connector) enter(ctx context.Context, c *connection.Connection, in *types.ConnectionSave, others []connection.Connection) error {
	g, old := connection.GroupOf(c.Kind), named(others, c.Name)
	switch {
	case s.overridden(g) != "":
		return fmt.Errorf("the server's setting %s applies instead: have the operator change or remove it", s.overridden(g))
	case strings.ContainsAny(c.Name, `/\.`):
		return errors.New("invalid name: use lowercase letters, digits and hyphens")
	case g.Several && old != nil && !in.Replace:
		return fmt.Errorf("the name %s is in use: choose another", c.Name)
	case g.Several:
		c.Merchants, c.Closed, c.ClaimsOnly = in.Merchants, in.Closed, in.ClaimsOnly && g.Name == connection.Rails
	}
	entry := connection.Entry{Settings: in.Settings, Clear: in.Clear, References: s.config.Text("console.references"), Networks: s.config.Text("webhooks.networks")}
	if err := c.Enter(entry, old); err != nil {
		return err
	}
	if err := node.CheckMerchants(ctx, s.Store, c.Merchants); err != nil && !c.Closed {
		return err
	}
	switch g.Name {
	case connection.Rails:
		if err := c.CheckBeside(others, old != nil && !s.isStaged(old)); err != nil || s.isStaged(c) {
			return err
		}
		return s.Live.CheckTakeover(ctx, c.Merchants)
	case connection.Shops:
		return c.CheckShopBeside(others)
	case connection.Backup:
		return s.checkRecoveryKey(ctx)
	}
	return nil
}

func (s *connector) Remove(ctx context.Context, kind, name string, record func(string) error) (out types.ConnectionResult, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	g := connection.GroupOf(kind)
	all, err := s.read(g)
	if err != nil {
		return out, err
	}
	c := named(all, nameIn(g, kind, name))
	if c == nil || !s.removable(c) {
		return refusal(name, errors.New("no removable connection has this name: close or replace one that is in use")), nil
	}
	if err := record(c.Kind + "/" + c.Name); err != nil {
		return out, err
	}
	if s.isStaged(c) {
		return types.ConnectionResult{Changed: true}, os.Remove(c.File)
	}
	defer s.Reopen(nil)
	return types.ConnectionResult{Changed: true}, replication.Remove(ctx, s.Home, filepath.ToSlash(g.File("", c.Name)))
}

// recoveryKey is the secrets of the ledger that a bucket connected now will hold.
func (s *connector) recoveryKey(ctx context.Context) (datadir.Secrets, error) {
	secrets, err := s.Home.ReadSecrets()
	staged, unknown := s.Live.Stages(ctx)
	if err := errors.Join(err, unknown); err != nil || !staged || s.config.Text("backup.to") != "" {
		return secrets, err
	}
	return secrets.Live()
}

func (s *connector) RecoveryKey(ctx context.Context, record func(string) error) (types.RecoveryKey, error) {
	secrets, err := s.recoveryKey(ctx)
	if err == nil {
		err = record(secrets.Checksum())
	}
	if err != nil {
		return types.RecoveryKey{}, err
	}
	content, err := json.MarshalIndent(secrets, "", "  ")
	return types.RecoveryKey{Content: string(content) + "\n"}, err
}

// connectionsInterval is how soon a node notices a connection that replication brought.
const connectionsInterval = time.Second

// savedInConsole changes whenever the console changes a connection that is in use. Files that the
// operator writes take effect at the next start, so that they can be tested first.
func savedInConsole(h datadir.Home) (version string, err error) {
	for _, g := range connection.Groups() {
		all, err := g.Read(string(h))
		if err != nil {
			return "", err
		}
		for _, c := range all {
			version += c.SavedAt
		}
	}
	return version, nil
}

// followConnections reopens a cluster's node when another node has changed a connection.
func (s *Service) followConnections(opened string) {
	if s.Members == nil {
		return
	}
	s.Start("connection watcher", func(ctx context.Context) error {
		for range clock.Ticks(ctx, connectionsInterval) {
			if now, err := savedInConsole(s.Home); err == nil && now != opened {
				opened = now
				s.Reopen(nil)
			}
		}
		return nil
	})
}
