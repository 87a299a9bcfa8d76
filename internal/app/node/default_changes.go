package node

import (
	"context"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/app/backups"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/live"
	"github.com/amends-ledger/amends/internal/app/settings"
)

// DefaultChanges lists, one line each, what this release's defaults for rails and backups do to a ledger
// that an earlier release has run. It appends nothing to the log.
func DefaultChanges(ctx context.Context, h datadir.Home, store eventstore.Store, config *settings.Config) ([]string, error) {
	changes, err := live.MerchantsWithoutRail(ctx, h, store)
	if err != nil {
		return nil, err
	}
	last, err := backups.ReadState(h)
	if err != nil || last.Folder == "" || last.Strict {
		return changes, err
	}
	strict, err := backups.IsStrict(ctx, config, store, last)
	if strict {
		changes = append(changes, "backup.strict turns on, so payouts wait while the backup is unavailable: set it to off to accept gaps instead")
	}
	return changes, err
}
