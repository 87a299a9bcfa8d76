package payout

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
)

// findCustomer sets the customer whom the request names, or else the order's.
func (s *preparation) findCustomer(ctx context.Context) (err error) {
	t := &s.Terms
	s.namesBuyer = s.Customer != "" || t.Customer != nil
	if s.Customer != "" {
		t.Customer, err = s.namedCustomer(ctx, t.Order)
		return err
	}
	if t.Customer != nil || t.Order == nil || t.Order.Customer == "" {
		return nil
	}
	customer, err := s.Vault.At(s.Merchant).SubjectOf(ctx, t.Order.Customer)
	switch {
	case errors.Is(err, vault.ErrErased):
		return privacy.ErrErased
	case errors.Is(err, vault.ErrUnknown): // the ledger reports that there is none
		return nil
	case err != nil:
		return err
	}
	t.Customer = &customer
	return nil
}

// namedCustomer is the subject of the customer whom the request names beside its order, which may be nil.
func (s *preparation) namedCustomer(ctx context.Context, order *domain.OrderFacts) (*domain.Subject, error) {
	issued, err := s.issueCustomer(ctx, "customer_account", s.Customer)
	if err != nil {
		return nil, err
	}
	if issued.Erased == nil || order == nil || order.Customer == "" {
		subject, err := s.subjectIn(ctx, order, issued)
		return &subject, err
	}
	// Somebody else's order must not bring them back.
	subject, err := s.Vault.At(s.Merchant).SubjectOf(ctx, order.Customer)
	somebodyElse := err == nil && !subject.Is(issued.Erased.Pseudonym)
	if privacy.IsGone(err) || somebodyElse {
		err = privacy.ErrErased
	}
	return &subject, err
}

// subjectIn is privacy.Service.SubjectIn, which may store an erased person again.
func (s *preparation) subjectIn(ctx context.Context, order *domain.OrderFacts, issued vault.Issued) (domain.Subject, error) {
	if s.Tentative && issued.Erased != nil {
		return domain.Subject{}, ErrOutOfTurn
	}
	return s.Privacy.SubjectIn(ctx, s.Merchant, order, issued)
}

// issueCustomer returns a customer's pseudonym, which is durable before anything names it.
func (s *preparation) issueCustomer(ctx context.Context, field, name string) (vault.Issued, error) {
	if i, ok := s.Customers.index[name]; ok {
		return s.Customers.issued[i], nil
	}
	all, err := s.Vault.At(s.Merchant).Issue(ctx, vault.Customer, s.Privacy.Country(ctx, s.Merchant, name), name)
	if errors.Is(err, vault.ErrInvalid) {
		return vault.Issued{}, &FieldError{field, "not a valid " + string(vault.Customer) + " identifier"}
	}
	if err != nil {
		return vault.Issued{}, err
	}
	return all[0], nil
}

// Customers are the pseudonyms of a batch's customers. The zero value has none.
type Customers struct {
	index  map[string]int
	issued []vault.Issued
}

// IssueCustomers stores the customers of a batch together: one by one, each new one would wait for a
// sync. If that fails, it returns none, so that each row tries by itself and a bad value fails one row.
func (p *Preparer) IssueCustomers(ctx context.Context, merchant string, names []string) Customers {
	index := make(map[string]int, len(names))
	distinct := make([]string, 0, len(names))
	for _, name := range names {
		if _, known := index[name]; !known && name != "" {
			index[name] = len(distinct)
			distinct = append(distinct, name)
		}
	}
	issued, err := p.Vault.At(merchant).Issue(ctx, vault.Customer, p.Privacy.Country(ctx, merchant, distinct...), distinct...)
	if err != nil {
		return Customers{}
	}
	return Customers{index, issued}
}
