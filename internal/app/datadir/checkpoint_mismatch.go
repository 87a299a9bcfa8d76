package datadir

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/audit"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/app/history"
)

// explainMismatch tells a loss that was accepted on another node from one that is still to be
// repaired. The log fails this directory's checkpoint in both cases.
func (h Home) explainMismatch(ctx context.Context, store eventstore.Store, mismatch error) error {
	if !errors.Is(mismatch, audit.ErrMismatch) {
		return mismatch
	}
	own, err := history.LoadMark(h.History())
	if err != nil {
		return mismatch
	}
	log, err := history.Identify(ctx, store)
	if err != nil {
		return mismatch
	}
	err = own.Compare(ctx, store, log, history.ErrDirectoryEpoch)
	if errors.Is(err, history.ErrDirectoryEpoch) {
		return fmt.Errorf("%w; %s", err, mismatch.Error())
	}
	return mismatch
}
