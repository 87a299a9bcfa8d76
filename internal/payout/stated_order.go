package payout

import (
	"cmp"
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

// StatedOrder is an order as a platform states it in a request, or as an agent types it.
type StatedOrder struct {
	purchase.Statement
	Typed bool
	From  purchase.Caller // the platform
	Key   string          // the request's idempotency key; "" for a dry run, whose order is not remembered
}

// customer is "" for a masked name or a placeholder. o may be nil.
func (o *StatedOrder) customer() string {
	if o == nil || !person.Identifies(o.Body.Customer) {
		return ""
	}
	return o.Body.Customer
}

// takeStatedOrder sets the order, and the customer if the order names them.
func (s *preparation) takeStatedOrder(ctx context.Context) error {
	stated, listed := s.Order, domain.Each(s.Order.Body.OtherNumbers)
	known, parts, err := s.Purchases.Stated(ctx, s.Merchant, s.Terms.OrderNo, listed)
	if err != nil {
		return err
	}
	if err := s.checkNotErased(ctx, known); err != nil {
		return err
	}
	whole := stated.AsWhole(known)
	customer, err := s.addStatedParties(ctx, whole)
	if err != nil {
		return err
	}
	stated.Facts.Customer, stated.Facts.Payee = whole.Customer, whole.Payee
	var shortReport *domain.OrderFacts
	long, alike, err := s.longOrder(ctx, known)
	switch {
	case err != nil:
	case long != nil:
		// An update may yet store an order under the stated number, which must then have this refund or stop too.
		if _, err := s.remember(ctx, stated, known); err != nil {
			return err
		}
		listed = append([]string{stated.Facts.ID}, listed...) // earlier payouts may be under the stated number
		stated, shortReport = stated.under(long.ID), known
		known, parts, err = s.Purchases.Stated(ctx, s.Merchant, long.ID, listed)
	case alike != nil:
		listed = append(alike, listed...)
		known, parts, err = s.Purchases.Stated(ctx, s.Merchant, stated.Facts.ID, listed)
	}
	if err == nil {
		stated.SameAccount, err = s.respellsAccount(ctx, known)
	}
	changed := false
	if err == nil {
		changed, err = s.remember(ctx, stated, known)
	}
	if changed { // later steps compare the request's facts with what is stored from now on
		known, parts, err = s.Purchases.Stated(ctx, s.Merchant, stated.Facts.ID, listed)
	}
	if err != nil {
		return err
	}
	facts, err := s.weigh(ctx, stated, purchase.WithShortReport(known, shortReport))
	if err != nil {
		return err
	}
	namesNobody := s.Customer == "" && stated.Facts.Customer == "" && stated.Facts.Payee == ""
	if long != nil && namesNobody && namesSomebody(facts) { // an equal total does not say whose sale it is
		return &purchase.Ambiguous{Numbers: []string{long.ID}, Short: s.askedOrderNo}
	}
	facts.Parts = parts
	if long != nil { // the program will look the payout up by the number that it gave, and send its updates there
		s.shortOrderNo = s.askedOrderNo
	}
	facts.Supersede(purchase.Under(cmp.Or(s.shortOrderNo, facts.ID), known)) // as later steps will read it
	s.Terms.Order = facts
	if customer != nil && customer.Pseudonym == facts.Customer { // or a person has corrected it
		s.Terms.Customer = customer
	}
	return nil
}

// weigh is purchase.Registry.Weigh for a request that may name its customer beside the copy.
func (s *preparation) weigh(ctx context.Context, stated *StatedOrder, known *domain.OrderFacts) (*domain.OrderFacts, error) {
	facts, err := s.Purchases.Weigh(ctx, s.Merchant, stated.Statement, known)
	if conflict, ok := errors.AsType[*purchase.Conflict](err); ok && stated.Key != "" { // it has no event
		s.Purchases.Log.InfoContext(ctx, "api: a request's copy conflicts with its order", "merchant", s.Merchant, "order", conflict.OrderNo, "field", conflict.Field)
	}
	if err == nil && known != nil && s.Customer != "" { // the ledger then compares the two
		facts.Customer = cmp.Or(facts.Customer, known.Customer)
	}
	return facts, err
}

// respellsAccount reports whether the request's copy has another pseudonym for the account of an order, which may be nil.
func (s *preparation) respellsAccount(ctx context.Context, order *domain.OrderFacts) (bool, error) {
	if stated := s.Order.Facts.Payee; order == nil || order.Payee == "" || stated == "" || stated == order.Payee {
		return false, nil
	}
	stored, err := s.orderedAccount(ctx, order)
	return stored != "" && stored == s.identityOf(s.Order.Body.Payee), err
}

// remember is purchase.Registry.Remember, except in a dry run.
func (s *preparation) remember(ctx context.Context, stated *StatedOrder, known *domain.OrderFacts) (bool, error) {
	if stated.Key == "" {
		return false, nil
	}
	if s.Tentative {
		adds, err := s.Purchases.HasNews(ctx, s.Merchant, stated.Statement, known)
		if adds {
			err = ErrOutOfTurn
		}
		return false, err
	}
	return s.Purchases.Remember(ctx, stated.From, stated.Key, stated.Statement, known)
}

// under returns a copy of the order with its long number. It lists no parts, which would then belong to two orders.
func (o StatedOrder) under(long string) *StatedOrder {
	o.Body, o.Facts = new(*o.Body), new(*o.Facts)
	o.Body.OtherNumbers, o.Facts.ID = nil, long
	return &o
}

// longOrder returns the stored order that the stated number is short for, or nil. Otherwise alike are the numbers
// of those that may be the sale under another name of its customer. Only their payouts count for the request.
func (s *preparation) longOrder(ctx context.Context, known *domain.OrderFacts) (_ *domain.OrderFacts, alike []string, _ error) {
	candidates, err := s.Purchases.LongOrders(ctx, s.Merchant, s.Order.Facts.ID, known)
	if candidates == nil {
		return nil, nil, err
	}
	stated := *s.Order.Facts
	if stated.Customer == "" && s.Customer != "" {
		issued, err := s.issueCustomer(ctx, "customer_account", s.Customer)
		if err != nil {
			return nil, nil, err
		}
		stated.Customer = issued.Subject.Pseudonym
	}
	for _, long := range candidates {
		same, err := s.Purchases.IsSameSale(ctx, s.Merchant, &stated, long)
		switch {
		case err != nil:
			return nil, nil, err
		case same:
			return long, nil, s.checkNotErased(ctx, long)
		case purchase.SameTimeAndTotal(&stated, long):
			alike = append(alike, long.ID)
		}
	}
	return nil, alike, nil
}

// addStatedParties adds the customer and the payee to the facts. It returns that customer, or nil if
// the order names none.
func (s *preparation) addStatedParties(ctx context.Context, order *domain.OrderFacts) (customer *domain.Subject, err error) {
	if name := s.statedCustomer; name != "" {
		issued, err := s.issueCustomer(ctx, "order.customer_account", name)
		if err != nil {
			return nil, err
		}
		subject, err := s.subjectIn(ctx, order, issued)
		if err != nil {
			return nil, err
		}
		customer, order.Customer = &subject, subject.Pseudonym
	}
	if s.Order.Body.Payee == "" {
		return customer, nil
	}
	owner := customer
	if owner == nil && s.Customer != "" { // the account is theirs, and erased with them
		owner, err = s.namedCustomer(ctx, order)
		if err != nil {
			return nil, err
		}
	}
	order.Payee, err = s.issueAccount(ctx, "order.payee", s.Order.Body.Payee, owner, order)
	return customer, err
}
