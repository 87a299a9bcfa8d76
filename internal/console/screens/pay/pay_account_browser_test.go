//go:build long

package pay

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestLongestCardFitsItsField(t *testing.T) {
	s := consoletest.NewTypingShop(t)
	s.AddOrderWithoutAccount("t1", "lily")
	b := consoletest.NewChrome(t, s.Site).Tab(consoletest.Look{Width: consoletest.Phone, Lang: "en", Dark: false, Script: true})
	b.Open(shell.Root + "/login")
	b.LogInAs("wang")
	for _, width := range []int64{320, 360, consoletest.Phone, consoletest.Desk} {
		b.Turn(consoletest.Look{Width: width, Lang: "zh-Hans", Dark: false, Script: true})
		for name, path := range map[string]string{"pay": "/pay?order=t1", "order": "/edit/order"} {
			b.Open(shell.Root + path)
			b.Fill("payee", "6200 0000 0000 0000 008")
			b.Picture(fmt.Sprint("card-", name, width))
			fits := consoletest.Ask[bool](b, `{
				const field = document.activeElement;
				field.scrollWidth <= field.clientWidth && field.offsetWidth <= field.parentElement.offsetWidth;
			}`)
			if !fits {
				t.Errorf("at %d pixels, the number is cut off on %s", width, path)
			}
		}
	}
}
