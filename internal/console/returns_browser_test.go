//go:build long

package console

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// On an older policy the owner turns return postage on, and an agent repays it after a full refund.
func TestStoryReturnPostage(t *testing.T) {
	for _, width := range []int64{phone, desk} {
		t.Run(fmt.Sprint(width), func(t *testing.T) {
			s := newClearingSite(t)
			c := newChrome(t, s.site)
			total := apitest.CNY("268.00")
			facts := types.OrderFacts{State: "completed", Customer: "lily", Total: total, Item: "紫砂壶 西施壶 220ml"}
			s.must(nil, s.platform().PutOrder(t.Context(), "2026122900017", facts))
			facts.State, facts.Refunded = "交易关闭", &total
			s.must(nil, s.platform().PutOrder(t.Context(), "2026122900017", facts))
			amy, admin := c.tab(look{width, "zh-Hans", false, true}), c.tab(look{width, "zh-Hans", false, true})
			amy.as("agent")
			admin.logIn(apitest.Platform)

			amy.open(Root + "/pay?order=2026122900017")
			amy.sees("开启退货运费额度")
			amy.sound("postage-1-off")
			admin.open(policiesPath + "standard")
			admin.fill("allowance_amount", "30")
			admin.sound("postage-2-limits")
			admin.press(`button[value=limits]`)
			admin.sound("postage-3-confirm")
			admin.press(`button[name=confirmation]`)

			amy.open(Root + "/orders/2026122900017")
			amy.press(`#pay`)
			if got := ask[string](amy, `[...document.querySelectorAll('[name=reason]')].map(r => r.value + ' ' + r.checked).join()`); got != "return_shipping true" {
				t.Errorf("the reasons are %q", got)
			}
			amy.soundForm("postage-4-pay")
			amy.fill("amount", "30.01")
			amy.has(".judged.no")
			amy.soundForm("postage-5-too-much")
			amy.fill("amount", "30")
			amy.has(".judged.yes")
			amy.press(`button[value=ask]`)
			amy.confirm(amy.payoutNo())
			amy.has(`#payment .done`)

			amy.open(Root + "/pay?order=2026122900017")
			amy.has(`.problem`)
			amy.sound("postage-6-used")
			amy.open(Root + "/pay?order=o1")
			amy.has(`#allowance`)
			amy.soundForm("postage-7-other-order")
		})
	}
}

// The owner marks a customer from Pay, approves their next payout, and removes the mark.
func TestStoryMarkedCustomer(t *testing.T) {
	for _, width := range []int64{phone, desk} {
		t.Run(fmt.Sprint(width), func(t *testing.T) {
			s := newClearingSite(t)
			c := newChrome(t, s.site)
			for _, no := range []string{"A1", "A2"} {
				s.must(nil, s.platform().PutOrder(t.Context(), no, types.OrderFacts{State: "completed", Customer: "lily@example.com", Total: apitest.CNY("268.00")}))
			}
			amy, owner := c.tab(look{width, "zh-Hans", false, true}), c.tab(look{width, "zh-Hans", false, true})
			amy.as("agent")
			owner.as("owner")

			owner.open(Root + "/pay?order=A1")
			owner.sound("mark-1-pay")
			owner.choose(`#order-details summary`)
			owner.press(`#mark`)
			owner.press(`button[value=mark]`)
			owner.has(`#marks`)
			owner.sound("mark-2-list")

			amy.open(Root + "/pay?order=A2")
			amy.has(`#marked`)
			amy.soundForm("mark-3-shown")
			amy.fill("amount", "5")
			amy.choose(`[name=reason][value=quality]`)
			amy.has(`#judged .wait`)
			amy.press(`button[value=ask]`)
			amy.confirm(amy.payoutNo())
			owner.open(todoAddress)
			owner.sees("主账号已标记该客户")
			owner.sound("mark-4-todo")
			owner.press(`button[value=approve]`)
			amy.has(`#payment .done`)

			owner.open(Root + "/marks")
			owner.press(`button[value=unmark]`)
			amy.open(Root + "/pay?order=A1")
			if ask[bool](amy, `!!document.querySelector('#marked, #mark')`) {
				t.Error("Pay shows the agent a mark, or offers one")
			}
		})
	}
}
