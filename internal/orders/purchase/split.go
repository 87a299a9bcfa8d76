package purchase

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
)

const (
	// splitCandidates are the newest orders of a customer among which the whole of a part is looked for.
	splitCandidates = 20
	// maxSplitFetches limits what that adds to a lookup.
	maxSplitFetches = 3
)

// learnOfSplit fetches the customer's larger orders with payouts again, before a first payout on an
// order that no other lists. It may have been split off one of them, and a source that answers with
// the part alone says so only in the main order. If one cannot be read, the part's limit is unknown.
func (s *Registry) learnOfSplit(ctx context.Context, from Source, merchant string, part *domain.OrderFacts) error {
	if part.Customer == "" {
		return nil
	}
	others, err := s.Orders.Search(ctx, orders.Query{Merchant: merchant, Customers: []string{part.Customer}, Limit: splitCandidates})
	if err != nil || len(others) < 2 {
		return err
	}
	if paid, err := s.hasPayouts(ctx, merchant, part.ID); err != nil || paid {
		return err
	}
	fetches := 0
	for i := 0; i < len(others) && fetches < maxSplitFetches; i++ {
		whole := &others[i]
		if whole.Total.Minor <= part.Total.Minor {
			continue
		}
		paid, err := s.hasPayouts(ctx, merchant, whole.ID)
		if err != nil {
			return err
		}
		if !paid {
			continue
		}
		fetches++
		_, err = s.fetchOnce(ctx, from, merchant, whole.ID)
		if failed, ok := errors.AsType[*SourceError](err); ok && failed.Kind == SourceInvalid {
			return invalidAtSource("the response for order " + whole.ID + ", of which this one may be a part, is invalid")
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *Registry) hasPayouts(ctx context.Context, merchant, orderNo string) (some bool, err error) {
	err = s.Ledger.ViewOrder(ctx, merchant, orderNo, func(m *domain.Merchant) {
		some = m.Orders[orderNo] != nil && m.Orders[orderNo].Amount > 0
	})
	return some, err
}
