package demo

import (
	"fmt"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// plainOrdersPerDay have no payout. They give the articles their rates.
const plainOrdersPerDay = 12

// nth takes turns among the invented names of a message.
func nth(list string, n int) string {
	names := strings.Split(list, " / ")
	return names[n%len(names)]
}

// orderNumber is the number of the nth sample order. The numbers have gaps, as those in a real shop's payouts do.
func orderNumber(n int) string { return fmt.Sprint("CT", 480_000+13*n) }

// basketOf returns the articles of the nth order. One article sells little and often arrives broken,
// which the report should point out.
func basketOf(words *texts.Language, n int, fragile bool) string {
	if fragile {
		return words.Say("demo.sample.fragile")
	}
	return nth(words.Say("demo.sample.baskets"), n)
}

// plainOrders returns the orders that needed no payout.
func plainOrders(words *texts.Language, now time.Time) []orders.Patch {
	all := make([]orders.Patch, historyDays*plainOrdersPerDay)
	for n := range all {
		all[n] = orders.Patch{Item: basketOf(words, n, n%20 == 0), Facts: domain.OrderFacts{
			ID: orderNumber(1001 + n), State: "completed", PlacedAt: now.Add(-time.Duration(len(all)-n) * day / plainOrdersPerDay),
			Total: yuan(99_00 + 10*sampleAmounts[n%len(sampleAmounts)]), Refunded: yuan(0),
		}}
	}
	return all
}
