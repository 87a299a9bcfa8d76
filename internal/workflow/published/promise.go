package published

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow/eventtypes"
	"github.com/amends-ledger/amends/internal/workflow/promise"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// changeStanding are the events after which a promise may stand elsewhere.
var changeStanding = eventtypes.Of(
	domain.PayoutRequested{}, domain.PayoutApproved{}, domain.TransferRejected{}, domain.PayoutReminded{},
	domain.PayoutPaid{}, domain.PayoutFailed{}, domain.PayoutCancelled{}, domain.PayoutRejected{}, domain.PayoutExpired{},
	domain.PayoutReturned{}, domain.ReturnReversed{}, domain.DeliveryChanged{}, domain.PayoutReplaced{}, domain.UnpaidClosed{},
	domain.DisputeOpened{}, domain.DisputeJoined{}, domain.DisputeResolved{}, domain.WalletDebited{}, domain.BreakClosed{},
)

var paidType = domain.TypeName(domain.PayoutPaid{})

// standing returns the attributes promise and standing, or "". They are as of the end of the event's
// command, so that a consumer never acts on a step in between.
func (d *Describer) standing(ctx context.Context, m *merchant, payout string, r request, rec *eventstore.Recorded, ofCommand int) (string, error) {
	members := func(no string, s domain.Standing) string {
		return `,"promise":"` + no + `","standing":"` + string(s) + `"`
	}
	switch {
	case !slices.Contains(changeStanding, rec.Type):
		return "", nil
	case r.first && rec.Type == requestedType:
		return members(payout, domain.StandingUnderWay), nil
	case r.first && rec.Type == paidType && ofCommand == 1: // beside a closing or another payout, it has consequences
		return members(payout, domain.StandingPaid), nil
	}
	last, err := d.endOfCommand(ctx, rec)
	if err != nil {
		return "", err
	}
	events, err := d.related(ctx, m.id, payout, last)
	if err != nil {
		return "", err
	}
	summary, err := promise.Fold(payout, events)
	if err != nil { // the request was refused; or no ledger wrote these events, which must not stop a feed for good
		return "", nil
	}
	return members(summary.No, summary.Standing), nil
}

// endOfCommand returns the revision of the last event that was stored together with rec.
func (d *Describer) endOfCommand(ctx context.Context, rec *eventstore.Recorded) (int64, error) {
	from := eventstore.ReadOptions{Backwards: true}
	for e, err := range d.store.ReadStream(ctx, rec.Stream, rec.Revision, from) {
		if err != nil {
			return 0, err
		}
		_, events, err := domain.DecodeMeta(e.Meta)
		if err != nil || events > 0 {
			return max(rec.Revision, e.Revision+int64(events)-1), err
		}
	}
	return rec.Revision, nil
}

// relatives are the payouts that may share a promise: those of an order, and those that they name.
type relatives struct {
	merchant        string
	payouts, orders map[string]bool
	events          map[int64]eventstore.Recorded // by revision
}

// related returns the events of a payout's relatives up to a revision, in order.
func (d *Describer) related(ctx context.Context, merchant, payout string, last int64) ([]eventstore.Recorded, error) {
	r := &relatives{merchant, map[string]bool{payout: true}, map[string]bool{}, map[int64]eventstore.Recorded{}}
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
		_, err := records.Each(ctx, d.views, records.Filter{Merchant: r.merchant, Order: order}, func(record records.Record) error {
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
		breaks, err := wallet.BreakRevisions(ctx, d.views, r.merchant, payout)
		if err != nil {
			return nil, 0
		}
		revisions = append(revisions, breaks...)
		story, err := records.Show(ctx, d.views, r.merchant, payout)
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
		for rec, err := range d.store.ReadStream(ctx, domain.MerchantStream(r.merchant), revision, eventstore.ReadOptions{Limit: 1}) {
			if err == nil {
				err = r.note(rec)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// readAfter reads the events from a position up to a revision.
func (d *Describer) readAfter(ctx context.Context, r *relatives, after eventstore.Position, last int64) error {
	for rec, err := range d.store.ReadStream(ctx, domain.MerchantStream(r.merchant), last, eventstore.ReadOptions{Backwards: true}) {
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
func (r *relatives) note(rec eventstore.Recorded) error {
	no := promise.PayoutOf(&rec)
	mayJoin := rec.Type == requestedType && len(r.orders) > 0
	if !promise.Concerns(rec.Type) || !r.payouts[no] && !mayJoin {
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
	rec.Data, rec.Meta = bytes.Clone(rec.Data), bytes.Clone(rec.Meta)
	r.events[rec.Revision] = rec
	return nil
}

// netAmount returns the attribute netamount, or "" if the event does not change the net paid.
func netAmount(rec *eventstore.Recorded) (string, error) {
	if !slices.Contains(moveNet, rec.Type) {
		return "", nil
	}
	event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
	member := func(sign string, m domain.Money) (string, error) {
		return `,"netamount":"` + sign + m.Amount() + `"`, nil
	}
	switch e := event.(type) {
	case domain.PayoutPaid:
		return member("", e.Money)
	case domain.PayoutReturned:
		return member("-", e.Money)
	case domain.ReturnReversed:
		return member("", e.Money)
	case domain.WalletDebited:
		return member("", e.Money)
	case domain.DisputeResolved:
		if e.Recovered != nil {
			return member("-", *e.Recovered)
		}
	}
	return "", err
}

var moveNet = eventtypes.Of(domain.PayoutPaid{}, domain.PayoutReturned{}, domain.ReturnReversed{}, domain.DisputeResolved{}, domain.WalletDebited{})
