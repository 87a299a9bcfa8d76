package console

import (
	"cmp"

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
			Reason:     v.say("report.unusual.reason", "reason", v.reason(a.Reason), "part", showCount(a.ReasonPayouts), "whole", showCount(a.Payouts)),
			ReasonHref: r.link("/records", r.Period, "item", a.Name, "booked", "yes", "reason", a.Reason),
		})
		for i := range t.Rows {
			t.Rows[i].Unusual = t.Rows[i].Unusual || !t.Rows[i].Rest && t.Rows[i].Name == a.Name
		}
	}
}

// sumGroup is the figures of one row. An article counts every payout that it has a share of.
func sumGroup(g types.StatisticsGroup) reportSum {
	s := sumGroups(g)
	if g.Article != nil {
		s.payouts, s.refused = g.Article.Payouts, g.Article.Refused
	}
	return s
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
