//go:build long

package console

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

// The owner reads the trend against the days before, finds the customer who is compensated most
// often, and marks them.
func TestStoryTrendAndRepeatCustomer(t *testing.T) {
	for _, l := range []look{{phone, "zh-Hans", false, true}, {desk, "en", false, true}, {phone, "en", false, true}, {desk, "zh-Hans", false, true}} {
		t.Run(fmt.Sprint(l.width, l.lang), func(t *testing.T) {
			s := moneyCameBack(t)
			var label string
			for i, amount := range []string{"10.10", "10.20"} {
				no := fmt.Sprint("tea-", i)
				s.must(nil, s.platform().PutOrder(t.Context(), no, types.OrderFacts{
					State: "completed", Customer: "lily", Item: "紫砂壶 西施壶 220ml", Total: apitest.CNY("300.00"), PlacedAt: new(clocktest.Now()),
				}))
				label = s.payout(s.pay(no, amount)).CustomerLabel
			}
			b := newChrome(t, s.site).tab(l)
			sound := func(name string) { b.sound("figures-" + name + "-" + l.lang) }
			b.as("owner")
			b.open(Root + "/home")
			sound("home")
			b.press("#net-0 a")
			b.sees("¥67.30")
			sound("records")

			s.setClock(clocktest.Now().AddDate(0, 0, 7))
			menu := "#menu"
			if l.width == phone {
				b.press(`#menu a[href^="/console/settings"]`)
				menu = "#more"
			}
			b.press(menu + ` a[href^="/console/report"]`)
			b.press(".segments a:nth-child(3)")
			b.sees("−100.0%")
			b.has("#running")
			sound("compared")
			b.press(".segments a[rel=prev]")
			b.sees("¥67.30")
			b.press(`#groups .tabs a[href*="by=customer"]`)
			b.press(`#groups thead a[href*="sort=payouts"]`)
			sound("customers")
			b.press("#groups tbody th a")
			b.sees(label)
			b.open(Root + "/records")
			b.fill("search", label)
			b.press(".toolbar > button")
			sound("customer")
			b.press("#mark")
			b.press("button[value=mark]")
			sound("marks")
			b.press("#marks th a")
			b.has("#marked")
			b.open(Root + "/orders?from=2020-01-01")
			sound("orders")
		})
	}
}
