//go:build long

package records

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// On an older policy the owner turns return postage on, and an agent repays it after a full refund.
func TestStoryReturnPostage(t *testing.T) {
	for _, width := range []int64{consoletest.Phone, consoletest.Desk} {
		t.Run(fmt.Sprint(width), func(t *testing.T) {
			s := consoletest.NewClearingSite(t)
			c := consoletest.NewChrome(t, s.Site)
			total := apitest.CNY("268.00")
			facts := types.OrderFacts{State: "completed", Customer: "lily", Total: total, Item: "紫砂壶 西施壶 220ml"}
			s.Must(nil, s.Platform().PutOrder(t.Context(), "2026122900017", facts))
			facts.State, facts.Refunded = "交易关闭", &total
			s.Must(nil, s.Platform().PutOrder(t.Context(), "2026122900017", facts))
			amy, admin := c.Tab(consoletest.Look{Width: width, Lang: "zh-Hans", Dark: false, Script: true}), c.Tab(consoletest.Look{Width: width, Lang: "zh-Hans", Dark: false, Script: true})
			amy.As("agent")
			admin.LogIn(apitest.Platform)

			amy.Open(shell.Root + "/pay?order=2026122900017")
			amy.Sees("开启退货运费额度")
			amy.Sound("postage-1-off")
			admin.Open(shell.PoliciesPath + "standard")
			admin.Fill("allowance_amount", "30")
			admin.Sound("postage-2-limits")
			admin.Press(`button[value=limits]`)
			admin.Sound("postage-3-confirm")
			admin.Press(`button[name=confirmation]`)

			amy.Open(shell.Root + "/orders/2026122900017")
			amy.Press(`#pay`)
			if got := consoletest.Ask[string](amy, `[...document.querySelectorAll('[name=reason]')].map(r => r.value + ' ' + r.checked).join()`); got != "return_shipping true" {
				t.Errorf("the reasons are %q", got)
			}
			amy.SoundForm("postage-4-pay")
			amy.Fill("amount", "30.01")
			amy.Has(".judged.no")
			amy.SoundForm("postage-5-too-much")
			amy.Fill("amount", "30")
			amy.Has(".judged.yes")
			amy.Press(`button[value=ask]`)
			amy.Confirm(amy.PayoutNo())
			amy.Has(`#payment .done`)

			amy.Open(shell.Root + "/pay?order=2026122900017")
			amy.Has(`.problem`)
			amy.Sound("postage-6-used")
			amy.Open(shell.Root + "/pay?order=o1")
			amy.Has(`#allowance`)
			amy.SoundForm("postage-7-other-order")
		})
	}
}

// The owner marks a customer from Pay, approves their next payout, and removes the mark.
func TestStoryMarkedCustomer(t *testing.T) {
	for _, width := range []int64{consoletest.Phone, consoletest.Desk} {
		t.Run(fmt.Sprint(width), func(t *testing.T) {
			s := consoletest.NewClearingSite(t)
			c := consoletest.NewChrome(t, s.Site)
			for _, no := range []string{"A1", "A2"} {
				s.Must(nil, s.Platform().PutOrder(t.Context(), no, types.OrderFacts{State: "completed", Customer: "lily@example.com", Total: apitest.CNY("268.00")}))
			}
			amy, owner := c.Tab(consoletest.Look{Width: width, Lang: "zh-Hans", Dark: false, Script: true}), c.Tab(consoletest.Look{Width: width, Lang: "zh-Hans", Dark: false, Script: true})
			amy.As("agent")
			owner.As("owner")

			owner.Open(shell.Root + "/pay?order=A1")
			owner.Sound("mark-1-pay")
			owner.Choose(`#order-details summary`)
			owner.Press(`#mark`)
			owner.Press(`button[value=mark]`)
			owner.Has(`#marks`)
			owner.Sound("mark-2-list")

			amy.Open(shell.Root + "/pay?order=A2")
			amy.Has(`#marked`)
			amy.SoundForm("mark-3-shown")
			amy.Fill("amount", "5")
			amy.Choose(`[name=reason][value=quality]`)
			amy.Has(`#judged .wait`)
			amy.Press(`button[value=ask]`)
			amy.Confirm(amy.PayoutNo())
			owner.Open(shell.TodoAddress)
			owner.Sees("主账号已标记该客户")
			owner.Sound("mark-4-todo")
			owner.Press(`button[value=approve]`)
			amy.Has(`#payment .done`)

			owner.Open(shell.Root + "/marks")
			owner.Press(`button[value=unmark]`)
			amy.Open(shell.Root + "/pay?order=A1")
			if consoletest.Ask[bool](amy, `!!document.querySelector('#marked, #mark')`) {
				t.Error("Pay shows the agent a mark, or offers one")
			}
		})
	}
}
