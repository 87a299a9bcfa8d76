package privacy

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/rails"
)

// Country is where a merchant is, if that changes how one of the values is read: a phone number
// may lack its country code.
func (s *Service) Country(ctx context.Context, merchant string, values ...string) string {
	if merchant == "" || !slices.ContainsFunc(values, person.NeedsCountry) {
		return ""
	}
	zone, err := s.o.Ledger.Zone(ctx, merchant)
	if err != nil {
		return "" // the command that follows reports the failure
	}
	return person.Country(zone)
}

// Value is the value behind a pseudonym, "" if the merchant has erased it.
func (s *Service) Value(ctx context.Context, merchant, pseudonym string) (string, error) {
	value, _, err := s.o.Vault.At(merchant).Reveal(ctx, pseudonym)
	if IsGone(err) {
		return "", nil
	}
	return value, err
}

// IsShared reports whether a customer's pseudonym stands for a mask or a placeholder, as earlier releases stored them.
func (s *Service) IsShared(ctx context.Context, merchant, pseudonym string) (bool, error) {
	name, err := s.Value(ctx, merchant, pseudonym)
	return name != "" && !person.Identifies(name), err
}

// Masked shows enough of a personal value for somebody who knows it.
func (s *Service) Masked(ctx context.Context, merchant string, kind vault.Kind, pseudonym string) (string, error) {
	if pseudonym == "" {
		return "", nil
	}
	value, err := s.Value(ctx, merchant, pseudonym)
	return maskValue(kind, pseudonym, value), err
}

// maskValue shows the pseudonym in place of an erased value.
func maskValue(kind vault.Kind, pseudonym, value string) string {
	if value == "" {
		return pseudonym
	}
	return vault.Mask(kind, value)
}

// MaskedPayee is the masked account behind a record's payee, and its ID within the merchant.
func (s *Service) MaskedPayee(ctx context.Context, merchant, pseudonym string) (masked, id string, err error) {
	if pseudonym == "" {
		return "", "", nil
	}
	text, err := s.Value(ctx, merchant, pseudonym)
	masked, id = s.maskPayee(merchant, text)
	return masked, id, err
}

func (s *Service) maskPayee(merchant, text string) (masked, id string) {
	if text == "" {
		return types.PayeeErased, ""
	}
	kind, _, _ := strings.Cut(text, ":") // it was valid when stored, and this process may lack its rail
	return vault.Mask(vault.Payee, text), s.o.Vault.AccountID(merchant, AccountIdentity(text, kind))
}

// AccountKinds are the kinds of account that this ledger accepts besides the built-in ones.
func (s *Service) AccountKinds() []string { return s.o.AccountKinds }

// AccountIdentity is rails.Account.Identity; "" for a text that is no account.
func AccountIdentity(text string, ownKinds ...string) string {
	a, err := rails.ReadAccount(text, ownKinds...)
	if err != nil {
		return ""
	}
	return a.Identity()
}

// payeePrefix begins the pseudonyms of accounts that people are paid to.
const payeePrefix = "pa_"

func pseudonymNotFound(pseudonym string) error {
	return &workflow.NotFound{Message: "pseudonym " + pseudonym + " not found"}
}

// Reveal is the value behind a pseudonym. To a caller who is bound to a merchant, a pseudonym
// that only other merchants' records have is one that nobody has.
func (s *Service) Reveal(ctx context.Context, c Caller, pseudonym string) (value string, salt []byte, err error) {
	if err := workflow.View(ctx, s.o.Ledger, c.Merchant, func(*domain.Merchant) {}); err != nil {
		return "", nil, err
	}
	// An owner sees who their customer is, but not the bank account that the customer gave in a claim.
	owner := c.Actor.Role == domain.RoleOwner
	if owner && KindOf(pseudonym) != vault.Customer {
		return "", nil, pseudonymNotFound(pseudonym)
	}
	if c.Restricted || owner {
		h, err := s.holdingsOf(ctx, []string{pseudonym})
		if err != nil {
			return "", nil, err
		}
		if len(h.at(c.Merchant).records) == 0 {
			return "", nil, pseudonymNotFound(pseudonym)
		}
	}
	value, salt, err = s.o.Vault.At(c.Merchant).Reveal(ctx, pseudonym)
	switch {
	case errors.Is(err, vault.ErrUnknown):
		err = pseudonymNotFound(pseudonym)
	case errors.Is(err, vault.ErrErased):
		err = &workflow.NotFound{Message: "the personal data behind " + pseudonym + " was erased"}
	}
	return value, salt, err
}

// IsGone reports whether an error of the vault says that a pseudonym has no value.
func IsGone(err error) bool {
	return errors.Is(err, vault.ErrErased) || errors.Is(err, vault.ErrUnknown)
}

// KindOf is the kind of value that a pseudonym stands for.
func KindOf(pseudonym string) vault.Kind {
	switch {
	case strings.HasPrefix(pseudonym, payeePrefix):
		return vault.Payee
	case strings.HasPrefix(pseudonym, "ph_"):
		return vault.Phone
	}
	return vault.Customer
}
