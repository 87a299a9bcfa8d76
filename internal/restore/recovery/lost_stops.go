package recovery

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
)

// standingSuspensions returns the lost suspensions that no later event lifts. lost is in the order of its streams.
func standingSuspensions(lost []survivor) (standing []survivor) {
	drop := func(merchant string, like domain.Event, from int64) {
		standing = slices.DeleteFunc(standing, func(s survivor) bool {
			return s.merchant == merchant && domain.TypeName(s.event) == domain.TypeName(like) && s.revision >= from
		})
	}
	for _, e := range lost {
		switch event := e.event.(type) {
		case domain.ServiceSuspended:
			standing = append(standing, e)
		case domain.MerchantSuspended:
			if event.WasOpen { // the event before it is the platform's too, and must not become the owner's
				drop(e.merchant, domain.ServiceSuspended{}, e.revision-1)
			}
			standing = append(standing, e)
		case domain.ServiceResumed, domain.ServiceOpened:
			drop(e.merchant, domain.ServiceSuspended{}, 0)
		case domain.MerchantReinstated:
			drop(e.merchant, domain.MerchantSuspended{}, 0)
		}
	}
	return standing
}

func (r *run) repeatSuspensions(ctx context.Context) error {
	for _, e := range standingSuspensions(r.lost) {
		m, key := r.o.Ledger.Merchant(e.merchant), client.WithKey("recover:"+e.id)
		var err error
		switch event := e.event.(type) {
		case domain.MerchantSuspended:
			err = r.repeat(Action{Action: actionMerchantSuspended, Merchant: e.merchant},
				func() (client.Answer[types.Changed], error) { return m.Suspend(ctx, event.Why, key) })
		case domain.ServiceSuspended:
			err = r.repeat(Action{Action: actionServiceSuspended, Merchant: e.merchant},
				func() (client.Answer[types.Changed], error) { return m.SuspendService(ctx, event.Why, key, asOwner) })
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// reportLostStops names the stops that the operator has to repeat. Logins and webhooks are stored outside
// the log, so appending the old one does not remove them again.
func (r *run) reportLostStops(ctx context.Context) error {
	if r.voids() {
		r.check(r.say("recover.check.stops"))
	}
	if !r.progress.Whole && r.request.Appended.Events == 0 {
		return nil
	}
	return r.eachEvent(ctx, func(merchant string, e domain.Event, of *types.Event) {
		what := ""
		switch e := e.(type) {
		case domain.WebhookRemoved:
			what = "webhook " + e.Webhook
		case domain.AccessChanged:
			if e.Action == domain.AccessRoleRemoved {
				what, merchant = domain.Actor{Role: e.Role, ID: e.Account}.String(), e.Merchant
			} else if e.Action == domain.AccessConnectionRemoved {
				what = e.ID
			}
		}
		if what == "" || !r.afterBackup(timeOf(of.RecordedAt)) {
			return
		}
		if merchant != "" {
			what = merchant + ": " + what
		}
		r.check(r.say("recover.check.removed", "what", what))
	}, eventtypes.Of(domain.AccessChanged{}, domain.WebhookRemoved{})...)
}
