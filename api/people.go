package api

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/person"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/wallet"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/vault"
)

// peopleRoutes answer a person's requests for access and erasure.
func (s *Server) peopleRoutes() {
	const path = "/v1/merchants/{merchant}/people"
	tags := []string{"audit"}
	register(s, huma.Operation{
		OperationID: "find-person", Method: http.MethodPost, Path: path + ":find", Summary: "Find what is stored about a person", Tags: tags,
		Description: "Counts the person's orders, payouts and attachments, and lists what would prevent an erasure. Reveals nothing and records nothing.",
	}, s.findPerson)
	register(s, huma.Operation{
		OperationID: "export-person", Method: http.MethodPost, Path: path + ":export", Summary: "Export a person's data", Tags: tags, Errors: commandErrors,
		Description: "Records who exported the data and why, then returns the person's accounts, orders, payouts, cases and attachments, without internal notes.",
	}, s.exportPerson)
	register(s, huma.Operation{
		OperationID: "erase-person", Method: http.MethodPost, Path: path + ":erase", Summary: "Permanently erase a person's data", Tags: tags, Errors: commandErrors,
		Description: "Affects this merchant only. Refused with ERASURE_HELD while the person has an open case or payout. Limits still apply if the person returns. " +
			"If the request is interrupted, retry with the same Idempotency-Key to complete it.",
	}, s.erasePerson)
}

// personNotFound does not repeat the account, and is the same whether or not another merchant knows it.
func personNotFound() *problem {
	return newProblem(http.StatusNotFound, "NOT_FOUND", "no personal data is stored under this account", "check the account and its kind")
}

// lookUpPerson returns the records of an account that the call's merchant has not erased, and its
// latest erasure of the account, if any.
func (s *Server) lookUpPerson(ctx context.Context, c *call, q types.PersonQuery) (*holdings, *vault.Erasure, error) {
	kind := vault.Kind(cmp.Or(q.Kind, types.PersonCustomer))
	if c.merchant != "" {
		if err := s.see(ctx, c, func(*domain.Merchant) {}); err != nil {
			return nil, nil, err
		}
	}
	var pseudonyms []string
	var erased *vault.Erasure
	var err error
	if kind == vault.Payee {
		pseudonyms, err = s.o.Vault.Payees(ctx, "", samePayeeAccount(q.Account))
	} else {
		pseudonyms, erased, err = s.o.Vault.At(c.merchant).Known(ctx, kind, s.country(ctx, c, q.Account), q.Account)
	}
	if errors.Is(err, vault.ErrInvalid) {
		return nil, nil, badRequest("body.account", "not a valid "+string(kind)+" account")
	}
	if err == nil && c.merchant == "" && kind != vault.Payee {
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
func (s *Server) addRestored(ctx context.Context, pseudonyms []string, kind vault.Kind, account string) ([]string, error) {
	if err := s.reader.WaitForTail(ctx, wallet.Name); err != nil {
		return nil, err
	}
	err := s.reader.EachMerchant(ctx, func(merchant string) error {
		known, _, err := s.o.Vault.At(merchant).Known(ctx, kind, s.country(ctx, &call{merchant: merchant}, account), account)
		pseudonyms = append(pseudonyms, known...)
		return err
	})
	slices.Sort(pseudonyms)
	return slices.Compact(pseudonyms), err
}

// visibleHoldings are those of the call's merchant. A value that no record names, such as the
// customer of a dry run, belongs to no merchant: only a caller for all merchants finds it.
func (s *Server) visibleHoldings(ctx context.Context, c *call, pseudonyms []string) (*holdings, error) {
	all, err := s.holdingsOf(ctx, pseudonyms)
	if err == nil {
		all, err = s.unerased(ctx, all)
	}
	if err != nil {
		return nil, err
	}
	h := all.at(c.merchant)
	if len(all.records) == 0 && c.principal.Merchant == "" {
		h.pseudonyms = pseudonyms
	}
	var visible []string
	for _, pseudonym := range h.pseudonyms {
		if gone, err := s.o.Vault.At(c.merchant).Forgotten(ctx, pseudonym); err != nil {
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
		account, err := rails.ParseAccount(stored)
		return err == nil && (!typedKind || strings.TrimSpace(kind) == account.Kind) && number(account.ID) == id
	}
}

func (s *Server) findPerson(ctx context.Context, c *call, in *struct {
	OfMerchant
	Body types.PersonQuery
},
) (*bodyOf[types.Person], error) {
	h, erased, err := s.lookUpPerson(ctx, c, in.Body)
	if err != nil {
		return nil, err
	}
	last, _ := h.lastActivity()
	out := types.Person{Found: len(h.pseudonyms) > 0, LastActivity: moment(last)}
	if erased != nil {
		out.ErasedAt = moment(erased.At)
	}
	if out.PersonRecords, err = s.count(ctx, h); err != nil {
		return nil, err
	}
	out.Holds, err = s.erasureHolds(ctx, h)
	return &bodyOf[types.Person]{out}, err
}

func (s *Server) erasePerson(ctx context.Context, c *call, in *struct {
	OfMerchant
	Keyed
	Body types.PersonRequest
},
) (*written[types.PersonErased], error) {
	h, erased, err := s.lookUpPerson(ctx, c, in.Body.PersonQuery)
	if err != nil {
		return nil, err
	}
	// The account stands for the pseudonyms, which a retry cannot look up any more.
	said := string(h.kind) + ":" + in.Body.Account
	c.said = &said
	receipts, err := s.erase(ctx, c, in.Key, domain.ErasePersonalData{Why: in.Body.Why}, h)
	switch {
	case err != nil:
		return nil, err
	case len(receipts) == 0 && erased != nil:
		return nil, notFound("the personal data under this account was erased")
	case len(receipts) == 0:
		return nil, personNotFound()
	}
	if err := s.dropExports(ctx, receipts); err != nil {
		return nil, err
	}
	if h, err = s.holdingsOf(ctx, erasedBy(receipts)); err != nil {
		return nil, err
	}
	last := receipts[len(receipts)-1]
	out := types.PersonErased{Position: int64(last.Position)}
	out.PersonRecords, err = s.count(ctx, h.at(c.merchant))
	out.Pseudonyms = h.pseudonyms
	return answered(http.StatusOK, last, out), err
}

// holdingsOfPseudonym is lookUpPerson for a pseudonym.
func (s *Server) holdingsOfPseudonym(ctx context.Context, c *call, pseudonym string) (*holdings, error) {
	aliases, err := s.o.Vault.Aliases(ctx, pseudonym)
	if isGone(err) {
		return &holdings{}, nil
	}
	if err != nil {
		return nil, err
	}
	return s.visibleHoldings(ctx, c, aliases)
}

// count summarizes the records.
func (s *Server) count(ctx context.Context, h *holdings) (types.PersonRecords, error) {
	out := types.PersonRecords{Pseudonyms: append([]string{}, h.pseudonyms...)}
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
func (s *Server) erasureHolds(ctx context.Context, h *holdings) ([]types.ErasureHold, error) {
	all, seen := []types.ErasureHold{}, map[string]bool{"": true}
	for _, r := range h.records {
		if seen[r.merchant] {
			continue
		}
		seen[r.merchant] = true
		c := call{merchant: r.merchant, actor: domain.Actor{Role: domain.RoleAuditor}}
		receipt, err := s.o.Ledger.Check(ctx, c.request(workflow.DryKey, h.erasure(r.merchant, domain.ErasePersonalData{Why: "check"})))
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
