package node

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/rails"
)

// payees finds accounts in the vault.
type payees struct {
	vault interface {
		Reveal(ctx context.Context, pseudonym string) (value string, salt []byte, err error)
	}
	all      *vault.Vault
	ownKinds []string
}

// payees reads the accounts of all merchants.
func (m *Node) payees() payees { return payees{m.Vault, m.Vault, m.Connected.ownKinds} }

// At implements rails.Payees.
func (p payees) At(merchant string) raildispatch.Payees {
	return p.at(merchant)
}

func (p payees) at(merchant string) payees {
	return payees{p.all.At(merchant), p.all, p.ownKinds}
}

// Account implements rails.Payees. What a merchant calls a customer may be an account, or
// anything else.
func (p payees) Account(ctx context.Context, pseudonym string) (rails.Account, error) {
	account, wrong, err := p.read(ctx, pseudonym)
	if errors.Is(wrong, raildispatch.ErrForgotten) {
		return account, wrong
	}
	return account, err // with what is wrong in another way, the rail says that there is none
}

// read finds the account that a pseudonym stands for, or what is wrong with it: nothing, where
// it is no account at all.
func (p payees) read(ctx context.Context, pseudonym string) (account rails.Account, wrong, err error) {
	value, _, err := p.vault.Reveal(ctx, pseudonym)
	switch {
	case errors.Is(err, vault.ErrErased) || errors.Is(err, vault.ErrUnknown):
		return account, raildispatch.ErrForgotten, nil
	case err != nil:
		return account, nil, err
	}
	account, wrong = rails.ReadAccount(value, p.ownKinds...)
	if errors.Is(wrong, rails.ErrNoAccount) {
		wrong = nil
	}
	return account, wrong, nil
}
