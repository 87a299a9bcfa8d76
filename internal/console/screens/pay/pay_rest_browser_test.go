//go:build long

package pay

import (
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func TestRestOfAFullOrderInBrowser(t *testing.T) {
	s := consoletest.NewSite(t)
	c := consoletest.NewChrome(t, s)
	for order, l := range map[string]consoletest.Look{"7100": {Width: consoletest.Desk, Lang: "en", Dark: false, Script: true}, "7200": {Width: consoletest.Phone, Lang: "zh-Hans", Dark: false, Script: true}} {
		id := fullOrder(s, order)
		b := c.Tab(l)
		b.LogIn(apitest.Platform)
		b.Open(parts.CaseAddress(id) + "?merchant=m1")
		b.Press(`button[value=uphold]`)

		b.LogIn(apitest.Owner)
		b.Open(parts.CaseAddress(id))
		b.Press(`#pay-follow-up`)
		form := consoletest.Ask[string](b, `location.pathname + location.search`)
		b.Choose(`#suspects label`)
		b.Has(`#judged .judged.wait strong`)
		b.Sound("rest-form-" + l.Lang)
		b.Press(`button[value=ask]`)
		rest := b.PayoutNo()
		if status := s.Payout(rest).Status; status != "AWAITING_APPROVAL" {
			t.Fatalf("the rest is %s", status)
		}

		b.LogIn(apitest.Platform)
		b.Open(shell.PayoutAddress(rest) + "?merchant=m1")
		b.Press(`button[value=approve]`)
		b.Press(`button.main[name="confirmation"]`)

		b.LogIn(apitest.Owner)
		b.Open(shell.PayoutAddress(rest))
		b.Confirm(rest)
		poll.Until(t, "the rest is paid", func() bool { return s.Payout(rest).Status == "PAID" })
		b.Open(form)
		if consoletest.Ask[bool](b, `!!document.querySelector("#follows")`) {
			t.Error("the form offers to pay the rest again")
		}
		wantRestPaidOnce(s, id)
	}
}
