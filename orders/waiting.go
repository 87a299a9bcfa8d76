package orders

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
)

// waitingCopy is the copy with which a payout has overruled its order, and what has been stated since. Each source
// has its own record, so that none ends what a higher one has said. It limits no other payout.
type waitingCopy struct {
	Merchant string  `json:"merchant"`
	Payout   string  `json:"payout"`
	Copy     *record `json:"copy"`
	// The purchase and its other numbers, as the copy has overruled them.
	Stored ordercopy.Limits `json:"stored,omitzero"`
	Others ordercopy.Limits `json:"others,omitzero"`
	// Shared is record.Ignored of a shared order that staff have corrected. Its updates do not reach their entry.
	Shared ordercopy.Limits `json:"shared,omitzero"`
	// OwnSale is set if the copy did not fit the shared order. See ordercopy.Purchase.
	OwnSale *ownSale `json:"own_sale,omitempty"`
	// Changed is set once an update has changed the order, which then applies again.
	Changed bool `json:"changed,omitempty"`

	// The copy after the platform's updates and the staff's. Each is nil while those only repeat themselves.
	Updated  *record `json:"updated,omitempty"`
	Uploaded *record `json:"uploaded,omitempty"`
	Reported *record `json:"reported,omitempty"` // by other requests, as in reports.Stated
}

func (w *waitingCopy) latest() *record { return cmp.Or(w.Updated, w.Copy) }

// limitsOf returns what limits a copy's payout now. shared is as in waitingCopy.
func (o *Origin) limitsOf(w *waitingCopy, p *ordercopy.Purchase, shared ordercopy.Limits) ordercopy.Limits {
	if w.OwnSale != nil {
		p = cmp.Or(p.OwnSale, p)
	}
	facts := w.Copy.OrderFacts
	if w.Changed {
		facts = *p.Facts
	}
	o.narrowByChange(&facts, w.Stored, ordercopy.LimitsOf(p.Facts))
	o.narrowByChange(&facts, w.Others, p.Others)
	if w.OwnSale != nil && p.Others.Refunded > w.Others.Refunded { // that may be the sale's refund
		facts.Total.Minor = min(facts.Total.Minor, w.OwnSale.Total)
	}
	if shared != (ordercopy.Limits{}) {
		o.narrowByChange(&facts, w.Shared, shared)
	}
	for _, updated := range [...]*record{w.Updated, w.Uploaded} {
		if updated != nil {
			facts.Total.Minor = min(facts.Total.Minor, updated.Total.Minor)
			o.narrow(&facts, updated)
		}
	}
	o.narrow(&facts, w.Reported)
	return ordercopy.LimitsOf(&facts)
}

// narrowByChange narrows facts by each limit that is no longer what they have overruled.
func (o *Origin) narrowByChange(facts *domain.OrderFacts, was, is ordercopy.Limits) {
	if is.Total != was.Total {
		facts.Total.Minor = min(facts.Total.Minor, is.Total)
	}
	if is.Refunded != was.Refunded {
		facts.Refunded.Minor = max(facts.Refunded.Minor, is.Refunded)
	}
	if is.State != was.State {
		o.narrow(facts, &record{OrderFacts: domain.OrderFacts{State: is.State}})
	}
}

// reportTo applies a request's copy to a waiting one. stored is their purchase.
func (b *batch) reportTo(w *waitingCopy, stated, stored *domain.OrderFacts) {
	ofOwnSale := w.OwnSale != nil && stated.ID == w.OwnSale.Number
	if stated.ID != stored.ID && !ofOwnSale {
		b.reportOfPartTo(w, stated, stored)
		return
	}
	report := b.nextReport(&Patch{Facts: *stated}, w.Reported, w.latest())
	if !mayBeOneCustomer(stated, stored) { // what is said of another customer ends nothing
		report = b.combine(report, w.Reported)
	}
	w.Reported = report
}

// reportOfPartTo is reportTo for a copy under another of the purchase's numbers, which ends nothing. Its refund is
// the whole's. Its stop need not be, so that only confirms the stored one.
func (b *batch) reportOfPartTo(w *waitingCopy, stated, stored *domain.OrderFacts) {
	if b.older(stated, &w.latest().OrderFacts) {
		return
	}
	if b.stage(stated.State) > payable {
		w.Stored.State = ""
	}
	if stated.Refunded.Minor > 0 {
		whole := Patch{Facts: domain.OrderFacts{Total: stored.Total, Refunded: stated.Refunded, Version: stated.Version, ChangedAt: stated.ChangedAt}}
		w.Reported = b.combine(b.ownReport(&whole, w.latest()), w.Reported)
	}
}

// updateCopies sets the waiting copies of an order after an update, and what the order has ignored of that. before
// may be nil, and kept is as in merge.
func (b *batch) updateCopies(copies []waitingCopy, p *Patch, before, after *record, kept bool) {
	was, is := before.unreported(), after.unreported()
	changed := b.differs(was, is) && b.differs(before, after) // not by only confirming or ending a report
	if len(p.Unreadable) > 0 {                                // nothing tells whether such a cell is a repeat
		changed = true
	}
	if b.Staff == "" {
		was, is = was.ofPlatform(), is.ofPlatform()
	}
	repeats := !b.differs(was, is) && maps.Equal(was.Refunds, is.Refunds)
	if !changed {
		after.Ignored = before.Ignored
	}
	if kept {
		stated, err := p.over(is)
		if err == nil {
			after.Ignored = ordercopy.LimitsOf(&stated.OrderFacts)
		}
		repeats = repeats && after.Ignored == before.Ignored
	}
	after.Waiting = slices.Clone(copies)
	for i := range after.Waiting {
		w := &after.Waiting[i]
		w.Reported = b.reportAfter(p, w.Reported)
		switch {
		case b.Staff == "" && (w.Updated != nil || !repeats):
			w.Updated = cmp.Or(b.restate(p, w.latest()), w.Updated)
		case b.Staff != "" && (w.Uploaded != nil || !repeats):
			w.Uploaded = b.uploadTo(cmp.Or(w.Uploaded, w.Copy), p)
		}
		if changed { // the order shows what still stands of the uploads
			w.Changed, w.Uploaded = true, nil
		}
	}
}

// onlyCopies is the outcome of an upload that changes no facts: it stores what updateCopies has set.
// The upload's time would look like a change to a waiting payout, so it only dates staff's refund and stop.
func (b *batch) onlyCopies(known []entry, p *Patch, next *record) outcome {
	at := holderOf(known, b.merchant)
	stored := *known[at].facts
	confirmed := next.ChangedAt.Add(maxClockSkew + time.Nanosecond) // so that protect lets only a later time pass
	if stored.fromStaff() && b.restricts(p) && !next.ChangedAt.IsZero() && confirmed.After(stored.Reported) {
		stored.Reported = confirmed
	}
	stored.Waiting, stored.Ignored = next.Waiting, next.Ignored
	return outcome{at: at, next: entry{merchant: known[at].merchant, facts: &stored}}
}

// uploadTo narrows a copy by an update from staff, whose date proves nothing against the platform.
func (b *batch) uploadTo(before *record, p *Patch) *record {
	undated := *p
	undated.Facts.Version, undated.Facts.ChangedAt = before.Version, before.ChangedAt
	return cmp.Or(b.restate(&undated, before), before)
}

// differs reports whether an update has changed what a waiting payout's later steps compare. was may be nil.
func (b *batch) differs(was, is *record) bool {
	if was == nil {
		return true
	}
	otherParty := was.Customer != is.Customer || was.Payee != is.Payee
	otherTime := b.Staff == "" && !was.ChangedAt.Equal(is.ChangedAt) // a new time alone is not stored from staff
	otherLimits := ordercopy.LimitsOf(&was.OrderFacts) != ordercopy.LimitsOf(&is.OrderFacts)
	return otherParty || otherTime || otherLimits || was.Version != is.Version
}

// waitingCopies returns those of an order, which may be nil, after the others'.
func (r *record) waitingCopies(others []waitingCopy) []waitingCopy {
	if r == nil {
		return others
	}
	all := slices.Clone(others)
	for _, w := range r.Waiting {
		if !slices.ContainsFunc(others, func(other waitingCopy) bool { return other.Payout == w.Payout }) {
			all = append(all, w)
		}
	}
	return all
}
