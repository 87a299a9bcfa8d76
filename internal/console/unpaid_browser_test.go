//go:build long

package console

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// A day at a shop: the agent shows a photo, the owner rejects and approves in the list, the agent pays
// again after the rejection and after a return, and the owner reviews the small payouts.
func TestStoryInbox(t *testing.T) {
	for _, width := range []int64{phone, desk} {
		t.Run(fmt.Sprint(width), func(t *testing.T) {
			s := newClearingSite(t)
			c := newChrome(t, s.site)
			reviews := s.addReviews()
			facts := types.OrderFacts{State: "completed", Customer: "lily", Payee: "bank:6200000000000013, 林梅", Total: apitest.CNY("300.00"), Item: "紫砂壶 西施壶 220ml"}
			s.must(nil, s.platform().PutOrder(t.Context(), "2026122900017", facts))
			photo := filepath.Join(t.TempDir(), "lid.png")
			s.must(nil, os.WriteFile(photo, pngFile(1), 0o600))
			amy, owner := c.tab(look{width, "zh-Hans", false, true}), c.tab(look{width, "zh-Hans", false, true})
			amy.as("agent")
			owner.as("owner")

			amy.open(Root + "/pay?order=2026122900017")
			amy.fill("amount", "95")
			amy.choose(`[name=reason][value=quality]`)
			amy.choose(`#extras summary`)
			amy.run(chromedp.SetUploadFiles(chromedp.CSS(`[name=photo]`), []string{photo}))
			amy.fill("payee", "bank:6200000000000021, 林梅")
			amy.press(`button[value=ask]`)
			first := amy.payoutNo()
			amy.confirm(first)

			owner.open(payoutAddress(first))
			showsPicture(owner)
			owner.sound("inbox-1-approval")
			owner.press(`#menu a[href^="/console/todo"]`)
			showsPicture(owner)
			owner.sound("inbox-2-todo")
			owner.choose(`#reject-` + first + ` summary`)
			owner.fill("why", "补 60 元即可")
			owner.press(`button[value=reject]`)
			owner.press(`button.danger`)

			amy.open(todoAddress)
			amy.sees("补 60 元即可")
			amy.sound("inbox-3-told")
			amy.press(`#declined .again`)
			amy.fill("amount", "60")
			amy.soundForm("inbox-4-again")
			amy.choose(`[name=account][value^=same]`)
			amy.press(`button[value=ask]`)
			second := amy.payoutNo()
			amy.confirm(second)
			owner.open(todoAddress)
			owner.press(`button[value=approve]`)
			amy.has(`#payment .done`)
			if p := s.payout(second); p.Replaces != first || p.PayeeID != s.payout(first).PayeeID {
				t.Errorf("the payout replaces %q and went to %s", p.Replaces, p.Payee)
			}

			s.giveBack(second)
			amy.open(payoutAddress(second))
			amy.sound("inbox-5-returned")
			amy.open(Root + "/pay?order=2026122900017")
			amy.fill("amount", "60")
			amy.choose(`[name=reason][value=quality]`)
			amy.choose(`[name=unpaid][value="` + second + `"]`)
			amy.choose(`[name=account][value^=order]`)
			amy.soundForm("inbox-6-question")
			amy.press(`button[value=ask]`)
			if got := s.payout(amy.payoutNo()).Replaces; got != second {
				t.Errorf("the payout replaces %q, want %s", got, second)
			}

			owner.open(todoAddress)
			owner.choose(`#close-unpaid summary`)
			owner.choose(`[name=unpaid][value="` + reviews[3] + `"]`)
			owner.fill("close_why", "已在平台退款")
			owner.press(`button[value=close_unpaid]`)
			owner.press(`button.danger`)
			owner.choose(`.day summary`)
			owner.sound("inbox-7-review")
			owner.press(`.day button[value=review]`)
			if got := ask[int](owner, `document.querySelectorAll('[name=reviewed], [name=unpaid]').length`); got != 2 {
				t.Errorf("%d rows are left, want the two marked reviews", got)
			}
		})
	}
}

// showsPicture waits until the browser has decoded an attached picture.
func showsPicture(b *tab) {
	b.t.Helper()
	b.await("the picture", func() bool { return ask[bool](b, `document.querySelector('.pictures img')?.naturalWidth > 0`) })
}

// soundForm is sound at the end of the Pay form, where its sticky button covers no field.
func (b *tab) soundForm(name string) {
	b.t.Helper()
	b.run(chromedp.Evaluate[chromedp.Void](`scrollTo(0, document.documentElement.scrollHeight)`))
	b.sound(name)
}
