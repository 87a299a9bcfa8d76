//go:build long

package report

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// The owner reads the trend against the days before, finds the customer who is compensated most
// often, and marks them.
func TestStoryTrendAndRepeatCustomer(t *testing.T) {
	for _, l := range []consoletest.Look{{Width: consoletest.Phone, Lang: "zh-Hans", Dark: false, Script: true}, {Width: consoletest.Desk, Lang: "en", Dark: false, Script: true}, {Width: consoletest.Phone, Lang: "en", Dark: false, Script: true}, {Width: consoletest.Desk, Lang: "zh-Hans", Dark: false, Script: true}} {
		t.Run(fmt.Sprint(l.Width, l.Lang), func(t *testing.T) {
			s := moneyCameBack(t)
			var label string
			for i, amount := range []string{"10.10", "10.20"} {
				no := fmt.Sprint("tea-", i)
				s.Must(nil, s.Platform().PutOrder(t.Context(), no, types.OrderFacts{
					State: "completed", Customer: "lily", Item: "紫砂壶 西施壶 220ml", Total: apitest.CNY("300.00"), PlacedAt: new(clocktest.Now()),
				}))
				label = s.Payout(s.Pay(no, amount)).CustomerLabel
			}
			b := consoletest.NewChrome(t, s.Site).Tab(l)
			sound := func(name string) { b.Sound("figures-" + name + "-" + l.Lang) }
			b.As("owner")
			b.Open(shell.Root + "/home")
			sound("home")
			b.Press("#net-0 a")
			b.Sees("¥67.30")
			sound("records")

			s.SetClock(clocktest.Now().AddDate(0, 0, 7))
			menu := "#menu"
			if l.Width == consoletest.Phone {
				b.Press(`#menu a[href^="/console/settings"]`)
				menu = "#more"
			}
			b.Press(menu + ` a[href^="/console/report"]`)
			b.Press(".segments a:nth-child(3)")
			b.Sees("−100.0%")
			b.Has("#running")
			sound("compared")
			b.Press(".segments a[rel=prev]")
			b.Sees("¥67.30")
			b.Press(`#groups .tabs a[href*="by=customer"]`)
			b.Press(`#groups thead a[href*="sort=payouts"]`)
			sound("customers")
			b.Press("#groups tbody th a")
			b.Sees(label)
			b.Open(shell.Root + "/records")
			b.Fill("search", label)
			b.Press(".toolbar > button")
			sound("customer")
			b.Press("#mark")
			b.Press("button[value=mark]")
			sound("marks")
			b.Press("#marks th a")
			b.Has("#marked")
			b.Open(shell.Root + "/orders?from=2020-01-01")
			sound("orders")
		})
	}
}
