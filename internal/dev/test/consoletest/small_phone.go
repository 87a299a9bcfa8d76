//go:build long

package consoletest

import (
	"fmt"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/console/shell"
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
	b.Open(shell.Root + "/login")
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
	p.Open(shell.Root + "/pay")
	p.Enter("order", order)
	p.Follow(`#find-order button`)
	p.Enter("amount", amount)
	p.Tap(`[name=reason][value=` + reason + `]`)
}
