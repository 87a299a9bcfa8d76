package payout

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/accountcheck"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/rails"
)

// findAccount sets the account that the request names, if any, and describes the one that it pays.
func (s *preparation) findAccount(ctx context.Context) (err error) {
	if s.PayeeOf != "" {
		s.Payee, err = s.earlierPayee(ctx)
		if err != nil {
			return err
		}
	}
	s.Terms.Payee, err = s.namedAccount(ctx)
	if err != nil {
		return err
	}
	s.Terms.Account, err = s.describeAccount(ctx)
	return err
}

// namedAccount returns the pseudonym of the account that the requester chose, or "".
func (s *preparation) namedAccount(ctx context.Context) (string, error) {
	t := &s.Terms
	if s.Payee != "" {
		account, _ := rails.ReadAccount(s.Payee, s.Privacy.AccountKinds()...) // issueAccount reports its errors
		if defect := accountcheck.Check(account.Kind, account.ID, account.Name); defect != nil {
			return "", &FieldError{"payee", defect.Error()}
		}
		return s.issueAccount(ctx, "payee", s.Payee, t.Customer, t.Order)
	}
	orderHasAccount := t.Order != nil && t.Order.Payee != ""
	// A program's spelling of the customer must not choose the account.
	if s.Automated || !s.namesBuyer || orderHasAccount {
		return "", nil
	}
	return s.customerAsTyped(ctx)
}

// issueAccount returns the pseudonym of an account that a customer is paid to. Both customer and order may be nil.
func (s *preparation) issueAccount(ctx context.Context, field, typed string, customer *domain.Subject, order *domain.OrderFacts) (string, error) {
	account, err := rails.ReadAccount(typed, s.Privacy.AccountKinds()...)
	if err != nil {
		return "", &FieldError{field, err.Error()}
	}
	paid := vault.Paid{Account: account.Text()}
	if customer != nil {
		paid.Customer = customer.Pseudonym
	}
	issued, err := s.Vault.At(s.Merchant).IssuePayees(ctx, paid)
	if err != nil {
		return "", err
	}
	subject, err := s.subjectIn(ctx, order, issued[0])
	return subject.Pseudonym, err
}

// customerAsTyped is for a customer whose name is an account. The vault knows a person by any
// spelling and has the first one, but to a rail another capital may be another account. So where
// they differ, what was typed now is an account of its own; otherwise it returns "".
func (s *preparation) customerAsTyped(ctx context.Context) (string, error) {
	if !mayBeAccount(s.customerName) { // most customers are called by something else
		return "", nil
	}
	account, err := rails.ReadAccount(s.customerName, s.Privacy.AccountKinds()...)
	if err != nil {
		return "", nil
	}
	first, err := s.Privacy.Value(ctx, s.Merchant, s.Terms.Customer.Pseudonym)
	if err != nil {
		return "", err
	}
	known, err := rails.ReadAccount(first, s.Privacy.AccountKinds()...)
	if err == nil && known == account {
		return "", nil
	}
	return s.issueAccount(ctx, "customer_account", s.customerName, s.Terms.Customer, s.Terms.Order)
}

// describeAccount returns domain.PayoutTerms.Account.
func (s *preparation) describeAccount(ctx context.Context) (*domain.PayeeAccount, error) {
	order, paid := s.orderOrZero(), s.Terms.PaidTo()
	if paid == "" || !s.needsDescription(&order) {
		return nil, nil
	}
	text, commitment, err := s.Vault.At(s.Merchant).Committed(ctx, paid)
	switch {
	case errors.Is(err, vault.ErrErased):
		return nil, privacy.ErrErased
	case errors.Is(err, vault.ErrUnknown): // no rail can pay it
		return nil, nil
	case err != nil:
		return nil, err
	}
	identity := s.identityOf(text)
	if identity == "" {
		return nil, nil
	}
	account := &domain.PayeeAccount{Pseudonym: paid, Commitment: commitment, ID: s.Vault.AccountID(s.Merchant, identity)}
	typed := s.Payee != "" || s.Customer != ""
	if typed && paid != order.Payee {
		account.Origin, err = s.typedAccountOrigin(ctx, &order, identity)
	} else {
		account.Origin, err = s.orderAccountOrigin(ctx, &order, identity)
	}
	return account, err
}

func (s *preparation) orderOrZero() domain.OrderFacts {
	if s.Terms.Order == nil {
		return domain.OrderFacts{}
	}
	return *s.Terms.Order
}

// needsDescription is false if the customer is paid, and is the platform's or cannot be an account.
func (s *preparation) needsDescription(order *domain.OrderFacts) bool {
	if s.Terms.Payee != "" || order.Payee != "" {
		return true
	}
	if s.Terms.Customer.Is(order.Customer) {
		return order.Supplied.Account != ""
	}
	// The rail gets the spelling that the vault saw first, which may be an account where this one is
	// not.
	return mayBeAccount(s.Customer)
}

// mayBeAccount reports whether a name has a colon, as all spellings of an account do.
func mayBeAccount(name string) bool { return strings.ContainsAny(name, ":：") }

func (s *preparation) identityOf(account string) string {
	return privacy.AccountIdentity(account, s.Privacy.AccountKinds()...)
}

// typedAccountOrigin is the origin of an account in Request.Payee or Request.Customer. Those are the
// requester's input, also when a platform passes them on. What a platform states in the order is trusted.
func (s *preparation) typedAccountOrigin(ctx context.Context, order *domain.OrderFacts, identity string) (domain.PayeeOrigin, error) {
	ordered, err := s.orderedAccount(ctx, order)
	switch {
	case err != nil:
		return "", err
	case ordered == "" && order.Payee == "":
		return cmp.Or(order.Supplied.Account, domain.PayeeAdded), nil
	case ordered != identity:
		return domain.PayeeReplaced, nil
	}
	return s.orderAccountOrigin(ctx, order, identity)
}

// orderAccountOrigin is the origin of the account that an order names. A payee that staff added
// replaces the platform's customer if that is an account too, which only the vault can tell.
func (s *preparation) orderAccountOrigin(ctx context.Context, order *domain.OrderFacts, identity string) (domain.PayeeOrigin, error) {
	supplied := order.Supplied
	if supplied.Account != domain.PayeeAdded || supplied.Customer != "" || order.Customer == "" {
		return cmp.Or(supplied.Account, domain.PayeeOfOrder), nil
	}
	customer, err := s.Privacy.Value(ctx, s.Merchant, order.Customer)
	if own := s.identityOf(customer); own != "" && own != identity {
		return domain.PayeeReplaced, err
	}
	return domain.PayeeAdded, err
}

// orderedAccount is the identity of the account that an order names, as its payee or as its
// customer. It is "" where the order names none or it was erased.
func (s *preparation) orderedAccount(ctx context.Context, order *domain.OrderFacts) (string, error) {
	var text string
	var err error
	switch {
	case order.Payee != "":
		text, err = s.Privacy.Value(ctx, s.Merchant, order.Payee)
	case s.statedCustomer != "": // the vault may know them with other capitals
		text = s.statedCustomer
	case order.Customer != "":
		text, err = s.Privacy.Value(ctx, s.Merchant, order.Customer)
	}
	return s.identityOf(text), err
}
