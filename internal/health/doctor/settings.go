package doctor

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
)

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
