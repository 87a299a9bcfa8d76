package demo

import (
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/orders"
)

const (
	// fragileArticle sells little and often arrives broken, which the report should point out.
	fragileArticle = "Glass teapot"
	// plainOrdersPerDay have no payout. They give the articles their rates.
	plainOrdersPerDay = 12
)

// baskets are what the sample shop's customers buy.
var baskets = []string{
	"Green tea", "Jasmine tea", "Green tea; Tea cups", "Oolong tea", "Green tea", "Bamboo tray", "Jasmine tea; Oolong tea",
}

// basketOf returns the articles of the nth order with a payout.
func basketOf(n int, reason string) string {
	if reason == domain.ReasonQuality {
		return fragileArticle
	}
	return baskets[n%len(baskets)]
}

// plainOrders returns the orders that needed no payout.
func plainOrders(now time.Time) []orders.Patch {
	all := make([]orders.Patch, historyDays*plainOrdersPerDay)
	for n := range all {
		all[n] = orders.Patch{Item: baskets[n%len(baskets)], Facts: domain.OrderFacts{
			ID: fmt.Sprintf("sample-%04d", 1001+n), State: "completed", PlacedAt: now.Add(-time.Duration(len(all)-n) * day / plainOrdersPerDay),
			Total: yuan(99_00 + 10*sampleAmounts[n%len(sampleAmounts)]), Refunded: yuan(0),
		}}
		if n%20 == 0 {
			all[n].Item = fragileArticle
		}
	}
	return all
}
