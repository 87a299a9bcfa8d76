package published

import (
	"context"
	"iter"
	"strconv"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
)

// numbered is a stream whose events have their revision as data, in a buffer that it reuses.
type numbered struct {
	eventstore.Store
	events, read int64
}

func (s *numbered) ReadStream(_ context.Context, _ string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		var rec eventstore.Recorded
		for revision := from; revision < min(from+int64(o.Limit), s.events); revision++ {
			s.read++
			rec.Type, rec.Revision, rec.Data = paidType, revision, strconv.AppendInt(rec.Data[:0], revision, 10)
			if !yield(rec, nil) {
				return
			}
		}
	}
}

func TestCacheYieldsEachEventOnceWithinItsLimit(t *testing.T) {
	t.Parallel()
	const events = 5000
	for _, room := range []int{1, 100, 2 * events} {
		store := &numbered{events: events}
		c, m := &eventCache{store: store, maxBytes: room * entryBytes}, &merchant{id: "shop"}
		c.add(&merchant{id: "other"}, &eventstore.Recorded{Revision: events - 1})
		for pass := range int64(2) {
			next := int64(events - 1)
			for rec, err := range c.backwards(t.Context(), m, events+2, events+2) { // past the end, as a store allows
				if err != nil || rec.Revision != next || string(rec.Data) != strconv.FormatInt(next, 10) {
					t.Fatalf("room for %d: got %+v, %v, want revision %d", room, rec, err, next)
				}
				next--
			}
			if kept := len(c.recent) + len(c.past); next != -1 || kept > 2*room {
				t.Errorf("room for %d: stopped at revision %d with %d events cached", room, next, kept)
			}
			if room > events && store.read != events || store.read > (pass+1)*events*11/10 {
				t.Errorf("room for %d: %d passes read %d events", room, pass+1, store.read)
			}
		}
	}
}
