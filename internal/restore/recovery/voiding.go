package recovery

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// voids reports whether the log may lack withdrawals. What they could concern becomes void on
// resuming: until then nothing is paid or sent, and a surviving log may turn up.
func (r *run) voids() bool {
	appended := r.progress.Whole || r.request.Appended.Whole // a dry run does not note it
	hasOldLog := appended && !r.progress.Lacks
	return r.state.Active && !hasOldLog
}

// voidPayouts revokes the links that can still be claimed, and cancels what would be paid without
// anybody's further confirmation.
func (r *run) voidPayouts(ctx context.Context) error {
	if !r.voids() {
		return nil
	}
	open, err := r.unsubmitted(ctx)
	if err != nil {
		return err
	}
	var links int64
	for _, p := range open {
		m := r.o.Ledger.Merchant(p.Merchant)
		action := Action{Merchant: p.Merchant, Subject: p.PayoutNo, OrderNo: p.OrderNo}
		switch {
		case p.Status != string(domain.Authorized) || r.booked[p.PayoutNo]:
		case p.Claim == types.ClaimRequired && !r.resumes():
			links++
		case p.Claim == types.ClaimRequired:
			if _, err := m.RevokeClaimLink(ctx, p.PayoutNo, "it may have been revoked in the period that a restore lost"); err != nil {
				return err
			}
			action.Action = actionLinkRevoked
			r.did(action)
		case !r.resumes():
			r.check(r.say("recover.voids.payout", "payout", p.PayoutNo, "merchant", p.Merchant, "currency", p.Money.Currency, "amount", p.Money.Amount))
		default:
			_, err := m.CancelStillUnpaid(ctx, p.PayoutNo, "it may have been cancelled in the period that a restore lost; request it again if it is still wanted", asOwner)
			if err != nil {
				return err
			}
			action.Action, action.Money = actionCancelled, p.Money.Currency+" "+p.Money.Amount
			r.did(action)
		}
	}
	if links > 0 {
		r.check(r.say("recover.voids.links", "n", links))
	}
	return nil
}

// voidsAccess needs the result of reportGap: after a gap, staff must not pay before the owner has looked.
func (r *run) voidsAccess() bool {
	keeps := r.request.KeepAccess && !r.report.Gap
	return r.voids() && !keeps
}

// voidAccess disables the agents' quotas, and announces what the resumption does to logins and webhooks.
func (r *run) voidAccess(ctx context.Context) error {
	if !r.voidsAccess() {
		return nil
	}
	if r.request.Brief && !r.resumes() {
		return nil
	}
	for _, merchant := range r.merchants {
		m := r.o.Ledger.Merchant(merchant)
		all, err := m.Agents(ctx)
		if err != nil {
			return err
		}
		var waiting int64
		for _, a := range all.Agents {
			switch {
			case a.Quota != "enabled":
			case !r.resumes():
				waiting++
			default:
				if _, err := m.DisableQuota(ctx, a.ID, asOwner); err != nil {
					return err
				}
				r.did(Action{Action: actionQuotaDisabled, Merchant: merchant, Subject: a.ID})
			}
		}
		if waiting > 0 {
			r.check(r.say("recover.voids.quotas", "n", waiting, "merchant", merchant))
		}
	}
	r.check(r.say("recover.voids.logins"))
	return nil
}

var asOwner = client.As(string(domain.RoleOwner))
