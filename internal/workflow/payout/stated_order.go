package payout

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/orders"
)

// StatedOrder is an order as a platform states it in a request.
type StatedOrder struct {
	Facts           *domain.OrderFacts // without customer and payee; preparing completes them
	Customer, Payee string
	OtherNumbers    []string
}

// takeStatedOrder sets the order, and the customer if the order names them. What a platform states
// may be late, so newer facts that are known override it.
func (s *preparation) takeStatedOrder(ctx context.Context) error {
	known, parts, err := s.Purchases.Stated(ctx, s.Merchant, s.Terms.OrderNo, s.Order.OtherNumbers)
	if err != nil {
		return err
	}
	if err := s.checkNotErased(ctx, known); err != nil {
		return err
	}
	stated := s.Order.Facts
	if known != nil && known.ID != stated.ID {
		statedAsWhole(stated, known)
	}
	customer, err := s.addStatedParties(ctx, stated)
	if err != nil {
		return err
	}
	if known != nil {
		stated, err = s.latestFacts(ctx, stated, known)
		if err != nil {
			return err
		}
		stated.Supersede(known)
	}
	if customer != nil && stated.Customer != "" && stated.Customer != customer.Pseudonym {
		customer = nil // the stored order's overrides it
	}
	stated.Parts = parts
	s.Terms.Order, s.Terms.Customer = stated, customer
	return nil
}

// addStatedParties adds the customer and the payee to the facts. It returns that customer, or nil if
// the order names none.
func (s *preparation) addStatedParties(ctx context.Context, order *domain.OrderFacts) (customer *domain.Subject, err error) {
	if s.Order.Customer != "" {
		issued, err := s.issueCustomer(ctx, "order.customer_account", s.Order.Customer)
		if err != nil {
			return nil, err
		}
		subject, err := s.Privacy.SubjectIn(ctx, s.Merchant, order, issued)
		if err != nil {
			return nil, err
		}
		customer, order.Customer = &subject, subject.Pseudonym
	}
	if s.Order.Payee == "" {
		return customer, nil
	}
	owner := customer
	if owner == nil && s.Customer != "" { // the account is theirs, and erased with them
		owner, err = s.namedCustomer(ctx, order)
		if err != nil {
			return nil, err
		}
	}
	order.Payee, err = s.issueAccount(ctx, "order.payee", s.Order.Payee, owner, order)
	return customer, err
}

// platformOrders is an Orders that keeps the platform's facts beneath those from staff, and
// corrections by hand above both.
type platformOrders interface {
	PlatformOrder(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error)
	WithCorrections(ctx context.Context, merchant string, stated *domain.OrderFacts, now time.Time, policy *domain.Policy) (*domain.OrderFacts, error)
}

// latestFacts weighs facts that the platform states in a request against those that are stored.
func (s *preparation) latestFacts(ctx context.Context, stated, known *domain.OrderFacts) (_ *domain.OrderFacts, err error) {
	fromStaff := known.Supplied != domain.OrderSupply{}
	var policy *domain.Policy
	if fromStaff || stated.State != known.State {
		policy, err = workflow.Policy(ctx, s.Ledger, s.Merchant)
		if err != nil {
			return nil, err
		}
	}
	store, ok := s.Purchases.Orders.(platformOrders)
	if ok {
		if stated, err = store.WithCorrections(ctx, s.Merchant, stated, s.Clock.Now(), policy); err != nil {
			return nil, err
		}
	}
	if fromStaff {
		known = nil
		if ok {
			known, err = store.PlatformOrder(ctx, s.Merchant, stated.ID)
		}
	}
	if known == nil || !stated.SameOrder(known) {
		return stated, err
	}
	return orders.Latest(stated, known, s.Clock.Now(), policy), nil
}
