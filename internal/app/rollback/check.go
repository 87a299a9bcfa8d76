package rollback

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/history"
	"github.com/amends-ledger/amends/internal/pgsql"
)

// Check returns the mismatch that would keep a node from starting. views is as of OpenShared.
func Check(ctx context.Context, h datadir.Home, store eventstore.Store, views string) error {
	own, err := history.LoadMark(h.History())
	if err != nil {
		return err
	}
	log, err := history.Identify(ctx, store)
	if err != nil {
		return err
	}
	if err := own.Compare(ctx, store, log, history.ErrDirectoryEpoch); err != nil {
		return err
	}
	if shares, err := h.Shares(); err != nil || !shares {
		return err
	}
	db, err := h.OpenShared(ctx, views)
	if err != nil {
		return err
	}
	shared, found, err := history.ReadDatabaseMark(ctx, db)
	if err == nil && found {
		err = history.CheckDatabase(ctx, store, log, own, shared)
	}
	return errors.Join(err, db.Close())
}

// AdmitDatabase refuses a database that does not fit the log or the data directory, before anything is
// written to it. The vault's key refuses that of another ledger.
func AdmitDatabase(ctx context.Context, h datadir.Home, db *pgsql.Shared, store eventstore.Store) error {
	log, err := history.Identify(ctx, store)
	if err != nil {
		return err
	}
	m, found, err := history.DatabaseMark(ctx, db, log)
	if err != nil {
		return err
	}
	if !found {
		// The mark precedes the migration, so that an interrupted one is not taken for an earlier release's.
		if from, err := datadir.UnlessEmptied(h.Vault()); err != nil || from == "" || log.Epoch == "" {
			return err
		}
		if err = db.Make(ctx, history.Table); err == nil {
			_, err = history.WriteDatabaseMark(ctx, db, log.Epoch, log)
		}
		return err
	}
	own, err := history.LoadMark(h.History())
	if err != nil {
		return err
	}
	if err := history.CheckDatabase(ctx, store, log, own, m); !errors.Is(err, history.ErrOtherLedger) {
		return err
	}
	return nil
}
