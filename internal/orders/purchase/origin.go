package purchase

import (
	"context"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/workflow"
)

// origin describes the caller as a source of orders. Whatever a person changes is recorded. A
// platform's program is recorded only if it redirects stored orders, so that its feed neither
// waits for the log nor fills it.
func (s *Registry) origin(ctx context.Context, c Caller) (orders.Origin, error) {
	policy, err := s.policy(ctx, c.Merchant)
	from := orders.Origin{Upload: uuid.NewString(), Now: s.Clock.Now(), Policy: policy, InRequest: c.inRequest, DryRun: c.DryRun}
	if c.Actor.Role != domain.RolePlatform {
		from.Staff = c.Actor.String()
	}
	from.OnlyRedirects = from.Staff == "" && c.IsProgram
	from.Record = func(change domain.RecordOrderChange) error {
		call := c
		change.AllMerchants = c.Merchant == ""
		if policy == nil && from.Staff == "" {
			change.Unregistered, call.Merchant = c.Merchant, ""
		}
		r := call.request(workflow.KeyOrNew(""), change)
		r.BindKey = true
		_, err := workflow.Do(ctx, s.Ledger, r)
		return err
	}
	return from, err
}

func (s *Registry) store(ctx context.Context, c Caller, patches []orders.Patch) (orders.Merged, error) {
	from, err := s.origin(ctx, c)
	if err != nil {
		return orders.Merged{}, err
	}
	return s.Orders.MergeFrom(ctx, c.Merchant, from, patches...)
}
