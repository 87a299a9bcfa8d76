package purchase

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
)

// Store is what this package needs of an *orders.File, which documents the methods.
type Store interface {
	Order(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error)
	Purchases(ctx context.Context, merchant, number string) (all []orders.Purchase, exact bool, err error)
	Search(ctx context.Context, q orders.Query) ([]orders.Found, error)
	LongNumbers(ctx context.Context, merchant, short string) ([]string, error)
	MerchantsWith(ctx context.Context, number string) ([]string, error)
	HasOtherNumbers(ctx context.Context) (bool, error)
	MergeFrom(ctx context.Context, merchant string, from orders.Origin, patches ...orders.Patch) (orders.Merged, error)
	PlatformOrder(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error)
	WithCorrections(ctx context.Context, merchant string, stated *domain.OrderFacts, now time.Time, policy *domain.Policy) (*domain.OrderFacts, error)
	AfterCopy(ctx context.Context, merchant string, known, stated *domain.OrderFacts, now time.Time, policy *domain.Policy) (*domain.OrderFacts, error)
	NewerAccount(ctx context.Context, merchant string, stated *domain.OrderFacts, now time.Time) (string, error)
}
