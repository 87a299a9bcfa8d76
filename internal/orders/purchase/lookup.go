package purchase

import (
	"context"
	"errors"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// LookUp returns the main order of the purchase that a typed number means, or nil. This is the one
// place that cleans such a number, for stored and fetched orders alike.
func (s *Registry) LookUp(ctx context.Context, merchant, text string) (*domain.OrderFacts, error) {
	if batch, ok := ctx.Value(prefetchKey{}).(prefetched); ok {
		return s.prefetchedOrder(ctx, batch, merchant, text)
	}
	if facts, err := s.lookUpExact(ctx, merchant, text); facts != nil || err != nil { // nearly every request
		return facts, err
	}
	spellings := pasted.OrderNumbers(text)
	facts, err := s.lookUpRespelled(ctx, merchant, text, spellings)
	if facts == nil {
		return nil, err
	}
	return s.unlessReportedApart(ctx, merchant, spellings, facts)
}

func (s *Registry) lookUpRespelled(ctx context.Context, merchant, text string, spellings []string) (*domain.OrderFacts, error) {
	for _, number := range spellings[1:] {
		facts, err := s.lookUpExact(ctx, merchant, number)
		if facts != nil || err != nil {
			return facts, err
		}
	}
	found, err := s.spelledOtherwise(ctx, merchant, pasted.OrderNumber(text))
	switch {
	case err != nil || len(found) == 0 || slices.Contains(spellings, found[0]):
		return nil, err
	case len(found) > 1:
		return nil, &Ambiguous{Numbers: found}
	}
	return s.lookUpExact(ctx, merchant, found[0])
}

// lookUpExact asks the merchant's source, if there is one, and otherwise returns the stored order.
func (s *Registry) lookUpExact(ctx context.Context, merchant, number string) (*domain.OrderFacts, error) {
	from, err := s.SourceOf(merchant)
	if err != nil {
		s.logFailure(ctx, merchant, err)
		return nil, invalidAtSource("the connection's settings cannot be read; see Settings > Connections")
	}
	if from.Order == nil {
		return s.stored(ctx, merchant, number)
	}
	facts, err := s.fetchPurchase(ctx, from, merchant, number)
	if facts != nil {
		facts.Source = from.Host
	}
	return facts, err
}

// fetchPurchase returns a main order only if the source has just supplied it.
func (s *Registry) fetchPurchase(ctx context.Context, from Source, merchant, number string) (*domain.OrderFacts, error) {
	fetched, err := s.fetchOnce(ctx, from, merchant, number)
	if err != nil {
		return nil, err
	}
	if fetched != nil {
		if err := s.learnOfSplit(ctx, from, merchant, fetched); err != nil {
			return nil, err
		}
	}
	facts, err := s.stored(ctx, merchant, number) // other stored orders may have the number too
	if err == nil && fetched != nil && fetched.ID != number {
		facts, err = s.stored(ctx, merchant, fetched.ID)
	}
	switch {
	case err != nil || facts == nil:
		return nil, err
	case fetched != nil && fetched.ID == facts.ID:
		return facts, nil
	case facts.ID == number: // the source has dropped it
		return nil, nil
	}
	// The source knows the number only as a part, or not at all: the stored order names the main one.
	main, err := s.fetchOnce(ctx, from, merchant, facts.ID)
	if err != nil || main == nil {
		return nil, err
	}
	if fetched != nil {
		number = fetched.ID
	}
	facts, err = s.stored(ctx, merchant, number) // the main order may have lost the number
	if err != nil || facts == nil {
		return nil, err
	}
	if facts.ID != main.ID && (fetched == nil || facts.ID != fetched.ID) {
		return nil, nil
	}
	return facts, nil
}

// stored returns the main order of the stored purchase that has exactly this number, or nil.
func (s *Registry) stored(ctx context.Context, merchant, number string) (*domain.OrderFacts, error) {
	all, err := s.unambiguous(ctx, merchant, number)
	if err != nil || !hasOrder(all) {
		return nil, err
	}
	return s.Facts(ctx, merchant, &all[0])
}

// unambiguous returns the purchases of a number, if it means the first. That may be only a report.
func (s *Registry) unambiguous(ctx context.Context, merchant, number string) ([]orders.Purchase, error) {
	all, exact, err := s.purchases(ctx, merchant, number)
	switch {
	case err != nil || len(all) == 0:
		return nil, err
	case len(all) > 1 && !exact:
		return nil, &Ambiguous{Numbers: mainNumbers(all)}
	}
	return all, s.linkSpellings(ctx, merchant, &all[0])
}

// purchases hides what only a number of an erased customer finds: an order that all merchants share
// keeps its numbers until the last has erased them.
func (s *Registry) purchases(ctx context.Context, merchant, number string) (visible []orders.Purchase, exact bool, err error) {
	all, exact, err := s.Orders.Purchases(ctx, merchant, number)
	for i := range all {
		if i > 0 || !exact {
			err = s.Privacy.CheckNotErased(ctx, merchant, all[i].Customer)
		}
		if err == nil {
			visible = append(visible, all[i])
		} else if !errors.Is(err, privacy.ErrErased) {
			return nil, false, err
		}
		err = nil
	}
	return visible, exact, err
}

func mainNumbers(all []orders.Purchase) (numbers []string) {
	for i := range all {
		numbers = append(numbers, all[i].ID)
	}
	return numbers
}
