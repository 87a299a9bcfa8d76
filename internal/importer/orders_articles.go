package importer

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// joinsTitles reports whether the item column is that of Taobao's report of orders, which has one
// row for an order, and commas between its titles. Anywhere else a comma is part of a name.
func joinsTitles(in *Table) bool {
	heading := columns.Fold(in.Heading("item"))
	return in.Together() == "" && (heading == columns.Fold("宝贝标题") || heading == columns.Fold("商品标题"))
}

var (
	// WooCommerce's analytics list an order as "2× Mug, 1× Tea, green".
	firstQuantity = regexp.MustCompile(`^\d[\d,.]*× `)
	nextQuantity  = regexp.MustCompile(`, \d[\d,.]*× `)
	// Its export extensions have a column for each article: "name:Mug|product_id:13|quantity:1".
	lineItem = regexp.MustCompile(`^name:(.*?)\|(?:product_id|sku|quantity):`)
)

// addArticles lists the articles of a row's item.
func (r *Orders) addArticles(o *fileOrder, row Row) {
	text := singleSpaced(row.Text("item"))
	names := []string{text}
	switch {
	case strings.HasPrefix(text, "name:") && lineItem.MatchString(text):
		names = lineItems(row.Texts("item"))
	case strings.Contains(text, ";") && joinsSubOrders(row, text):
		names = strings.Split(text, ";")
	case strings.Contains(text, "× ") && firstQuantity.MatchString(text):
		names = nextQuantity.Split(", "+text, -1)
	case r.joinedTitles:
		count, _ := strconv.Atoi(row.Text("article_count"))
		names = splitTitles(text, count)
	case strings.Contains(text, "; "):
		names = article.Split(text)
	}
	o.addArticles(names)
}

func singleSpaced(text string) string { return strings.Join(strings.Fields(text), " ") }

func lineItems(cells []string) (names []string) {
	for _, text := range cells {
		if found := lineItem.FindStringSubmatch(singleSpaced(text)); found != nil {
			names = append(names, found[1])
		}
	}
	return names
}

// joinsSubOrders reports whether a row has a title for each of its sub-orders, with semicolons
// between both, as Douyin writes an order in one row. Otherwise a semicolon is part of a title.
func joinsSubOrders(row Row, titles string) bool {
	return strings.Count(titles, ";") == strings.Count(row.Text("other_numbers"), ";")
}

// splitTitles separates so many titles, which may contain commas themselves. A count of 0 is unknown.
// If there are too many commas, the text stays whole: a piece of a title is no article.
func splitTitles(text string, count int) []string {
	wide, narrow := strings.Split(text, "，"), strings.Split(text, ",")
	titles := narrow
	if len(wide) > 1 {
		titles = wide
	}
	switch {
	case count < 1, len(titles) == count:
		return titles
	case count > 1 && len(narrow) == count:
		return narrow
	case len(slices.Compact(slices.Sorted(slices.Values(titles)))) > count:
		return []string{text}
	}
	return titles
}

// isSale is false for a row that was closed unpaid, or refunded before its shipment.
func (r *Orders) isSale(o *fileOrder) bool {
	state := r.stateByShipment(o)
	if len(r.policies) == 0 {
		return new(domain.Policy).IsSale(state)
	}
	return slices.ContainsFunc(r.policies, func(p domain.Policy) bool { return p.IsSale(state) })
}

// joinArticles adds those of another row. A row that never became a sale has no article beside one that did.
func (o *fileOrder) joinArticles(part *fileOrder) {
	switch {
	case o.unsold == part.unsold:
		o.addArticles(article.Split(part.item))
	case o.unsold:
		o.item, o.unsold = part.item, false
	}
}

func (o *fileOrder) addArticles(names []string) {
	for _, name := range names {
		o.item = article.Add(o.item, name)
	}
}

// putArticles uses the item where the list fits into it, which earlier releases accept too.
func (o *fileOrder) putArticles(into *types.OrderFacts) {
	if article.Summary(o.item) == o.item {
		into.Item = o.item
		return
	}
	into.Articles = new(article.Split(o.item))
}
