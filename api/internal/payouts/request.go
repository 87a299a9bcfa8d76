package payouts

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/api/access"
	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/accountcheck"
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
func (s *Handlers) requestPayout(ctx context.Context, c *route.Call, q *types.PayoutRequest) (domain.Command, error) {
	return s.payoutCommand(ctx, c, q, s.issuer(c))
}

// payoutCommand is requestPayout with pseudonyms from wherever the caller has them.
func (s *Handlers) payoutCommand(ctx context.Context, c *route.Call, q *types.PayoutRequest, issue issue) (domain.Command, error) {
	q = withoutMaskedCustomer(s.withoutStatedOrder(c, q))
	if c.Automated() && q.Customer == "" {
		return nil, route.BadRequest("body.customer_account", "an automated agent must name the customer whom it has verified")
	}
	m, err := route.ParseMoney("money", q.Money)
	if err != nil {
		return nil, err
	}
	terms := domain.PayoutTerms{
		Money: m, Reason: q.Reason, Entry: q.Entry, OrderNo: q.OrderNo, Earlier: strings.ToUpper(q.Earlier), External: q.External,
		BuyerNote: q.BuyerNote, RailNote: q.RailNote, InternalNote: q.InternalNote,
		Replaces: payoutNumber(q.Replaces), AdditionalTo: payoutNumbers(domain.Each(q.AdditionalTo)),
	}
	if q.NewAccount {
		terms.NewAccount = domain.AccountConfirmed
	}
	terms.Session = sessionOf(c)
	if terms.Administrator, err = s.administrator(ctx, c); err != nil {
		return nil, err
	}
	if terms.Entry == "" {
		terms.Entry = defaultEntry
	}
	if c.Said = &q.Customer; *c.Said == "" && q.Order != nil {
		c.Said = &q.Order.Customer
	}
	c.Veto = nil
	if err = s.lookUpParties(ctx, c, q, &terms, issue); errors.Is(err, privacy.ErrErased) {
		c.Veto = personErased() // the key may have an answer from before the erasure
	} else if errors.Is(err, route.ErrOrderSource) {
		c.Veto = err
	} else if err != nil {
		return nil, err
	}
	if o := terms.Order; q.Order == nil && o != nil && o.Total.Currency != m.Currency {
		c.Veto = route.BadRequest("body.order_no", "the order is in "+string(o.Total.Currency)+", but the payout is in "+string(m.Currency)+"; both must be in the merchant's currency")
	}
	if err := s.tagArticle(ctx, c, q.Article, &terms); err != nil {
		return nil, err
	}
	if payee := cmp.Or(q.Payee, q.PayeeOf); payee != "" {
		said := *c.Said + "\x00" + payee // both were looked up
		c.Said = &said
	}
	request := domain.RequestPayout{PayoutTerms: terms}
	if terms.OrderNo != q.OrderNo {
		request.AskedOrderNo = q.OrderNo
	}
	return request, nil
}

// lookUpParties completes terms with the order, the customer and the account to pay.
func (s *Handlers) lookUpParties(ctx context.Context, c *route.Call, q *types.PayoutRequest, terms *domain.PayoutTerms, issue issue) (err error) {
	if terms.Order, terms.Customer, err = s.orderFacts(ctx, c, q, issue); err != nil {
		return err
	}
	named := q.Customer != "" || terms.Customer != nil
	if err := s.numberPayout(ctx, c.Merchant, terms); err != nil {
		return err
	}
	switch {
	case q.Customer != "":
		if terms.Customer, err = s.namedCustomer(ctx, c, terms.Order, q.Customer, issue); err != nil {
			return err
		}
	case terms.Customer == nil && terms.Order != nil && terms.Order.Customer != "":
		switch customer, err := s.Vault.At(c.Merchant).SubjectOf(ctx, terms.Order.Customer); {
		case err == nil:
			terms.Customer = &customer
		case errors.Is(err, vault.ErrErased):
			return privacy.ErrErased
		case !errors.Is(err, vault.ErrUnknown): // then the ledger says that there is none
			return err
		}
	}
	if q.PayeeOf != "" {
		if q, err = s.withEarlierPayee(ctx, c, q, terms.Customer); err != nil {
			return err
		}
	}
	switch {
	case q.Payee == "" && c.Automated(): // its spelling of the customer must not choose the account
	case q.Payee == "" && named && *c.Said != "" && (terms.Order == nil || terms.Order.Payee == ""):
		terms.Payee, err = s.payeeAsTyped(ctx, c, *c.Said, terms)
	case s.defectOf(q.Payee) != nil:
		err = route.BadRequest("body.payee", s.defectOf(q.Payee).Error())
	case q.Payee != "":
		terms.Payee, err = s.payee(ctx, c, "payee", q.Payee, terms.Customer, terms.Order)
	}
	if err == nil {
		terms.Account, err = s.payeeAccount(ctx, c.Merchant, q, terms)
	}
	return err
}

func (s *Handlers) defectOf(payee string) error {
	if payee == "" {
		return nil
	}
	account, _ := rails.ReadAccount(payee, s.Privacy.AccountKinds()...) // its other errors are reported when it is stored
	return accountcheck.Check(account.Kind, account.ID, account.Name)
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
func (s *Handlers) payee(ctx context.Context, c *route.Call, location, typed string, customer *domain.Subject, order *domain.OrderFacts) (string, error) {
	account, err := rails.ReadAccount(typed, s.Privacy.AccountKinds()...)
	if err != nil {
		return "", route.BadRequest("body."+location, err.Error())
	}
	of := ""
	if customer != nil {
		of = customer.Pseudonym
	}
	issued, err := s.Vault.At(c.Merchant).IssuePayees(ctx, vault.Paid{Customer: of, Account: account.Text()})
	if err != nil {
		return "", err
	}
	subject, err := s.Privacy.SubjectIn(ctx, c.Merchant, order, issued[0])
	return subject.Pseudonym, err
}

// payeeAsTyped is for a customer whose own account is paid. The vault knows a person by any
// spelling and has the first one, but to a rail another capital may be another account. So where
// they differ, what was typed now is an account of its own; else it is "".
func (s *Handlers) payeeAsTyped(ctx context.Context, c *route.Call, typed string, terms *domain.PayoutTerms) (string, error) {
	account, err := rails.ReadAccount(typed, s.Privacy.AccountKinds()...)
	if err != nil { // most customers are called by something else
		return "", nil
	}
	first, err := s.Privacy.Value(ctx, c.Merchant, terms.Customer.Pseudonym)
	if err != nil {
		return "", err
	}
	if known, err := rails.ReadAccount(first, s.Privacy.AccountKinds()...); err == nil && known == account {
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
func (s *Handlers) orderFacts(ctx context.Context, c *route.Call, q *types.PayoutRequest, issue issue) (*domain.OrderFacts, *domain.Subject, error) {
	switch {
	case q.Order != nil && c.Principal.Role != domain.RolePlatform:
		return nil, nil, route.NewProblem(http.StatusForbidden, "ORDER_FACTS_NOT_ALLOWED", "only the platform role can supply order details", "omit the order field")
	case q.Order != nil && !c.Principal.Abilities.Has(access.WriteOrders):
		return nil, nil, route.Denied(access.NeedsAbility(c.Principal, "the order field", access.WriteOrders))
	case q.Order != nil && q.OrderNo == "":
		return nil, nil, route.BadRequest("body.order_no", "required when order is given")
	case q.OrderNo == "":
		return nil, nil, nil
	}
	var known *domain.OrderFacts
	var parts *[]string
	var err error
	if q.Order == nil {
		known, err = s.CurrentOrder(ctx, c.Merchant, q.OrderNo)
	} else {
		known, parts, err = s.Sources.Stated(ctx, c.Merchant, q.OrderNo, domain.Each(q.Order.OtherNumbers))
	}
	if err == nil && known != nil {
		err = s.Privacy.CheckNotErased(ctx, c.Merchant, known.Customer)
	}
	if err != nil || q.Order == nil {
		return known, nil, err
	}
	stated, err := route.ImpersonalFacts(q.OrderNo, q.Order)
	if err != nil {
		return nil, nil, err
	}
	if known != nil && known.ID != stated.ID {
		statedAsWhole(stated, known)
	}
	customer, err := s.statedParties(ctx, c, q, stated, issue)
	if err == nil && known != nil {
		if stated, err = s.latestFacts(ctx, c, stated, known); err == nil {
			stated.Supersede(known)
		}
	}
	if err != nil {
		return nil, nil, err
	}
	if customer != nil && stated.Customer != "" && stated.Customer != customer.Pseudonym {
		customer = nil // the stored order's goes before
	}
	stated.Parts = parts
	return stated, customer, nil
}

// statedParties adds the customer and the payee to the order of a request. It returns that
// customer, nil if the order names none.
func (s *Handlers) statedParties(ctx context.Context, c *route.Call, q *types.PayoutRequest, order *domain.OrderFacts, issue issue) (customer *domain.Subject, err error) {
	if q.Order.Customer != "" {
		issued, err := issue(ctx, "order.customer_account", vault.Customer, q.Order.Customer)
		if err != nil {
			return nil, err
		}
		subject, err := s.Privacy.SubjectIn(ctx, c.Merchant, order, issued)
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

// issuer makes pseudonyms for a call, one at a time.
func (s *Handlers) issuer(c *route.Call) issue {
	return func(ctx context.Context, location string, kind vault.Kind, value string) (vault.Issued, error) {
		return s.subject(ctx, c, location, kind, value)
	}
}

// subject is the pseudonym of a personal value, durable before anything names it.
func (s *Handlers) subject(ctx context.Context, c *route.Call, location string, kind vault.Kind, value string) (vault.Issued, error) {
	all, err := s.Vault.At(c.Merchant).Issue(ctx, kind, s.Privacy.Country(ctx, c.Merchant, value), value)
	if errors.Is(err, vault.ErrInvalid) {
		return vault.Issued{}, route.BadRequest("body."+location, "not a valid "+string(kind)+" identifier")
	}
	if err != nil {
		return vault.Issued{}, err
	}
	return all[0], nil
}

func personErased() *route.Problem {
	return route.NewProblem(http.StatusConflict, "PERSON_ERASED", "the customer's personal data was erased, so this order cannot be paid",
		"only an order placed after the erasure can be paid; if the retention period erased a customer who is still unpaid, store the order again first")
}

// namedCustomer is the subject of a customer whom a request names beside its order, which may be nil.
func (s *Handlers) namedCustomer(ctx context.Context, c *route.Call, order *domain.OrderFacts, account string, issue issue) (*domain.Subject, error) {
	issued, err := issue(ctx, "customer_account", vault.Customer, account)
	if err != nil {
		return nil, err
	}
	if issued.Erased == nil || order == nil || order.Customer == "" {
		subject, err := s.Privacy.SubjectIn(ctx, c.Merchant, order, issued)
		return &subject, err
	}
	// Somebody else's order must not bring them back.
	subject, err := s.Vault.At(c.Merchant).SubjectOf(ctx, order.Customer)
	if privacy.IsGone(err) || err == nil && !subject.Is(issued.Erased.Pseudonym) {
		err = privacy.ErrErased
	}
	return &subject, err
}

// payeeAccount describes the account that a request pays; see domain.PayoutTerms.Account. What
// a platform states in order is trusted. payee and customer_account are the requester's input,
// also when a platform passes them on.
func (s *Handlers) payeeAccount(ctx context.Context, merchant string, q *types.PayoutRequest, t *domain.PayoutTerms) (*domain.PayeeAccount, error) {
	var order domain.OrderFacts
	if t.Order != nil {
		order = *t.Order
	}
	paid := t.PaidTo()
	if paid == "" {
		return nil, nil
	}
	if t.Payee == "" && order.Payee == "" {
		// The rail gets the spelling that the vault saw first, which may be an account where
		// this one is not. All spellings of an account have a colon.
		ofOrder := t.Customer.Is(order.Customer)
		if ofOrder && order.Supplied.Account == "" || !ofOrder && !strings.ContainsAny(q.Customer, ":：") {
			return nil, nil
		}
	}
	text, commitment, err := s.Vault.At(merchant).Committed(ctx, paid)
	if errors.Is(err, vault.ErrErased) {
		return nil, privacy.ErrErased
	}
	if errors.Is(err, vault.ErrUnknown) {
		return nil, nil // no rail can pay it
	}
	if err != nil {
		return nil, err
	}
	identity := privacy.AccountIdentity(text, s.Privacy.AccountKinds()...)
	if identity == "" {
		return nil, nil
	}
	account := &domain.PayeeAccount{Pseudonym: paid, Commitment: commitment, ID: s.Vault.AccountID(merchant, identity), Origin: domain.PayeeOfOrder}
	if paid != order.Payee && (q.Payee != "" || q.Customer != "") {
		ordered, err := s.orderedAccount(ctx, merchant, q, &order)
		switch {
		case ordered == "" && order.Payee == "":
			account.Origin = cmp.Or(order.Supplied.Account, domain.PayeeAdded)
			return account, err
		case ordered != identity || err != nil:
			account.Origin = domain.PayeeReplaced
			return account, err
		}
	}
	account.Origin, err = s.orderAccountOrigin(ctx, merchant, &order, identity)
	return account, err
}

// orderAccountOrigin is the origin of the account that an order names. A payee that staff added
// replaces the platform's customer if that is an account too, which only the vault can tell.
func (s *Handlers) orderAccountOrigin(ctx context.Context, merchant string, order *domain.OrderFacts, identity string) (domain.PayeeOrigin, error) {
	supplied := order.Supplied
	if supplied.Account != domain.PayeeAdded || supplied.Customer != "" || order.Customer == "" {
		return cmp.Or(supplied.Account, domain.PayeeOfOrder), nil
	}
	customer, err := s.Privacy.Value(ctx, merchant, order.Customer)
	if own := privacy.AccountIdentity(customer, s.Privacy.AccountKinds()...); own != "" && own != identity {
		return domain.PayeeReplaced, err
	}
	return domain.PayeeAdded, err
}

// orderedAccount is the identity of the account that an order names, as its payee or as its
// customer. It is "" where the order names none or it was erased.
func (s *Handlers) orderedAccount(ctx context.Context, merchant string, q *types.PayoutRequest, order *domain.OrderFacts) (string, error) {
	var text string
	var err error
	switch {
	case order.Payee != "":
		text, err = s.Privacy.Value(ctx, merchant, order.Payee)
	case q.Order != nil && q.Order.Customer != "": // the vault may know them with other capitals
		text = q.Order.Customer
	case order.Customer != "":
		text, err = s.Privacy.Value(ctx, merchant, order.Customer)
	}
	return privacy.AccountIdentity(text, s.Privacy.AccountKinds()...), err
}
