package purchase

import (
	"context"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/orders"
)

// originKeeper is an Orders that tells facts from staff from the platform's.
type originKeeper interface {
	MergeFrom(ctx context.Context, merchant string, from orders.Origin, patches ...orders.Patch) (orders.Merged, error)
}

// updater is api.Updater.
type updater interface {
	Store(ctx context.Context, merchant string, facts ...domain.OrderFacts) (added, replaced, older int, err error)
}

// merger is an Orders that can combine new facts with stored ones.
type merger interface {
	Merge(ctx context.Context, merchant string, patches ...orders.Patch) (orders.Merged, error)
}

// origin describes the caller as a source of orders. Whatever a person changes is recorded. A
// platform's program is recorded only if it redirects stored orders, so that its feed neither
// waits for the log nor fills it.
func (s *Registry) origin(ctx context.Context, c Caller) (orders.Origin, error) {
	policy, err := s.policy(ctx, c.Merchant)
	from := orders.Origin{Upload: uuid.NewString(), Now: s.Clock.Now(), Policy: policy, InRequest: c.inRequest}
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

// store stores patches by the best method that s.Orders has.
func (s *Registry) store(ctx context.Context, c Caller, patches []orders.Patch) (done orders.Merged, err error) {
	if keeper, ok := s.Orders.(originKeeper); ok {
		from, err := s.origin(ctx, c)
		if err != nil {
			return done, err
		}
		return keeper.MergeFrom(ctx, c.Merchant, from, patches...)
	}
	if c.Actor.Role != domain.RolePlatform {
		return done, &Unsupported{"this server cannot mark orders as supplied by staff; ask the platform to store them"}
	}
	if merging, ok := s.Orders.(merger); ok {
		return merging.Merge(ctx, c.Merchant, patches...)
	}
	facts := make([]domain.OrderFacts, len(patches))
	for i := range patches {
		facts[i] = patches[i].Facts
	}
	if table, ok := s.Orders.(updater); ok {
		done.Added, done.Replaced, done.Older, err = table.Store(ctx, c.Merchant, facts...)
	} else {
		done.Replaced, err = s.Orders.(Store).Put(ctx, c.Merchant, facts...)
	}
	return done, err
}
