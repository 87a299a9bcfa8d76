package node

import (
	"context"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/node/live"
)

// DefaultChanges lists, one line each, what this release's defaults for rails and backups do to a ledger
// that an earlier release has run. It appends nothing to the log.
func DefaultChanges(ctx context.Context, h datadir.Home, store eventstore.Store, config *settings.Config) ([]string, error) {
	changes, err := live.MerchantsWithoutRail(ctx, h, store)
	if err != nil {
		return nil, err
	}
	last, err := backup.ReadState(h)
	if err != nil || last.Folder == "" || last.Strict {
		return changes, err
	}
	strict, err := backup.IsStrict(ctx, config, store, last)
	if strict {
		changes = append(changes, "backup.strict turns on, so payouts wait while the backup is unavailable: set it to off to accept gaps instead")
	}
	return changes, err
}
