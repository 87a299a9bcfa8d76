package datadir

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
)

const (
	// IndexCursor stores the index of rare events.
	IndexCursor       = "index"
	detectorsSnapshot = "detectors-snapshot"
)

// Index is Node.Index for a log that no node has open.
func (h Home) Index(store eventstore.Store) *logindex.Index {
	return logindex.New(store, h.Cursor(IndexCursor), eventtypes.Rare())
}

// DetectorsSnapshot stores what the detectors remember. It is too large to share between nodes.
func (h Home) DetectorsSnapshot() follow.Keeper { return h.Cursor(detectorsSnapshot) }

// EachEvent calls fn with every event of the given types of a merchant, or of all
// ("").
func EachEvent(
	ctx context.Context, store eventstore.Store, merchant string, fn func(merchant string, e domain.Event, meta domain.Meta) error, types ...domain.Event,
) error {
	filter := eventstore.Filter{StreamPrefix: domain.MerchantStream(merchant)}
	for _, t := range types {
		filter.Types = append(filter.Types, domain.TypeName(t))
	}
	for rec, err := range store.ReadAll(ctx, 0, filter, 0) {
		if err != nil {
			return fmt.Errorf("read %s: %w", filter.Types[0], err)
		}
		of, ok := domain.MerchantOfStream(rec.Stream)
		if !ok || merchant != "" && of != merchant { // a stream whose name begins like this one's
			continue
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return fmt.Errorf("read %s: %w", rec.Type, err)
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return fmt.Errorf("read %s: %w", rec.Type, err)
		}
		meta.ID, meta.RecordedAt = rec.ID, rec.RecordedAt
		if err := fn(of, e, meta); err != nil {
			return err
		}
	}
	return nil
}
