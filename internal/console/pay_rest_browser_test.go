//go:build long

package console

import (
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func TestRestOfAFullOrderInBrowser(t *testing.T) {
	s := newSite(t)
	c := newChrome(t, s)
	for order, l := range map[string]look{"7100": {desk, "en", false, true}, "7200": {phone, "zh-Hans", false, true}} {
		id := fullOrder(s, order)
		b := c.tab(l)
		b.logIn(apitest.Platform)
		b.open(caseAddress(id) + "?merchant=m1")
		b.press(`button[value=uphold]`)

		b.logIn(apitest.Owner)
		b.open(caseAddress(id))
		b.press(`#pay-follow-up`)
		form := ask[string](b, `location.pathname + location.search`)
		b.choose(`#suspects label`)
		b.has(`#judged .judged.wait strong`)
		b.sound("rest-form-" + l.lang)
		b.press(`button[value=ask]`)
		rest := b.payoutNo()
		if status := s.payout(rest).Status; status != "AWAITING_APPROVAL" {
			t.Fatalf("the rest is %s", status)
		}

		b.logIn(apitest.Platform)
		b.open(payoutAddress(rest) + "?merchant=m1")
		b.press(`button[value=approve]`)
		b.press(`button.main[name="confirmation"]`)

		b.logIn(apitest.Owner)
		b.open(payoutAddress(rest))
		b.confirm(rest)
		poll.Until(t, "the rest is paid", func() bool { return s.payout(rest).Status == "PAID" })
		b.open(form)
		if ask[bool](b, `!!document.querySelector("#follows")`) {
			t.Error("the form offers to pay the rest again")
		}
		wantRestPaidOnce(s, id)
	}
}
