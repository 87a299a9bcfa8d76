// Package report joins payouts with their orders: it groups them by item, customer or rule, finds
// the payouts behind a figure, and adds up sales. It stores nothing, so an item has no copy that
// an erasure, a restore or another node could miss.
package report

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/orders"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/vault"
)

// Orders is a store of orders that reports can read.
type Orders interface {
	Items(ctx context.Context, merchant string, numbers []string) ([]string, error)
	Search(ctx context.Context, q orders.Query) ([]orders.Found, error)
	Sales(ctx context.Context, merchants []string, from, to time.Time, visit func(orders.Sale)) error
}

// Source is what reports are read from.
type Source struct {
	Views  *projections.DB
	Vault  *vault.Vault
	Orders Orders // nil: there are neither items nor sales
	// Policy returns the policy that reads the states of a merchant's orders.
	Policy func(ctx context.Context, merchant string) (*domain.Policy, error)
}

// New returns the source of a ledger's reports.
func New(l *ledger.Ledger, views *projections.DB, v *vault.Vault, store orders.Source) Source {
	s := Source{Views: views, Vault: v, Policy: func(ctx context.Context, merchant string) (*domain.Policy, error) {
		name := ""
		err := l.View(ctx, merchant, func(m *domain.Merchant) { name = m.Profile.Policy })
		published, _ := l.Policy(name) // without one, the well-known states apply
		return &published.Policy, err
	}}
	s.Orders, _ = store.(Orders)
	return s
}

// Items returns the item of each record's order, or "".
func (s Source) Items(ctx context.Context, of []records.Record) ([]string, error) {
	return s.items(ctx, len(of), func(i int) (merchant, order, customer string) { return of[i].Merchant, of[i].OrderNo, of[i].Customer })
}

// items leaves out those of erased customers, which a shared order keeps for the other merchants.
func (s Source) items(ctx context.Context, n int, at func(i int) (merchant, order, customer string)) ([]string, error) {
	all, byMerchant := make([]string, n), map[string][]int{}
	for i := range n {
		if merchant, order, _ := at(i); merchant != "" && order != "" && s.Orders != nil {
			byMerchant[merchant] = append(byMerchant[merchant], i)
		}
	}
	for merchant, indexes := range byMerchant {
		numbers, customers := make([]string, len(indexes)), make([]string, len(indexes))
		for j, i := range indexes {
			_, numbers[j], customers[j] = at(i)
		}
		items, err := s.Orders.Items(ctx, merchant, numbers)
		if err != nil {
			return nil, err
		}
		erased, err := s.Vault.At(merchant).Erased(ctx, customers)
		if err != nil {
			return nil, err
		}
		for j, i := range indexes {
			if !erased[j] {
				all[i] = items[j]
			}
		}
	}
	return all, nil
}
