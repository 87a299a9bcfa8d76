package rollback

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// Check returns the mismatch that would keep a node from starting. views is as of OpenShared.
func Check(ctx context.Context, h datadir.Home, store eventstore.Store, views string) error {
	own, err := lossguard.LoadMark(h.History())
	if err != nil {
		return err
	}
	log, err := lossguard.Identify(ctx, store)
	if err != nil {
		return err
	}
	if err := own.Compare(ctx, store, log, lossguard.ErrDirectoryEpoch); err != nil {
		return err
	}
	if shares, err := h.Shares(); err != nil || !shares {
		return err
	}
	db, err := h.OpenShared(ctx, views)
	if err != nil {
		return err
	}
	shared, found, err := lossguard.ReadDatabaseMark(ctx, db)
	if err == nil && found {
		err = lossguard.CheckDatabase(ctx, store, log, own, shared)
	}
	return errors.Join(err, db.Close())
}

// AdmitDatabase refuses a database that does not fit the log or the data directory, before anything is
// written to it. The vault's key refuses that of another ledger.
func AdmitDatabase(ctx context.Context, h datadir.Home, db *pgsql.Shared, store eventstore.Store) error {
	log, err := lossguard.Identify(ctx, store)
	if err != nil {
		return err
	}
	m, found, err := lossguard.DatabaseMark(ctx, db, log)
	if err != nil {
		return err
	}
	if !found {
		// The mark precedes the migration, so that an interrupted one is not taken for an earlier release's.
		if from, err := datadir.UnlessEmptied(h.Vault()); err != nil || from == "" || log.Epoch == "" {
			return err
		}
		if err = db.Make(ctx, lossguard.Table); err == nil {
			_, err = lossguard.WriteDatabaseMark(ctx, db, log.Epoch, log)
		}
		return err
	}
	own, err := lossguard.LoadMark(h.History())
	if err != nil {
		return err
	}
	if err := lossguard.CheckDatabase(ctx, store, log, own, m); !errors.Is(err, lossguard.ErrOtherLedger) {
		return err
	}
	return nil
}
