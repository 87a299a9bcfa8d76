package purchase

import (
	"context"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/amends-ledger/amends/domain"
)

const (
	// prefetchAtOnce leaves most of maxSourceCalls to the merchant's other requests.
	prefetchAtOnce = 16
	// prefetchTime is how long a batch starts lookups. The last one then ends before the console
	// stops waiting.
	prefetchTime = 8 * time.Second
)

type prefetchKey struct{}

// prefetched has the results of a batch's lookups, by order number.
type prefetched map[string]*lookup

type lookup struct {
	facts *domain.OrderFacts
	err   error
}

func (s *Registry) prefetchedOrder(ctx context.Context, batch prefetched, merchant, orderNo string) (*domain.OrderFacts, error) {
	found := batch[orderNo]
	if found == nil {
		return nil, sourceUnavailable("it is too slow for a batch of this size")
	}
	if found.facts == nil {
		return nil, found.err
	}
	// The batch's later lookups may have stored other parts of the same purchase.
	facts, err := s.stored(ctx, merchant, found.facts.ID)
	if facts != nil {
		facts.Source = found.facts.Source
	}
	return facts, err
}

// Prefetch fetches a batch's orders concurrently, each once. Under the returned context, Current
// uses these results and does not call the source.
func (s *Registry) Prefetch(ctx context.Context, merchant string, orderNos []string) context.Context {
	all, end := prefetched{}, time.Now().Add(prefetchTime)
	var lookups errgroup.Group
	lookups.SetLimit(prefetchAtOnce)
	for _, no := range orderNos {
		if all[no] != nil || time.Now().After(end) {
			continue
		}
		found := &lookup{}
		all[no] = found
		lookups.Go(func() error {
			found.facts, found.err = s.LookUp(ctx, merchant, no)
			return nil
		})
	}
	_ = lookups.Wait() // rows fail independently
	return context.WithValue(ctx, prefetchKey{}, all)
}
