//go:build long

package todo

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func TestComplaintsAndBatchesOnAPhone(t *testing.T) {
	s := consoletest.NewTypingShop(t)
	c := consoletest.NewChrome(t, s.Site)
	owner := consoletest.NewSmallPhone(c, "wang")
	isPaid := func(no string) { poll.Until(t, no+" is paid", func() bool { return s.Payout(no).Status == "PAID" }) }

	_, resend := s.ResendTo(consoletest.FirstCard)
	owner.Open(shell.TodoAddress)
	owner.Sound("todo-dispute")
	owner.Follow(`.task-rows .next a`)
	owner.Sound("case-resend")
	owner.Taps++ // below the evidence, which is to be read first
	owner.Press(`#outcomes [value=uphold]`)
	owner.Sound("case-confirm")
	owner.Taps++
	owner.Press(`[name=confirmation].danger`)
	owner.Took("a complaint with its resend", 3, 0)
	isPaid(resend)

	batch := requestBatch(s, 11)
	owner.Open(shell.TodoAddress)
	owner.Sound("todo-batch")
	owner.Choose(`.batch summary`)
	owner.Choose(`[data-payout=` + batch[10] + `] input`)
	owner.Sound("todo-batch-open")
	owner.Sees("批量打款 10 笔")
	owner.Sees("¥600.00")
	s.Must(s.Owner().Approve(t.Context(), batch[0], "")) // the list is refreshed, and must not tick the box again
	poll.Until(t, "the refresh", func() bool {
		return consoletest.Ask[int](owner.Tab, `document.querySelectorAll('[name=ticked]').length`) == 10
	})
	if consoletest.Ask[int](owner.Tab, `document.querySelectorAll('[name=ticked]:checked').length`) != 9 {
		t.Error("the refresh has ticked the box again")
	}
	owner.Open(shell.TodoAddress)
	owner.Follow(`[value=approve_batch]`)
	owner.Took("a batch", 1, 0)
	for _, no := range batch[:10] {
		isPaid(no)
	}
	if got := s.Payout(batch[10]).Status; got != "AWAITING_APPROVAL" {
		t.Errorf("the payout that was left out is %s", got)
	}

	owner.Open(shell.Root + shell.SettingsPath)
	owner.Choose(`#developers summary`)
	owner.Sound("settings-single-shop")

	agent := consoletest.NewSmallPhone(c, "amy")
	agent.Open(shell.PayoutAddress(batch[0]))
	consoletest.Ask[bool](agent.Tab, `!!(navigator.clipboard.writeText = async () => {})`) // a headless browser has no clipboard
	agent.Choose(`#message .copy button`)
	poll.Until(t, "the row has ended on another device", func() bool {
		return !strings.Contains(s.UpToDate(apitest.Agent).Get(shell.TodoAddress).HTML, batch[0])
	})
	s.UpToDate(apitest.Agent).Get(shell.TodoAddress).Has(t, batch[1])

	agent.Open(shell.PayoutAddress(batch[1]))
	agent.Choose(`#not-received summary`)
	agent.Sound("report-wrong-card")
	agent.Press(`[value=wrong_payee]`)
	s.Wang.Get(parts.CaseAddress(batch[1]+"-D1")).Has(t, consoletest.English("case.ask.wrong_payee", "money", "¥60.00"))
}

func TestRestOfABatchIsRejected(t *testing.T) {
	s := consoletest.NewTypingShop(t)
	batch := requestBatch(s, 3)
	owner := consoletest.NewSmallPhone(consoletest.NewChrome(t, s.Site), "wang")
	owner.Open(shell.TodoAddress)
	owner.Choose(`.batch summary`)
	for _, no := range batch[1:] {
		owner.Choose(`[data-payout=` + no + `] input`)
	}
	owner.Press(`[value=approve_batch]`)
	owner.Open(shell.TodoAddress)
	owner.Sees("批量打款 2 笔")
	owner.Has(`.batch details[open] [name=ticked]`)

	owner.Choose(`[data-payout=` + batch[1] + `] input`)
	owner.Choose(`.batch summary.button`)
	owner.Fill("why", "too much\r")
	owner.AwaitVisible(`[name=confirmation].danger`)
	owner.Press(`[name=confirmation].danger`)
	for no, want := range map[string]string{batch[1]: "REJECTED", batch[2]: "AWAITING_APPROVAL"} {
		poll.Until(t, no+" is "+want, func() bool { return s.Payout(no).Status == want })
	}
}

func TestBusyToDoKeepsItsPosition(t *testing.T) {
	s := consoletest.NewTypingShop(t)
	fillToDo(s)
	owner := consoletest.NewSmallPhone(consoletest.NewChrome(t, s.Site), "wang")
	show := func(name string, width, height int64, dark bool) {
		owner.Turn(consoletest.Look{Width: width, Lang: "zh-Hans", Dark: dark, Script: true})
		consoletest.Emulate(owner.Tab, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: 1})
		owner.Open(shell.TodoAddress)
		owner.Sound(name)
	}
	show("todo-busy-whole-dark", consoletest.Desk, 1500, true)
	show("todo-busy", consoletest.Desk, 800, false)
	show("todo-busy", consoletest.Phone, 664, false)

	const row = `#todo li:nth-child(6)`
	top := func() int {
		return consoletest.Ask[int](owner.Tab, `Math.round(document.querySelector('`+row+`').getBoundingClientRect().top)`)
	}
	var before int
	press := func(button string) {
		consoletest.Ask[bool](owner.Tab, `document.querySelector('`+row+button+`').scrollIntoView({block: 'center'}), true`) // as pressing will
		before = top()
		owner.Press(row + button)
	}
	keepsPosition := func(after string) {
		owner.Has(`.saved.floating`)
		if got := top(); got < before-1 || got > before+1 {
			t.Errorf("after %s, the list moved from %d to %d", after, before, got)
		}
	}
	press(` [value=approve]`)
	keepsPosition("an approval")
	owner.Sound("todo-after-approval")
	owner.Choose(row + ` summary`)
	press(` [value=reject]`)
	owner.Press(`[name=confirmation].danger`)
	keepsPosition("a rejection")
}
