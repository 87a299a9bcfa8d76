package privacy

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections/wallet"
	"github.com/amends-ledger/amends/rails"
)

// errNoPerson does not repeat the account, and is the same whether or not another merchant knows it.
var errNoPerson = &workflow.NotFound{Message: "no personal data is stored under this account", Hint: "check the account and its kind"}

// lookUpPerson returns the records of an account that the call's merchant has not erased, and its
// latest erasure of the account, if any. The error for an invalid account is vault.ErrInvalid.
func (s *Service) lookUpPerson(ctx context.Context, c Caller, q types.PersonQuery) (*holdings, *vault.Erasure, error) {
	kind := vault.Kind(cmp.Or(q.Kind, types.PersonCustomer))
	if c.Merchant != "" {
		if err := workflow.View(ctx, s.o.Ledger, c.Merchant, func(*domain.Merchant) {}); err != nil {
			return nil, nil, err
		}
	}
	if kind == vault.Customer && q.Account != "" && !person.Identifies(q.Account) { // what is stored under it belongs to many people
		return &holdings{kind: kind}, nil, nil
	}
	var pseudonyms []string
	var erased *vault.Erasure
	var err error
	if kind == vault.Payee {
		pseudonyms, err = s.o.Vault.Payees(ctx, "", samePayeeAccount(q.Account))
	} else {
		pseudonyms, erased, err = s.o.Vault.At(c.Merchant).Known(ctx, kind, s.Country(ctx, c.Merchant, q.Account), q.Account)
	}
	if err == nil && c.Merchant == "" && kind != vault.Payee {
		pseudonyms, err = s.addRestored(ctx, pseudonyms, kind, q.Account)
	}
	if err != nil || len(pseudonyms) == 0 {
		return &holdings{kind: kind}, erased, err
	}
	h, err := s.visibleHoldings(ctx, c, pseudonyms)
	return h, erased, err
}

// addRestored adds the pseudonyms that an account has at single merchants: after an erasure there,
// or as a phone number of their country.
func (s *Service) addRestored(ctx context.Context, pseudonyms []string, kind vault.Kind, account string) ([]string, error) {
	if err := s.o.WaitForTail(ctx, wallet.Name); err != nil {
		return nil, err
	}
	err := s.o.EachMerchant(ctx, func(merchant string) error {
		known, _, err := s.o.Vault.At(merchant).Known(ctx, kind, s.Country(ctx, merchant, account), account)
		pseudonyms = append(pseudonyms, known...)
		return err
	})
	slices.Sort(pseudonyms)
	return slices.Compact(pseudonyms), err
}

// visibleHoldings are those of the call's merchant. A value that no record names, such as the
// customer of a dry run, belongs to no merchant: only a caller for all merchants finds it.
func (s *Service) visibleHoldings(ctx context.Context, c Caller, pseudonyms []string) (*holdings, error) {
	all, err := s.holdingsOf(ctx, pseudonyms)
	if err == nil {
		all, err = s.unerased(ctx, all)
	}
	if err != nil {
		return nil, err
	}
	h := all.at(c.Merchant)
	if len(all.records) == 0 && !c.Restricted {
		h.pseudonyms = pseudonyms
	}
	var visible []string
	for _, pseudonym := range h.pseudonyms {
		if gone, err := s.o.Vault.At(c.Merchant).Forgotten(ctx, pseudonym); err != nil {
			return nil, err
		} else if !gone {
			visible = append(visible, pseudonym)
		}
	}
	return h.only(visible), nil
}

// samePayeeAccount matches stored accounts with one that may lack its type and holder.
func samePayeeAccount(typed string) func(stored string) bool {
	number := func(id string) string { return strings.NewReplacer(" ", "", "-", "").Replace(person.Account(id, "")) }
	id, _, _ := strings.Cut(person.Fold(typed), ",")
	kind, rest, typedKind := strings.Cut(id, ":")
	if typedKind {
		id = rest
	}
	id = number(id)
	return func(stored string) bool {
		account, err := rails.ReadAccount(stored)
		found := err == nil
		if errors.Is(err, rails.ErrNoAccount) { // only the embedding program knows the kinds of its own rail
			stored, _, _ = strings.Cut(stored, ",")
			account.Kind, account.ID, found = strings.Cut(stored, ":")
		}
		return found && (!typedKind || strings.TrimSpace(kind) == account.Kind) && number(account.ID) == id
	}
}

// holdingsOfPseudonym is lookUpPerson for a pseudonym.
func (s *Service) holdingsOfPseudonym(ctx context.Context, c Caller, pseudonym string) (*holdings, error) {
	aliases, err := s.o.Vault.Aliases(ctx, pseudonym)
	if IsGone(err) {
		return &holdings{}, nil
	}
	if err != nil {
		return nil, err
	}
	return s.visibleHoldings(ctx, c, aliases)
}

// count summarizes the records.
func (s *Service) count(ctx context.Context, h *holdings) (types.PersonRecords, error) {
	unpaid, err := s.unpaid(ctx, h)
	if err != nil {
		return types.PersonRecords{}, err
	}
	out := types.PersonRecords{Pseudonyms: append([]string{}, h.pseudonyms...), Unpaid: unpaid}
	for _, r := range h.records {
		switch {
		case r.payout != nil:
			files, err := s.attachmentCount(ctx, r.payout)
			if err != nil {
				return out, err
			}
			out.Payouts, out.Attachments = out.Payouts+1, out.Attachments+files
		case r.order != nil:
			if out.Orders++; r.merchant == "" {
				out.SharedOrders++
			}
		}
	}
	return out, nil
}

// erasureHolds lists what the ledger would refuse an erasure for.
func (s *Service) erasureHolds(ctx context.Context, h *holdings) ([]types.ErasureHold, error) {
	all, seen := []types.ErasureHold{}, map[string]bool{"": true}
	for _, r := range h.records {
		if seen[r.merchant] {
			continue
		}
		seen[r.merchant] = true
		receipt, err := s.o.Ledger.Check(ctx, ledger.Request{
			Merchant: r.merchant, Key: workflow.DryKey, Actor: domain.Actor{Role: domain.RoleAuditor},
			Command: h.erasure(r.merchant, domain.ErasePersonalData{Why: "check"}),
		})
		if err != nil {
			return nil, err
		}
		for _, f := range cmp.Or(receipt.Refusal(), &domain.Refusal{}).Failures {
			if f.Rule != domain.RuleErasureHeld { // an unregistered merchant has only orders
				continue
			}
			hold := types.ErasureHold{Merchant: r.merchant, Kind: "case", ID: f.Name}
			if h.kind == vault.Phone {
				hold.Kind = "phone"
			} else if domain.IsPayoutNo(f.Name) {
				hold.Kind = "payout"
			}
			all = append(all, hold)
		}
	}
	return all, nil
}
