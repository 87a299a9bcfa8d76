package recovery

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// A lost payout that failed moved no money, so there is nothing to book. Its customer still waits.

// reportFailure names a transfer that its rail failed and that no payout of the log accounts for. It
// returns the merchant that gets a break for it, or "".
func (r *run) reportFailure(p *payment) (merchant string) {
	if len(p.lines) == 0 || r.bookedLaterTransfer(p.number) {
		return ""
	}
	no, _ := domain.ParseReference(p.number)
	delete(r.failed, no)
	o, money := r.ownerOf(p.number), p.lines[0].Money
	merchant = cmp.Or(o.merchant, p.merchant, r.session.Only, r.onlyMerchant(p.rail))
	if merchant == "" {
		r.unresolved(r.say("recover.failed.unowned", "payout", p.number, "money", money, "rail", p.rail))
		return ""
	}
	r.check(r.say("recover.failed", "merchant", merchant, "payout", p.number, "money", money, "order", o.orderNo, "rail", p.rail))
	return merchant
}

// reportSurvivingFailures names the lost payouts whose failure only a surviving event shows. Some
// providers list no failures in their statements.
func (r *run) reportSurvivingFailures(ctx context.Context) error {
	for _, no := range slices.Sorted(maps.Keys(r.failed)) {
		payout, err := r.session.FindPayout(ctx, no)
		if err != nil {
			return err
		}
		if payout == nil && !r.booked[no] && !r.bookedLaterTransfer(no) {
			r.check(r.say("recover.ended", "payout", no, "money", r.failed[no], "order", r.owners[no].orderNo))
		}
	}
	return nil
}

// reportSurvivingReturns names the returns that no statement has brought back, such as one that staff recorded.
func (r *run) reportSurvivingReturns(ctx context.Context) error {
	returned := map[string]bool{}
	for _, e := range r.lost {
		switch event := e.event.(type) {
		case domain.PayoutReturned:
			returned[event.Payout] = true
		case domain.ReturnReversed:
			delete(returned, event.Payout)
		}
	}
	if err := r.catchUp(ctx); err != nil {
		return err
	}
	for _, no := range slices.Sorted(maps.Keys(returned)) {
		p, err := r.session.FindPayout(ctx, no)
		if err != nil {
			return err
		}
		if p != nil && p.Status == string(domain.Paid) {
			r.check(r.say("recover.returned", "merchant", p.Merchant, "payout", no))
		}
	}
	return nil
}

// reportLostReplacements names the customers who are listed although a surviving event shows their
// replacement. A booked payment joins only a promise of its amount that was unpaid by then.
func (r *run) reportLostReplacements(ctx context.Context) error {
	if err := r.catchUp(ctx); err != nil {
		return err
	}
	for _, no := range slices.Sorted(maps.Keys(r.replaces)) {
		replacement, err := r.session.FindPayout(ctx, no)
		if err != nil {
			return err
		}
		if replacement == nil || replacement.Status != string(domain.Paid) {
			continue
		}
		old, err := r.session.FindPayout(ctx, r.replaces[no])
		if err != nil {
			return err
		}
		if old != nil && old.UnpaidSince != nil {
			r.check(r.say("recover.replaced", "merchant", old.Merchant, "payout", old.PayoutNo, "other", no))
		}
	}
	return nil
}
