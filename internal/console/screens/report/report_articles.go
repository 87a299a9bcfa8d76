package report

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// articleFindings say which articles stand out from the shop's rate.
type articleFindings struct {
	Unknown  string // why there are no rates
	ShopRate string
	Unusual  []unusualArticle
}

type unusualArticle struct{ Name, Href, Rate, Excess, Reason, ReasonHref string }

// addArticles completes a table by item.
func (r *reportView) addArticles(v *shell.Visit, t *reportTable, found *types.Statistics) {
	t.Articles = &articleFindings{}
	if len(found.Rates) == 0 {
		t.Articles.Unknown = v.Say("report.rate.unknown")
		if found.SalesFailed {
			t.Articles.Unknown = v.Say("report.sales.failed")
		}
		return
	}
	shop := found.Rates[0] // the report has one currency
	t.Articles.ShopRate = shop.Rate
	t.Total.Orders, t.Total.Rate = parts.ShowCount(shop.Orders), shop.Rate
	for _, a := range shop.Unusual {
		rate := v.Say("report.unusual.rate", "rate", a.Rate, "shop", shop.Rate)
		if a.Orders == 0 {
			rate = v.Say("report.unusual.unsold", "count", parts.ShowCount(a.Payouts))
		}
		t.Articles.Unusual = append(t.Articles.Unusual, unusualArticle{
			Name:       a.Name,
			Href:       r.link("/records", r.Period, "item", a.Name, "booked", "yes"),
			Rate:       rate,
			Excess:     v.Say("report.unusual.excess", "money", display.ShownIn(display.MinorOf(a.Excess), r.Currency)),
			Reason:     v.Say("report.unusual.reason", "reason", parts.ReasonName(v, a.Reason), "part", parts.ShowCount(a.ReasonPayouts), "whole", parts.ShowCount(a.Payouts)),
			ReasonHref: r.link("/records", r.Period, "item", a.Name, "booked", "yes", "reason", a.Reason),
		})
		for i := range t.Rows {
			t.Rows[i].Unusual = t.Rows[i].Unusual || !t.Rows[i].Rest && t.Rows[i].Name == a.Name
		}
	}
}

// sumGroup is the figures of one row. An item or a customer does not count a payout that came back, and an
// article counts every payout that it has a share of.
func sumGroup(g types.StatisticsGroup) parts.ReportSum {
	s := parts.SumGroups(g)
	if g.Compensations != nil {
		s.Payouts = *g.Compensations
	}
	if g.Article != nil {
		s.Payouts, s.Refused = g.Article.Payouts, g.Article.Refused
	}
	return s
}

// countRow is a row without money, by which the counts of the others add up to the report's.
type countRow struct {
	name             string
	payouts, refused int64
}

// countRows make up for what sumGroup leaves out, and for what it counts more than once.
func countRows(v *shell.Visit, groups []types.StatisticsGroup) []countRow {
	returned, shared := countRow{name: v.Say("report.count.returned")}, countRow{name: v.Say("report.count.shared")}
	for _, g := range groups {
		once, shown := *cmp.Or(g.Compensations, &g.Booked.Paid.Count), sumGroup(g)
		returned.payouts += g.Booked.Paid.Count - once
		shared.payouts += once - shown.Payouts
		shared.refused += g.Refused.Count - shown.Refused
	}
	return slices.DeleteFunc([]countRow{returned, shared}, func(row countRow) bool { return row.payouts == 0 && row.refused == 0 })
}

func (row *reportRow) addRate(a *types.ArticleRate) {
	if a == nil {
		return
	}
	row.Orders, row.Rate = "–", cmp.Or(a.Rate, "–")
	if a.Orders > 0 {
		row.Orders = parts.ShowCount(a.Orders)
	}
}
