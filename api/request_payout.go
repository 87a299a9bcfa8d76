package api

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/person"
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
	if err = s.lookUpParties(ctx, c, q, &terms, issue); errors.Is(err, errPersonErased) {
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
			return errPersonErased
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
	subject, err := s.subjectIn(ctx, c.merchant, order, issued[0])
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
	first, err := s.revealedAt(ctx, c.merchant, terms.Customer.Pseudonym)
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
		err = s.checkNotErased(ctx, c.merchant, known.Customer)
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
		subject, err := s.subjectIn(ctx, c.merchant, order, issued)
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
	all, err := s.o.Vault.At(c.merchant).Issue(ctx, kind, s.country(ctx, c, value), value)
	if errors.Is(err, vault.ErrInvalid) {
		return vault.Issued{}, badRequest("body."+location, "not a valid "+string(kind)+" identifier")
	}
	if err != nil {
		return vault.Issued{}, err
	}
	return all[0], nil
}

// phone is the pseudonym of an operator's phone. What is no phone is refused here, where
// it was typed, and not when a code arrives nowhere.
func (s *Server) phone(ctx context.Context, c *call, location string, number *string) (domain.Subject, error) {
	if _, err := person.Phone(*number, s.country(ctx, c, *number)); err != nil {
		return domain.Subject{}, badRequest("body."+location, err.Error())
	}
	c.said = number
	issued, err := s.subject(ctx, c, location, vault.Phone, *number)
	if issued.Erased != nil { // it is entered on purpose
		return s.o.Vault.At(c.merchant).Restore(ctx, issued.Erased)
	}
	return issued.Subject, err
}

// country is where the call's merchant is, if that can make a difference for how one of
// the values is read: a phone may stand there without its country code.
func (s *Server) country(ctx context.Context, c *call, values ...string) string {
	if c.merchant == "" || !slices.ContainsFunc(values, person.NeedsCountry) {
		return ""
	}
	if c.zone != "" {
		return person.Country(c.zone)
	}
	zone, err := s.o.Ledger.Zone(ctx, c.merchant)
	if err != nil {
		return "" // the command itself will meet the fault
	}
	return person.Country(zone)
}

// callMerchant is the merchant of a request's call; "" outside one.
func callMerchant(ctx context.Context) string {
	if c, ok := ctx.Value(callKey{}).(*call); ok {
		return c.merchant
	}
	return ""
}

// revealed is revealedAt the merchant of the call.
func (s *Server) revealed(ctx context.Context, pseudonym string) (string, error) {
	return s.revealedAt(ctx, callMerchant(ctx), pseudonym)
}

// revealedAt is the value behind a pseudonym, "" if the merchant has erased it.
func (s *Server) revealedAt(ctx context.Context, merchant, pseudonym string) (string, error) {
	value, _, err := s.o.Vault.At(merchant).Reveal(ctx, pseudonym)
	if isGone(err) {
		return "", nil
	}
	return value, err
}

// masked is maskedAt the merchant of the call.
func (s *Server) masked(ctx context.Context, kind vault.Kind, pseudonym string) (string, error) {
	return s.maskedAt(ctx, callMerchant(ctx), kind, pseudonym)
}

// maskedAt shows enough of a personal value for somebody who knows it.
func (s *Server) maskedAt(ctx context.Context, merchant string, kind vault.Kind, pseudonym string) (string, error) {
	if pseudonym == "" {
		return "", nil
	}
	value, err := s.revealedAt(ctx, merchant, pseudonym)
	if err != nil || value == "" {
		return pseudonym, err
	}
	return vault.Mask(kind, value), nil
}
