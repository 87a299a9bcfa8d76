package server

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/cluster/replication"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/node/live"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// connector implements api.Connections. A change is a file in the data directory, which a cluster
// replicates, and takes effect by Service.Reopen.
type connector struct {
	*Service
	config *settings.Config
	mu     sync.Mutex // one change at a time, since each is checked against the others

	leavesSandbox bool // GoLive has asked for the reopening
}

func (s *connector) overridden(g connection.Group) string {
	if name := settings.Named(g.Name).Overridden; name != "" && s.config.Text(name) != "" {
		return name
	}
	return ""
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
	stages, err := s.Live.Stages(ctx)
	for _, g := range connection.Groups() {
		all, unreadable := settings.WithStaged(string(s.Home), g)
		if err := errors.Join(err, unreadable); err != nil {
			return out, err
		}
		for _, k := range g.Kinds {
			kind := types.ConnectionKind{Kind: k.Name, Group: g.Name, Several: g.Several, Staged: stages && settings.Named(g.Name).Staged, Overridden: s.overridden(g)}
			for _, f := range k.Settings {
				kind.Settings = append(kind.Settings, types.ConnectionSetting{Name: f.Name, Required: f.Required, Usual: f.Usual, Secret: f.Secret, Document: f.Document})
			}
			out.Kinds = append(out.Kinds, kind)
		}
		for _, c := range all {
			one := types.Connection{Staged: s.isStaged(&c), Removable: s.removable(&c), Lacks: c.Lacks(s.PublicClaimPage)}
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
	out.Live, err = s.goingLive(ctx, live.Shortcuts{Index: s.Index, Views: s.DB})
	return out, err
}

func (s *connector) Leftovers(ctx context.Context) (types.SandboxLeftovers, error) {
	left, err := live.ReadLeftovers(ctx, s.Store)
	return types.SandboxLeftovers(left), err
}

// refusal is the result of a change that was not made.
func refusal(name string, why error) types.ConnectionResult {
	topUps, _ := errors.AsType[live.TopUpsLeft](why)
	return types.ConnectionResult{Findings: []types.RailTrial{{Rail: name, What: "settings", Tell: why.Error()}}, TopUps: topUps}
}

func (s *connector) Save(ctx context.Context, in types.ConnectionSave, lang explain.Lang, record func(string) error) (out types.ConnectionResult, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	g := connection.GroupOf(in.Kind)
	if g.Name == "" {
		return refusal(in.Name, fmt.Errorf("unknown kind %q", in.Kind)), nil
	}
	stages, err := s.Live.Stages(ctx)
	if err != nil {
		return out, err
	}
	c, staged := &connection.Connection{Name: in.Name, Kind: in.Kind}, stages && settings.Named(g.Name).Staged
	var sent smsTest
	err = settings.Save(ctx, c, settings.Change{
		Dir: string(s.Home), Console: true, Staged: staged, Replace: in.Replace || !g.Several, Sync: s.SyncFiles,
		Prepare: func(old *connection.Connection) error { return s.enter(ctx, c, old, &in) },
		Test: func() error {
			out.Findings, sent = s.test(ctx, c, in.Phone, lang)
			if slices.ContainsFunc(out.Findings, func(f types.RailTrial) bool { return !f.OK }) {
				return errors.New("the test failed")
			}
			// It is saved nevertheless: what it lacks may come later, and WeChat must find its domain file.
			out.Findings = append(out.Findings, c.Lacks(s.PublicClaimPage)...)
			return nil
		},
		Record: func(id string) error {
			err := record(id)
			out.Changed = err == nil
			return err
		},
	})
	if err == nil && g.Name == connection.SMS {
		err = sent.save(s.Node, s.Home)
	}
	switch refused := errors.As(err, new(settings.Refused)); {
	case refused && out.Findings == nil:
		return refusal(c.Name, err), nil
	case refused && g.Name == connection.SMS:
		return out, messaging{node: s.Node, home: s.Home}.forgetPassedSMSTest()
	case refused:
		return out, nil
	case out.Changed && !staged:
		if g.Name == connection.Backup && err == nil {
			err = s.confirmBucket(ctx, c)
		}
		s.Reopen(nil)
	}
	return out, err
}

// confirmBucket makes saving a bucket again the console's amends backup confirm.
func (s *connector) confirmBucket(ctx context.Context, c *connection.Connection) error {
	if !s.BackupGate.State().Unconfirmed {
		return nil
	}
	b, err := c.OpenBucket()
	if err != nil {
		return err
	}
	return backup.Confirm(ctx, s.Home, b)
}

// enter completes a connection from a request, or says why it cannot be saved.
func (s *connector) enter(ctx context.Context, c, old *connection.Connection, in *types.ConnectionSave) error {
	g := connection.GroupOf(c.Kind)
	switch {
	case s.overridden(g) != "":
		return fmt.Errorf("the server's setting %s applies instead: have the operator change or remove it", s.overridden(g))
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
	switch {
	case g.Name == connection.Rails && !s.isStaged(c):
		left, err := live.ReadLeftovers(ctx, s.Store)
		if err != nil {
			return err
		}
		c.KeepTopUps = in.KeepTopUps
		return left.Check(c.Merchants, c.KeepTopUps)
	case g.Name == connection.Backup:
		return s.checkRecoveryKey(ctx)
	}
	return nil
}

func (s *connector) Remove(ctx context.Context, kind, name string, record func(string) error) (out types.ConnectionResult, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	g := connection.GroupOf(kind)
	all, err := settings.WithStaged(string(s.Home), g)
	if err != nil {
		return out, err
	}
	c := settings.Find(all, g.NameOf(kind, name))
	if c == nil || !s.removable(c) {
		return refusal(name, errors.New("no removable connection has this name: close or replace one that is in use")), nil
	}
	if err := record(c.RecordID()); err != nil {
		return out, err
	}
	if g.Name == connection.SMS {
		if err := (smsTest{}).save(s.Node, s.Home); err != nil {
			return out, err
		}
	}
	if s.isStaged(c) {
		return types.ConnectionResult{Changed: true}, os.Remove(c.File)
	}
	defer s.Reopen(nil)
	return types.ConnectionResult{Changed: true}, replication.Remove(ctx, s.Home, filepath.ToSlash(g.File("", c.Name)))
}

func (s *connector) RecoveryKey(ctx context.Context, record func(string) error) (types.RecoveryKey, error) {
	secrets, err := s.Home.ReadSecrets()
	if err == nil {
		err = record(secrets.Checksum())
	}
	if err != nil {
		return types.RecoveryKey{}, err
	}
	content, err := backup.RecoveryKey{Secrets: secrets, Backup: s.backupAddress(ctx)}.File()
	return types.RecoveryKey{Content: string(content)}, err
}

// backupAddress includes a bucket that waits for going live. It is "" if none can be opened: the
// key works without an address.
func (s *connector) backupAddress(ctx context.Context) string {
	c, _ := s.BackupDestination(ctx, s.config)
	if saved, _ := settings.WithStaged(string(s.Home), connection.GroupNamed(connection.Backup)); len(saved) > 0 && s.config.Text("backup.to") == "" {
		c.To, _ = saved[0].OpenBucket()
	}
	if c.To == nil {
		return ""
	}
	return bucket.Address(c.To, false)
}
