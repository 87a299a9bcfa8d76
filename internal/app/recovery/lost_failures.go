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
		r.unresolved("lost payout %s of %s failed on rail %s, and no merchant is known: name it in --payouts", p.number, money, p.rail)
		return ""
	}
	r.check("%s: lost payout %s of %s%s failed on rail %s: pay the customer again if they are still unpaid, and close its break",
		merchant, p.number, money, o.forOrder(), p.rail)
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
			r.check("lost payout %s of %s%s ended without payment: pay the customer again if they are still unpaid", no, r.failed[no], r.owners[no].forOrder())
		}
	}
	return nil
}

func (o owner) forOrder() string {
	if o.orderNo == "" {
		return ""
	}
	return " for order " + o.orderNo
}
