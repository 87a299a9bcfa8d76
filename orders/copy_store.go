package orders

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
)

// spareCopies is how many of a merchant's latest copies stay on an order without a waiting payout. Their requests may
// be undecided, as all rows of a batch are at first.
const spareCopies = 32

// copyStore keeps waiting copies in the row of their purchase's main order.
type copyStore struct{ file *File }

// copyHandle has an unexported name, so that File does not export it as a field.
type copyHandle = ordercopy.Handle

// holderOf returns the index of the entry that a merchant's updates change, or -1.
func holderOf(known []entry, merchant string) int {
	own := indexOf(known, merchant)
	if sharedOf(known) != nil && (own < 0 || known[own].facts.unreported() == nil) {
		return indexOf(known, "")
	}
	return own
}

// holder is the entry with a purchase's copies. It has no facts if there is none.
type holder struct {
	entry
	shared ordercopy.Limits // as in waitingCopy
}

func (s copyStore) holder(ctx context.Context, p *ordercopy.Purchase) (h holder, _ error) {
	all, err := s.file.kept.entries(ctx, []string{p.Facts.ID})
	if err != nil {
		return h, fmt.Errorf("look up the waiting payouts of order %s: %w", p.Facts.ID, err)
	}
	known := all[p.Facts.ID]
	if i := holderOf(known, cmp.Or(p.TakenBy, p.Merchant)); i >= 0 {
		h.entry = known[i]
	}
	if shared := sharedOf(known); shared != nil && h.facts.fromStaff() {
		h.shared = shared.Ignored
	}
	return h, nil
}

// change applies a function to the record with a purchase's copies. It writes only if they change.
func (s copyStore) change(ctx context.Context, p *ordercopy.Purchase, apply func(*batch, holder)) error {
	h, err := s.holder(ctx, p)
	if err != nil {
		return err
	}
	b := newBatch(p.Merchant, Origin{Now: p.Now, Policy: p.Policy, InRequest: true})
	changes := func(r *record) bool {
		if r == nil {
			return false
		}
		before := slices.Clone(r.Waiting)
		h.facts = r
		apply(b, h)
		return !reflect.DeepEqual(before, r.Waiting)
	}
	if !changes(h.facts) {
		return nil
	}
	order := Found{Merchant: h.merchant, OrderFacts: domain.OrderFacts{ID: p.Facts.ID}}
	if err := s.file.kept.rewrite(ctx, []Found{order}, changes); err != nil {
		return fmt.Errorf("store the waiting payouts of order %s: %w", p.Facts.ID, err)
	}
	return nil
}

func (s copyStore) Add(ctx context.Context, p *ordercopy.Purchase, payout string, facts, stated *domain.OrderFacts) error {
	return s.change(ctx, p, func(b *batch, h holder) {
		r, own := h.facts, &record{OrderFacts: provenRevision(stated, b.Now)}
		if platform := r.ofPlatform(); platform != nil && !b.newer(&own.OrderFacts, &platform.OrderFacts) {
			own.Version, own.ChangedAt = platform.Version, platform.ChangedAt
		}
		own.Total, own.Refunded, own.State = facts.Total, facts.Refunded, facts.State
		r.Waiting = slices.DeleteFunc(r.Waiting, func(w waitingCopy) bool { return w.Payout == payout })
		w := waitingCopy{Merchant: p.Merchant, Payout: payout, Copy: own, Shared: h.shared}
		overruled := p
		if p.OwnSale != nil {
			overruled, w.OwnSale = p.OwnSale, &ownSale{stated.ID, stated.Total.Minor}
		}
		w.Stored, w.Others = ordercopy.LimitsOf(overruled.Facts), overruled.Others
		r.Waiting = append(r.Waiting, w)
		all := r.copiesOf(p.Merchant)
		old := all[:max(0, len(all)-spareCopies)]
		r.Waiting = slices.DeleteFunc(r.Waiting, func(w waitingCopy) bool {
			_, waits := p.Payouts[w.Payout]
			return !waits && slices.Contains(old, w.Payout)
		})
	})
}

// copiesOf returns the payout numbers of a merchant's copies, the oldest first.
func (r *record) copiesOf(merchant string) (payouts []string) {
	for _, w := range r.Waiting {
		if w.Merchant == merchant {
			payouts = append(payouts, w.Payout)
		}
	}
	return payouts
}

func (s copyStore) Report(ctx context.Context, p *ordercopy.Purchase, stated *domain.OrderFacts) error {
	return s.change(ctx, p, func(b *batch, h holder) {
		corrected := b.withCorrections(&Patch{Facts: *stated}, h.facts.unreported().unblocked())
		// Shops count their orders alike, so under a shared order's number another merchant may mean its own sale.
		sameSale := corrected.sameOrder(p.Facts)
		if stated.ID != p.Facts.ID {
			sameSale = mayBeOneCustomer(stated, p.Facts)
		}
		for i := range h.facts.Waiting {
			if w := &h.facts.Waiting[i]; sameSale && w.OwnSale == nil || w.Merchant == p.Merchant {
				b.reportTo(w, &corrected.Facts, p.Facts)
			}
		}
	})
}

func (s copyStore) Limits(ctx context.Context, p *ordercopy.Purchase) (map[string]ordercopy.Limits, error) {
	h, err := s.holder(ctx, p)
	if h.facts == nil {
		return nil, err
	}
	limits, reader := map[string]ordercopy.Limits{}, Origin{Policy: p.Policy}
	if len(h.facts.copiesOf(p.Merchant)) >= spareCopies { // a payout's copy may have been dropped before it was decided
		for payout := range p.Payouts {
			limits[payout] = ordercopy.LimitsOf(p.Facts)
		}
	}
	for _, w := range h.facts.Waiting {
		switch {
		case !w.isOf(p):
		case p.TakenBy != "" && w.OwnSale != nil: // the order is known to be another merchant's
			limits[w.Payout] = p.Payouts[w.Payout]
		default:
			limits[w.Payout] = reader.limitsOf(&w, p, h.shared)
		}
	}
	return limits, nil
}

// isOf reports whether a payout of the purchase waits with this copy. One that failed before the ledger decided it
// can come again under the same number, with another copy.
func (w *waitingCopy) isOf(p *ordercopy.Purchase) bool {
	requested, waits := p.Payouts[w.Payout]
	return waits && requested == ordercopy.LimitsOf(&w.Copy.OrderFacts)
}
