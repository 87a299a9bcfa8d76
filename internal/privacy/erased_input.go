package privacy

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/projections/records"
)

// Input may name a person whom the merchant has erased. After a requested erasure, only an order
// that was placed later stores them again. After one by the retention period, which the person never
// asked for, so does anything new that can be paid, and an order on which they are still owed.

// ErrErased stops the making of a payout request.
var ErrErased = errors.New("the person was erased")

// orderClockSkew allows for sources that give the time of an order to the minute.
const orderClockSkew = time.Minute

// SubjectIn is the subject of a value that an order names, or ErrErased. order may be nil.
func (s *Service) SubjectIn(ctx context.Context, merchant string, order *domain.OrderFacts, issued vault.Issued) (domain.Subject, error) {
	if issued.Erased == nil {
		return issued.Subject, nil
	}
	if err := s.checkMayReturn(ctx, merchant, order, issued.Erased); err != nil {
		return domain.Subject{}, err
	}
	return s.o.Vault.At(merchant).Restore(ctx, issued.Erased)
}

// checkMayReturn returns ErrErased unless an order, which may be nil, stores an erased person again.
func (s *Service) checkMayReturn(ctx context.Context, merchant string, order *domain.OrderFacts, erased *vault.Erasure) (err error) {
	causes, err := s.causes.of(ctx, s.o.Store, merchant, erased.Pseudonym)
	if err != nil {
		return err
	}
	if order != nil && !causes.requested() {
		if owed, err := s.owedOn(ctx, merchant, order.ID); err != nil || owed {
			return err
		}
		if missed, err := s.missedByRetention(ctx, merchant, order.ID, erased.At); err != nil || missed {
			return err
		}
	}
	storedAgain := false
	if order != nil {
		storedAgain, err = s.checkOrderNotErased(ctx, merchant, order.ID)
	}
	if err != nil {
		return err
	}
	if causes.requested() {
		before := slices.MaxFunc([]time.Time{erased.At, causes.requestedAt}, time.Time.Compare).Add(-orderClockSkew)
		if order == nil || !order.PlacedAt.IsZero() && order.PlacedAt.Before(before) {
			return ErrErased
		}
		return nil
	}
	if order == nil || storedAgain || order.PlacedAt.IsZero() || order.PlacedAt.After(erased.At) {
		return nil
	}
	// An import of old history must not undo the retention period.
	for _, at := range causes.retainedBy {
		days, err := s.orderWindowDays(ctx, at)
		if err != nil || inWindow(cmp.Or(order.CompletedAt.UTC(), order.PlacedAt), days, s.o.Clock.Now()) {
			return err
		}
	}
	return ErrErased
}

// missedByRetention reports whether an order was stored while its customer was being erased. Its date
// would have kept them under the shortest retention period, which is a day.
func (s *Service) missedByRetention(ctx context.Context, merchant, orderNo string, erasedAt time.Time) (missed bool, _ error) {
	err := s.eachOrder(ctx, orders.Query{Merchant: merchant, Number: orderNo}, func(o orders.Found) error {
		missed = ageFrom(&o).Sub(erasedAt).Abs() < 24*time.Hour
		return nil
	})
	return missed, err
}

// checkOrderNotErased returns ErrErased for an order that was stored or paid before an erasure.
// named reports whether it is stored with a customer.
func (s *Service) checkOrderNotErased(ctx context.Context, merchant, orderNo string) (named bool, err error) {
	err = s.eachOrder(ctx, orders.Query{Merchant: merchant, Number: orderNo}, func(o orders.Found) error {
		named = o.Customer != ""
		return s.CheckNotErased(ctx, merchant, o.Customer, o.Payee)
	})
	if err != nil {
		return false, err
	}
	return named, s.o.EachPayout(ctx, records.Filter{Merchant: merchant, Order: orderNo}, func(r records.Record) error {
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
	Returned map[string]bool // stored with the person again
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
