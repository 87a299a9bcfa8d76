package orders

import (
	"context"
	"net/http"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow/users"
	"github.com/amends-ledger/amends/orders"
)

// originKeeper is an Orders that tells facts from staff from the platform's.
type originKeeper interface {
	MergeFrom(ctx context.Context, merchant string, from orders.Origin, patches ...orders.Patch) (orders.Merged, error)
}

// origin describes the caller as a source of orders. Whatever a person changes is recorded. A
// platform's program is recorded only if it redirects stored orders, so that its feed neither
// waits for the log nor fills it.
func (s *Handlers) origin(ctx context.Context, c *route.Call) (orders.Origin, error) {
	policy, err := s.OrderPolicy(ctx, c)
	from := orders.Origin{Upload: uuid.NewString(), Now: s.Commands.Clock.Now(), Policy: policy}
	if c.Actor.Role != domain.RolePlatform {
		from.Staff = c.Actor.String()
	}
	from.OnlyRedirects = from.Staff == "" && !c.Owned && !users.IsSession(c.Principal)
	from.Record = func(change domain.RecordOrderChange) error {
		call := *c
		if change.AllMerchants = c.Merchant == ""; policy == nil && from.Staff == "" {
			change.Unregistered, call.Merchant = c.Merchant, ""
		}
		return s.RecordDisclosure(ctx, &call, change)
	}
	return from, err
}

// store stores patches by the best method that s.Orders has.
func (s *Handlers) store(ctx context.Context, c *route.Call, patches []orders.Patch) (done orders.Merged, err error) {
	if keeper, ok := s.Orders.(originKeeper); ok {
		from, err := s.origin(ctx, c)
		if err != nil {
			return done, err
		}
		return keeper.MergeFrom(ctx, c.Merchant, from, patches...)
	}
	if c.Actor.Role != domain.RolePlatform {
		return done, route.NewProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "this server cannot mark orders as supplied by staff; ask the platform to store them", "")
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
		done.Replaced, err = s.Orders.Put(ctx, c.Merchant, facts...)
	}
	return done, err
}

// uploadSearch limits the events that lastUpload reads: some days of a shop that uploads its orders.
const uploadSearch = 5000

// lastUpload is when a change to a merchant's orders was last recorded. It is only a hint, so it is
// nil if that was long ago or the log cannot be read.
func (s *Handlers) lastUpload(ctx context.Context, merchant string) *time.Time {
	stream := domain.MerchantStream(merchant)
	head, err := s.Store.Head(ctx, stream)
	if err != nil || head < 0 {
		return nil
	}
	for e, err := range s.Store.ReadStream(ctx, stream, head, eventstore.ReadOptions{Backwards: true, Limit: uploadSearch}) {
		if err == nil && e.Type == domain.TypeName(domain.OrdersChanged{}) {
			return route.OptionalTime(e.RecordedAt)
		}
	}
	return nil
}
