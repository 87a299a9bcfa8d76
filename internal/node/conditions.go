package node

import (
	"bytes"
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/workers"
)

// HasRealRail reports whether a rail other than the sandbox is connected.
func (m *Node) HasRealRail() bool { return len(m.Connected.all) > 0 }

// SharedRails returns the rails that have limits, and that workers can serve.
func (m *Node) SharedRails() (all []*workers.Shared) {
	for _, l := range m.Connected.all {
		if shared, ok := rails.As[*workers.Shared](l.rail); ok {
			all = append(all, shared)
		}
	}
	return all
}

// MerchantsOf returns the merchants whose own rail this is; none for a default rail.
func (m *Node) MerchantsOf(rail string) []string {
	for _, l := range m.Connected.all {
		if l.Name == rail {
			return l.Merchants
		}
	}
	return nil
}

// MayUse reports whether a rail that names no merchants matters to a merchant's payouts.
func (m *Node) MayUse(merchant, rail string) bool {
	r := m.route(merchant)
	return r.inSandbox() || r.lost == rail || slices.ContainsFunc(r.links, func(l link) bool { return l.Name == rail })
}

// Rank is this node's place among the cluster's nodes as it last saw them, from 0.
func (m *Node) Rank() int {
	live := m.Members.Live()
	if i := slices.IndexFunc(live, func(n members.Member) bool { return n.ID == m.Members.Me().ID }); i >= 0 {
		return i
	}
	return len(live)
}

// UpdateShared changes a value that a cluster's nodes share, under its lock. change may be called
// more than once. It gets the database's time, because a node's own clock may be what is wrong.
func (m *Node) UpdateShared(ctx context.Context, name string, change func(stored []byte, now time.Time) []byte) error {
	return m.shared.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		if _, err := l.Exec(ctx, `INSERT INTO ~cursors (name, place) VALUES ($1, '') ON CONFLICT (name) DO NOTHING`, name); err != nil {
			return err
		}
		var stored []byte
		var now time.Time
		if _, err := l.One(ctx, []any{&stored, &now}, `SELECT place, clock_timestamp() FROM ~cursors WHERE name = $1 FOR UPDATE`, name); err != nil {
			return err
		}
		if _, real := m.Time.(clock.Real); !real {
			now = m.Time.Now()
		}
		next := change(stored, now)
		if bytes.Equal(next, stored) {
			return nil
		}
		_, err := l.Exec(ctx, `UPDATE ~cursors SET place = $2 WHERE name = $1`, name, next)
		return err
	})
}
