package client

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// FindPerson summarizes what the merchant stores about a person.
func (m Merchant) FindPerson(ctx context.Context, q types.PersonQuery, opts ...Option) (types.Person, error) {
	return ask[types.Person](ctx, m.c, m.call("find person", http.MethodPost, opts, fixed("/people:find")).json(q))
}

// ExportPerson returns a copy of a person's data. Each call is recorded in the log.
func (m Merchant) ExportPerson(ctx context.Context, r types.PersonRequest, opts ...Option) (types.PersonExport, error) {
	return ask[types.PersonExport](ctx, m.c, m.call("export person", http.MethodPost, opts, fixed("/people:export")).json(r))
}

// ErasePerson permanently erases a person's data at the merchant.
func (m Merchant) ErasePerson(ctx context.Context, r types.PersonRequest, opts ...Option) (Answer[types.PersonErased], error) {
	return give[types.PersonErased](ctx, m.c, m.call("erase person", http.MethodPost, opts, fixed("/people:erase")).json(r))
}

// EvenIfUnpaid lets ErasePerson or Erase erase a customer who is still owed money, and can then never be paid.
func EvenIfUnpaid() Option { return func(c *call) { c.set("even_if_unpaid", "true") } }
