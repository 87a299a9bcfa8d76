package recovery

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/api/types"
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
	switch {
	case r.report.Gap:
		r.check(r.say("recover.gap"))
		r.check(r.say("recover.gap.pending"))
		return r.listSubmitted(ctx, "recover.submitted.gap")
	case hasOldLog:
		r.check(r.say("recover.no_gap.log"))
		return nil
	}
	r.advise(r.say("recover.no_gap"))
	return r.listSubmitted(ctx, "recover.submitted")
}

// settledAt is when no lost transfer is pending any more. The ledger takes no earlier statements for the whole gap.
func (r *run) settledAt() time.Time { return timeOf(r.state.StartedAt).Add(domain.GapSettlesAfter) }

// checkGap tells a resumed ledger that the gap's payments are accounted for, or else the operator what
// their absence means.
func (r *run) checkGap(ctx context.Context) error {
	if r.report.Active || r.request.DryRun {
		return nil
	}
	settled := r.settledAt()
	mayBePending := r.lacksLater || r.o.Now().Before(settled)
	read := r.state.Since != nil && !r.awaitsStatement && len(r.report.Unresolved) == 0
	if r.report.Gap && mayBePending {
		read = false
	}
	if !read && !r.request.Checked {
		if r.report.Gap {
			r.check(r.say("recover.gap.unread", "time", settled.UTC().Format(time.RFC3339)))
		}
		return nil
	}
	if _, err := r.o.Ledger.ResumeLedger(ctx, types.Resumption{StatementsRead: read, Checked: r.request.Checked}); err != nil {
		return err
	}
	r.report.GapChecked = r.report.Gap || r.request.Checked
	return nil
}

func (r *run) listSubmitted(ctx context.Context, message string) error {
	if err := r.catchUp(ctx); err != nil {
		return err
	}
	atProvider := client.PayoutFilter{Statuses: []string{string(domain.Submitted), string(domain.Unknown)}}
	for p, err := range r.o.Ledger.AllMerchants().Payouts(ctx, atProvider, r.session.Fresh) {
		if err != nil {
			return err
		}
		r.check(r.say(message, "merchant", p.Merchant, "payout", p.PayoutNo))
	}
	return nil
}
