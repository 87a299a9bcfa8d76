package cli

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/cli/print"
)

// articleColumns are the further columns of the statistics by item.
func articleColumns() []print.Column[outcomeCount] {
	type column = print.Column[outcomeCount]
	orders := func(c outcomeCount) string {
		if c.Article.Orders == 0 {
			return ""
		}
		return print.Number(c.Article.Orders)
	}
	return []column{
		{Key: "payouts", Title: "payouts", Right: true, Main: true, Value: func(c outcomeCount) string { return print.Number(c.Article.Payouts) }},
		{Key: "orders", Title: "orders", Right: true, Value: orders},
		{Key: "payouts_per_100_orders", Title: "per 100 orders", Right: true, Value: func(c outcomeCount) string { return c.Article.Rate }},
		{Key: "shop_payouts_per_100_orders", Title: "shop's rate", Right: true, Value: func(c outcomeCount) string { return c.ShopRate }},
		{Key: "unusual_excess", Title: "excess", Wide: true, Value: func(c outcomeCount) string { return c.Excess }},
		{Key: "unusual_reason", Title: "leading reason", Wide: true, Value: func(c outcomeCount) string { return c.Reason }},
	}
}

// addRates compares a row by item with its shop.
func (c *outcomeCount) addRates(g *types.StatisticsGroup, shops []types.ShopRate) {
	if g.Article != nil {
		c.Article = *g.Article
	}
	for _, shop := range shops {
		if shop.Currency != c.Currency {
			continue
		}
		c.ShopRate = shop.Rate
		for _, a := range shop.Unusual {
			if a.Name == g.Group {
				c.Excess, c.Reason = a.Excess.Amount, a.Reason
			}
		}
	}
}

// noteSales tells people what the rows do not: that sales are missing, and which articles stand out.
func (a *app) noteSales(found *types.Statistics) {
	if found.SalesFailed {
		a.Note("%s", a.Words.Say("stats.sales.failed"))
	}
	if a.Format != print.AsTable {
		return
	}
	for _, shop := range found.Rates {
		if len(shop.Unusual) == 0 {
			a.Note("\n%s: %s", shop.Currency, a.Words.Say("report.unusual.none"))
			continue
		}
		a.Note("\n%s (%s)", a.Words.Say("report.unusual"), shop.Currency)
		for _, one := range shop.Unusual {
			rate := a.Words.Say("report.unusual.rate", "rate", one.Rate, "shop", shop.Rate)
			if one.Orders == 0 {
				rate = a.Words.Say("report.unusual.unsold", "count", one.Payouts)
			}
			a.Note("  %q\n    %s\n    %s\n    %s", one.Name, rate,
				a.Words.Say("report.unusual.excess", "money", one.Excess.Amount+" "+shop.Currency),
				a.Words.Say("report.unusual.reason", "reason", print.Reason(a.Words, one.Reason), "part", one.ReasonPayouts, "whole", one.Payouts))
		}
		a.Note("%s", a.Words.Say("report.unusual.method"))
	}
}
