package published

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// maxRecent limits each of the two generations of cached requests, of about 300 bytes each. Most
// payouts end within minutes of their request.
const maxRecent = 8192

var (
	requestedType = domain.TypeName(domain.PayoutRequested{})
	refusedType   = domain.TypeName(domain.PayoutRefused{})
)

type payoutKey struct{ merchant, payout string }

type request struct {
	revision int64
	members  string
}

// request returns the attributes of the request that rec is about, or "" if there was none: a
// refused command may name any number.
func (d *Describer) request(ctx context.Context, m *merchant, payout string, rec *eventstore.Recorded) (string, error) {
	key := payoutKey{m.id, payout}
	switch rec.Type {
	case refusedType:
		return m.membersOf(rec)
	case requestedType:
		return d.remember(m, key, rec)
	}
	d.mu.Lock()
	known, ok := d.recent[key]
	if !ok {
		known, ok = d.past[key]
	}
	d.mu.Unlock()
	switch {
	case !ok:
		return d.search(ctx, m, key, rec)
	case known.revision > rec.Revision:
		return "", nil
	}
	return known.members, nil
}

func (d *Describer) remember(m *merchant, key payoutKey, rec *eventstore.Recorded) (string, error) {
	members, err := m.membersOf(rec)
	if err != nil {
		return "", err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.recent) >= maxRecent {
		d.recent, d.past = map[payoutKey]request{}, d.recent
	}
	d.recent[key] = request{rec.Revision, members}
	return members, nil
}

// search reads the merchant's stream backwards to the request.
func (d *Describer) search(ctx context.Context, m *merchant, key payoutKey, rec *eventstore.Recorded) (string, error) {
	from, after := d.locate(ctx, key, rec.Revision)
	for e, err := range d.store.ReadStream(ctx, rec.Stream, from, eventstore.ReadOptions{Backwards: true}) {
		if err != nil || e.Position <= after {
			return "", err
		}
		if e.Type != requestedType {
			continue
		}
		if payout, _ := domain.PayoutOf(e.Data); payout == key.payout {
			return d.remember(m, key, &e)
		}
	}
	return "", nil
}

// locate narrows a search by the records view: the request is at the revision from or earlier, and
// after the position. If the view cannot tell, that is the whole stream up to latest.
func (d *Describer) locate(ctx context.Context, key payoutKey, latest int64) (from int64, after eventstore.Position) {
	if d.views == nil {
		return latest, 0
	}
	var seen eventstore.Position // read first, as the view moves on; 0 if it cannot be read
	_ = d.views.Read(ctx, records.Name, func(r *projections.Reader) error { seen = r.AsOf; return nil })
	story, err := records.Show(ctx, d.views, key.merchant, key.payout)
	switch {
	case errors.Is(err, records.ErrNotFound):
		return latest, seen
	case err != nil:
		return latest, 0
	}
	for _, step := range story.Steps {
		if step.Type == requestedType {
			return min(step.Revision, latest), eventstore.Position(step.Position) - 1
		}
	}
	return latest, story.AsOf // so far it was only refused
}
