package report

import (
	"context"
	"strings"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/projections/statistics"
)

// Article is what a row of the report by item has besides its shares.
type Article struct {
	Payouts, Refused int64 // that it has a share of; see fact.isCompensation
	Orders           int64 // 0 if there are none, or they are not known
}

// Rate is the number of payouts per 100 orders.
func (a Article) Rate() float64 {
	if a.Orders == 0 {
		return 0
	}
	return 100 * float64(a.Payouts) / float64(a.Orders)
}

// Report is a period in groups.
type Report struct {
	Groups []Group
	AsOf   eventstore.Position
	Shops  []Shop // by item, for each currency whose orders are known
	// SalesError is why the orders could not be added up. The groups then have none.
	SalesError error
}

// Articles is Groups by item, with each article's orders and the unusual ones.
func (s Source) Articles(ctx context.Context, f statistics.Filter, sort string, limit int) (r Report, err error) {
	facts, asOf, err := s.facts(ctx, f, ByItem)
	if err != nil {
		return r, err
	}
	sales, err := s.ordersOf(ctx, facts)
	if err != nil {
		return r, err
	}
	shares, names := share(facts, sales)
	r.AsOf = asOf
	sold, salesErr := s.catalogs(ctx, f)
	if salesErr == nil {
		r.Shops, salesErr = s.shops(ctx, f, sold, payouts{shares, names, sales})
	}
	if salesErr != nil {
		r.SalesError, sold = salesErr, nil
	}
	ranks, rankOf := rankGroups(shares, names, 0)
	for _, one := range ranks {
		one.Orders = sold.orders(one.currency, one.name)
	}
	r.Groups = arrange(nil, ranks, sort, limit)
	last := make([]int, len(r.Groups)) // the fact that a row counted last, from 1
	for i := range shares {
		part, row := &shares[i], rankOf[i].row
		g := &r.Groups[row]
		g.add(part)
		if g.Article == nil {
			g.Article = &Article{}
		}
		if g.Others == 0 {
			g.Article.Orders = rankOf[i].Orders
		}
		if last[row] != part.origin+1 { // the row of the others may have several shares of it
			last[row] = part.origin + 1
			g.Article.count(part)
		}
	}
	sortRows(r.Groups)
	return r, nil
}

// count adds a fact, or a share of one.
func (a *Article) count(f *fact) {
	if f.isCompensation() {
		a.Payouts++
	}
	if f.isRefusal() {
		a.Refused++
	}
}

func (s Source) ordersOf(ctx context.Context, facts []fact) ([]orders.Sale, error) {
	return s.salesOf(ctx, len(facts), func(i int) (merchant, order, customer string) {
		return facts[i].merchant, facts[i].order, facts[i].customer
	})
}

// noArticle gets the facts of an order without articles, or without the one that they are for.
var noArticle = []string{""}

// share divides each fact equally among the articles that it is for, and returns the name of each
// share. The first articles get the odd minor units, so a return cancels its payment exactly.
func share(facts []fact, sales []orders.Sale) (shares []fact, names []string) {
	shares, names = make([]fact, 0, len(facts)), make([]string, 0, len(facts))
	var basket []string
	for i, whole := range facts {
		whole.origin = i
		basket = article.AppendSplit(basket[:0], sales[i].Item)
		chosen := article.Tagged(basket, whole.order, int(whole.article))
		if len(chosen) == 0 {
			chosen = noArticle
		}
		left := whole.minor
		for n, name := range chosen {
			part := whole
			part.further = n > 0
			part.minor = divideUp(left, int64(len(chosen)-n))
			left -= part.minor
			shares, names = append(shares, part), append(names, name)
		}
	}
	return shares, names
}

// divideUp rounds away from zero.
func divideUp(minor, parts int64) int64 {
	if minor < 0 {
		return -divideUp(-minor, parts)
	}
	return (minor + parts - 1) / parts
}

// ItemFilter selects payouts by their articles.
type ItemFilter struct {
	Name string // of an article, or an order's whole item; "" selects the payouts without any
	Part string // of a name, in either case
}

// matches reports whether a share of an order with that item is selected.
func (f *ItemFilter) matches(name, item string) bool {
	if f.Part != "" && !strings.Contains(strings.ToLower(name), strings.ToLower(f.Part)) {
		return false
	}
	if f.Name == "" {
		return f.Part != "" || name == ""
	}
	if name == "" && len(article.Split(item)) < 2 { // the payout is not for the one article that is left
		return false
	}
	return f.Name == name || f.Name == item || f.Name == article.Summary(item)
}

// selectShares returns the shares that a filter selects. Each fact counts once among them.
func (s Source) selectShares(ctx context.Context, facts []fact, filter *ItemFilter) ([]fact, error) {
	sales, err := s.ordersOf(ctx, facts)
	if err != nil {
		return nil, err
	}
	shares, names := share(facts, sales)
	selected := shares[:0]
	for i, part := range shares {
		if filter.matches(names[i], sales[part.origin].Item) {
			part.further = len(selected) > 0 && selected[len(selected)-1].origin == part.origin
			selected = append(selected, part)
		}
	}
	return selected, nil
}
