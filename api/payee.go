package api

import (
	"context"
	"errors"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
	"github.com/amends-ledger/amends/vault"
)

// payeeAccount describes the account that a request pays; see domain.PayoutTerms.Account. What
// a platform states in order is trusted. payee and customer_account are the requester's input,
// also when a platform passes them on.
func (s *Server) payeeAccount(ctx context.Context, merchant string, q *types.PayoutRequest, t *domain.PayoutTerms) (*domain.PayeeAccount, error) {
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
		if t.Customer.Is(order.Customer) || !strings.ContainsAny(q.Customer, ":：") {
			return nil, nil
		}
	}
	text, commitment, err := s.o.Vault.At(merchant).Committed(ctx, paid)
	if errors.Is(err, vault.ErrErased) {
		return nil, privacy.ErrErased
	}
	if errors.Is(err, vault.ErrUnknown) {
		return nil, nil // no rail can pay it
	}
	if err != nil {
		return nil, err
	}
	identity := privacy.AccountIdentity(text)
	if identity == "" {
		return nil, nil
	}
	account := &domain.PayeeAccount{Pseudonym: paid, Commitment: commitment, ID: s.o.Vault.AccountID(merchant, identity), Origin: domain.PayeeOfOrder}
	if paid == order.Payee || q.Payee == "" && q.Customer == "" {
		return account, nil
	}
	ordered, err := s.orderedAccount(ctx, merchant, q, &order)
	switch {
	case ordered == "" && order.Payee == "":
		account.Origin = domain.PayeeAdded
	case ordered != identity:
		account.Origin = domain.PayeeReplaced
	}
	return account, err
}

// orderedAccount is the identity of the account that an order names, as its payee or as its
// customer. It is "" where the order names none or it was erased.
func (s *Server) orderedAccount(ctx context.Context, merchant string, q *types.PayoutRequest, order *domain.OrderFacts) (string, error) {
	var text string
	var err error
	switch {
	case order.Payee != "":
		text, err = s.privacy.Value(ctx, merchant, order.Payee)
	case q.Order != nil && q.Order.Customer != "": // the vault may know them with other capitals
		text = q.Order.Customer
	case order.Customer != "":
		text, err = s.privacy.Value(ctx, merchant, order.Customer)
	}
	return privacy.AccountIdentity(text), err
}
