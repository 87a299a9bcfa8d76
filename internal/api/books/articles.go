package books

import (
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/report"
)

// showRate is "" without orders.
func showRate(a report.Article) string {
	if a.Orders == 0 {
		return ""
	}
	return strconv.FormatFloat(a.Rate(), 'f', 2, 64)
}

func articleRate(a *report.Article) *types.ArticleRate {
	if a == nil {
		return nil
	}
	return &types.ArticleRate{Payouts: a.Payouts, Refused: a.Refused, Orders: a.Orders, Rate: showRate(*a)}
}

func shopRates(shops []report.Shop) (all []types.ShopRate) {
	for _, shop := range shops {
		rate := types.ShopRate{Currency: shop.Currency, Payouts: shop.Payouts, Orders: shop.Orders, Rate: showRate(shop.Article), Unusual: []types.UnusualArticle{}}
		for _, a := range shop.Unusual {
			rate.Unusual = append(rate.Unusual, types.UnusualArticle{
				Name: a.Name, Payouts: a.Payouts, Orders: a.Orders, Rate: showRate(a.Article),
				Excess: types.Sum(route.Money(a.Excess, shop.Currency)), Reason: a.Reason, ReasonPayouts: a.ReasonPayouts,
			})
		}
		all = append(all, rate)
	}
	return all
}
