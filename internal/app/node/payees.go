package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
	"github.com/amends-ledger/amends/vault"
)

// payees finds accounts in the vault.
type payees struct {
	vault interface {
		Reveal(ctx context.Context, pseudonym string) (value string, salt []byte, err error)
	}
}

// allPayees implements rails.MerchantPayees.
type allPayees struct {
	payees
	all *vault.Vault
}

func (p allPayees) At(merchant string) rails.Payees { return payees{p.all.At(merchant)} }

// Account implements rails.Payees. What a merchant calls a customer may be an account, or
// anything else.
func (p payees) Account(ctx context.Context, pseudonym string) (rails.Account, error) {
	account, wrong, err := p.read(ctx, pseudonym)
	if errors.Is(wrong, rails.ErrForgotten) {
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
		return account, rails.ErrForgotten, nil
	case err != nil:
		return account, nil, err
	}
	if account, wrong = rails.ParseAccount(value); errors.Is(wrong, rails.ErrNoAccount) {
		wrong = nil
	}
	return account, wrong, nil
}

// payable asks the rail that would pay.
func (m *Node) payable() func(context.Context, string, *domain.PayoutTerms) error {
	accounts := payees{m.Vault}
	return func(ctx context.Context, merchant string, t *domain.PayoutTerms) error {
		if t.Claim == domain.ClaimAccount && len((claimHooks{m}).offeredRails(merchant)) > 0 {
			return nil // the account is checked when the customer supplies it
		}
		var named rails.Account
		if m.Connected.several && t.PaidTo() != "" {
			var err error
			if named, _, err = accounts.read(ctx, t.PaidTo()); err != nil {
				return err
			}
		}
		rail := m.Connected.paying(merchant, named.Kind)
		if rail == nil {
			if err := m.Live.SandboxBarred(merchant); err != nil {
				return &domain.Invalid{Field: "payee", Why: "can't be paid: " + err.Error()}
			}
			return m.payableInSandbox(ctx, merchant, t)
		}
		refuse := func(why error) error {
			return &domain.Invalid{Field: "payee", Why: "can't be paid by the rail " + rail.Name() + ": " + why.Error()}
		}
		if closed, ok := rails.As[rails.Closed](rail); ok {
			return refuse(closed.Closed())
		}
		checker, ok := rails.As[rails.Checker](rail)
		if !ok {
			return nil
		}
		p := rails.Payment{Merchant: merchant, Money: t.Money, Payee: t.PaidTo(), Note: t.NoteOnRail()}
		var wrong error
		if p.Payee != "" {
			var err error
			if p.Account, wrong, err = accounts.read(ctx, p.Payee); err != nil {
				return err
			}
		}
		err := checker.Check(p)
		if err != nil && wrong != nil && len(checker.Accounts()) > 0 { // it only knows that there is none
			err = wrong
		} else if err != nil && t.Claim == "" && p.Account == (rails.Account{}) && len(checker.Accounts()) > 0 {
			err = fmt.Errorf("%w; with the setting claims.url, customers supply their own", err)
		}
		if err != nil {
			return refuse(err)
		}
		return nil
	}
}

// payableInSandbox accepts any payout, unless the policy has a payee_source: then it needs an
// account, so that trying the sandbox is no easier than paying on a real rail.
func (m *Node) payableInSandbox(ctx context.Context, merchant string, t *domain.PayoutTerms) error {
	source, err := m.Ledger.PayeeSource(ctx, merchant)
	if err != nil || source == domain.PayeeSourceNone || t.Entry == "backfill" { // history was paid long ago
		return err
	}
	var account rails.Account
	var wrong error
	if t.PaidTo() != "" {
		if account, wrong, err = (payees{m.Vault}).read(ctx, t.PaidTo()); err != nil {
			return err
		}
	}
	if wrong = cmp.Or(wrong, rails.CheckAccount(account, rails.Kinds)); wrong != nil {
		return &domain.Invalid{Field: "payee", Why: "can't be paid by the rail " + sandbox.Name + ": " + wrong.Error()}
	}
	return nil
}
