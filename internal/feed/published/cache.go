package published

import (
	"context"
	"iter"
	"slices"
	"sync"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/promise"
)

const (
	// maxCachedBytes limits each of the two generations of cached events, to about a thousand payouts.
	maxCachedBytes = 4 << 20
	// entryBytes is about what a cached event takes beside its data and metadata.
	entryBytes = 256
	// minReach is how far a miss reads to each side. A remote store takes several round trips to find
	// an event, and the next miss is mostly a neighbour.
	minReach = 32
	// maxReach is that distance in a long scan.
	maxReach = 1024
)

type eventKey struct {
	merchant *merchant
	revision int64
}

// eventCache reads merchants' streams. It has the events that were last described or read, so
// that a reader of the log seldom makes the store read one again. They are shared and must not be
// changed. An event that concerns no promise has no data.
type eventCache struct {
	store    eventstore.Store
	maxBytes int

	mu           sync.Mutex
	recent, past map[eventKey]*eventstore.Recorded
	bytes        int // of recent
}

// add caches a copy of an event, and returns it.
func (c *eventCache) add(m *merchant, rec *eventstore.Recorded) *eventstore.Recorded {
	key := eventKey{m, rec.Revision}
	c.mu.Lock()
	defer c.mu.Unlock()
	if known := c.recent[key]; known != nil {
		return known
	}
	kept := *rec
	kept.Data, kept.Meta = nil, slices.Clone(rec.Meta)
	if promise.Concerns(rec.Type) {
		kept.Data = slices.Clone(rec.Data)
	}
	if c.recent == nil || c.bytes >= c.maxBytes {
		c.recent, c.past, c.bytes = make(map[eventKey]*eventstore.Recorded, len(c.recent)), c.recent, 0
	}
	c.recent[key] = &kept
	c.bytes += entryBytes + len(kept.Data) + len(kept.Meta)
	return &kept
}

// cached returns nil if the cache lacks the event.
func (c *eventCache) cached(m *merchant, revision int64) *eventstore.Recorded {
	c.mu.Lock()
	defer c.mu.Unlock()
	if rec := c.recent[eventKey{m, revision}]; rec != nil {
		return rec
	}
	return c.past[eventKey{m, revision}]
}

// backwards yields a merchant's events from a revision down. It reads none after the revision last:
// the caller's own reader will bring those.
func (c *eventCache) backwards(ctx context.Context, m *merchant, from, last int64) iter.Seq2[*eventstore.Recorded, error] {
	return func(yield func(*eventstore.Recorded, error) bool) {
		for revision := from; revision >= 0; revision-- {
			if rec := c.cached(m, revision); rec != nil {
				if !yield(rec, nil) {
					return
				}
				continue
			}
			reach := min(max(from-revision, minReach), maxReach)
			missing := c.missing(m, revision, max(revision-reach, 0), min(revision+minReach, last))
			events, err := c.load(ctx, m, missing)
			if err != nil {
				yield(nil, err)
				return
			}
			for _, rec := range slices.Backward(events) {
				if rec.Revision <= revision && !yield(rec, nil) {
					return
				}
			}
			revision = missing.first
		}
	}
}

// missing returns the revisions around a missing one that are missing too, from low to high at most.
func (c *eventCache) missing(m *merchant, revision, low, high int64) span {
	s := span{revision, revision + 1}
	for s.first > low && c.cached(m, s.first-1) == nil {
		s.first--
	}
	for s.next <= high && c.cached(m, s.next) == nil {
		s.next++
	}
	return s
}

func (c *eventCache) load(ctx context.Context, m *merchant, s span) (events []*eventstore.Recorded, _ error) {
	for rec, err := range c.store.ReadStream(ctx, domain.MerchantStream(m.id), s.first, eventstore.ReadOptions{Limit: int(s.next - s.first)}) {
		if err != nil {
			return nil, err
		}
		events = append(events, c.add(m, &rec))
	}
	return events, nil
}
