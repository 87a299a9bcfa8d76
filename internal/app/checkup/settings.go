package checkup

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/app/node"
	"github.com/amends-ledger/amends/internal/app/problem"
)

// unapplied reports provider settings that the service does not use until it is restarted. A new
// provider is a failure, because its payouts or codes cannot go out meanwhile.
func unapplied(m *node.Node) (found []types.Checked) {
	all, err := m.CompareSettings()
	if err != nil {
		found = append(found, bad(node.ProvidersCheck, "the service would fail to restart with its current settings: "+err.Error(), "correct the file, and restart"))
	}
	if _, err := m.SettingsChanged(); err != nil {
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
func unknownMerchants(ctx context.Context, h node.Home, store eventstore.Store) (found []types.Checked) {
	all, _ := h.UnknownMerchants(ctx, store) // other checks report unreadable settings and an unreadable log
	for _, u := range all {
		found = append(found, types.Checked{Check: node.ProvidersCheck, OK: true, Warning: true, What: u.What, Try: u.Fix})
	}
	return found
}
