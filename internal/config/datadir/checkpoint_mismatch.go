package datadir

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
)

// explainMismatch tells a loss that was accepted on another node from one that is still to be
// repaired. The log fails this directory's checkpoint in both cases.
func (h Home) explainMismatch(ctx context.Context, store eventstore.Store, mismatch error) error {
	if !errors.Is(mismatch, audit.ErrMismatch) {
		return mismatch
	}
	err := h.compareWithMark(ctx, store)
	if errors.Is(err, lossguard.ErrDirectoryEpoch) {
		return fmt.Errorf("%w; %s", err, mismatch.Error())
	}
	return mismatch
}

// compareWithMark returns why a log does not continue what the data directory has seen.
func (h Home) compareWithMark(ctx context.Context, store eventstore.Store) error {
	own, err := lossguard.LoadMark(h.History())
	if err != nil {
		return err
	}
	log, err := lossguard.Identify(ctx, store)
	if err != nil {
		return err
	}
	return own.Compare(ctx, store, log, lossguard.ErrDirectoryEpoch)
}

// HasSeveralServers reports whether the log is on a cluster, whose former leader may have an outdated one.
func (h Home) HasSeveralServers(ctx context.Context, asked Engine) (bool, error) {
	is, _, err := h.engine(asked)
	if err != nil || is.Address == "" {
		return false, err
	}
	store, err := OpenEngine(ctx, is, true)
	if err != nil {
		return false, err
	}
	n, err := store.Servers(ctx)
	return n > 1, errors.Join(err, store.Close())
}
