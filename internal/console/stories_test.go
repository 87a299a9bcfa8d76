//go:build long

package console

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// sees waits until a text is on the page.
func (b *tab) sees(text string) {
	b.t.Helper()
	b.await(text, func() bool { return strings.Contains(ask[string](b, `document.body.innerText`), text) })
}

// has waits until something is on the page. It comes by itself where there is a script;
// without one people press the button for a reload.
func (b *tab) has(selector string) {
	b.t.Helper()
	b.await(selector, func() bool {
		there := ask[bool](b, `!!document.querySelector('`+selector+`')`)
		if !there && !b.look.script {
			b.run(chromedp.Reload())
		}
		return there
	})
}

func (b *tab) await(what string, there func() bool) {
	b.t.Helper()
	came := false
	defer func() {
		if !came {
			b.picture("failed")
			b.t.Logf("the page shows\n%s", ask[string](b, `document.body.innerText`))
		}
	}()
	poll.Until(b.t, what, there)
	came = true
}

// choose clicks something that leads nowhere.
func (b *tab) choose(selector string) {
	b.t.Helper()
	b.awaitVisible(selector)
	b.run(click(selector))
}

// payoutNo is the one whose page is open.
func (b *tab) payoutNo() string {
	b.t.Helper()
	at := ask[string](b, `location.pathname`)
	return at[strings.LastIndex(at, "/")+1:]
}

// confirm reads the code of a payout and hands it in.
func (b *tab) confirm(payout string) {
	b.t.Helper()
	code, err := b.s.Code(b, payout)
	if err != nil {
		b.t.Fatal(err)
	}
	b.fill("code", code)
	b.press(`button[value="confirm"]`)
}

// An agent comes from the shop's order page, pays, types the code, and sees that it was
// paid.
func TestStoryPay(t *testing.T) {
	c := newChrome(t, newSite(t))
	for order, l := range map[string]look{"o1": {desk, "en", false, true}, "o2": {phone, "zh-Hans", true, false}} {
		b := c.tab(l)
		b.logIn(apitest.Agent)
		b.open("/console/pay?order=" + order + "&entry=order_detail")
		b.fill("amount", "12.3")
		b.choose(`.chips label:nth-child(2)`)
		if l.script {
			b.has(".judged.yes") // while she types
		}
		b.sound("story-pay-1-asks")
		b.press(`button[value="ask"]`)
		b.sound("story-pay-2-code")
		b.confirm(b.payoutNo())
		b.has(".done")
		b.sound("story-pay-3-paid")
	}
}

// Over the limit: the agent's page waits. The main account, whose list of what is to do is
// open on another screen, finds it there and approves, and the agent's page goes on to the
// code by itself.
func TestStoryApproval(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	c := newChrome(t, newSite(t))
	for order, script := range map[string]bool{"o1": true, "o2": false} {
		amy, boss := c.tab(look{phone, "zh-Hant", script, script}), c.tab(look{desk, "zh-Hans", !script, script})
		amy.as("agent")
		boss.as("owner")
		boss.open("/console/todo")
		amy.open("/console/pay?order=" + order)
		amy.fill("amount", "150")
		amy.choose(`.chips label`)
		if !script {
			amy.press(`button[value="check"]`)
		}
		amy.has(".judged.wait")
		amy.press(`button[value="ask"]`)
		amy.sound("story-approval-1-waits")
		task := `.task-rows a[href="/console/records/` + amy.payoutNo() + `"]`
		boss.has(task) // nobody has touched the boss's screen, nor amy's phone below
		boss.has("#menu .count")
		boss.sound("story-approval-2-todo")
		boss.press(task)
		boss.fill("why", "a large parcel")
		boss.sound("story-approval-3-decides")
		boss.press(`button[value="approve"]`)
		boss.sees("¥150.00")
		boss.sound("story-approval-4-confirms")
		boss.press(`button.main[name="confirmation"]`)
		amy.has(`[name="code"]`)
		amy.confirm(amy.payoutNo())
		amy.has(".done")
		boss.has(".done")
	}
}

// An amount above several limits gets one line beside its field, about the limit that refuses
// it, and the form keeps what was typed.
func TestStoryRefused(t *testing.T) {
	c := newChrome(t, newSite(t))
	for _, l := range []look{{desk, "zh-Hans", true, true}, {phone, "en", false, false}} {
		b := c.tab(l)
		b.as("agent")
		b.open("/console/pay?order=o1")
		b.fill("amount", "1,234.50")
		b.choose(`.chips label`)
		if !l.script {
			b.press(`button[value="check"]`)
		}
		b.await("the judgement", func() bool { return ask[bool](b, `!!document.querySelector('.judged.no')`) })
		b.press(`button[value="ask"]`)
		b.sound("story-refused")
		if got := ask[[]string](b, `[...document.querySelectorAll('.problem, .field:has([name=amount]) .error')].map((e) => e.innerText)`); len(got) != 1 || !strings.Contains(got[0], "300.00") {
			t.Errorf("the errors are %q, want one about the order's 300.00", got)
		}
		if got := ask[string](b, `document.querySelector('[name=amount]').value`); got != "1,234.50" {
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
	s := newSite(t)
	c := newChrome(t, s)
	for first, l := range map[string]look{"a": {desk, "en", false, true}, "b": {phone, "zh-Hant", true, false}} {
		table := "订单号,金额,打款原因\n"
		for i := range 10 {
			no := first + string(rune('0'+i))
			if err := s.Orders(t.Context(), no); err != nil {
				t.Fatal(err)
			}
			table += no + "," + string(rune('1'+i%9)) + ".5" + string(rune('0'+i)) + ",补运费\n"
		}
		b := c.tab(l)
		b.as("agent")
		b.open("/console/several")
		b.fill("table", table+"none,3.00,other\n")
		b.press(`button[value="judge"]`)
		b.sound("story-several-1-judged")
		if bad := ask[int](b, `document.querySelectorAll('tbody .badge.good').length`); bad != 10 {
			t.Errorf("%d rows would be paid", bad)
		}
		b.press(`button[value="ask"]`)
		b.sound("story-several-2-code")
		b.confirm(ask[string](b, `document.querySelector('[name=payout]').value`))
		b.has("tbody tr:last-child .badge.good")
		b.await("all ten", func() bool {
			if !l.script {
				b.run(chromedp.Reload())
			}
			return strings.Contains(ask[string](b, `document.body.innerText`), "10 / 10")
		})
		b.sound("story-several-3-paid")
	}
}
