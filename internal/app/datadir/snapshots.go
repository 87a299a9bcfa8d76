package datadir

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/ledger/snapshot"
)

// BuildSnapshots builds the snapshots of a restored log. The ledger must not be open.
func (h Home) BuildSnapshots(ctx context.Context, store eventstore.Store) error {
	snapshots, err := snapshot.Open(snapshot.Options{Dir: h.Snapshots(), Shape: domain.Shape()})
	if err != nil {
		return err
	}
	return errors.Join(ledger.BuildSnapshots(ctx, store, snapshots), snapshots.Close())
}
