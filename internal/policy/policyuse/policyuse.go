// Package policyuse says which merchants name which policy.
package policyuse

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

// User is a merchant with the policy that its profile names.
type User struct {
	Merchant, Policy string
	Currency         string
	Service          string // as in wallet.Shop
}

// Pays reports whether the merchant has opened the service and not closed it.
func (u *User) Pays() bool {
	return u.Service == string(domain.ServiceIsOpen) || u.Service == string(domain.ServiceIsSuspended)
}

func (u *User) fields() []any { return []any{&u.Merchant, &u.Policy, &u.Currency, &u.Service} }

// All lists the merchants by policy and ID.
func All(ctx context.Context, views *projections.DB) (all []User, err error) {
	const query = "SELECT merchant, policy, currency, service FROM wallet_shops JOIN wallet_balances USING (merchant) ORDER BY policy, merchant"
	err = views.Read(ctx, wallet.Name, func(r *projections.Reader) error {
		all, err = projections.Collect(projections.Select(r, (*User).fields, query))
		return err
	})
	return all, err
}
