package live

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/derive/madeup"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// Shortcuts spare a reading of the whole log. The zero value has none.
type Shortcuts struct {
	Index eventstore.Store // the log, with its index of rare events
	Views *projections.DB
}

// hasImport reports whether a new log would drop past payouts, or keep the set-up that their import made up.
// A view may be behind, so the log is read from where it ends.
func hasImport(ctx context.Context, store eventstore.Store, short Shortcuts) (bool, error) {
	found, err := findImport(ctx, cmp.Or(short.Index, store), 0, domain.MerchantRegistered{})
	if found || err != nil {
		return found, err
	}
	found, through := findImportInView(ctx, short.Views)
	if found {
		return true, nil
	}
	return findImport(ctx, store, through, domain.PayoutRequested{})
}

// findImportInView also returns the position up to which there is none: 0 if the view cannot be read.
func findImportInView(ctx context.Context, views *projections.DB) (found bool, through eventstore.Position) {
	if views == nil {
		return false, 0
	}
	through, err := records.Each(ctx, views, records.Filter{Entries: []string{domain.EntryBackfill}}, func(r records.Record) error {
		if r.Imported == 1 && domain.PayoutState(r.Status) != domain.Refused {
			return Backfilled{}
		}
		return nil
	})
	if err != nil {
		return errors.Is(err, Backfilled{}), 0
	}
	return false, through
}

// findImport searches the events of one type after a position.
func findImport(ctx context.Context, store eventstore.Store, after eventstore.Position, of domain.Event) (bool, error) {
	for rec, err := range store.ReadAll(ctx, after, eventstore.Filter{Types: eventtypes.Of(of)}, 0) {
		if err != nil {
			return false, err
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return false, err
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return false, err
		}
		if strings.HasPrefix(meta.Key, madeup.KeyPrefix) || domain.ImportedAfter(e, false) {
			return true, nil
		}
	}
	return false, nil
}
