package purchase

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// A source may find an order under several spellings of its number, and answer with the one that it
// was asked for. Each must not become an order with limits of its own.

// spellingCandidates limits each of the searches for other spellings.
const spellingCandidates = 20

// spellingKey drops what a shop's database or endpoint commonly ignores.
func spellingKey(number string) string {
	return strings.ToUpper(strings.TrimLeft(pasted.OrderNumber(number), "#0"))
}

// otherSpellings returns the other numbers under which an order is stored, sorted.
func (s *Registry) otherSpellings(ctx context.Context, merchant string, o *domain.OrderFacts) (numbers []string, _ error) {
	key := spellingKey(o.ID)
	queries := []orders.Query{{AnyCase: o.ID, Numbers: []string{key, "#" + key}}}
	if o.Customer != "" {
		queries = append(queries, orders.Query{Customers: []string{o.Customer}})
	}
	for _, q := range queries {
		q.Merchant, q.Limit = merchant, spellingCandidates
		found, err := s.Orders.Search(ctx, q)
		if err != nil {
			return nil, err
		}
		for i := range found {
			other := &found[i].OrderFacts
			same := o.Customer != "" && other.Customer == o.Customer || other.SameOrder(o)
			if same && other.ID != o.ID && spellingKey(other.ID) == key {
				numbers = append(numbers, other.ID)
			}
		}
	}
	slices.Sort(numbers)
	return slices.Compact(numbers), nil
}

// useStoredSpelling gives a fetched order the number that it is stored under, with its corrections.
func (s *Registry) useStoredSpelling(ctx context.Context, merchant string, fetched *domain.OrderFacts) error {
	stored, err := s.Orders.Order(ctx, merchant, fetched.ID)
	if err != nil || stored != nil {
		return err
	}
	others, err := s.otherSpellings(ctx, merchant, fetched)
	if len(others) > 0 {
		fetched.ID = others[0]
	}
	return err
}

// linkSpellings counts the spellings of a fetched order together, where several are stored: by an
// earlier release, or by simultaneous first lookups.
func (s *Registry) linkSpellings(ctx context.Context, merchant string, p *orders.Purchase) error {
	if p.FetchedAt.IsZero() {
		return nil
	}
	others, err := s.otherSpellings(ctx, merchant, &p.OrderFacts)
	for _, no := range others {
		if !slices.Contains(p.Stored, no) {
			p.Stored = append(p.Stored, no)
		}
	}
	return err
}
