// Package ordercopy lets the workflow purchase reach what package orders does with the copies in payout requests,
// without making that part of the library. Start with [StoreOf].
//
// A request's copy of an order can overrule the stored refund, stop or total for its own payout. The stored order
// then cannot show what is stated while that payout waits: a refund of 150 does not change one of 190. So the order
// keeps the copy, and applies later statements to that too.
package ordercopy

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// ThroughPart in the Keep of a request's orders.Patch marks the order's refund as a copy of one of its parts states
// it. Such a patch keeps the total, has that part as its only other number, and is never an update.
const ThroughPart = "through_part"

// Limits are the details of an order that limit a payout. Amounts are in minor units.
type Limits struct {
	Total    int64  `json:"total,omitempty"`
	Refunded int64  `json:"refunded,omitempty"`
	State    string `json:"state,omitempty"`
}

// LimitsOf returns those of some facts.
func LimitsOf(o *domain.OrderFacts) Limits { return Limits{o.Total.Minor, o.Refunded.Minor, o.State} }

// Purchase is a stored purchase with its waiting payouts.
type Purchase struct {
	Merchant string
	Facts    *domain.OrderFacts
	Others   Limits            // the refund and the stop that are stored under its other numbers
	Payouts  map[string]Limits // by payout number, as they were requested
	Policy   *domain.Policy    // may be nil
	Now      time.Time
	// OwnSale is a shared purchase as [Store.ForOwnSale] has it. It is nil for other purchases, and when a copy is
	// added that fits the purchase.
	OwnSale *Purchase
	// TakenBy is another merchant, whose request has made the shared order its own. That order has the copies.
	TakenBy string
}

// Orders are stored orders.
type Orders interface {
	Order(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error)
}

// Store weighs copies against their orders, and keeps those of waiting payouts.
type Store interface {
	// Add keeps the facts that a payout is requested on. stated has the number, total and date of its request's copy.
	Add(ctx context.Context, p *Purchase, payout string, facts, stated *domain.OrderFacts) error
	// Report applies another request's copy to all that are kept. It omits its refund if Refunded has no currency.
	// Under another of the purchase's numbers, it has only a refund of the whole.
	Report(ctx context.Context, p *Purchase, stated *domain.OrderFacts) error
	// Limits returns those that apply now, for the payouts whose copies it has or may have dropped.
	Limits(ctx context.Context, p *Purchase) (map[string]Limits, error)
	// ForOwnSale returns the orders as they limit a merchant's own sale under a shared order's number: without what
	// only other merchants have reported. They are for reading.
	ForOwnSale(merchant string) Orders
	// IsOwn reports whether the platform has stored an order for a merchant, which hides any shared one.
	IsOwn(ctx context.Context, merchant, orderNo string) (bool, error)
	// Taken returns the order that another merchant has taken under one of its numbers, or nil. The result has only
	// the two merchants and the platform's facts.
	Taken(ctx context.Context, merchant, number string) (*Purchase, error)
	// Narrow gives facts a higher refund and a firmer stop, and reports whether by has any. policy may be nil.
	Narrow(facts, by *domain.OrderFacts, policy *domain.Policy) bool
	// StateBehindBlock returns the state that an order's block hides, or domain.OrderUnreadable if a copy does not
	// overrule that block.
	StateBehindBlock(ctx context.Context, merchant string, stated *domain.OrderFacts, now time.Time) (string, error)
}

// Handle gives a Store to the type that embeds it, and adds nothing to that type's exported names.
type Handle struct{ store Store }

// HandleOf returns the Handle of a Store.
func HandleOf(store Store) Handle { return Handle{store} }

func (h Handle) copyStore() Store { return h.store }

// StoreOf returns the Store of an orders.File, or of a type that embeds one. It is nil for other orders.
func StoreOf(orders any) Store {
	if h, ok := orders.(interface{ copyStore() Store }); ok {
		return h.copyStore()
	}
	return nil
}
