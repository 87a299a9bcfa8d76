//go:build long

package console

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestCodePageFollowsWhileItsCodeIsTyped(t *testing.T) {
	s := consoletest.NewClearingSite(t)
	s.RecheckOrders()
	s.Publish(func(p *domain.Policy) { p.DuplicateMinutes, p.CodeBeforeApproval = 30, true })
	b := consoletest.NewChrome(t, s.Site).Tab(consoletest.Look{Width: consoletest.Phone, Lang: "en", Dark: false, Script: true})
	b.Open(shell.Root + "/login")
	b.LogInAs("amy")
	for order, afterWrongCode := range map[string]bool{"o1": false, "o2": true} {
		no := consoletest.PayoutAt(s.Amy.AskFor(order, "12.30"))
		code, err := s.Code(t.Context(), no)
		s.Must(nil, err)
		b.Open(shell.PayoutAddress(no))
		if afterWrongCode {
			b.Fill("code", "0"+code)
			b.Press(`[value=confirm]`)
		}
		b.Fill("code", code[:3])

		s.Wang.PressOn(s.Wang.Get(shell.Root+"/paid-elsewhere?order="+order), "record", "amount", "12.30", "reason", "shipping", "note", "red packet")
		b.Sees("red packet")
		b.Sees(consoletest.English("payment.effect.approval", "amount", "¥12.30"))
		b.Sees(consoletest.English("payment.confirm.approval"))
		b.Run(chromedp.KeyEvent(code[3:])) // the field still has the focus
		b.Press(`[value=confirm]`)
		s.AwaitStatus(no, "AWAITING_APPROVAL")
	}
}

// Every row has a field of the same name.
func TestToDoFollowsWhileAReasonIsTyped(t *testing.T) {
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	gone, stays := s.Request("150.00", "AWAITING_APPROVAL"), s.Request("160.00", "AWAITING_APPROVAL")
	b := consoletest.NewChrome(t, s.Site).Tab(consoletest.Look{Width: consoletest.Desk, Lang: "en", Dark: false, Script: true})
	b.As("owner")
	b.Open(shell.TodoAddress)
	b.Choose(`#reject-` + stays + ` summary`)
	b.Choose(`#w-` + stays)
	b.Run(chromedp.KeyEvent("too much"))
	s.Must(s.Owner().Reject(t.Context(), gone, "no"))
	b.Await("the refresh", func() bool { return consoletest.Ask[bool](b, `!document.getElementById('w-`+gone+`')`) })
	if got := consoletest.Ask[string](b, `document.activeElement.form.elements.payout.value + ' ' + document.activeElement.value`); got != stays+" too much" {
		t.Errorf("the field with the focus is %q", got)
	}
}
