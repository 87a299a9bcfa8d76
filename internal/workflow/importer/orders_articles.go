package importer

import (
	"regexp"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/format/article"
	"github.com/amends-ledger/amends/internal/format/sheet/columns"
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
)

// addArticles lists the articles of a row's item.
func (r *Orders) addArticles(o *fileOrder, text string) {
	text = strings.Join(strings.Fields(text), " ")
	names := []string{text}
	switch {
	case strings.Contains(text, "× ") && firstQuantity.MatchString(text):
		names = nextQuantity.Split(", "+text, -1)
	case r.joinedTitles && strings.Contains(text, "，"):
		names = strings.Split(text, "，")
	case r.joinedTitles:
		names = strings.Split(text, ",")
	case strings.Contains(text, "; "):
		names = article.Split(text)
	}
	o.addArticles(names)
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
