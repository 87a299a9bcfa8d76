package privacy

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/projections/records"
)

// Batch has the personal values of a page of rows, which were read together. Its methods are those
// of Service, for these rows only. It sees no later erasure, so it must not outlive the page.
type Batch struct {
	service *Service
	values  map[vault.Ref]string
}

// Read reads the values behind refs. A ref may lack its pseudonym.
func (s *Service) Read(ctx context.Context, refs []vault.Ref) (Batch, error) {
	refs = slices.DeleteFunc(slices.Clone(refs), func(r vault.Ref) bool { return r.Pseudonym == "" })
	values, err := s.o.Vault.Values(ctx, refs)
	b := Batch{s, make(map[vault.Ref]string, len(values))}
	for i, value := range values {
		b.values[refs[i]] = value
	}
	return b, err
}

// ReadPayouts reads the customers and payees of records.
func (s *Service) ReadPayouts(ctx context.Context, rows []records.Record) (Batch, error) {
	refs := make([]vault.Ref, 0, 2*len(rows))
	for i := range rows {
		r := &rows[i]
		refs = append(refs, vault.Ref{Merchant: r.Merchant, Pseudonym: r.Customer}, vault.Ref{Merchant: r.Merchant, Pseudonym: r.Payee})
	}
	return s.Read(ctx, refs)
}

// Value is Service.Value.
func (b Batch) Value(merchant, pseudonym string) string {
	return b.values[vault.Ref{Merchant: merchant, Pseudonym: pseudonym}]
}

// Masked is Service.Masked.
func (b Batch) Masked(merchant string, kind vault.Kind, pseudonym string) string {
	return maskValue(kind, pseudonym, b.Value(merchant, pseudonym))
}

// MaskedPayee is Service.MaskedPayee.
func (b Batch) MaskedPayee(merchant, pseudonym string) (masked, id string) {
	if pseudonym == "" {
		return "", ""
	}
	return b.service.maskPayee(merchant, b.Value(merchant, pseudonym))
}
