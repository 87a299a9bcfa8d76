package datadir

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
)

// OpenViews opens the views: in a PostgreSQL database, else in a file of the folder.
func (h Home) OpenViews(ctx context.Context, address string, o projections.Options) (*projections.DB, error) {
	if address == "" {
		db, err := projections.OpenSQLite(h.Views(), o)
		if problem.DamagedSQLite(err) {
			err = fmt.Errorf("%w: %w", errViewsDamaged, err)
		}
		return db, err
	}
	return projections.OpenPostgres(ctx, address, o)
}

// BuildSnapshots builds the snapshots of a restored log. The ledger must not be open.
func (h Home) BuildSnapshots(ctx context.Context, store eventstore.Store) error {
	return ledger.BuildSnapshots(ctx, store, h.Snapshots())
}
