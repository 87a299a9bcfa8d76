package exports

import (
	"bytes"
	"context"
	"iter"
	"slices"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

// zoneCache is the store for events exports. Each of those reads the events that set time zones
// from the start of the log, so the cache keeps them, and scans each part of the log only once.
// It never needs clearing: a server is restarted for a new epoch.
type zoneCache struct {
	eventstore.Store

	mu      sync.Mutex
	scanned eventstore.Position
	events  []eventstore.Recorded // of all merchants, up to scanned
}

// ReadAll implements eventstore.Store.
func (c *zoneCache) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	if after != 0 || limit != 0 || !slices.Equal(f.Types, projections.CalendarTypes) {
		return c.Store.ReadAll(ctx, after, f, limit)
	}
	return func(yield func(eventstore.Recorded, error) bool) {
		events, err := c.catchUp(ctx)
		if err != nil {
			yield(eventstore.Recorded{}, err)
			return
		}
		for _, e := range events {
			if strings.HasPrefix(e.Stream, f.StreamPrefix) && !yield(e, nil) {
				return
			}
		}
	}
}

// catchUp returns the events up to the log's tail. The result is read-only.
func (c *zoneCache) catchUp(ctx context.Context) ([]eventstore.Recorded, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	tail, err := c.Tail(ctx)
	if err != nil || tail <= c.scanned {
		return c.events, err
	}
	for e, err := range c.Store.ReadAll(ctx, c.scanned, eventstore.Filter{Types: projections.CalendarTypes}, 0) {
		if err != nil {
			return nil, err
		}
		e.Data, e.Meta = bytes.Clone(e.Data), bytes.Clone(e.Meta) // they outlive the iteration's step
		c.scanned, c.events = e.Position, append(c.events, e)
	}
	c.scanned = max(c.scanned, tail)
	return c.events, nil
}
