package published

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// maxRecent limits each of the two generations of cached requests, of about 500 bytes each. Most
// payouts end within minutes of their request.
const maxRecent = 8192

var (
	requestedType = domain.TypeName(domain.PayoutRequested{})
	refusedType   = domain.TypeName(domain.PayoutRefused{})
)

type payoutKey struct{ merchant, payout string }

type request struct {
	revision   int64
	attributes *attributes
	members    string // the attributes as JSON
	first      bool   // it surely begins a promise
}

// request returns the request that rec is about. It is zero if there was none: a
// refused command may name any number.
func (d *Describer) request(ctx context.Context, m *merchant, payout string, rec *eventstore.Recorded) (request, error) {
	key := payoutKey{m.id, payout}
	switch rec.Type {
	case refusedType:
		return m.requestOf(rec)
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
		return request{}, nil
	}
	return known, nil
}

func (d *Describer) remember(m *merchant, key payoutKey, rec *eventstore.Recorded) (request, error) {
	r, err := m.requestOf(rec)
	if err != nil {
		return request{}, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.recent) >= maxRecent {
		d.recent, d.past = map[payoutKey]request{}, d.recent
	}
	d.recent[key] = r
	return r, nil
}

// search reads the merchant's stream backwards to the request.
func (d *Describer) search(ctx context.Context, m *merchant, key payoutKey, rec *eventstore.Recorded) (request, error) {
	from, after := d.locate(ctx, key, rec.Revision)
	for e, err := range d.cache.backwards(ctx, m, from, rec.Revision) {
		if err != nil || e.Position <= after {
			return request{}, err
		}
		if e.Type != requestedType {
			continue
		}
		if payout, _ := domain.PayoutOf(e.Data); payout == key.payout {
			return d.remember(m, key, e)
		}
	}
	return request{}, nil
}

// locate narrows a search by the records view: the request is at the revision from or earlier, and
// after the position. If the view cannot tell, that is the whole stream up to latest.
func (d *Describer) locate(ctx context.Context, key payoutKey, latest int64) (from int64, after eventstore.Position) {
	if d.views == nil {
		return latest, 0
	}
	seen := d.positionOf(ctx, records.Name) // first, as the view moves on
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

// positionOf returns how far a view is, or 0 if it cannot be read.
func (d *Describer) positionOf(ctx context.Context, view string) (position eventstore.Position) {
	_ = d.views.Read(ctx, view, func(r *projections.Reader) error { position = r.AsOf; return nil })
	return position
}
