//go:build long

package console

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// An agent comes from the shop's order page, pays, types the code, and sees that it was
// paid.
func TestStoryPay(t *testing.T) {
	c := consoletest.NewChrome(t, consoletest.NewSite(t))
	for order, l := range map[string]consoletest.Look{"o1": {Width: consoletest.Desk, Lang: "en", Dark: false, Script: true}, "o2": {Width: consoletest.Phone, Lang: "zh-Hans", Dark: true, Script: false}} {
		b := c.Tab(l)
		b.LogIn(apitest.Agent)
		b.Open("/console/pay?order=" + order + "&entry=order_detail")
		b.Fill("amount", "12.3")
		b.Choose(`.chips label:nth-child(2)`)
		if l.Script {
			b.Has(".judged.yes") // while she types
		}
		b.Sound("story-pay-1-asks")
		b.Press(`button[value="ask"]`)
		b.Sound("story-pay-2-code")
		b.Confirm(b.PayoutNo())
		b.Has(".done")
		b.Sound("story-pay-3-paid")
	}
}

// Over the limit: the agent's page waits. The main account, whose list of what is to do is
// open on another screen, finds it there and approves, and the agent's page goes on to the
// code by itself.
func TestStoryApproval(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	c := consoletest.NewChrome(t, consoletest.NewSite(t))
	for order, script := range map[string]bool{"o1": true, "o2": false} {
		amy, boss := c.Tab(consoletest.Look{Width: consoletest.Phone, Lang: "zh-Hant", Dark: script, Script: script}), c.Tab(consoletest.Look{Width: consoletest.Desk, Lang: "zh-Hans", Dark: !script, Script: script})
		amy.As("agent")
		boss.As("owner")
		boss.Open("/console/todo")
		amy.Open("/console/pay?order=" + order)
		amy.Fill("amount", "150")
		amy.Choose(`.chips label`)
		if !script {
			amy.Press(`button[value="check"]`)
		}
		amy.Has(".judged.wait")
		amy.Press(`button[value="ask"]`)
		amy.Sound("story-approval-1-waits")
		task := `.task-rows a[href="/console/records/` + amy.PayoutNo() + `"]`
		boss.Has(task) // nobody has touched the boss's screen, nor amy's phone below
		boss.Has("#menu .count")
		boss.Sound("story-approval-2-todo")
		boss.Press(task)
		boss.Fill("why", "a large parcel")
		boss.Sound("story-approval-3-decides")
		boss.Press(`button[value="approve"]`)
		boss.Sees("¥150.00")
		boss.Sound("story-approval-4-confirms")
		boss.Press(`button.main[name="confirmation"]`)
		amy.Has(`[name="code"]`)
		amy.Confirm(amy.PayoutNo())
		amy.Has(".done")
		boss.Has(".done")
	}
}

// An amount above several limits gets one line beside its field, about the limit that refuses
// it, and the form keeps what was typed.
func TestStoryRefused(t *testing.T) {
	c := consoletest.NewChrome(t, consoletest.NewSite(t))
	for _, l := range []consoletest.Look{{Width: consoletest.Desk, Lang: "zh-Hans", Dark: true, Script: true}, {Width: consoletest.Phone, Lang: "en", Dark: false, Script: false}} {
		b := c.Tab(l)
		b.As("agent")
		b.Open("/console/pay?order=o1")
		b.Fill("amount", "1,234.50")
		b.Choose(`.chips label`)
		if !l.Script {
			b.Press(`button[value="check"]`)
		}
		b.Await("the judgement", func() bool { return consoletest.Ask[bool](b, `!!document.querySelector('.judged.no')`) })
		b.Press(`button[value="ask"]`)
		b.Sound("story-refused")
		if got := consoletest.Ask[[]string](b, `[...document.querySelectorAll('.problem, .field:has([name=amount]) .error')].map((e) => e.innerText)`); len(got) != 1 || !strings.Contains(got[0], "300.00") {
			t.Errorf("the errors are %q, want one about the order's 300.00", got)
		}
		if got := consoletest.Ask[string](b, `document.querySelector('[name=amount]').value`); got != "1,234.50" {
			t.Errorf("the form has %q", got)
		}
	}
}

// Ten customers in a pasted table get their money by one code; the row that can't be is
// left out.
func TestStorySeveral(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := consoletest.NewSite(t)
	c := consoletest.NewChrome(t, s)
	for first, l := range map[string]consoletest.Look{"a": {Width: consoletest.Desk, Lang: "en", Dark: false, Script: true}, "b": {Width: consoletest.Phone, Lang: "zh-Hant", Dark: true, Script: false}} {
		table := "订单号,金额,打款原因\n"
		for i := range 10 {
			no := first + string(rune('0'+i))
			if err := s.Orders(t.Context(), no); err != nil {
				t.Fatal(err)
			}
			table += no + "," + string(rune('1'+i%9)) + ".5" + string(rune('0'+i)) + ",补运费\n"
		}
		b := c.Tab(l)
		b.As("agent")
		b.Open("/console/several")
		b.Fill("table", table+"none,3.00,other\n")
		b.Press(`button[value="judge"]`)
		b.Sound("story-several-1-judged")
		if bad := consoletest.Ask[int](b, `document.querySelectorAll('tbody .badge.good').length`); bad != 10 {
			t.Errorf("%d rows would be paid", bad)
		}
		b.Press(`button[value="ask"]`)
		b.Sound("story-several-2-code")
		b.Confirm(consoletest.Ask[string](b, `document.querySelector('[name=payout]').value`))
		b.Has("tbody tr:last-child .badge.good")
		b.Await("all ten", func() bool {
			if !l.Script {
				b.Run(chromedp.Reload())
			}
			return strings.Contains(consoletest.Ask[string](b, `document.body.innerText`), "10 / 10")
		})
		b.Sound("story-several-3-paid")
	}
}
