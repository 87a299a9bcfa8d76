package orders

import (
	"cmp"
	"context"

	"github.com/amends-ledger/amends/domain"
)

// wholesOf returns what Origin.wholes needs for the copies in a request.
func (f *File) wholesOf(ctx context.Context, merchant string, patches []Patch) (map[string]*record, error) {
	wholes := map[string]*record{}
	for i := range patches {
		no := patches[i].Facts.ID
		all, _, err := f.Purchases(ctx, merchant, no)
		if err == nil && len(all) > 0 && all[0].ID != no {
			wholes[no], err = f.shown(ctx, merchant, all[0].ID)
		}
		if err != nil {
			return nil, err
		}
	}
	return wholes, nil
}

// wouldSeparate reports whether a copy, as the platform's update, would free a part from the limits of its whole.
// That happens if only staff list the part, or if the whole is another customer's.
func (b *batch) wouldSeparate(p *Patch, part *record) bool {
	whole := b.wholes[p.Facts.ID]
	updated := &record{OrderFacts: domain.OrderFacts{ID: part.ID, Customer: cmp.Or(p.Facts.Customer, part.Customer)}}
	return whole != nil && whole.replaces(part) && !whole.replaces(updated)
}

// copyOfPart describes a request's copy of a part that states the whole's refund.
type copyOfPart struct {
	number     string
	since      *record // the order whose date an undated copy has, or nil
	isNew      bool    // the purchase has a lower refund, or one from staff, whom another copy could overrule
	datesWhole bool    // the copy has a date that may be the whole's
}

// copyOfPart looks up the part that a patch of the whole names: see ordercopy.ThroughPart.
func (f *File) copyOfPart(ctx context.Context, merchant string, p *Patch) (part copyOfPart, _ error) {
	if numbers := domain.Each(p.OtherNumbers); len(numbers) == 1 {
		part.number = numbers[0]
	}
	all, _, err := f.Purchases(ctx, merchant, p.Facts.ID)
	if err != nil || len(all) == 0 {
		return part, err
	}
	whole, err := f.shown(ctx, merchant, p.Facts.ID)
	if err != nil || whole == nil {
		return part, err
	}
	own, err := f.shown(ctx, merchant, part.number)
	own = own.unreported()
	part.since = cmp.Or(own.ofPlatform(), whole.ofPlatform())
	part.isNew = p.Facts.Refunded.Minor > all[0].Refunded.Minor || whole.fromStaff()
	known := cmp.Or(whole.ofPlatform(), &record{}) // an undated refund has this date already
	otherVersion := p.Facts.Version != "" && p.Facts.Version != known.Version
	otherDate := otherVersion || p.Facts.ChangedAt.After(known.ChangedAt)
	part.datesWhole = own == nil && otherDate // a part with updates of its own has its own dates
	return part, err
}

// reportThroughPart returns an order's report after a copy of a part has stated the whole's refund. A part can have
// dates of its own, so a new refund counts as undated. Nor must those dates hold up another refund or a stop. So the
// refund with its date is the report's own report. Each record may be nil.
func (b *batch) reportThroughPart(p *Patch, earlier, stored *record) *record {
	if p.Facts.Refunded.Minor == 0 {
		return earlier
	}
	undated := &Patch{Facts: domain.OrderFacts{ID: p.Facts.ID, Total: p.Facts.Total}}
	if b.part.isNew {
		undated.Facts.Refunded = p.Facts.Refunded
	}
	report, refund := b.nextReport(undated, earlier.unreported(), stored), earlier.report()
	if report == nil {
		return nil
	}
	if restated := b.restate(p, refund); restated != nil && b.part.datesWhole {
		b.narrow(&restated.OrderFacts, refund) // which another part may have stated
		refund, restated.ThroughPart = restated, true
	}
	b.setReport(report, refund)
	return report
}

// A refund that a request states of a part without a date is as new as the whole order is then, so only a newer
// copy may end it. But a part can also count its own versions, with which its updates are compared. So the part's
// report keeps the dates of its copies, and has a report of its own: the undated refund, with the whole's date.

// undatedRefundAfterCopy returns a part's undated refund after a request's copy. Each record may be nil.
func (b *batch) undatedRefundAfterCopy(p *Patch, before, stored *record) *record {
	whole := b.wholes[p.Facts.ID].ofPlatform()
	statesOne := p.Facts.Refunded.Minor > 0 && !dated(&p.Facts)
	if !statesOne || !whole.hasRevision() || stored.ofPlatform().hasRevision() {
		return before.loweredTo(b.restate(p, before))
	}
	next := &record{OrderFacts: domain.OrderFacts{Total: p.Facts.Total, Refunded: p.Facts.Refunded, Version: whole.Version, ChangedAt: whole.ChangedAt}}
	b.narrow(&next.OrderFacts, before)
	return next
}

// undatedRefundAfterUpdate returns a part's undated refund, which may be nil, after an update of the part. That can
// lower it with any date, but must be newer than a refund from reportThroughPart.
func (b *batch) undatedRefundAfterUpdate(p *Patch, before *record) *record {
	if before == nil || before.ThroughPart {
		return before.loweredTo(b.restate(p, before))
	}
	return before.loweredTo(b.restate(p, &record{OrderFacts: domain.OrderFacts{Total: before.Total, Refunded: before.Refunded}}))
}

// hasRevision reports whether an order, which may be nil, has a version or a change time.
func (r *record) hasRevision() bool { return r != nil && dated(&r.OrderFacts) }

// loweredTo returns r with the refund of another record, if that is lower. Both may be nil.
func (r *record) loweredTo(other *record) *record {
	if r == nil || other == nil {
		return r
	}
	lower := *r
	lower.Refunded.Minor = min(r.Refunded.Minor, other.Refunded.Minor)
	return &lower
}

// refundOfPart returns reports.OfPart for a report without an order. before may be nil.
func (b *batch) refundOfPart(before, after *record) int64 {
	if before == nil {
		return 0
	}
	refund := before.Reports.OfPart
	if after.Total.Minor > before.Total.Minor {
		refund = RefundOf(&before.OrderFacts, b.Policy).Minor
	}
	return min(refund, RefundOf(&after.OrderFacts, b.Policy).Minor)
}
