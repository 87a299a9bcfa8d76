//go:build long

package console

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/domain"
)

func TestCodePageFollowsWhileItsCodeIsTyped(t *testing.T) {
	s := newClearingSite(t)
	s.recheckOrders()
	s.publish(func(p *domain.Policy) { p.DuplicateMinutes, p.CodeBeforeApproval = 30, true })
	b := newChrome(t, s.site).tab(look{phone, "en", false, true})
	b.open(Root + "/login")
	b.logInAs("amy")
	for order, afterWrongCode := range map[string]bool{"o1": false, "o2": true} {
		no := payoutAt(s.amy.askFor(order, "12.30"))
		code, err := s.Code(t.Context(), no)
		s.must(nil, err)
		b.open(payoutAddress(no))
		if afterWrongCode {
			b.fill("code", "0"+code)
			b.press(`[value=confirm]`)
		}
		b.fill("code", code[:3])

		s.wang.pressOn(s.wang.get(Root+"/paid-elsewhere?order="+order), "record", "amount", "12.30", "reason", "shipping", "note", "red packet")
		b.sees("red packet")
		b.sees(english("payment.effect.approval", "amount", "¥12.30"))
		b.sees(english("payment.confirm.approval"))
		b.run(chromedp.KeyEvent(code[3:])) // the field still has the focus
		b.press(`[value=confirm]`)
		s.awaitStatus(no, "AWAITING_APPROVAL")
	}
}

// Every row has a field of the same name.
func TestToDoFollowsWhileAReasonIsTyped(t *testing.T) {
	s := newFormSite(t, openShop)
	gone, stays := s.request("150.00", "AWAITING_APPROVAL"), s.request("160.00", "AWAITING_APPROVAL")
	b := newChrome(t, s.site).tab(look{desk, "en", false, true})
	b.as("owner")
	b.open(todoAddress)
	b.choose(`#reject-` + stays + ` summary`)
	b.choose(`#w-` + stays)
	b.run(chromedp.KeyEvent("too much"))
	s.must(s.owner().Reject(t.Context(), gone, "no"))
	b.await("the refresh", func() bool { return ask[bool](b, `!document.getElementById('w-`+gone+`')`) })
	if got := ask[string](b, `document.activeElement.form.elements.payout.value + ' ' + document.activeElement.value`); got != stays+" too much" {
		t.Errorf("the field with the focus is %q", got)
	}
}
