package report

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// Orders is a store of orders that reports can read.
type Orders interface {
	SalesOf(ctx context.Context, merchant string, numbers []string) ([]orders.Sale, error)
	TrackingNumbers(ctx context.Context, merchant string, numbers []string) (map[string][]string, error)
	Search(ctx context.Context, q orders.Query) ([]orders.Found, error)
	SalesByDay(ctx context.Context, merchants []string, from, to time.Time, visit func(orders.Sale)) error
	SalesByItem(ctx context.Context, merchants []string, from, to time.Time, visit func(orders.Sale)) error
}

// Source is what reports are read from.
type Source struct {
	Views  *projections.DB
	Vault  *vault.Vault
	Orders Orders // nil: there are neither items nor sales
	// Policy returns the policy that reads the states of a merchant's orders.
	Policy func(ctx context.Context, merchant string) (*domain.Policy, error)
	// ViewPayouts is the ledger's, which knows the promises.
	ViewPayouts func(ctx context.Context, merchant string, payouts []string, look func(*domain.Merchant)) error
}

// New returns the source of a ledger's reports. stored may be nil.
func New(l *ledger.Ledger, views *projections.DB, v *vault.Vault, stored *orders.File) Source {
	s := Source{Views: views, Vault: v, ViewPayouts: l.ViewPayouts, Policy: func(ctx context.Context, merchant string) (*domain.Policy, error) {
		name := ""
		err := l.View(ctx, merchant, func(m *domain.Merchant) { name = m.Profile.Policy })
		published, _ := l.Policy(name) // without one, the well-known states apply
		return &published.Policy, err
	}}
	if stored != nil {
		s.Orders = stored
	}
	return s
}

// Items returns the item of each record's order, or "".
func (s Source) Items(ctx context.Context, of []records.Record) ([]string, error) {
	sales, err := s.salesOf(ctx, len(of), func(i int) (merchant, order, customer string) { return of[i].Merchant, of[i].OrderNo, of[i].Customer })
	items := make([]string, len(sales))
	for i := range sales {
		items[i] = article.Summary(sales[i].Item)
	}
	return items, err
}

// StoredItem returns the whole item of an order, or "".
func (s Source) StoredItem(ctx context.Context, merchant, orderNo string) (string, error) {
	if s.Orders == nil || merchant == "" || orderNo == "" {
		return "", nil
	}
	found, err := s.Orders.Search(ctx, orders.Query{Merchant: merchant, Number: orderNo, Limit: 1})
	if err != nil || len(found) == 0 {
		return "", err
	}
	return found[0].Item, nil
}

// Article returns the name of the article that a record's request named, or "".
func (s Source) Article(ctx context.Context, r *records.Record) (string, error) {
	if r.Article == 0 {
		return "", nil
	}
	erased, err := s.Vault.At(r.Merchant).Erased(ctx, []string{r.Customer})
	if err != nil || erased[0] {
		return "", err
	}
	item, err := s.StoredItem(ctx, r.Merchant, r.OrderNo)
	return article.Named(item, r.OrderNo, int(r.Article)), err
}

// salesOf looks up orders. It leaves out those of erased customers, whose items a shared order
// keeps for the other merchants.
func (s Source) salesOf(ctx context.Context, n int, at func(i int) (merchant, order, customer string)) ([]orders.Sale, error) {
	all, byMerchant := make([]orders.Sale, n), map[string][]int{}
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
		sales, err := s.Orders.SalesOf(ctx, merchant, numbers)
		if err != nil {
			return nil, err
		}
		erased, err := s.Vault.At(merchant).Erased(ctx, customers)
		if err != nil {
			return nil, err
		}
		for j, i := range indexes {
			if !erased[j] {
				all[i] = sales[j]
			}
		}
	}
	return all, nil
}
