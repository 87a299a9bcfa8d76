//go:build long

package console

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func TestComplaintsAndBatchesOnAPhone(t *testing.T) {
	s := newTypingShop(t)
	c := newChrome(t, s.site)
	owner := newSmallPhone(c, "wang")
	isPaid := func(no string) { poll.Until(t, no+" is paid", func() bool { return s.payout(no).Status == "PAID" }) }

	_, resend := s.resendTo(firstCard)
	owner.open(todoAddress)
	owner.sound("todo-dispute")
	owner.follow(`.task-rows .next a`)
	owner.sound("case-resend")
	owner.taps++ // below the evidence, which is to be read first
	owner.press(`#outcomes [value=uphold]`)
	owner.sound("case-confirm")
	owner.taps++
	owner.press(`[name=confirmation].danger`)
	owner.took("a complaint with its resend", 3, 0)
	isPaid(resend)

	batch := requestBatch(s, 11)
	owner.open(todoAddress)
	owner.sound("todo-batch")
	owner.choose(`.batch summary`)
	owner.choose(`[data-payout=` + batch[10] + `] input`)
	owner.sound("todo-batch-open")
	owner.sees("批量打款 10 笔")
	owner.sees("¥600.00")
	s.must(s.owner().Approve(t.Context(), batch[0], "")) // the list is refreshed, and must not tick the box again
	poll.Until(t, "the refresh", func() bool { return ask[int](owner.tab, `document.querySelectorAll('[name=ticked]').length`) == 10 })
	if ask[int](owner.tab, `document.querySelectorAll('[name=ticked]:checked').length`) != 9 {
		t.Error("the refresh has ticked the box again")
	}
	owner.open(todoAddress)
	owner.follow(`[value=approve_batch]`)
	owner.took("a batch", 1, 0)
	for _, no := range batch[:10] {
		isPaid(no)
	}
	if got := s.payout(batch[10]).Status; got != "AWAITING_APPROVAL" {
		t.Errorf("the payout that was left out is %s", got)
	}

	owner.open(Root + settingsPath)
	owner.choose(`#developers summary`)
	owner.sound("settings-single-shop")

	agent := newSmallPhone(c, "amy")
	agent.open(payoutAddress(batch[0]))
	ask[bool](agent.tab, `!!(navigator.clipboard.writeText = async () => {})`) // a headless browser has no clipboard
	agent.choose(`#message .copy button`)
	poll.Until(t, "the row has ended on another device", func() bool {
		return !strings.Contains(s.upToDate(apitest.Agent).get(todoAddress).html, batch[0])
	})
	s.upToDate(apitest.Agent).get(todoAddress).has(t, batch[1])

	agent.open(payoutAddress(batch[1]))
	agent.choose(`#not-received summary`)
	agent.sound("report-wrong-card")
	agent.press(`[value=wrong_payee]`)
	s.wang.get(caseAddress(batch[1]+"-D1")).has(t, english("case.ask.wrong_payee", "money", "¥60.00"))
}

func TestRestOfABatchIsRejected(t *testing.T) {
	s := newTypingShop(t)
	batch := requestBatch(s, 3)
	owner := newSmallPhone(newChrome(t, s.site), "wang")
	owner.open(todoAddress)
	owner.choose(`.batch summary`)
	for _, no := range batch[1:] {
		owner.choose(`[data-payout=` + no + `] input`)
	}
	owner.press(`[value=approve_batch]`)
	owner.open(todoAddress)
	owner.sees("批量打款 2 笔")
	owner.has(`.batch details[open] [name=ticked]`)

	owner.choose(`[data-payout=` + batch[1] + `] input`)
	owner.choose(`.batch summary.button`)
	owner.fill("why", "too much\r")
	owner.awaitVisible(`[name=confirmation].danger`)
	owner.press(`[name=confirmation].danger`)
	for no, want := range map[string]string{batch[1]: "REJECTED", batch[2]: "AWAITING_APPROVAL"} {
		poll.Until(t, no+" is "+want, func() bool { return s.payout(no).Status == want })
	}
}

func TestBusyToDoKeepsItsPosition(t *testing.T) {
	s := newTypingShop(t)
	fillToDo(s)
	owner := newSmallPhone(newChrome(t, s.site), "wang")
	show := func(name string, width, height int64, dark bool) {
		owner.turn(look{width, "zh-Hans", dark, true})
		emulate(owner.tab, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: 1})
		owner.open(todoAddress)
		owner.sound(name)
	}
	show("todo-busy-whole-dark", desk, 1500, true)
	show("todo-busy", desk, 800, false)
	show("todo-busy", phone, 664, false)

	const row = `#todo li:nth-child(6)`
	top := func() int {
		return ask[int](owner.tab, `Math.round(document.querySelector('`+row+`').getBoundingClientRect().top)`)
	}
	var before int
	press := func(button string) {
		ask[bool](owner.tab, `document.querySelector('`+row+button+`').scrollIntoView({block: 'center'}), true`) // as pressing will
		before = top()
		owner.press(row + button)
	}
	keepsPosition := func(after string) {
		owner.has(`.saved.floating`)
		if got := top(); got < before-1 || got > before+1 {
			t.Errorf("after %s, the list moved from %d to %d", after, before, got)
		}
	}
	press(` [value=approve]`)
	keepsPosition("an approval")
	owner.sound("todo-after-approval")
	owner.choose(row + ` summary`)
	press(` [value=reject]`)
	owner.press(`[name=confirmation].danger`)
	keepsPosition("a rejection")
}
