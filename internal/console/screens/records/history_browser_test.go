//go:build long

package records

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// wander goes back so many pages and forward again, reloads, and then wants an element on the page.
func wander(b *consoletest.Tab, pages int, selector string) {
	b.T.Helper()
	for _, button := range slices.Concat(slices.Repeat([]string{consoletest.BackButton}, pages), slices.Repeat([]string{consoletest.ForwardButton}, pages), []string{consoletest.ReloadButton}) {
		b.Move(button)
		if at := consoletest.Ask[string](b, `location.href`); strings.Contains(at, consoletest.FirstCard[8:]) || strings.Contains(at, consoletest.SecondCard[8:]) || strings.Contains(at, "code") {
			b.T.Errorf("the address is %s", at)
		}
	}
	b.Has(selector)
}

func TestBackForwardAndReloadPayOnce(t *testing.T) {
	for _, c := range []struct {
		name          string
		typed, script bool
		taps          int
	}{{"order's account", false, true, 4}, {"typed account", true, true, 5}, {"typed account without the script", true, false, 5}} {
		t.Run(c.name, func(t *testing.T) {
			s := consoletest.NewTypingShop(t)
			holders := map[string][2]string{"7001": {consoletest.FirstCard, "林梅"}, "7002": {consoletest.SecondCard, "孙丽"}}
			account := func(order string) string { return holders[order][0] + " " + holders[order][1] }
			for no, holder := range holders {
				facts := types.OrderFacts{State: "completed", Customer: "buyer-" + no, Total: apitest.CNY("300.00")}
				if !c.typed {
					facts.Payee = "bank:" + holder[0] + ", " + holder[1]
				}
				s.Must(nil, s.Platform().PutOrder(t.Context(), no, facts))
			}
			amy := &consoletest.SmallPhone{Tab: consoletest.NewChrome(t, s.Site).Tab(consoletest.Look{Width: consoletest.Phone, Lang: "zh-Hans", Dark: false, Script: c.script})}
			amy.Open(shell.Root + "/login")
			amy.Fill("name", "amy")
			amy.Fill("password", consoletest.TestPassword)
			amy.Press(`form:has([name=password]) button`)
			request := func(order, amount string) {
				amy.Open(shell.Root + "/pay")
				amy.Enter("order", order)
				amy.Follow(`#find-order button`)
				wander(amy.Tab, 1, `form.payout`)
				amy.Enter("amount", amount)
				amy.Tap(`[name=reason][value=shipping]`)
				if c.typed {
					amy.Enter("payee", account(order))
				}
				amy.Follow(`button[value=ask]`)
			}

			request("7001", "8")
			wander(amy.Tab, 2, `[name=code]`)
			if c.typed {
				amy.Sees(parts.InFours(consoletest.FirstCard))
			}
			first := amy.PayoutNo()
			code, err := s.Code(t.Context(), first)
			s.Must(nil, err)
			amy.Fill("code", "0"+code)
			amy.Press(`button[value=confirm]`)
			wander(amy.Tab, 2, `[role=alert]`)
			amy.Enter("code", code) // it covers the next payout
			amy.Follow(`button[value=confirm]`)
			wander(amy.Tab, 4, `#payment .done`)
			amy.Took("paying with a code", c.taps, c.taps-1)

			request("7002", "9")
			wander(amy.Tab, 2, `button.main[name=confirmation]`)
			amy.Press(`button[name=confirmation][value=back]`)
			wander(amy.Tab, 2, `[name=amount][value="9"]`)
			amy.Press(`button[value=ask]`)
			wander(amy.Tab, 3, `button.main[name=confirmation]`)
			amy.Follow(`button.main[name=confirmation]`)
			wander(amy.Tab, 5, `#payment .done`)
			amy.Took("paying with the confirmation", c.taps, c.taps-2)
			second := amy.PayoutNo()

			// Whoever goes back and pays again is asked about the payout that was made.
			amy.Move(consoletest.BackButton)
			amy.Move(consoletest.ReloadButton)
			amy.Fill("amount", "9")
			amy.Choose(`[name=reason][value=shipping]`)
			if c.typed {
				amy.Choose(`[name=account][value^="` + "same " + `"]`)
			}
			amy.Press(`button[value=ask]`)
			wander(amy.Tab, 1, `#unpaid`)

			var book []string
			for entry, err := range s.Bank.Entries(t.Context()) {
				s.Must(nil, err)
				book = append(book, entry.Reference)
			}
			if want := []string{first, second}; !slices.Equal(slices.Sorted(slices.Values(book)), slices.Sorted(slices.Values(want))) || s.CountPayouts("7001")+s.CountPayouts("7002") != 2 {
				t.Errorf("the provider's book has %v, want %v and no further request", book, want)
			}
		})
	}
}

func TestBackKeepsTheAmountUntilItIsPaid(t *testing.T) {
	s := consoletest.NewSite(t)
	if _, err := s.As(apitest.Owner).Merchant("m1").SetSMSExemption(t.Context(), apitest.CNY("10.00")); err != nil {
		t.Fatal(err)
	}
	b := consoletest.NewChrome(t, s).Tab(consoletest.Look{Width: consoletest.Phone, Lang: "zh-Hans", Script: true})
	b.LogIn(apitest.Agent)
	b.Open(shell.Root + "/pay?order=o1&reason=shipping")
	b.Fill("amount", "9")
	b.Press(`button[value=ask]`)
	b.Has(`button.main[name=confirmation]`)
	wantAmount := func(want string) {
		t.Helper()
		if got := consoletest.Ask[string](b, `document.querySelector('form.payout [name=amount]').value`); got != want {
			t.Errorf("the amount is %q, want %q", got, want)
		}
	}
	b.Move(consoletest.BackButton)
	wantAmount("9")
	b.Press(`button[value=ask]`)
	b.Press(`button.main[name=confirmation]`)
	for !consoletest.Ask[bool](b, `!!document.querySelector('form.payout')`) {
		b.Move(consoletest.BackButton)
	}
	wantAmount("")
}

// withoutScript logs in on a phone without JavaScript.
func withoutScript(t *testing.T, s *consoletest.ClearingSite, name string) *consoletest.Tab {
	b := consoletest.NewChrome(t, s.Site).Tab(consoletest.Look{Width: consoletest.Phone, Lang: "en", Dark: false, Script: false})
	b.Open(shell.Root + "/login")
	b.Fill("name", name)
	b.Fill("password", consoletest.TestPassword)
	b.Press(`form:has([name=password]) button`)
	return b
}

func TestBackFromALargeBatch(t *testing.T) {
	s := consoletest.NewClearingSite(t)
	b := withoutScript(t, s, "wang")
	b.Open(shell.Root + "/several")
	b.Run(chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`document.querySelector('[name=table]').value = %q, void 0`, consoletest.LongBatch())))
	b.Press(`button[value=judge]`)
	wander(b, 1, `button[value=ask]`)
	b.Press(`button[value=ask]`)
	wander(b, 2, `[name=code]`)
	if n := s.CountPayouts("o1"); n != 1 {
		t.Errorf("the batch made %d payouts", n)
	}
}

func TestBackFromAPayoutWithAPhoto(t *testing.T) {
	s := consoletest.NewClearingSite(t)
	b := withoutScript(t, s, "amy")
	b.Open(shell.Root + "/pay?order=o2&amount=1&reason=shipping")
	b.Press(`button[value=ask]`)
	code, err := s.Code(t.Context(), b.PayoutNo())
	s.Must(nil, err)
	b.Fill("code", code) // it covers the next payout
	b.Press(`button[value=confirm]`)

	b.Open(shell.Root + "/pay?order=o1&amount=8o&reason=shipping")
	b.Run(chromedp.Evaluate[chromedp.Void](fmt.Sprintf(`{
		const chosen = new DataTransfer(), input = document.querySelector('[name=photo]');
		chosen.items.add(new File([Uint8Array.from(atob(%q), (c) => c.charCodeAt(0))], 'lid.png'));
		input.files = chosen.files, input.form.noValidate = true;
	}`, base64.StdEncoding.EncodeToString(consoletest.LargePhoto()))))
	b.Press(`button[value=ask]`)
	wander(b, 1, `[name=kept_photo]`)
	b.Fill("amount", "8")
	b.Press(`button[value=ask]`)
	wander(b, 2, `button.main[name=confirmation]`)
	b.Press(`button.main[name=confirmation]`)
	wander(b, 3, `[data-kind=upload]`)
	if n := s.CountPayouts("o1"); n != 1 {
		t.Errorf("the order has %d payouts", n)
	}
}
