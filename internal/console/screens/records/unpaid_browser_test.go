//go:build long

package records

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// A day at a shop: the agent shows a photo, the owner rejects and approves in the list, the agent pays
// again after the rejection and after a return, and the owner reviews the small payouts.
func TestStoryInbox(t *testing.T) {
	for _, width := range []int64{consoletest.Phone, consoletest.Desk} {
		t.Run(fmt.Sprint(width), func(t *testing.T) {
			s := consoletest.NewClearingSite(t)
			c := consoletest.NewChrome(t, s.Site)
			reviews := s.AddReviews()
			facts := types.OrderFacts{State: "completed", Customer: "lily", Payee: "bank:6200000000000013, 林梅", Total: apitest.CNY("300.00"), Item: "紫砂壶 西施壶 220ml"}
			s.Must(nil, s.Platform().PutOrder(t.Context(), "2026122900017", facts))
			photo := filepath.Join(t.TempDir(), "lid.png")
			s.Must(nil, os.WriteFile(photo, consoletest.PngFile(1), 0o600))
			amy, owner := c.Tab(consoletest.Look{Width: width, Lang: "zh-Hans", Dark: false, Script: true}), c.Tab(consoletest.Look{Width: width, Lang: "zh-Hans", Dark: false, Script: true})
			amy.As("agent")
			owner.As("owner")

			amy.Open(shell.Root + "/pay?order=2026122900017")
			amy.Fill("amount", "95")
			amy.Choose(`[name=reason][value=quality]`)
			amy.Choose(`#extras summary`)
			amy.Run(chromedp.SetUploadFiles(chromedp.CSS(`[name=photo]`), []string{photo}))
			amy.Fill("payee", "bank:6200000000000021, 林梅")
			amy.Press(`button[value=ask]`)
			first := amy.PayoutNo()
			amy.Confirm(first)

			owner.Open(shell.PayoutAddress(first))
			showsPicture(owner)
			owner.Sound("inbox-1-approval")
			owner.Press(`#menu a[href^="/console/todo"]`)
			showsPicture(owner)
			owner.Sound("inbox-2-todo")
			owner.Choose(`#reject-` + first + ` summary`)
			owner.Fill("why", "补 60 元即可")
			owner.Press(`button[value=reject]`)
			owner.Press(`button.danger`)

			amy.Open(shell.TodoAddress)
			amy.Sees("补 60 元即可")
			amy.Sound("inbox-3-told")
			amy.Press(`#declined .again`)
			amy.Fill("amount", "60")
			amy.SoundForm("inbox-4-again")
			amy.Choose(`[name=account][value^=same]`)
			amy.Press(`button[value=ask]`)
			second := amy.PayoutNo()
			amy.Confirm(second)
			owner.Open(shell.TodoAddress)
			owner.Press(`button[value=approve]`)
			amy.Has(`#payment .done`)
			if p := s.Payout(second); p.Replaces != first || p.PayeeID != s.Payout(first).PayeeID {
				t.Errorf("the payout replaces %q and went to %s", p.Replaces, p.Payee)
			}

			s.GiveBack(second)
			amy.Open(shell.PayoutAddress(second))
			amy.Sound("inbox-5-returned")
			amy.Open(shell.Root + "/pay?order=2026122900017")
			amy.Fill("amount", "60")
			amy.Choose(`[name=reason][value=quality]`)
			amy.Choose(`[name=unpaid][value="` + second + `"]`)
			amy.Choose(`[name=account][value^=order]`)
			amy.SoundForm("inbox-6-question")
			amy.Press(`button[value=ask]`)
			if got := s.Payout(amy.PayoutNo()).Replaces; got != second {
				t.Errorf("the payout replaces %q, want %s", got, second)
			}

			owner.Open(shell.TodoAddress)
			owner.Choose(`#close-unpaid summary`)
			owner.Choose(`[name=unpaid][value="` + reviews[3] + `"]`)
			owner.Fill("close_why", "已在平台退款")
			owner.Press(`button[value=close_unpaid]`)
			owner.Press(`button.danger`)
			owner.Choose(`.day summary`)
			owner.Sound("inbox-7-review")
			owner.Press(`.day button[value=review]`)
			if got := consoletest.Ask[int](owner, `document.querySelectorAll('[name=reviewed], [name=unpaid]').length`); got != 2 {
				t.Errorf("%d rows are left, want the two marked reviews", got)
			}
		})
	}
}

// showsPicture waits until the browser has decoded an attached picture.
func showsPicture(b *consoletest.Tab) {
	b.T.Helper()
	b.Await("the picture", func() bool {
		return consoletest.Ask[bool](b, `document.querySelector('.pictures img')?.naturalWidth > 0`)
	})
}
