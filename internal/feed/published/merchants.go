package published

import (
	"context"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/projections/records"
)

var (
	registeredType = domain.TypeName(domain.MerchantRegistered{})
	profileType    = domain.TypeName(domain.MerchantProfileChanged{})
)

// merchant is what is known of a merchant's stream before the revision next.
type merchant struct {
	mu    sync.Mutex
	id    string
	next  int64
	owner string
	zones []zoneChange

	since    int64           // every event from this revision on has been seen
	reread   span            // and so have these earlier ones
	replaced map[string]bool // see noteReplaced
	command  span            // the last result of commandOf

	calendar localday.Calendar // after the first applied of zones
	applied  int
}

// span is the revisions from first up to, but without, next.
type span struct{ first, next int64 }

func (s span) has(revision int64) bool { return s.first <= revision && revision < s.next }

// noteReread follows a reader through the events that skipUnchanged left out. One who reads them all
// passes every replacement, which spares a query for each payment.
func (m *merchant) noteReread(rec *eventstore.Recorded) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	followed := m.since > 0 && rec.Revision >= m.since
	if followed || m.reread.has(rec.Revision) {
		return nil
	}
	if err := m.noteReplaced(rec); err != nil {
		return err
	}
	if rec.Revision != m.reread.next {
		m.reread.first = rec.Revision
	}
	m.reread.next = rec.Revision + 1
	return nil
}

type zoneChange struct {
	revision int64
	zone     string
	at       time.Time
}

func (d *Describer) merchant(id string) *merchant {
	d.mu.Lock()
	defer d.mu.Unlock()
	m := d.merchants[id]
	if m == nil {
		m = &merchant{id: id, replaced: map[string]bool{}}
		d.merchants[id] = m
	}
	return m
}

// advance makes m cover all events up to rec.
func (d *Describer) advance(ctx context.Context, m *merchant, rec *eventstore.Recorded) error {
	if m.next == 0 {
		if err := d.read(ctx, m, 1); err != nil {
			return err
		}
		if err := d.skipUnchanged(ctx, m); err != nil {
			return err
		}
		m.since = m.next
	}
	if m.next < rec.Revision {
		if err := d.read(ctx, m, int(rec.Revision-m.next)); err != nil {
			return err
		}
	}
	m.next = max(m.next, rec.Revision+1) // an event about a payout changes no zone
	return m.noteReplaced(rec)
}

// read takes the owner, the zones and the replaced payouts from the next n events.
func (d *Describer) read(ctx context.Context, m *merchant, n int) error {
	for rec, err := range d.store.ReadStream(ctx, domain.MerchantStream(m.id), m.next, eventstore.ReadOptions{Limit: n}) {
		if err != nil {
			return err
		}
		d.cache.add(m, &rec)
		if err := m.noteReplaced(&rec); err != nil {
			return err
		}
		if rec.Type == registeredType || rec.Type == profileType {
			event, meta, err := decode(&rec)
			if err != nil {
				return err
			}
			change := zoneChange{revision: rec.Revision, at: meta.EffectiveAt}
			switch e := event.(type) {
			case domain.MerchantRegistered:
				m.owner, change.zone = e.Owner.ID, e.Zone
			case domain.MerchantProfileChanged:
				change.zone = e.Zone
			}
			m.zones = append(m.zones, change)
		}
		m.next = rec.Revision + 1
	}
	return nil
}

// skipUnchanged skips the events in which the records view has seen no change of zone. For nearly
// all merchants, that is their whole history.
func (d *Describer) skipUnchanged(ctx context.Context, m *merchant) error {
	if d.views == nil {
		return nil
	}
	through, err := records.ZoneUnchanged(ctx, d.views, m.id)
	if err != nil || through == 0 { // the log has the answer too
		return nil
	}
	stream := domain.MerchantStream(m.id)
	head, err := d.store.Head(ctx, stream)
	if err != nil {
		return err
	}
	for rec, err := range d.store.ReadStream(ctx, stream, head, eventstore.ReadOptions{Backwards: true}) {
		if err != nil {
			return err
		}
		if rec.Position <= through {
			m.next = rec.Revision + 1
			break
		}
	}
	return nil
}

// day is the merchant's day of the event with a revision, as the views book it.
func (m *merchant) day(revision int64, at time.Time) string {
	if m.applied > 0 && m.zones[m.applied-1].revision > revision { // a reader of older events
		m.calendar, m.applied = localday.Calendar{}, 0
	}
	for ; m.applied < len(m.zones) && m.zones[m.applied].revision < revision; m.applied++ {
		m.calendar.SetZone(m.id, m.zones[m.applied].zone, m.zones[m.applied].at)
	}
	return m.calendar.Day(m.id, at)
}
