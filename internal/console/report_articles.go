package console

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
)

// articleFindings say which articles stand out from the shop's rate.
type articleFindings struct {
	Unknown  string // why there are no rates
	ShopRate string
	Unusual  []unusualArticle
}

type unusualArticle struct{ Name, Href, Rate, Excess, Reason, ReasonHref string }

// addArticles completes a table by item.
func (r *reportView) addArticles(v *visit, t *reportTable, found *types.Statistics) {
	t.Articles = &articleFindings{}
	if len(found.Rates) == 0 {
		t.Articles.Unknown = v.say("report.rate.unknown")
		if found.SalesFailed {
			t.Articles.Unknown = v.say("report.sales.failed")
		}
		return
	}
	shop := found.Rates[0] // the report has one currency
	t.Articles.ShopRate = shop.Rate
	t.Total.Orders, t.Total.Rate = showCount(shop.Orders), shop.Rate
	for _, a := range shop.Unusual {
		rate := v.say("report.unusual.rate", "rate", a.Rate, "shop", shop.Rate)
		if a.Orders == 0 {
			rate = v.say("report.unusual.unsold", "count", showCount(a.Payouts))
		}
		t.Articles.Unusual = append(t.Articles.Unusual, unusualArticle{
			Name:       a.Name,
			Href:       r.link("/records", r.Period, "item", a.Name, "booked", "yes"),
			Rate:       rate,
			Excess:     v.say("report.unusual.excess", "money", shownIn(minorOf(a.Excess), r.Currency)),
			Reason:     v.say("report.unusual.reason", "reason", reasonName(v, a.Reason), "part", showCount(a.ReasonPayouts), "whole", showCount(a.Payouts)),
			ReasonHref: r.link("/records", r.Period, "item", a.Name, "booked", "yes", "reason", a.Reason),
		})
		for i := range t.Rows {
			t.Rows[i].Unusual = t.Rows[i].Unusual || !t.Rows[i].Rest && t.Rows[i].Name == a.Name
		}
	}
}

// sumGroup is the figures of one row. An item or a customer does not count a payout that came back, and an
// article counts every payout that it has a share of.
func sumGroup(g types.StatisticsGroup) reportSum {
	s := sumGroups(g)
	if g.Compensations != nil {
		s.payouts = *g.Compensations
	}
	if g.Article != nil {
		s.payouts, s.refused = g.Article.Payouts, g.Article.Refused
	}
	return s
}

// countRow is a row without money, by which the counts of the others add up to the report's.
type countRow struct {
	name             string
	payouts, refused int64
}

// countRows make up for what sumGroup leaves out, and for what it counts more than once.
func countRows(v *visit, groups []types.StatisticsGroup) []countRow {
	returned, shared := countRow{name: v.say("report.count.returned")}, countRow{name: v.say("report.count.shared")}
	for _, g := range groups {
		once, shown := *cmp.Or(g.Compensations, &g.Booked.Paid.Count), sumGroup(g)
		returned.payouts += g.Booked.Paid.Count - once
		shared.payouts += once - shown.payouts
		shared.refused += g.Refused.Count - shown.refused
	}
	return slices.DeleteFunc([]countRow{returned, shared}, func(row countRow) bool { return row.payouts == 0 && row.refused == 0 })
}

func (row *reportRow) addRate(a *types.ArticleRate) {
	if a == nil {
		return
	}
	row.Orders, row.Rate = "–", cmp.Or(a.Rate, "–")
	if a.Orders > 0 {
		row.Orders = showCount(a.Orders)
	}
}
