package published

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// relatives are the payouts that may share a promise: those of an order, and those that they name.
type relatives struct {
	merchant        *merchant
	payouts, orders map[string]bool
	events          map[int64]eventstore.Recorded // by revision
}

// related returns the events of a payout's relatives up to a revision, in order.
func (d *Describer) related(ctx context.Context, m *merchant, payout string, last int64) ([]eventstore.Recorded, error) {
	r := &relatives{m, map[string]bool{payout: true}, map[string]bool{}, map[int64]eventstore.Recorded{}}
	for known := 0; known < len(r.payouts)+len(r.orders); {
		known = len(r.payouts) + len(r.orders)
		revisions, through := d.indexed(ctx, r)
		if err := d.readRevisions(ctx, r, revisions, last); err != nil {
			return nil, err
		}
		if err := d.readAfter(ctx, r, through, last); err != nil {
			return nil, err
		}
	}
	byRevision := func(a, b eventstore.Recorded) int { return cmp.Compare(a.Revision, b.Revision) }
	return slices.SortedFunc(maps.Values(r.events), byRevision), nil
}

// indexed returns the revisions that the views have of the relatives, and up to which position they
// have them all. That is 0 if the views cannot tell.
func (d *Describer) indexed(ctx context.Context, r *relatives) (revisions []int64, through eventstore.Position) {
	if d.views == nil {
		return nil, 0
	}
	through = min(d.positionOf(ctx, records.Name), d.positionOf(ctx, wallet.Name)) // first, as they move on
	for order := range r.orders {
		_, err := records.Each(ctx, d.views, records.Filter{Merchant: r.merchant.id, Order: order}, func(record records.Record) error {
			if record.Status != string(domain.Refused) {
				r.payouts[record.Payout] = true
			}
			return nil
		})
		if err != nil {
			return nil, 0
		}
	}
	for payout := range r.payouts {
		breaks, err := wallet.BreakRevisions(ctx, d.views, r.merchant.id, payout)
		if err != nil {
			return nil, 0
		}
		revisions = append(revisions, breaks...)
		story, err := records.Show(ctx, d.views, r.merchant.id, payout)
		if err != nil && !errors.Is(err, records.ErrNotFound) {
			return nil, 0
		}
		for _, step := range story.Steps {
			if promise.Concerns(step.Type) {
				revisions = append(revisions, step.Revision)
			}
		}
	}
	return revisions, through
}

func (d *Describer) readRevisions(ctx context.Context, r *relatives, revisions []int64, last int64) error {
	for _, revision := range revisions {
		if _, known := r.events[revision]; known || revision > last {
			continue
		}
		for rec, err := range d.cache.backwards(ctx, r.merchant, revision, last) {
			if err == nil {
				err = r.note(rec)
			}
			if err != nil {
				return err
			}
			break
		}
	}
	return nil
}

// readAfter reads the events from a position up to a revision.
func (d *Describer) readAfter(ctx context.Context, r *relatives, after eventstore.Position, last int64) error {
	for rec, err := range d.cache.backwards(ctx, r.merchant, last, last) {
		if err != nil || rec.Position <= after {
			return err
		}
		if err := r.note(rec); err != nil {
			return err
		}
	}
	return nil
}

// note keeps an event if it is about a relative, and follows the payouts that it names.
func (r *relatives) note(rec *eventstore.Recorded) error {
	if !promise.Concerns(rec.Type) {
		return nil
	}
	no := promise.PayoutOf(rec)
	mayJoin := rec.Type == requestedType && len(r.orders) > 0
	if !r.payouts[no] && !mayJoin {
		return nil
	}
	event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
	if err != nil {
		return err
	}
	order, other := "", ""
	switch e := event.(type) {
	case domain.PayoutRequested:
		order, other = orderOf(&e.PayoutTerms), e.Replaces
	case domain.LostOrderNamed:
		order = e.OrderNo
	case domain.PayoutReplaced:
		other = e.By
	case domain.DisputeResolved:
		other = e.FollowUp
	}
	if !r.payouts[no] && !r.orders[order] {
		return nil
	}
	r.payouts[no] = true
	if order != "" {
		r.orders[order] = true
	}
	if other != "" {
		r.payouts[other] = true
	}
	r.events[rec.Revision] = *rec
	return nil
}
