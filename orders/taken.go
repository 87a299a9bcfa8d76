package orders

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/pasted"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
)

// A provably newer copy makes a shared order its merchant's own. The other merchants then have no such order, but may
// still state that sale, or have a payout waiting on it. So they can find its refund and stop in the index of numbers.

// takenKey is a number's key for that. The lower-case prefix is in no numberKey.
func takenKey(no string) string { return "taken " + numberKey(no) }

// takenKeys returns what the index has for all merchants of an order, which may be nil.
func (r *record) takenKeys() (keys []string) {
	if r == nil || !r.Taken {
		return nil
	}
	for _, no := range slices.Concat([]string{r.ID}, pasted.ShortNumbers(r.ID), r.Numbers.Other, r.Numbers.Tracking) {
		keys = append(keys, takenKey(no))
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// isTaken returns record.Taken for the outcome of an update. before may be nil.
func (b *batch) isTaken(known []entry, out *outcome, before *record) bool {
	if out.next.merchant == "" {
		return false
	}
	replacesShared := out.at >= 0 && known[out.at].merchant == ""
	takes := b.InRequest && (replacesShared || slices.Contains(out.drop, ""))
	return takes || before != nil && before.Taken
}

// reportBeforeCopying leaves a request's refund and stop on a shared order of which its merchant may get a copy,
// because other merchants have reported something too.
func (f *File) reportBeforeCopying(ctx context.Context, merchant string, from Origin, p Patch) error {
	if !from.restricts(&p) {
		return nil
	}
	shared, err := f.kept.order(ctx, "", p.Facts.ID)
	if !shared.reportedBesides(merchant) {
		return err
	}
	from.noUpdate = true
	_, err = f.kept.update(ctx, merchant, from, []Patch{p})
	return err
}

func (s copyStore) Taken(ctx context.Context, merchant, number string) (*ordercopy.Purchase, error) {
	mains, err := s.file.kept.listing(ctx, "", takenKey(number))
	var known map[string][]entry
	if len(mains) > 0 {
		known, err = s.file.kept.entries(ctx, mains)
	}
	if err != nil {
		return nil, fmt.Errorf("look up who has taken order %s: %w", number, err)
	}
	for _, main := range mains {
		for _, e := range known[main] {
			if e.merchant != merchant && slices.Contains(e.facts.takenKeys(), takenKey(number)) {
				return s.takenBy(ctx, e, merchant)
			}
		}
	}
	return nil, nil
}

// takenBy leaves out what that merchant's staff have added, as they never change a shared order.
func (s copyStore) takenBy(ctx context.Context, e entry, from string) (*ordercopy.Purchase, error) {
	all, _, err := s.file.Purchases(ctx, e.merchant, e.facts.ID)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	p, own := all[0], e.facts.unreported().unblocked()
	p.OrderFacts = cmp.Or(own.ofPlatform(), own).OrderFacts
	new(Origin).narrow(&p.OrderFacts, e.facts.report())
	p.CountRefunds(nil)
	return &ordercopy.Purchase{Merchant: from, TakenBy: e.merchant, Facts: &p.OrderFacts}, nil
}

func (copyStore) Narrow(facts, by *domain.OrderFacts, policy *domain.Policy) bool {
	return (&Origin{Policy: policy}).narrow(facts, &record{OrderFacts: *by})
}
