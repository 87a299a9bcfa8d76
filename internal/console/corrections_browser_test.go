//go:build long

package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// The agent corrects a typo, the owner pays less, and the customer says that nothing has arrived.
func TestStoryCorrections(t *testing.T) {
	s := newClearingSite(t)
	c := newChrome(t, s.site)
	facts := types.OrderFacts{State: "completed", Customer: "lily", Payee: "bank:6200000000000013, 林梅", Total: apitest.CNY("260.00"), Item: "紫砂壶"}
	s.must(nil, s.platform().PutOrder(t.Context(), "7001", facts))
	amy, owner := c.tab(look{phone, "zh-Hans", false, true}), c.tab(look{phone, "zh-Hans", false, true})
	amy.as("agent")
	owner.as("owner")
	fill := func(amount string) {
		amy.open(Root + "/pay?order=7001")
		amy.fill("amount", amount)
		amy.choose(`[name=reason][value=quality]`)
	}
	fill("98")
	amy.press(`button[value=ask]`)
	fill("88")
	amy.choose(`[name=unpaid][value^=mistake]`)
	amy.soundForm("corrections-1-mistake")
	amy.press(`button[value=ask]`)
	amy.confirm(amy.payoutNo())

	owner.open(todoAddress)
	owner.sound("corrections-2-approval")
	owner.press(`a.less`)
	owner.fill("amount", "20")
	owner.soundForm("corrections-3-less")
	owner.press(`button[value=ask]`)
	paid := owner.payoutNo()
	owner.confirm(paid)
	owner.has(`#payment .done`)
	amy.open(todoAddress)
	amy.sees("¥20.00")
	amy.sound("corrections-4-told")

	fill("20")
	amy.choose(`[name=unpaid][value="` + paid + `"]`) // the question appears while she types
	amy.soundForm("corrections-5-missing")
	amy.press(`button[value=ask]`)
	if got := s.payout(amy.payoutNo()).Replaces; got != paid {
		t.Errorf("the payout replaces %q, want %s", got, paid)
	}
}
