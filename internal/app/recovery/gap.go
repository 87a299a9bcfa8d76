package recovery

import (
	"context"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// reportGap finds out whether the restore left a gap, and says what that means. The rule is the domain's.
func (r *run) reportGap(ctx context.Context) error {
	state, err := r.o.Ledger.Recovery(ctx) // a booking of this run disproves that the log was complete
	if err != nil || state.Since == nil {
		return err
	}
	if !state.Active {
		r.report.Gap = !state.Complete
		return nil
	}
	hasOldLog := !r.voids()
	complete := state.Complete || hasOldLog
	r.report.Gap = !complete || r.progress.Lacks || r.request.Force
	const otherwise = "; otherwise resume with --force, so that paying an earlier promise needs an approval"
	switch {
	case r.report.Gap:
		r.check("the log may lack payments and closings: after resuming, nothing is sent for an earlier promise without a new approval")
		r.check("a pending payout that the backup never knew cannot be seen: look for pending transfers at the provider, " +
			"and run amends recover again when they have settled")
		return r.listSubmitted(ctx, "is not sent again: if its provider does not have it, resolve it as failed, and pay it again or close it")
	case hasOldLog:
		r.check("there is no gap, provided that --events was the directory that paid last and no older copy of it" + otherwise)
		return nil
	}
	r.check("there is no gap, provided that nobody put an older copy of the backup in its place or turned backup.strict off" + otherwise)
	return r.listSubmitted(ctx, "is sent if its provider does not have it: close it before resuming if its customer was compensated otherwise")
}

func (r *run) listSubmitted(ctx context.Context, fate string) error {
	if err := r.catchUp(ctx); err != nil {
		return err
	}
	atProvider := client.PayoutFilter{Statuses: []string{string(domain.Submitted), string(domain.Unknown)}}
	for p, err := range r.o.Ledger.AllMerchants().Payouts(ctx, atProvider, r.session.Fresh) {
		if err != nil {
			return err
		}
		r.check("%s: payout %s %s", p.Merchant, p.PayoutNo, fate)
	}
	return nil
}
