package node

import (
	"context"
	"log/slog"
	"path/filepath"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/follow"
	"github.com/amends-ledger/amends/internal/app/connection"
)

// liveCursor names the checkpoint of the search for providers; see readLive.
const liveCursor = "live"

// legacyRails is the file in which earlier releases listed the real rails that a ledger has had.
func (h Home) legacyRails() string { return filepath.Join(h.Cursors(), "rails.json") }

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
	if p.Rails != "" {
		searched = p.Cursor(liveCursor)
	}
	m.Live, err = readLive(ctx, m.Store, rails, sms, p.LegacyRails, searched)
	if err == nil && p.Rail != nil {
		err = m.Live.checkNoSandboxMoney(ctx)
	}
	return err
}

// goLive records the node's providers: a service at once, a subcommand when it has changed the log,
// so that looking at a ledger never takes it live. Either way the guards record them before the
// first use of one, which is why a failure here stops nothing.
func (m *Node) goLive(ctx context.Context, p Place, tail eventstore.Position) {
	record := func(ctx context.Context) {
		if err := m.Live.record(ctx, m.Ledger); err != nil {
			slog.Warn("going live is postponed until a provider is first used", "error", err)
		}
	}
	switch {
	case p.Serves:
		record(ctx)
	case m.Live.Unrecorded() && !m.Store.Caps().Shared: // on a shared store, others change the log as well
		m.Closing.Add("live state", func() error {
			ctx := context.WithoutCancel(ctx)
			now, err := m.Store.Tail(ctx)
			if err == nil && now != tail {
				record(ctx)
			}
			return err
		})
	}
	m.Live.reportMissing()
}

// Missing lists the providers that the ledger is live with and that this node cannot use: their
// settings are not here, or cannot be opened.
func (m *Node) Missing() []Missing {
	const fix = "correct its settings, and restart"
	all := m.Live.missing()
	for _, l := range m.Connected.all {
		if u, is := l.rail.(unconnected); is {
			all = append(all, Missing{Rail: l.Name, Merchants: l.Merchants, What: "rail " + l.Name + " cannot be opened: " + u.why.Error(), Fix: fix})
		}
	}
	if s, is := m.texter.(silent); is {
		all = append(all, Missing{What: "SMS provider " + s.name + " cannot be opened: " + s.why.Error(), Fix: fix})
	}
	return all
}

// reportMissing logs each provider without settings once.
func (l *liveState) reportMissing() {
	for _, lack := range l.missing() {
		if _, before := l.reported.LoadOrStore(lack.What, true); !before {
			slog.Error("provider settings are missing", "problem", lack.What, "fix", lack.Fix)
		}
	}
}

// MissingProviders lists the providers that a ledger is live with and whose settings are not in
// the data directory. It is for a ledger that no node has open.
func (h Home) MissingProviders(ctx context.Context, store eventstore.Store) ([]Missing, error) {
	rails, err := connection.Read(h.Connections())
	if err != nil {
		return nil, err
	}
	sender, err := connection.ReadSender(h.Texting())
	if err != nil {
		return nil, err
	}
	sms := ""
	if sender != nil {
		sms = sender.Kind
	}
	l, err := readLive(ctx, store, rails, sms, h.legacyRails(), h.cursor(liveCursor))
	if err != nil {
		return nil, err
	}
	return l.missing(), nil
}

// Sandbox reports what is only simulated for a merchant, or in the whole ledger ("").
func (l *liveState) Sandbox(merchant string) types.Sandbox {
	l.mu.RLock()
	defer l.mu.RUnlock()
	known, awaited := &l.known, l.awaited
	s := types.Sandbox{Payouts: types.SandboxAll, SMS: known.sms == "" && !awaited.sms}
	switch {
	case known.rail(merchant) != "" || awaited.rails.rail(merchant) != "":
		s.Payouts = types.SandboxNone
	case merchant == everybody && len(known.rails)+len(awaited.rails.rails) > 0:
		s.Payouts = types.SandboxSome
	}
	return s
}

// Simulated reports whether the whole ledger is a sandbox, after catching up with other nodes and
// with the settings files. A settings file that cannot be read may name a provider.
func (m *Node) Simulated(ctx context.Context) (bool, error) {
	if err := m.Live.refresh(ctx); err != nil {
		return false, err
	}
	_, unreadable := m.CompareSettings()
	return unreadable == nil && m.Live.Sandbox(everybody) == types.Sandbox{Payouts: types.SandboxAll, SMS: true}, nil
}
