package api

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/orders"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/vault"
)

// Input may name a person whom the merchant has erased. Only an order that was placed after the
// erasure stores them again.

// errPersonErased stops the making of a payout request.
var errPersonErased = errors.New("the person was erased")

func personErased() *problem {
	return newProblem(http.StatusConflict, "PERSON_ERASED", "the customer's personal data was erased, so this order cannot be paid",
		"only an order placed after the erasure can be paid")
}

// orderClockSkew allows for sources that give the time of an order to the minute.
const orderClockSkew = time.Minute

// subjectIn is the subject of a value that an order names, or errPersonErased. order may be nil.
func (s *Server) subjectIn(ctx context.Context, merchant string, order *domain.OrderFacts, issued vault.Issued) (domain.Subject, error) {
	if issued.Erased == nil {
		return issued.Subject, nil
	}
	if order == nil {
		return domain.Subject{}, errPersonErased
	}
	if err := s.checkOrderIsNew(ctx, merchant, order, issued.Erased.At); err != nil {
		return domain.Subject{}, err
	}
	return s.o.Vault.At(merchant).Restore(ctx, issued.Erased)
}

// checkOrderIsNew returns errPersonErased for an order that was placed, stored or paid before an erasure.
func (s *Server) checkOrderIsNew(ctx context.Context, merchant string, order *domain.OrderFacts, erasedAt time.Time) error {
	if !order.PlacedAt.IsZero() && order.PlacedAt.Before(erasedAt.Add(-orderClockSkew)) {
		return errPersonErased
	}
	err := s.eachOrder(ctx, orders.Query{Merchant: merchant, Number: order.ID}, func(o orders.Found) error {
		return s.checkNotErased(ctx, merchant, o.Customer, o.Payee)
	})
	if err != nil {
		return err
	}
	return s.reader.EachPayout(ctx, records.Filter{Merchant: merchant, Order: order.ID}, func(r records.Record) error {
		return s.checkNotErased(ctx, merchant, r.Customer, r.Payee)
	})
}

// checkNotErased returns errPersonErased if the merchant has erased one of the pseudonyms. It
// reads nothing for a merchant without erasures.
func (s *Server) checkNotErased(ctx context.Context, merchant string, pseudonyms ...string) error {
	for _, pseudonym := range pseudonyms {
		if pseudonym == "" {
			continue
		}
		if at, err := s.o.Vault.At(merchant).ErasedAt(ctx, pseudonym); err != nil {
			return err
		} else if !at.IsZero() {
			return errPersonErased
		}
	}
	return nil
}

// namedCustomer is the subject of a customer whom a request names beside its order, which may be nil.
func (s *Server) namedCustomer(ctx context.Context, c *call, order *domain.OrderFacts, account string, issue issue) (*domain.Subject, error) {
	issued, err := issue(ctx, "customer_account", vault.Customer, account)
	if err != nil {
		return nil, err
	}
	if issued.Erased == nil || order == nil || order.Customer == "" {
		subject, err := s.subjectIn(ctx, c.merchant, order, issued)
		return &subject, err
	}
	// Somebody else's order must not bring them back.
	subject, err := s.o.Vault.At(c.merchant).SubjectOf(ctx, order.Customer)
	if isGone(err) || err == nil && !subject.Is(issued.Erased.Pseudonym) {
		err = errPersonErased
	}
	return &subject, err
}

// erasedOrders counts the orders of a request that name an erased person.
type erasedOrders struct {
	withheld map[string]bool // stored without the person, by order number
	returned map[string]bool // placed after the erasure
}

// storedPseudonym is the pseudonym to store in an order. For an old order of an erased person it is
// the erased one, so that the order stays unpayable.
func (s *Server) storedPseudonym(ctx context.Context, merchant string, order *domain.OrderFacts, issued vault.Issued, tally *erasedOrders) (string, error) {
	subject, err := s.subjectIn(ctx, merchant, order, issued)
	switch {
	case errors.Is(err, errPersonErased):
		tally.withheld[order.ID] = true
		return issued.Erased.Pseudonym, nil
	case err == nil && issued.Erased != nil:
		tally.returned[order.ID] = true
	}
	return subject.Pseudonym, err
}

// keepErased gives an order that names no customer the erased one that is stored. Otherwise its
// payee account would be stored as nobody's.
func (s *Server) keepErased(ctx context.Context, merchant string, order *domain.OrderFacts, tally *erasedOrders) error {
	if some, err := s.o.Vault.At(merchant).HasErasures(ctx); err != nil || !some {
		return err
	}
	stored, err := s.o.Orders.Order(ctx, merchant, order.ID)
	if err != nil || stored == nil {
		return err
	}
	if err = s.checkNotErased(ctx, merchant, stored.Customer); errors.Is(err, errPersonErased) {
		order.Customer, tally.withheld[order.ID] = stored.Customer, true
		return nil
	}
	return err
}
