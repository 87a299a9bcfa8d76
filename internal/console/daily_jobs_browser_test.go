//go:build long

package console

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// smallPhone counts what a job takes on a screen of 390 by 664 pixels, and fails if it needs scrolling.
type smallPhone struct {
	*tab
	taps, fields int
	lastField    string
}

func newSmallPhone(c *chrome, name string) *smallPhone {
	b := c.tab(look{phone, "zh-Hans", false, true})
	emulate(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: phone, Height: 664, DeviceScaleFactor: 1, Mobile: true})
	b.open(Root + "/login")
	b.fill("name", name)
	b.fill("password", testPassword)
	b.press(`form:has([name=password]) button`)
	return &smallPhone{tab: b}
}

// reach counts a tap on something that has to be in view, with the page at its top.
func (p *smallPhone) reach(selector string) {
	p.t.Helper()
	p.taps++
	p.inView(selector)
}

func (p *smallPhone) inView(selector string) {
	p.t.Helper()
	p.awaitVisible(selector)
	inView := ask[bool](p.tab, fmt.Sprintf(`{
		document.querySelectorAll('.sandbox, p:has(> #sandbox-code)').forEach((banner) => banner.remove()); // a live shop has none
		scrollTo(0, 0);
		const target = document.querySelector(%q), box = target.getBoundingClientRect();
		[box.top + 4, box.bottom - 4].every((y) => target.contains(document.elementFromPoint(box.x + box.width / 2, y)));
	}`, selector))
	if !inView {
		p.t.Errorf("%s needs scrolling", selector)
	}
}

// coversNothing fails if the Pay button's bar lies over the form, or cuts its own text off.
func coversNothing(p *smallPhone) {
	p.t.Helper()
	free := ask[bool](p.tab, `{
		scrollTo(0, 0);
		const bar = document.querySelector('.submit'), verdict = document.querySelector('#judged');
		bar.previousElementSibling.getBoundingClientRect().bottom <= bar.getBoundingClientRect().top && verdict.scrollHeight <= verdict.clientHeight;
	}`)
	if !free {
		p.t.Error("a part of the form is covered or cut off")
	}
}

func (p *smallPhone) tap(selector string) {
	p.t.Helper()
	p.reach(selector)
	p.choose(selector)
}

func (p *smallPhone) follow(selector string) {
	p.t.Helper()
	p.reach(selector)
	p.press(selector)
}

// enter counts a tap too, unless the field has the focus already.
func (p *smallPhone) enter(name, text string) {
	p.t.Helper()
	field := `[name="` + name + `"]:not([type=hidden])`
	p.inView(field)
	if !ask[bool](p.tab, fmt.Sprintf(`document.querySelector(%q).autofocus`, field)) {
		p.taps++
	}
	p.fields++
	p.lastField = field
	p.run(chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`document.querySelector(%q).focus()`, field)), chromedp.KeyEvent(text))
}

func (p *smallPhone) took(job string, taps, fields int) {
	p.t.Helper()
	if p.taps != taps || p.fields != fields {
		p.t.Errorf("%s took %d taps and %d fields, want %d and %d", job, p.taps, p.fields, taps, fields)
	}
	p.taps, p.fields = 0, 0
}

func (p *smallPhone) startPayout(order, amount, reason string) {
	p.t.Helper()
	p.open(Root + "/pay")
	p.enter("order", order)
	p.follow(`#find-order button`)
	p.enter("amount", amount)
	p.tap(`[name=reason][value=` + reason + `]`)
}

func send(p *smallPhone, picture string) string {
	p.t.Helper()
	p.has(`#judged .judged`)
	p.inView(`[name=amount]`)
	p.inView(p.lastField)
	p.sound(picture)
	p.follow(`button[value=ask]`)
	p.reach(`button.main[name=confirmation]`)
	p.sound(picture + "-confirm")
	p.press(`button.main[name=confirmation]`)
	p.has(`#payment .done`)
	return p.payoutNo()
}

func TestDailyJobsFitASmallPhone(t *testing.T) {
	s := newTypingShop(t)
	for i, customer := range []string{"noah", "风吹茶香2019", "风吹茶香2019", "emma"} {
		s.addOrderIn("taobao", fmt.Sprint("412345678901234140", i), customer)
	}
	c := newChrome(t, s.site)
	amy := newSmallPhone(c, "amy")
	amy.startPayout("1400", "5", "shipping")
	amy.enter("payee", "6200000000000021 孙丽")
	amy.has(`#judged .judged`)
	amy.follow(`button[value=ask]`)
	amy.inView(`#typed dd`)
	amy.sound("job-0-code")
	code, err := s.Code(t.Context(), amy.payoutNo())
	if err != nil {
		t.Fatal(err)
	}
	amy.enter("code", code) // it covers the others
	amy.follow(`button[value=confirm]`)
	amy.has(`#payment .done`)
	amy.took("paying with a code", 5, 4)

	amy.startPayout("1400", "5", "shipping")
	amy.inView(`#earlier-question p`)
	amy.inView(`[name=unpaid]`)
	amy.tap(`[name=unpaid][value^=additional]`)
	buttonInView := ask[bool](amy.tab, `document.querySelector('[value=ask]').getBoundingClientRect().bottom <= document.querySelector('#menu').getBoundingClientRect().top`)
	if !buttonInView {
		t.Error("the answer does not bring the button into view")
	}
	coversNothing(amy)
	amy.sound("job-0-earlier")
	amy.took("answering about an earlier payout", 3, 2)

	amy.startPayout("1401", "10", "shipping")
	amy.enter("payee", "卡号：6200 0000 0000 0013 林梅")
	send(amy, "job-1-typed")
	amy.took("paying a typed card", 5, 3)
	amy.sound("job-2-paid")

	amy.startPayout("1402", "12", "quality")
	amy.tap(`[name=account][value^=same]`)
	returning := send(amy, "job-3-returning")
	amy.took("paying a returning customer", 5, 2)

	closed := types.Outcome{Outcome: "returned", Code: "account_closed", Evidence: "a letter from the bank"}
	s.must(s.platform().ResolvePayout(t.Context(), returning, closed))
	amy.follow(`#menu a[href^="/console/todo"]`)
	amy.sound("job-4-unpaid")
	amy.follow(`#unpaid .again`)
	amy.enter("payee", "6200000000000039 林梅")
	send(amy, "job-5-again")
	amy.took("paying again", 4, 1)

	large := types.PayoutRequest{OrderNo: "4123456789012341403", Money: apitest.CNY("90.00"), Reason: "quality", InternalNote: "开裂，已看照片", Payee: "bank:6200000000000047, 钱进"}
	waiting := s.send(large, "AWAITING_APPROVAL")
	owner := newSmallPhone(c, "wang")
	owner.follow(`#menu a[href^="/console/todo"]`)
	owner.sees("开裂，已看照片")
	owner.sound("job-6-approve")
	ignoresTaps := ask[bool](owner.tab, `{
		const old = document.querySelector('button[value=approve]'), fresh = old.cloneNode(true);
		old.replaceWith(fresh);
		getComputedStyle(fresh).pointerEvents === 'none';
	}`)
	if !ignoresTaps {
		t.Error("a button that has just appeared takes the second half of a double tap")
	}
	owner.follow(`button[value=approve]`)
	owner.took("approving", 2, 0)
	s.awaitStatus(waiting, "PAID")
	owner.open(payoutAddress(waiting))
	owner.choose(`#more-actions > summary`)
	owner.sound("job-7-actions")
	owner.open(Root + settingsPath)
	owner.sound("job-8-more")
}

func TestPastedAccountAppearsInItsFields(t *testing.T) {
	s := newTypingShop(t)
	s.addOrderWithoutAccount("t1", "lily")
	amy := newSmallPhone(newChrome(t, s.site), "amy")
	amy.open(Root + "/pay?order=t1")
	amy.fill("payee", "卡号：6200000000000013，林梅，谢谢\t")
	const fields = `[...document.querySelectorAll('.typed-account input')].map((field) => field.value).join()`
	poll.Until(t, "the account in its fields", func() bool { return ask[string](amy.tab, fields) == "6200000000000013,林梅" })
}
