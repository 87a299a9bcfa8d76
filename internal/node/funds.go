package node

import (
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/books/funds"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/health/telemetry"
	"github.com/amends-ledger/amends/internal/node/live"
)

// Funds is the node's funds check.
func (m *Node) Funds(h datadir.Home) *funds.Checker {
	m.fundsOnce.Do(func() {
		m.funds = &funds.Checker{
			Accounts: m.Connected.observed(m.Calls), Books: funds.Views{Store: m.Store, DB: m.DB, Runner: m.Runner}, Results: m.Cursor(h, funds.Cursor), Clock: m.Time,
			Unbacked: func(merchant string) bool { return m.route(merchant).lost != "" },
		}
	})
	return m.funds
}

// LastFundsCheck is the stored result of a ledger that is not open.
func LastFundsCheck(h datadir.Home, now time.Time) ([]types.FundsAccount, error) {
	c, err := connect(settings.Load(string(h)))
	if err != nil {
		return nil, err
	}
	checker := funds.Checker{Accounts: c.accounts(), Results: h.Cursor(funds.Cursor), Clock: clock.NewManual(now)}
	return checker.Last()
}

// observed is accounts, with balance calls that count for the rails' conditions.
func (c *connected) observed(calls *telemetry.Outages) []funds.Account {
	var watched connected
	for _, l := range c.all {
		l.rail = calls.Balances(l.rail)
		watched.add(l)
	}
	return watched.accounts()
}

// accounts groups the rails by provider account. An account backs the wallets of the merchants
// whose new payouts it pays, or would pay if it were open. So a closed rail backs none once another replaces it.
func (c *connected) accounts() []funds.Account {
	var all []funds.Account
	var first []link // of each account
	for _, l := range c.all {
		i := slices.IndexFunc(first, func(other link) bool { return l.SameAccount(&other.Connection) })
		if i < 0 {
			i, first, all = len(all), append(first, l), append(all, funds.Account{})
		}
		a := &all[i]
		a.Rails = append(a.Rails, l.rail)
		pays := func(merchant string) bool { return c.route(merchant, "").backedBy(l) }
		a.Default = a.Default || len(l.Merchants) == 0 && pays(live.Everybody)
		for _, merchant := range l.Merchants {
			if pays(merchant) {
				a.Merchants = append(a.Merchants, merchant)
			}
		}
	}
	return funds.Pool(slices.DeleteFunc(all, func(a funds.Account) bool { return !a.Default && len(a.Merchants) == 0 }))
}

// backedBy reports whether one of the route's rails has the money of its wallets. One that pays
// only customers who claim by link counts too.
func (r route) backedBy(l link) bool {
	return !l.Closed || !r.open()
}

// SameAccount lists the other rails that pay from the account of a rail; none if the settings
// cannot be read.
func SameAccount(h datadir.Home, rail string) (names []string) {
	known, err := connection.Read(h.Connections())
	i := slices.IndexFunc(known, func(c connection.Connection) bool { return c.Name == rail })
	if err != nil || i < 0 {
		return nil
	}
	for n := range known {
		if n != i && known[n].SameAccount(&known[i]) {
			names = append(names, known[n].Name)
		}
	}
	return names
}
