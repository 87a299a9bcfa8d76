package purchase

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/orders"
)

// PlainStore is api.Orders: an embedding program's own store, which knows an order by its main number alone.
type PlainStore interface {
	Order(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error)
	Put(ctx context.Context, merchant string, facts ...domain.OrderFacts) (replaced int, err error)
}

// merger is the optional method of a PlainStore. It combines new facts with stored ones.
type merger interface {
	Merge(ctx context.Context, merchant string, patches ...orders.Patch) (orders.Merged, error)
}

// Unsupported is the error for something that an embedding program's store of orders cannot do.
type Unsupported struct{ Message string }

func (e *Unsupported) Error() string { return e.Message }

// Own adapts an embedding program's own store.
func Own(plain PlainStore) Store {
	merging, _ := plain.(merger)
	return ownStore{PlainStore: plain, merger: merging}
}

type ownStore struct {
	PlainStore
	merger merger // nil if the store only replaces orders
}

// own returns the program's own store, or false if Amends stores the orders.
func (f Finder) own() (ownStore, bool) {
	own, is := f.Orders.(ownStore)
	return own, is
}

func (f Finder) isOwn() bool {
	_, is := f.own()
	return is
}

// canMerge is false for a store that would drop what an update omits.
func (f Finder) canMerge() bool {
	own, is := f.own()
	return !is || own.merger != nil
}

func (o ownStore) Purchases(ctx context.Context, merchant, number string) ([]orders.Purchase, bool, error) {
	facts, err := o.Order(ctx, merchant, number)
	if err != nil || facts == nil {
		return nil, false, err
	}
	return []orders.Purchase{{OrderFacts: *facts}}, true, nil
}

func (o ownStore) MergeFrom(ctx context.Context, merchant string, from orders.Origin, patches ...orders.Patch) (done orders.Merged, err error) {
	if from.Staff != "" {
		return done, &Unsupported{"this server cannot mark orders as supplied by staff; ask the platform to store them"}
	}
	if o.merger != nil {
		return o.merger.Merge(ctx, merchant, patches...)
	}
	facts := make([]domain.OrderFacts, len(patches))
	for i := range patches {
		facts[i] = patches[i].Facts
	}
	done.Replaced, err = o.Put(ctx, merchant, facts...)
	return done, err
}

// Such a store has no index of other numbers, and keeps neither corrections nor copies apart from its orders.

func (ownStore) Search(context.Context, orders.Query) ([]orders.Found, error) { return nil, nil }

func (ownStore) LongNumbers(context.Context, string, string) ([]string, error) { return nil, nil }

func (ownStore) MerchantsWith(context.Context, string) ([]string, error) { return []string{""}, nil }

func (ownStore) HasOtherNumbers(context.Context) (bool, error) { return false, nil }

func (o ownStore) PlatformOrder(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error) {
	return o.Order(ctx, merchant, orderNo)
}

func (ownStore) WithCorrections(_ context.Context, _ string, stated *domain.OrderFacts, _ time.Time, _ *domain.Policy) (*domain.OrderFacts, error) {
	return stated, nil
}

func (ownStore) AfterCopy(_ context.Context, _ string, known, _ *domain.OrderFacts, _ time.Time, _ *domain.Policy) (*domain.OrderFacts, error) {
	return known, nil
}

func (ownStore) NewerAccount(context.Context, string, *domain.OrderFacts, time.Time) (string, error) {
	return "", nil
}

// narrowing is for an embedding program's own store, which takes everything for an update. It reduces one to a
// higher refund and a stop. A copy that outdates the order stops it. It returns nil for an older copy.
func (s *Registry) narrowing(ctx context.Context, merchant string, update *types.OrderPut, st Statement) (*types.OrderPut, error) {
	stated := st.Facts
	stops, err := s.stopsPayouts(ctx, merchant, update.State)
	if err != nil {
		return nil, err
	}
	stored, err := s.Orders.Order(ctx, merchant, update.OrderNo)
	update.Customer, update.Payee = "", ""
	if err != nil || stored == nil {
		return update, err
	}
	if stated.OlderThan(stored) {
		return nil, nil
	}
	if s.outdates(st, stored) {
		update.State, stops = domain.OrderOutdated, true
	}
	keep := []string{"other_numbers", "total", "customer", "payee", "placed_at", "completed_at", "version", "changed_at"}
	if !stops {
		keep = append(keep, "state")
	}
	if stated.Refunded.Minor <= stored.Refunded.Minor {
		keep = append(keep, "refunded")
	}
	update.Version, update.ChangedAt, update.Merge.Keep = "", nil, keep
	return update, nil
}
