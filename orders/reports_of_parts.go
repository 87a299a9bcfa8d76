package orders

import (
	"context"

	"github.com/amends-ledger/amends/domain"
)

// A refund that a request states of a part without a date is as new as the whole order is then, so only a newer
// copy may end it. But a part can also count its own versions, with which its updates are compared. So the part's
// report keeps the dates of its copies, and has a report of its own: the undated refund, with the whole's date.

// wholesOf returns what Origin.wholes needs for the copies in a request.
func (f *File) wholesOf(ctx context.Context, merchant string, patches []Patch) (map[string]*domain.OrderFacts, error) {
	wholes := map[string]*domain.OrderFacts{}
	for i := range patches {
		stated := &patches[i].Facts
		if dated(stated) || stated.Refunded.Minor == 0 {
			continue
		}
		all, _, err := f.Purchases(ctx, merchant, stated.ID)
		if err == nil && len(all) > 0 && all[0].ID != stated.ID {
			wholes[stated.ID], err = f.PlatformOrder(ctx, merchant, all[0].ID)
		}
		if err != nil {
			return nil, err
		}
	}
	return wholes, nil
}

// undatedRefundAfterCopy returns a part's undated refund after a request's copy. Each record may be nil.
func (b *batch) undatedRefundAfterCopy(p *Patch, before, stored *record) *record {
	whole, own := b.wholes[p.Facts.ID], stored.ofPlatform()
	hasOwnDate := own != nil && dated(&own.OrderFacts)
	if whole == nil || !dated(whole) || hasOwnDate {
		return before.loweredTo(b.restate(p, before))
	}
	next := &record{OrderFacts: domain.OrderFacts{Total: p.Facts.Total, Refunded: p.Facts.Refunded, Version: whole.Version, ChangedAt: whole.ChangedAt}}
	b.narrow(&next.OrderFacts, before)
	return next
}

// undatedRefundAfterUpdate returns a part's undated refund, which may be nil, after an update of the part. That can
// lower it with any date.
func (b *batch) undatedRefundAfterUpdate(p *Patch, before *record) *record {
	if before == nil {
		return nil
	}
	return before.loweredTo(b.restate(p, &record{OrderFacts: domain.OrderFacts{Total: before.Total, Refunded: before.Refunded}}))
}

// loweredTo returns r with the refund of another record, if that is lower. Both may be nil.
func (r *record) loweredTo(other *record) *record {
	if r == nil || other == nil {
		return r
	}
	lower := *r
	lower.Refunded.Minor = min(r.Refunded.Minor, other.Refunded.Minor)
	return &lower
}
