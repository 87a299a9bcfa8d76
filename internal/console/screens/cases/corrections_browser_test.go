//go:build long

package cases

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// The agent corrects a typo, the owner pays less, and the customer says that nothing has arrived.
func TestStoryCorrections(t *testing.T) {
	s := consoletest.NewClearingSite(t)
	c := consoletest.NewChrome(t, s.Site)
	facts := types.OrderFacts{State: "completed", Customer: "lily", Payee: "bank:6200000000000013, 林梅", Total: apitest.CNY("260.00"), Item: "紫砂壶"}
	s.Must(nil, s.Platform().PutOrder(t.Context(), "7001", facts))
	amy, owner := c.Tab(consoletest.Look{Width: consoletest.Phone, Lang: "zh-Hans", Dark: false, Script: true}), c.Tab(consoletest.Look{Width: consoletest.Phone, Lang: "zh-Hans", Dark: false, Script: true})
	amy.As("agent")
	owner.As("owner")
	fill := func(amount string) {
		amy.Open(shell.Root + "/pay?order=7001")
		amy.Fill("amount", amount)
		amy.Choose(`[name=reason][value=quality]`)
	}
	fill("98")
	amy.Press(`button[value=ask]`)
	fill("88")
	amy.Choose(`[name=unpaid][value^=mistake]`)
	amy.SoundForm("corrections-1-mistake")
	amy.Press(`button[value=ask]`)
	amy.Confirm(amy.PayoutNo())

	owner.Open(shell.TodoAddress)
	owner.Sound("corrections-2-approval")
	owner.Press(`a.less`)
	owner.Fill("amount", "20")
	owner.SoundForm("corrections-3-less")
	owner.Press(`button[value=ask]`)
	paid := owner.PayoutNo()
	owner.Confirm(paid)
	owner.Has(`#payment .done`)
	amy.Open(shell.TodoAddress)
	amy.Sees("¥20.00")
	amy.Sound("corrections-4-told")

	fill("20")
	amy.Choose(`[name=unpaid][value="` + paid + `"]`) // the question appears while she types
	amy.SoundForm("corrections-5-missing")
	amy.Press(`button[value=ask]`)
	if got := s.Payout(amy.PayoutNo()).Replaces; got != paid {
		t.Errorf("the payout replaces %q, want %s", got, paid)
	}
}
