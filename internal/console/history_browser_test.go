//go:build long

package console

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// move presses one of the browser's own buttons, and fails unless a page of the console follows.
func (b *tab) move(button string) {
	b.t.Helper()
	b.run(chromedp.Evaluate[chromedp.Void](`window.left = performance.now(), void 0`))
	left := ask[float64](b, `window.left`)
	_ = chromedp.Do(b, chromedp.Evaluate[chromedp.Void](button)) // the page may be gone before it answers
	poll.Until(b.t, button, func() bool {
		arrived, err := chromedp.Run(b, chromedp.Evaluate[bool](fmt.Sprintf(`window.left !== %v && document.readyState === 'complete'`, left)))
		return err == nil && arrived // a page that is being left cannot answer
	})
	if at := ask[string](b, `location.href`); !strings.HasPrefix(at, b.s.URL+Root) || !ask[bool](b, `!!document.querySelector('#menu, .page.join')`) {
		b.t.Fatalf("%s leads to %s: %s", button, at, ask[string](b, `document.body.innerText`))
	}
}

const backButton, forwardButton, reloadButton = `history.back()`, `history.forward()`, `location.reload()`

// wander goes back so many pages and forward again, reloads, and then wants an element on the page.
func wander(b *tab, pages int, selector string) {
	b.t.Helper()
	for _, button := range slices.Concat(slices.Repeat([]string{backButton}, pages), slices.Repeat([]string{forwardButton}, pages), []string{reloadButton}) {
		b.move(button)
		if at := ask[string](b, `location.href`); strings.Contains(at, firstCard[8:]) || strings.Contains(at, secondCard[8:]) || strings.Contains(at, "code") {
			b.t.Errorf("the address is %s", at)
		}
	}
	b.has(selector)
}

func TestBackForwardAndReloadPayOnce(t *testing.T) {
	for _, c := range []struct {
		name          string
		typed, script bool
		taps          int
	}{{"order's account", false, true, 4}, {"typed account", true, true, 5}, {"typed account without the script", true, false, 5}} {
		t.Run(c.name, func(t *testing.T) {
			s := newTypingShop(t)
			holders := map[string][2]string{"7001": {firstCard, "林梅"}, "7002": {secondCard, "孙丽"}}
			account := func(order string) string { return holders[order][0] + " " + holders[order][1] }
			for no, holder := range holders {
				facts := types.OrderFacts{State: "completed", Customer: "buyer-" + no, Total: apitest.CNY("300.00")}
				if !c.typed {
					facts.Payee = "bank:" + holder[0] + ", " + holder[1]
				}
				s.must(nil, s.platform().PutOrder(t.Context(), no, facts))
			}
			amy := &smallPhone{tab: newChrome(t, s.site).tab(look{phone, "zh-Hans", false, c.script})}
			amy.open(Root + "/login")
			amy.fill("name", "amy")
			amy.fill("password", testPassword)
			amy.press(`form:has([name=password]) button`)
			request := func(order, amount string) {
				amy.open(Root + "/pay")
				amy.enter("order", order)
				amy.follow(`#find-order button`)
				wander(amy.tab, 1, `form.payout`)
				amy.enter("amount", amount)
				amy.tap(`[name=reason][value=shipping]`)
				if c.typed {
					amy.enter("payee", account(order))
				}
				amy.follow(`button[value=ask]`)
			}

			request("7001", "8")
			wander(amy.tab, 2, `[name=code]`)
			if c.typed {
				amy.sees(inFours(firstCard))
			}
			first := amy.payoutNo()
			code, err := s.Code(t.Context(), first)
			s.must(nil, err)
			amy.fill("code", "0"+code)
			amy.press(`button[value=confirm]`)
			wander(amy.tab, 2, `[role=alert]`)
			amy.enter("code", code) // it covers the next payout
			amy.follow(`button[value=confirm]`)
			wander(amy.tab, 4, `#payment .done`)
			amy.took("paying with a code", c.taps, c.taps-1)

			request("7002", "9")
			wander(amy.tab, 2, `button.main[name=confirmation]`)
			amy.press(`button[name=confirmation][value=back]`)
			wander(amy.tab, 2, `[name=amount][value="9"]`)
			amy.press(`button[value=ask]`)
			wander(amy.tab, 3, `button.main[name=confirmation]`)
			amy.follow(`button.main[name=confirmation]`)
			wander(amy.tab, 5, `#payment .done`)
			amy.took("paying with the confirmation", c.taps, c.taps-2)
			second := amy.payoutNo()

			// Whoever goes back and pays again is asked about the payout that was made.
			amy.move(backButton)
			amy.move(reloadButton)
			amy.fill("amount", "9")
			amy.choose(`[name=reason][value=shipping]`)
			if c.typed {
				amy.choose(`[name=account][value^="` + samePrefix + `"]`)
			}
			amy.press(`button[value=ask]`)
			wander(amy.tab, 1, `#unpaid`)

			var book []string
			for entry, err := range s.Bank.Entries(t.Context()) {
				s.must(nil, err)
				book = append(book, entry.Reference)
			}
			if want := []string{first, second}; !slices.Equal(slices.Sorted(slices.Values(book)), slices.Sorted(slices.Values(want))) || s.countPayouts("7001")+s.countPayouts("7002") != 2 {
				t.Errorf("the provider's book has %v, want %v and no further request", book, want)
			}
		})
	}
}

// withoutScript logs in on a phone without JavaScript.
func withoutScript(t *testing.T, s *clearingSite, name string) *tab {
	b := newChrome(t, s.site).tab(look{phone, "en", false, false})
	b.open(Root + "/login")
	b.fill("name", name)
	b.fill("password", testPassword)
	b.press(`form:has([name=password]) button`)
	return b
}

func TestBackFromALargeBatch(t *testing.T) {
	s := newClearingSite(t)
	b := withoutScript(t, s, "wang")
	b.open(Root + "/several")
	b.run(chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`document.querySelector('[name=table]').value = %q, void 0`, longBatch())))
	b.press(`button[value=judge]`)
	wander(b, 1, `button[value=ask]`)
	b.press(`button[value=ask]`)
	wander(b, 2, `[name=code]`)
	if n := s.countPayouts("o1"); n != 1 {
		t.Errorf("the batch made %d payouts", n)
	}
}

func TestBackFromAPayoutWithAPhoto(t *testing.T) {
	s := newClearingSite(t)
	b := withoutScript(t, s, "amy")
	b.open(Root + "/pay?order=o2&amount=1&reason=shipping")
	b.press(`button[value=ask]`)
	code, err := s.Code(t.Context(), b.payoutNo())
	s.must(nil, err)
	b.fill("code", code) // it covers the next payout
	b.press(`button[value=confirm]`)

	b.open(Root + "/pay?order=o1&amount=8o&reason=shipping")
	b.run(chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`{
		const chosen = new DataTransfer(), input = document.querySelector('[name=photo]');
		chosen.items.add(new File([Uint8Array.from(atob(%q), (c) => c.charCodeAt(0))], 'lid.png'));
		input.files = chosen.files, input.form.noValidate = true;
	}`, base64.StdEncoding.EncodeToString(largePhoto()))))
	b.press(`button[value=ask]`)
	wander(b, 1, `[name=kept_photo]`)
	b.fill("amount", "8")
	b.press(`button[value=ask]`)
	wander(b, 2, `button.main[name=confirmation]`)
	b.press(`button.main[name=confirmation]`)
	wander(b, 3, `[data-kind=upload]`)
	if n := s.countPayouts("o1"); n != 1 {
		t.Errorf("the order has %d payouts", n)
	}
}
