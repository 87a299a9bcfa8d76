package api

import (
	"context"
	"errors"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/person"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/vault"
)

// issue is how a personal value becomes a pseudonym that is durable before anything
// names it; location says where in the request it stands.
type issue func(ctx context.Context, location string, kind vault.Kind, value string) (vault.Issued, error)

// requestPayout makes the command: order facts from the trusted source or, from a
// platform, from the body; the customer as a pseudonym.
func (s *Server) requestPayout(ctx context.Context, c *call, q *types.PayoutRequest) (domain.Command, error) {
	return s.payoutCommand(ctx, c, q, s.issuer(c))
}

// payoutCommand is requestPayout with pseudonyms from wherever the caller has them.
func (s *Server) payoutCommand(ctx context.Context, c *call, q *types.PayoutRequest, issue issue) (domain.Command, error) {
	q = withoutMaskedCustomer(q)
	m, err := amount("money", q.Money)
	if err != nil {
		return nil, err
	}
	terms := domain.PayoutTerms{
		Money: m, Reason: q.Reason, Entry: q.Entry, OrderNo: q.OrderNo, Earlier: strings.ToUpper(q.Earlier), External: q.External,
		BuyerNote: q.BuyerNote, RailNote: q.RailNote, InternalNote: q.InternalNote,
	}
	if terms.Entry == "" {
		terms.Entry = defaultEntry
	}
	if c.said = &q.Customer; *c.said == "" && q.Order != nil {
		c.said = &q.Order.Customer
	}
	c.veto = nil
	if err = s.lookUpParties(ctx, c, q, &terms, issue); errors.Is(err, privacy.ErrErased) {
		c.veto = personErased() // the key may have an answer from before the erasure
	} else if err != nil {
		return nil, err
	}
	if q.Payee != "" {
		said := *c.said + "\x00" + q.Payee // both were looked up
		c.said = &said
	}
	return domain.RequestPayout{PayoutTerms: terms}, nil
}

// lookUpParties completes terms with the order, the customer and the account to pay.
func (s *Server) lookUpParties(ctx context.Context, c *call, q *types.PayoutRequest, terms *domain.PayoutTerms, issue issue) (err error) {
	if terms.Order, terms.Customer, err = s.orderFacts(ctx, c, q, issue); err != nil {
		return err
	}
	switch {
	case q.Customer != "":
		if terms.Customer, err = s.namedCustomer(ctx, c, terms.Order, q.Customer, issue); err != nil {
			return err
		}
	case terms.Customer == nil && terms.Order != nil && terms.Order.Customer != "":
		switch customer, err := s.o.Vault.At(c.merchant).SubjectOf(ctx, terms.Order.Customer); {
		case err == nil:
			terms.Customer = &customer
		case errors.Is(err, vault.ErrErased):
			return privacy.ErrErased
		case !errors.Is(err, vault.ErrUnknown): // then the ledger says that there is none
			return err
		}
	}
	switch {
	case q.Payee == "" && *c.said != "" && (terms.Order == nil || terms.Order.Payee == ""):
		terms.Payee, err = s.payeeAsTyped(ctx, c, *c.said, terms)
	case q.Payee != "":
		terms.Payee, err = s.payee(ctx, c, "payee", q.Payee, terms.Customer, terms.Order)
	}
	if err == nil {
		terms.Account, err = s.payeeAccount(ctx, c.merchant, q, terms)
	}
	return err
}

// withoutMaskedCustomer drops a masked name, which would make many buyers one customer.
func withoutMaskedCustomer(q *types.PayoutRequest) *types.PayoutRequest {
	if person.Masked(q.Customer) {
		request := *q
		request.Customer, q = "", &request
	}
	if q.Order != nil && person.Masked(q.Order.Customer) {
		request, order := *q, *q.Order
		order.Customer, request.Order, q = "", &order, &request
	}
	return q
}

// payee is the pseudonym of the account that somebody is paid to.
func (s *Server) payee(ctx context.Context, c *call, location, typed string, customer *domain.Subject, order *domain.OrderFacts) (string, error) {
	account, err := rails.ParseAccount(typed)
	if err != nil {
		return "", badRequest("body."+location, err.Error())
	}
	of := ""
	if customer != nil {
		of = customer.Pseudonym
	}
	issued, err := s.o.Vault.At(c.merchant).IssuePayees(ctx, vault.Paid{Customer: of, Account: account.Text()})
	if err != nil {
		return "", err
	}
	subject, err := s.privacy.SubjectIn(ctx, c.merchant, order, issued[0])
	return subject.Pseudonym, err
}

// payeeAsTyped is for a customer whose own account is paid. The vault knows a person by any
// spelling and has the first one, but to a rail another capital may be another account. So where
// they differ, what was typed now is an account of its own; else it is "".
func (s *Server) payeeAsTyped(ctx context.Context, c *call, typed string, terms *domain.PayoutTerms) (string, error) {
	account, err := rails.ParseAccount(typed)
	if err != nil { // most customers are called by something else
		return "", nil
	}
	first, err := s.privacy.Value(ctx, c.merchant, terms.Customer.Pseudonym)
	if err != nil {
		return "", err
	}
	if known, err := rails.ParseAccount(first); err == nil && known == account {
		return "", nil
	}
	return s.payee(ctx, c, "customer_account", typed, terms.Customer, terms.Order)
}

// defaultEntry says in the log that a request came over HTTP and did not say from
// which page.
const defaultEntry = "api"

// orderFacts are what a trusted source says of the order of a request, and the
// customer if the body says who it is. What a platform states may be late: newer facts
// that are known go before.
func (s *Server) orderFacts(ctx context.Context, c *call, q *types.PayoutRequest, issue issue) (*domain.OrderFacts, *domain.Subject, error) {
	switch {
	case q.Order != nil && c.principal.Role != domain.RolePlatform:
		return nil, nil, newProblem(http.StatusForbidden, "ORDER_FACTS_NOT_ALLOWED", "only the platform role can supply order details", "omit the order field")
	case q.Order != nil && q.OrderNo == "":
		return nil, nil, badRequest("body.order_no", "required when order is given")
	case q.OrderNo == "":
		return nil, nil, nil
	}
	known, err := s.o.Orders.Order(ctx, c.merchant, q.OrderNo)
	if err == nil && known != nil {
		err = s.privacy.CheckNotErased(ctx, c.merchant, known.Customer)
	}
	if err != nil || q.Order == nil {
		return known, nil, err
	}
	stated, err := impersonalFacts(q.OrderNo, q.Order)
	if err != nil {
		return nil, nil, err
	}
	customer, err := s.statedParties(ctx, c, q, stated, issue)
	if known != nil && stated.OlderThan(known) && stated.SameOrder(known) {
		stated = known
	}
	return stated, customer, err
}

// statedParties adds the customer and the payee to the order of a request. It returns that
// customer, nil if the order names none.
func (s *Server) statedParties(ctx context.Context, c *call, q *types.PayoutRequest, order *domain.OrderFacts, issue issue) (customer *domain.Subject, err error) {
	if q.Order.Customer != "" {
		issued, err := issue(ctx, "order.customer_account", vault.Customer, q.Order.Customer)
		if err != nil {
			return nil, err
		}
		subject, err := s.privacy.SubjectIn(ctx, c.merchant, order, issued)
		if err != nil {
			return nil, err
		}
		customer, order.Customer = &subject, subject.Pseudonym
	}
	if q.Order.Payee == "" {
		return customer, nil
	}
	owner := customer
	if owner == nil && q.Customer != "" { // the account is theirs, and erased with them
		if owner, err = s.namedCustomer(ctx, c, order, q.Customer, issue); err != nil {
			return nil, err
		}
	}
	order.Payee, err = s.payee(ctx, c, "order.payee", q.Order.Payee, owner, order)
	return customer, err
}

// impersonalFacts are the order facts of a body, except for its customer and payee.
func impersonalFacts(orderNo string, f *types.OrderFacts) (*domain.OrderFacts, error) {
	out := &domain.OrderFacts{ID: orderNo, State: f.State, Version: f.Version}
	var err error
	if out.Total, err = amount("order.total", f.Total); err != nil {
		return nil, err
	}
	out.Refunded.Currency = out.Total.Currency
	if f.Refunded != nil {
		if out.Refunded, err = amount("order.refunded", *f.Refunded); err != nil {
			return nil, err
		}
	}
	if f.PlacedAt != nil {
		out.PlacedAt = f.PlacedAt.UTC()
	}
	if f.CompletedAt != nil {
		out.CompletedAt = f.CompletedAt.UTC()
	}
	if f.ChangedAt != nil {
		out.ChangedAt = f.ChangedAt.UTC()
	}
	return out, nil
}

// issuer makes pseudonyms for a call, one at a time.
func (s *Server) issuer(c *call) issue {
	return func(ctx context.Context, location string, kind vault.Kind, value string) (vault.Issued, error) {
		return s.subject(ctx, c, location, kind, value)
	}
}

// subject is the pseudonym of a personal value, durable before anything names it.
func (s *Server) subject(ctx context.Context, c *call, location string, kind vault.Kind, value string) (vault.Issued, error) {
	all, err := s.o.Vault.At(c.merchant).Issue(ctx, kind, s.privacy.Country(ctx, c.merchant, value), value)
	if errors.Is(err, vault.ErrInvalid) {
		return vault.Issued{}, badRequest("body."+location, "not a valid "+string(kind)+" identifier")
	}
	if err != nil {
		return vault.Issued{}, err
	}
	return all[0], nil
}

// phone is the pseudonym of a staff member's phone. An invalid number is refused here, where it was
// typed, and not when a code arrives nowhere. zone is that of a merchant that is not registered yet.
func (s *Server) phone(ctx context.Context, c *call, location string, number *string, zone string) (domain.Subject, error) {
	country := s.privacy.Country(ctx, c.merchant, *number)
	if zone != "" && person.NeedsCountry(*number) {
		country = person.Country(zone)
	}
	if _, err := person.Phone(*number, country); err != nil {
		return domain.Subject{}, badRequest("body."+location, err.Error())
	}
	c.said = number
	issued, err := s.o.Vault.At(c.merchant).Issue(ctx, vault.Phone, country, *number)
	switch {
	case errors.Is(err, vault.ErrInvalid):
		return domain.Subject{}, badRequest("body."+location, "not a valid phone identifier")
	case err != nil:
		return domain.Subject{}, err
	case issued[0].Erased != nil: // it is entered on purpose
		return s.o.Vault.At(c.merchant).Restore(ctx, issued[0].Erased)
	}
	return issued[0].Subject, nil
}

func personErased() *problem {
	return newProblem(http.StatusConflict, "PERSON_ERASED", "the customer's personal data was erased, so this order cannot be paid",
		"only an order placed after the erasure can be paid")
}

// namedCustomer is the subject of a customer whom a request names beside its order, which may be nil.
func (s *Server) namedCustomer(ctx context.Context, c *call, order *domain.OrderFacts, account string, issue issue) (*domain.Subject, error) {
	issued, err := issue(ctx, "customer_account", vault.Customer, account)
	if err != nil {
		return nil, err
	}
	if issued.Erased == nil || order == nil || order.Customer == "" {
		subject, err := s.privacy.SubjectIn(ctx, c.merchant, order, issued)
		return &subject, err
	}
	// Somebody else's order must not bring them back.
	subject, err := s.o.Vault.At(c.merchant).SubjectOf(ctx, order.Customer)
	if privacy.IsGone(err) || err == nil && !subject.Is(issued.Erased.Pseudonym) {
		err = privacy.ErrErased
	}
	return &subject, err
}
