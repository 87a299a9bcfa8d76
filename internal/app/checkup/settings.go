package checkup

import (
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/node"
	"github.com/amends-ledger/amends/internal/app/problem"
)

// unapplied reports provider settings that the service does not use until it is restarted. A new
// provider is a failure, because its payouts or codes cannot go out meanwhile.
func unapplied(m *node.Node) (found []types.Checked) {
	all, err := m.Settings.Unapplied()
	if err != nil {
		found = append(found, bad(node.ProvidersCheck, "the service would fail to restart with its current settings: "+err.Error(), "correct the file, and restart"))
	}
	if _, err := m.Settings.LedgerChanged(); err != nil {
		found = append(found, wrong("settings", err))
	}
	for _, u := range all {
		found = append(found, types.Checked{Check: node.ProvidersCheck, OK: !u.New, Warning: !u.New, What: u.What, Try: u.Fix})
	}
	return found
}

// sharedFiles reports files that conflict with the cluster's, with which the node would not restart.
func sharedFiles(ctx context.Context, m *node.Node) []types.Checked {
	if err := m.SyncFiles(ctx); err != nil {
		p := problem.Of(err)
		return []types.Checked{bad("shared files", p.Message, p.Try)}
	}
	return nil
}

// unknownMerchants warns about rails for merchants that are not registered, or not yet.
func unknownMerchants(ctx context.Context, h datadir.Home, store eventstore.Store) (found []types.Checked) {
	all, _ := node.FindUnknownMerchants(ctx, h, store) // other checks report unreadable settings and an unreadable log
	for _, u := range all {
		found = append(found, types.Checked{Check: node.ProvidersCheck, OK: true, Warning: true, What: u.What, Try: u.Fix})
	}
	return found
}

// providerWarnings reports rails' certificates that expire soon, and limits that a provider refuses.
func providerWarnings(ctx context.Context, m *node.Node, h datadir.Home, now time.Time) (found []types.Checked) {
	warn := func(what, try string) {
		found = append(found, types.Checked{Check: node.ProvidersCheck, OK: true, Warning: true, What: what, Try: try})
	}
	for _, c := range m.Connected.Certificates(now) {
		if c.Expiring {
			warn("certificate "+c.Name+" is valid only until "+c.ExpiresAt.UTC().Format(time.DateOnly), "renew it at the provider, and replace it in the rail's settings")
		}
	}
	limits, _ := m.ExcessLimits(ctx, h) // other checks report an unreadable log
	for _, l := range limits {
		warn(fmt.Sprintf("%s of policy %s is above %s %s, the default limit of rail %s", l.Key, problem.Quoted(l.Policy), l.Allowed.Currency, l.Allowed.Amount, l.Rail),
			"lower it, unless the provider has raised its limit")
	}
	return found
}
