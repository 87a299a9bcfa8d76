package privacy

import (
	"context"
	"errors"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/orders"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/vault"
)

// Input may name a person whom the merchant has erased. Only an order that was placed after the
// erasure stores them again.

// ErrErased stops the making of a payout request.
var ErrErased = errors.New("the person was erased")

// orderClockSkew allows for sources that give the time of an order to the minute.
const orderClockSkew = time.Minute

// SubjectIn is the subject of a value that an order names, or ErrErased. order may be nil.
func (s *Service) SubjectIn(ctx context.Context, merchant string, order *domain.OrderFacts, issued vault.Issued) (domain.Subject, error) {
	if issued.Erased == nil {
		return issued.Subject, nil
	}
	if order == nil {
		return domain.Subject{}, ErrErased
	}
	if err := s.checkOrderIsNew(ctx, merchant, order, issued.Erased.At); err != nil {
		return domain.Subject{}, err
	}
	return s.o.Vault.At(merchant).Restore(ctx, issued.Erased)
}

// checkOrderIsNew returns ErrErased for an order that was placed, stored or paid before an erasure.
func (s *Service) checkOrderIsNew(ctx context.Context, merchant string, order *domain.OrderFacts, erasedAt time.Time) error {
	if !order.PlacedAt.IsZero() && order.PlacedAt.Before(erasedAt.Add(-orderClockSkew)) {
		return ErrErased
	}
	err := s.eachOrder(ctx, orders.Query{Merchant: merchant, Number: order.ID}, func(o orders.Found) error {
		return s.CheckNotErased(ctx, merchant, o.Customer, o.Payee)
	})
	if err != nil {
		return err
	}
	return s.o.EachPayout(ctx, records.Filter{Merchant: merchant, Order: order.ID}, func(r records.Record) error {
		return s.CheckNotErased(ctx, merchant, r.Customer, r.Payee)
	})
}

// CheckNotErased returns ErrErased if the merchant has erased one of the pseudonyms. It
// reads nothing for a merchant without erasures.
func (s *Service) CheckNotErased(ctx context.Context, merchant string, pseudonyms ...string) error {
	for _, pseudonym := range pseudonyms {
		if pseudonym == "" {
			continue
		}
		if at, err := s.o.Vault.At(merchant).ErasedAt(ctx, pseudonym); err != nil {
			return err
		} else if !at.IsZero() {
			return ErrErased
		}
	}
	return nil
}

// ErasedOrders counts the orders of a request that name an erased person.
type ErasedOrders struct {
	Withheld map[string]bool // stored without the person, by order number
	Returned map[string]bool // placed after the erasure
}

// StoredPseudonym is the pseudonym to store in an order. For an old order of an erased person it is
// the erased one, so that the order stays unpayable.
func (s *Service) StoredPseudonym(ctx context.Context, merchant string, order *domain.OrderFacts, issued vault.Issued, tally *ErasedOrders) (string, error) {
	subject, err := s.SubjectIn(ctx, merchant, order, issued)
	switch {
	case errors.Is(err, ErrErased):
		tally.Withheld[order.ID] = true
		return issued.Erased.Pseudonym, nil
	case err == nil && issued.Erased != nil:
		tally.Returned[order.ID] = true
	}
	return subject.Pseudonym, err
}

// KeepErased gives an order that names no customer the erased one that is stored. Otherwise its
// payee account would be stored as nobody's.
func (s *Service) KeepErased(ctx context.Context, merchant string, order *domain.OrderFacts, tally *ErasedOrders) error {
	if some, err := s.o.Vault.At(merchant).HasErasures(ctx); err != nil || !some {
		return err
	}
	stored, err := s.o.Orders.Order(ctx, merchant, order.ID)
	if err != nil || stored == nil {
		return err
	}
	if err = s.CheckNotErased(ctx, merchant, stored.Customer); errors.Is(err, ErrErased) {
		order.Customer, tally.Withheld[order.ID] = stored.Customer, true
		return nil
	}
	return err
}
