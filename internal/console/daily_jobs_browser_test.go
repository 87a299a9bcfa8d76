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

// SmallPhone counts what a job takes on a screen of 390 by 664 pixels, and fails if it needs scrolling.
type SmallPhone struct {
	*Tab
	Taps, fields int
	LastField    string
}

// NewSmallPhone opens a tab of that size, in Chinese.
func NewSmallPhone(c *chrome, name string) *SmallPhone {
	b := c.Tab(Look{Phone, "zh-Hans", false, true})
	Emulate(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: Phone, Height: 664, DeviceScaleFactor: 1, Mobile: true})
	b.Open(Root + "/login")
	b.Fill("name", name)
	b.Fill("password", TestPassword)
	b.Press(`form:has([name=password]) button`)
	return &SmallPhone{Tab: b}
}

// Reach counts a tap on something that has to be in view, with the page at its top.
func (p *SmallPhone) Reach(selector string) {
	p.T.Helper()
	p.Taps++
	p.InView(selector)
}

// InView fails unless an element is visible without scrolling.
func (p *SmallPhone) InView(selector string) {
	p.T.Helper()
	p.AwaitVisible(selector)
	inView := Ask[bool](p.Tab, fmt.Sprintf(`{
		document.querySelectorAll('.sandbox, p:has(> #sandbox-code)').forEach((banner) => banner.remove()); // a live shop has none
		scrollTo(0, 0);
		const target = document.querySelector(%q), box = target.getBoundingClientRect();
		[box.top + 4, box.bottom - 4].every((y) => target.contains(document.elementFromPoint(box.x + box.width / 2, y)));
	}`, selector))
	if !inView {
		p.T.Errorf("%s needs scrolling", selector)
	}
}

// coversNothing fails if the Pay button's bar lies over the form, or cuts its own text off.
func coversNothing(p *SmallPhone) {
	p.T.Helper()
	free := Ask[bool](p.Tab, `{
		scrollTo(0, 0);
		const bar = document.querySelector('.submit'), verdict = document.querySelector('#judged');
		bar.previousElementSibling.getBoundingClientRect().bottom <= bar.getBoundingClientRect().top && verdict.scrollHeight <= verdict.clientHeight;
	}`)
	if !free {
		p.T.Error("a part of the form is covered or cut off")
	}
}

// Tap chooses an element.
func (p *SmallPhone) Tap(selector string) {
	p.T.Helper()
	p.Reach(selector)
	p.Choose(selector)
}

// Follow presses an element that leads to another page.
func (p *SmallPhone) Follow(selector string) {
	p.T.Helper()
	p.Reach(selector)
	p.Press(selector)
}

// Enter counts a tap too, unless the field has the focus already.
func (p *SmallPhone) Enter(name, text string) {
	p.T.Helper()
	field := `[name="` + name + `"]:not([type=hidden])`
	p.InView(field)
	if !Ask[bool](p.Tab, fmt.Sprintf(`document.querySelector(%q).autofocus`, field)) {
		p.Taps++
	}
	p.fields++
	p.LastField = field
	p.Run(chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`document.querySelector(%q).focus()`, field)), chromedp.KeyEvent(text))
}

// Took fails unless a job took exactly so many taps and fields.
func (p *SmallPhone) Took(job string, taps, fields int) {
	p.T.Helper()
	if p.Taps != taps || p.fields != fields {
		p.T.Errorf("%s took %d taps and %d fields, want %d and %d", job, p.Taps, p.fields, taps, fields)
	}
	p.Taps, p.fields = 0, 0
}

// StartPayout fills in Pay.
func (p *SmallPhone) StartPayout(order, amount, reason string) {
	p.T.Helper()
	p.Open(Root + "/pay")
	p.Enter("order", order)
	p.Follow(`#find-order button`)
	p.Enter("amount", amount)
	p.Tap(`[name=reason][value=` + reason + `]`)
}

func send(p *SmallPhone, picture string) string {
	p.T.Helper()
	p.Has(`#judged .judged`)
	p.InView(`[name=amount]`)
	p.InView(p.LastField)
	p.Sound(picture)
	p.Follow(`button[value=ask]`)
	p.Reach(`button.main[name=confirmation]`)
	p.Sound(picture + "-confirm")
	p.Press(`button.main[name=confirmation]`)
	p.Has(`#payment .done`)
	return p.PayoutNo()
}

func TestDailyJobsFitASmallPhone(t *testing.T) {
	s := NewTypingShop(t)
	for i, customer := range []string{"noah", "风吹茶香2019", "风吹茶香2019", "emma"} {
		s.AddOrderIn("taobao", fmt.Sprint("412345678901234140", i), customer)
	}
	c := NewChrome(t, s.Site)
	amy := NewSmallPhone(c, "amy")
	amy.StartPayout("1400", "5", "shipping")
	amy.Enter("payee", "6200000000000021 孙丽")
	amy.Has(`#judged .judged`)
	amy.Follow(`button[value=ask]`)
	amy.InView(`#typed dd`)
	amy.Sound("job-0-code")
	code, err := s.Code(t.Context(), amy.PayoutNo())
	if err != nil {
		t.Fatal(err)
	}
	amy.Enter("code", code) // it covers the others
	amy.Follow(`button[value=confirm]`)
	amy.Has(`#payment .done`)
	amy.Took("paying with a code", 5, 4)

	amy.StartPayout("1400", "5", "shipping")
	amy.InView(`#earlier-question p`)
	amy.InView(`[name=unpaid]`)
	amy.Tap(`[name=unpaid][value^=additional]`)
	buttonInView := Ask[bool](amy.Tab, `document.querySelector('[value=ask]').getBoundingClientRect().bottom <= document.querySelector('#menu').getBoundingClientRect().top`)
	if !buttonInView {
		t.Error("the answer does not bring the button into view")
	}
	coversNothing(amy)
	amy.Sound("job-0-earlier")
	amy.Took("answering about an earlier payout", 3, 2)

	amy.StartPayout("1401", "10", "shipping")
	amy.Enter("payee", "卡号：6200 0000 0000 0013 林梅")
	send(amy, "job-1-typed")
	amy.Took("paying a typed card", 5, 3)
	amy.Sound("job-2-paid")

	amy.StartPayout("1402", "12", "quality")
	amy.Tap(`[name=account][value^=same]`)
	returning := send(amy, "job-3-returning")
	amy.Took("paying a returning customer", 5, 2)

	closed := types.Outcome{Outcome: "returned", Code: "account_closed", Evidence: "a letter from the bank"}
	s.Must(s.Platform().ResolvePayout(t.Context(), returning, closed))
	amy.Follow(`#menu a[href^="/console/todo"]`)
	amy.Sound("job-4-unpaid")
	amy.Follow(`#unpaid .again`)
	amy.Enter("payee", "6200000000000039 林梅")
	send(amy, "job-5-again")
	amy.Took("paying again", 4, 1)

	large := types.PayoutRequest{OrderNo: "4123456789012341403", Money: apitest.CNY("90.00"), Reason: "quality", InternalNote: "开裂，已看照片", Payee: "bank:6200000000000047, 钱进"}
	waiting := s.Send(large, "AWAITING_APPROVAL")
	owner := NewSmallPhone(c, "wang")
	owner.Follow(`#menu a[href^="/console/todo"]`)
	owner.Sees("开裂，已看照片")
	owner.Sound("job-6-approve")
	ignoresTaps := Ask[bool](owner.Tab, `{
		const old = document.querySelector('button[value=approve]'), fresh = old.cloneNode(true);
		old.replaceWith(fresh);
		getComputedStyle(fresh).pointerEvents === 'none';
	}`)
	if !ignoresTaps {
		t.Error("a button that has just appeared takes the second half of a double tap")
	}
	owner.Follow(`button[value=approve]`)
	owner.Took("approving", 2, 0)
	s.AwaitStatus(waiting, "PAID")
	owner.Open(PayoutAddress(waiting))
	owner.Choose(`#more-actions > summary`)
	owner.Sound("job-7-actions")
	owner.Open(Root + SettingsPath)
	owner.Sound("job-8-more")
}

func TestPastedAccountAppearsInItsFields(t *testing.T) {
	s := NewTypingShop(t)
	s.AddOrderWithoutAccount("t1", "lily")
	amy := NewSmallPhone(NewChrome(t, s.Site), "amy")
	amy.Open(Root + "/pay?order=t1")
	amy.Fill("payee", "卡号：6200000000000013，林梅，谢谢\t")
	const fields = `[...document.querySelectorAll('.typed-account input')].map((field) => field.value).join()`
	poll.Until(t, "the account in its fields", func() bool { return Ask[string](amy.Tab, fields) == "6200000000000013,林梅" })
}
