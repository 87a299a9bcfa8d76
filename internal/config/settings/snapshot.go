package settings

import (
	"cmp"
	"path/filepath"
	"slices"

	"github.com/amends-ledger/amends/internal/config/connection"
)

// Snapshot is the ledger's settings and connections at one time. Its zero value has none.
type Snapshot struct {
	dir    string
	ledger File
	groups map[string][]connection.Connection
	errs   map[string]error // by group, or LedgerFile
}

// Load reads a data directory. An invalid file is reported to whatever needs it.
func Load(dir string) *Snapshot { return load(dir, true) }

// load reads all groups, or only providerGroups.
func load(dir string, all bool) *Snapshot {
	s := &Snapshot{dir: dir, groups: map[string][]connection.Connection{}, errs: map[string]error{}}
	s.ledger, s.errs[LedgerFile] = readShared(dir, ofLedger, nil)
	for _, g := range connection.Groups() {
		if all || slices.Contains(providerGroups, g.Name) {
			s.groups[g.Name], s.errs[g.Name] = g.Read(dir)
		}
	}
	return s
}

// providerGroups take a ledger live.
var providerGroups = []string{connection.Rails, connection.SMS}

// Reload is Load for a service that reopens its ledger without a restart. A provider that was added by
// hand keeps waiting, because going live is permanent.
func (s *Snapshot) Reload() *Snapshot {
	next := Load(s.dir)
	for _, g := range providerGroups {
		if !next.savedSince(s, g) {
			next.groups[g], next.errs[g] = s.groups[g], nil
		} else if len(s.groups[g]) == 0 {
			next.groups[g] = slices.DeleteFunc(next.groups[g], func(c connection.Connection) bool { return c.SavedAt == "" })
		}
	}
	return next
}

// savedSince reports whether the console has changed a group.
func (s *Snapshot) savedSince(old *Snapshot, group string) bool {
	sameSave := func(a, b connection.Connection) bool { return a.SavedAt == b.SavedAt }
	saved := func(s *Snapshot) []connection.Connection {
		return slices.DeleteFunc(slices.Clone(s.groups[group]), func(c connection.Connection) bool { return c.SavedAt == "" })
	}
	return s.errs[group] == nil && !slices.EqualFunc(saved(s), saved(old), sameSave)
}

// All returns the connections of a group.
func (s *Snapshot) All(group string) ([]connection.Connection, error) {
	return s.groups[group], s.errs[group]
}

// One returns the connection of a group that has at most one, or nil.
func (s *Snapshot) One(group string) (*connection.Connection, error) {
	return Find(s.groups[group], group), s.errs[group]
}

// ClaimURL is the ledger's claims.url, else the process's own, else the one that the console saved.
func (s *Snapshot) ClaimURL(own string) (string, error) {
	if address := cmp.Or(s.ledger.Values["claims.url"].Value, own); address != "" || s.errs[LedgerFile] != nil {
		return address, s.errs[LedgerFile]
	}
	c, err := s.One(connection.Claims)
	if c == nil {
		return "", err
	}
	return c.Settings["url"], nil
}

// StagedKinds lists the kinds of account that a merchant's rails will pay after going live. It
// reads the files now, since staged connections are not part of a snapshot.
func (s *Snapshot) StagedKinds(merchant string) (kinds []string) {
	if s.dir == "" {
		return nil
	}
	staged, _ := connection.GroupNamed(connection.Rails).Read(filepath.Join(s.dir, StagedDir)) // going live reports an invalid file
	staged = slices.DeleteFunc(staged, func(c connection.Connection) bool { return c.Closed })
	own := func(c connection.Connection) bool { return slices.Contains(c.Merchants, merchant) }
	hasOwn := slices.ContainsFunc(staged, own)
	for _, c := range staged {
		if own(c) || !hasOwn && len(c.Merchants) == 0 {
			kinds = append(kinds, c.AccountKinds()...)
		}
	}
	return kinds
}
