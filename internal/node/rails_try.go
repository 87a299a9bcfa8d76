package node

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/rails"
)

// trialWarning marks a finding that needs a look, but fails no trial.
const trialWarning = connection.Warning

// TryRails tries the connections of real rails as they stand in the folder, of all ("") or of
// one: keys, clock, permissions and balance. Nothing is paid. The rails' unknown merchants are
// reported as warnings. It includes the rails that wait for going live.
func TryRails(ctx context.Context, h datadir.Home, name string, unknown []UnknownMerchants, claimPage bool) (all []types.RailTrial, err error) {
	known, err := settings.WithStaged(string(h), connection.GroupNamed(connection.Rails))
	if program, _ := h.Program(); program.Rail != "" && (name == "" || name == program.Rail) {
		all = append(all, types.RailTrial{Rail: program.Rail, What: trialWarning, OK: true, Tell: "not tested: it is part of a program, which can check it with railtest"})
	}
	for _, c := range known {
		if name != "" && c.Name != name {
			continue
		}
		found := c.ProbeRail(ctx)
		for _, u := range unknown {
			if u.Rail == c.Name {
				found = append(found, rails.Finding{What: trialWarning, OK: true, Tell: u.String()})
			}
		}
		for _, f := range found {
			all = append(all, types.RailTrial{Rail: c.Name, What: f.What, OK: f.OK, Tell: c.Redact(f.Tell)})
		}
		all = append(all, c.Lacks(claimPage)...)
	}
	return all, err
}

// TryRails is Home.TryRails for an open ledger. It also reports settings that need a restart.
func (m *Node) TryRails(ctx context.Context, h datadir.Home, name string) ([]types.RailTrial, error) {
	unknown, err := FindUnknownMerchants(ctx, h, m.Store)
	if err != nil {
		return nil, err
	}
	unapplied, _ := m.Settings.Unapplied() // the rails' files were readable a moment ago
	all, err := TryRails(ctx, h, name, unknown, m.PublicClaimPage)
	passed := map[string]bool{}
	for _, t := range all {
		if t.What == trialWarning || t.What == connection.Missing { // no call, so it proves nothing about the provider
			continue
		}
		before, seen := passed[t.Rail]
		passed[t.Rail] = t.OK && (before || !seen)
	}
	for rail, ok := range passed {
		if m.Connected.Rail(rail) != nil {
			m.Calls.Tested(ctx, rail, ok)
		}
	}
	for _, u := range unapplied {
		if u.Rail != nil && slices.ContainsFunc(all, func(t types.RailTrial) bool { return t.Rail == u.Rail.Name }) {
			all = append(all, types.RailTrial{Rail: u.Rail.Name, What: trialWarning, OK: true, Tell: u.Trouble()})
		}
	}
	return all, err
}

// IncompleteRails lists the lacks that keep payouts from completing, also of staged rails.
func (m *Node) IncompleteRails(h datadir.Home) (all []types.RailTrial) {
	known, _ := settings.WithStaged(string(h), connection.GroupNamed(connection.Rails)) // the list of connections reports unreadable ones
	for _, c := range known {
		all = append(all, c.Lacks(m.PublicClaimPage)...)
	}
	return slices.DeleteFunc(all, func(lack types.RailTrial) bool { return lack.OK })
}
