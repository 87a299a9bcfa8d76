package server

import (
	"log/slog"
	"net/url"
	"strings"

	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/console"
	"github.com/amends-ledger/amends/internal/feed/notices"
	"github.com/amends-ledger/amends/internal/health/conditions"
)

// tellPeople starts what tells people of what waits for them. No payout needs it: what can't be
// read, or whose secret is missing today, is a line in the log.
func (s *Service) tellPeople(publicURL string) {
	m, h := s.Node, s.Home
	all, err := m.Settings.All(connection.Notices)
	if err != nil {
		slog.Error("notifications disabled until restart", "error", err)
		return
	}
	senders := 1
	if m.Members != nil { // one node reports events, and another may report a condition
		senders = 2
	}
	for _, c := range all {
		if c.Closed {
			continue
		}
		o, err := c.OpenNotices(nil)
		if err != nil {
			slog.Error("notifications: channel disabled until restart", "channel", c.Name, "error", err)
			continue
		}
		o.Console = consoleAddress(o.Console, publicURL)
		o.Store, o.Moves, o.View, o.Log = m.Store, h.Moves(m.Store), m.Ledger.ViewPayouts, slog.Default()
		o.Clock = m.Time
		paced := notices.Pace(o.Channel, m.Time, senders)
		s.channels.Add(c.Name, c.Merchants, paced)
		o.Channel = paced
		o.Keeper = m.Cursor(h, "notices-"+c.Name)
		m.StartOne("notices to "+c.Name, m.AfterRecovery(notices.New(o).Run))

		// On every node, because the one that meets a condition may be unfit for all other work.
		notifier := &conditions.Notifier{Journal: s.conditions.Journal(), Options: o}
		s.notifiers = append(s.notifiers, notifier)
		m.Start("conditions to "+c.Name, notifier.Run)
	}
}

// consoleAddress returns the base of a channel's links, or "" for none. People also enter the
// server's address, or that of a page of the console.
func consoleAddress(entered, publicURL string) string {
	if entered == "" && publicURL != "" {
		return publicURL + console.Root
	}
	u, err := url.Parse(entered)
	if err != nil || u.Host == "" {
		return entered
	}
	prefix, _, inConsole := strings.Cut(u.Path+"/", console.Root+"/")
	if !inConsole && strings.Trim(u.Path, "/") != "" { // a proxy may redirect it
		return entered
	}
	base := url.URL{Scheme: u.Scheme, Host: u.Host, Path: strings.TrimRight(prefix, "/") + console.Root}
	return base.String()
}
