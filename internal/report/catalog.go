package report

import (
	"cmp"
	"context"
	"strings"

	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/projections/statistics"
)

// baskets are some orders.
type baskets struct {
	orders int64
	size   int64 // the sum of their numbers of articles
}

// catalog is what was sold in a period and a currency.
type catalog struct {
	orders   int64               // that have articles
	articles map[string]*baskets // the orders of each
	size     int64               // the sum of their sizes
	doubtful bool                // its orders are no measure of sales
}

// catalogs are a period's catalogs, with what decides whether an order is in them.
type catalogs struct {
	byCurrency map[string]*catalog
	periods    map[string]salesPeriod // by merchant
}

// orders returns how many orders had an article: 0 if that is not known.
func (c *catalogs) orders(currency, name string) int64 {
	if c == nil || c.byCurrency[currency] == nil || c.byCurrency[currency].articles[name] == nil {
		return 0
	}
	return c.byCurrency[currency].articles[name].orders
}

// covers reports whether a merchant's order was placed in the period.
func (c *catalogs) covers(merchant string, o *orders.Sale) bool {
	p, known := c.periods[merchant]
	return known && !o.PlacedAt.Before(p.from) && o.PlacedAt.Before(p.to)
}

// catalogs counts the orders of each article. It leaves out a currency whose orders are doubtful.
func (s Source) catalogs(ctx context.Context, f statistics.Filter) (*catalogs, error) {
	all := &catalogs{byCurrency: map[string]*catalog{}, periods: map[string]salesPeriod{}}
	if s.Orders == nil {
		return all, nil
	}
	ctx, cancel := salesContext(ctx)
	defer cancel()
	periods, err := s.salesPeriods(ctx, f)
	if err != nil {
		return nil, err
	}
	var basket []string
	for _, p := range periods {
		all.periods[p.merchant] = p
		var policyErr error
		err := s.Orders.SalesByItem(ctx, []string{p.merchant}, p.from, p.to, func(o orders.Sale) {
			c := all.byCurrency[string(o.Total.Currency)]
			if c == nil {
				c = &catalog{articles: map[string]*baskets{}}
				all.byCurrency[string(o.Total.Currency)] = c
			}
			c.doubtful = c.doubtful || p.doubtful || o.Fetched
			sale, err := p.isSale(o.State)
			policyErr = cmp.Or(policyErr, err)
			if sale {
				basket = article.AppendSplit(basket[:0], o.Item)
				c.add(basket, o.Orders)
			}
		})
		if err := cmp.Or(err, policyErr); err != nil {
			return nil, err
		}
	}
	for currency, c := range all.byCurrency {
		if c.doubtful || c.orders == 0 || f.Currency != "" && currency != f.Currency {
			delete(all.byCurrency, currency)
		}
	}
	return all, nil
}

// add counts so many orders of one basket.
func (c *catalog) add(basket []string, orders int64) {
	if len(basket) == 0 {
		return
	}
	c.orders += orders
	size := orders * int64(len(basket))
	for _, name := range basket {
		sold := c.articles[name]
		if sold == nil {
			sold = &baskets{}
			c.articles[strings.Clone(name)] = sold
		}
		sold.orders += orders
		sold.size += size
		c.size += size
	}
}
