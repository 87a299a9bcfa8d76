package webhooks

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/lite"
)

// Rewind takes a copy of the webhooks, which nobody has open, back to an earlier moment of the
// log: missing has the first revision of each stream that the log did not have then. A restored
// ledger gives those revisions to other events, which must not count as sent.
func Rewind(ctx context.Context, path string, missing map[string]int64) (err error) {
	db, err := lite.OpenDB(path, lite.ReadWrite)
	if err != nil {
		return fmt.Errorf("rewind webhooks in %s: %w", path, err)
	}
	defer func() {
		if err = errors.Join(err, db.Close()); err != nil {
			err = fmt.Errorf("rewind webhooks in %s: %w", path, err)
		}
	}()
	all, err := (&table{db}).all(ctx, "")
	if err != nil {
		return err
	}
	for _, h := range all {
		first, is := missing[domain.MerchantStream(h.source())]
		if !is || h.place.Next <= first {
			continue
		}
		h.place.from(first)
		at, err := json.Marshal(h.place)
		if err != nil {
			return err
		}
		if _, err := db.ExecContext(ctx, `UPDATE webhooks SET place = ? WHERE id = ?`, string(at), h.id); err != nil {
			return err
		}
	}
	return nil
}

// RewindLost takes the webhooks of o.File or o.Shared, which no Sender has open, back to the last
// event that o.Store kept when it lost the later ones.
func RewindLost(ctx context.Context, o Options, common eventstore.Position) (err error) {
	t, err := o.open(ctx)
	if err != nil {
		return fmt.Errorf("rewind webhooks: %w", err)
	}
	defer func() {
		if err = errors.Join(err, t.close()); err != nil {
			err = fmt.Errorf("rewind webhooks: %w", err)
		}
	}()
	all, err := t.all(ctx, "")
	if err != nil {
		return err
	}
	for _, h := range slices.DeleteFunc(all, (*hook).hasLanes) {
		var next int64
		for e, err := range o.Store.ReadStream(ctx, domain.MerchantStream(h.source()), -1, eventstore.ReadOptions{Backwards: true}) {
			if err != nil {
				return err
			}
			if e.Position <= common {
				next = e.Revision + 1
				break
			}
		}
		if h.place.Next <= next {
			continue
		}
		h.place.from(next)
		if err := t.put(ctx, h); err != nil {
			return err
		}
	}
	return nil
}

// StopRestored stops the webhooks from before a restore, which may have lost their removal. Each is
// stopped once for that restore, and continues without a gap when somebody replays it.
func (s *Sender) StopRestored(ctx context.Context, restoredAt time.Time) error {
	all, err := s.table.all(ctx, "")
	if err != nil {
		return fmt.Errorf("stop restored webhooks: %w", err)
	}
	for _, stored := range all {
		if stored.isLane() || stored.created.After(restoredAt) || stored.place.Restored.Equal(restoredAt) {
			continue
		}
		_, err := s.change(ctx, stored.merchant, stored.id, func(h *hook) {
			h.place.Ended, h.place.Why, h.place.Restored = Stopped, "the ledger was restored: replay the endpoint if it is still wanted", restoredAt
			h.epoch++
		})
		if err != nil && !errors.Is(err, ErrUnknown) {
			return err
		}
	}
	return nil
}
