package node

import (
	"context"
	"log/slog"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/node/live"
	"github.com/amends-ledger/amends/ledger"
)

// openLive finds out for whom the ledger is live.
func (m *Node) openLive(ctx context.Context, p Place) (err error) {
	var rails []connection.Connection
	for _, l := range m.Connected.all {
		rails = append(rails, l.Connection)
	}
	sms := ""
	if m.texter != nil {
		sms = m.texter.Name()
	}
	var searched follow.Keeper
	if p.Settings != nil {
		searched = p.Cursor(datadir.LiveCursor)
	}
	m.Live, err = live.Read(ctx, m.Store, rails, sms, p.LegacyRails, searched)
	if err == nil && p.Program != nil {
		m.Live.Program, _ = p.Program() // without it, the program's kinds of account are refused
		if !p.Serves && p.Rail == nil {
			m.Connected.noteStoppedProgram(m.Live.Program)
		}
	}
	if err == nil && p.Rail != nil {
		err = m.Live.Refused(live.Everybody)
	}
	if err != nil {
		return err
	}
	return m.findStrays(ctx)
}

// goLive records the node's providers before it accepts a command. A command that only looks at the ledger
// does not call it. The guards try again before the first use of a provider, which is why a failure here
// stops nothing.
func (m *Node) goLive(ctx context.Context) {
	if err := m.Live.Record(ctx, m.Ledger); err != nil {
		slog.Warn("going live is postponed until a provider is first used", "error", err)
	}
	if err := m.Live.VoidSimulated(ctx, m.Ledger); err != nil {
		slog.Warn("going live: customers of simulated payouts are not listed until the next start", "error", err)
	}
	m.Live.ReportMissing()
}

// VoidTests is live.VoidTests.
func (m *Node) VoidTests(ctx context.Context, by ledger.Request) (int, error) {
	return live.VoidTests(ctx, m.Store, m.Ledger, by)
}

// Missing lists the providers that the ledger is live with and that this node cannot use: their
// settings are not here, or cannot be opened.
func (m *Node) Missing() []live.Missing {
	const fix = "correct its settings, and restart"
	all := m.Live.Missing()
	for _, l := range m.Connected.all {
		if u, is := l.rail.(unconnected); is {
			all = append(all, live.Missing{Rail: l.Name, Merchants: l.Merchants, What: "rail " + l.Name + " cannot be opened: " + u.why.Error(), Fix: fix})
		}
	}
	if s, is := m.texter.(silent); is {
		all = append(all, live.Missing{What: "SMS provider " + s.name + " cannot be opened: " + s.why.Error(), Fix: fix})
	}
	return all
}

// LacksRail reports whether the ledger is live, and this node has no rail that it may use for a merchant.
func (m *Node) LacksRail(merchant string) bool {
	return len(m.route(merchant).links) == 0 && m.Live.SandboxBarred(merchant) != nil
}

// Simulated reports whether the whole ledger is a sandbox, after catching up with other nodes and
// with the settings files. A settings file that cannot be read may name a provider.
func (m *Node) Simulated(ctx context.Context) (bool, error) {
	if err := m.Live.Refresh(ctx); err != nil {
		return false, err
	}
	_, unreadable := m.Settings.Unapplied()
	return unreadable == nil && m.Live.Sandbox(live.Everybody) == types.Sandbox{Payouts: types.SandboxAll, SMS: true}, nil
}
