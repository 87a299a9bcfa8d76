//go:build long

package console

import (
	"fmt"
	"testing"
)

func TestLongestCardFitsItsField(t *testing.T) {
	s := newTypingShop(t)
	s.addOrderWithoutAccount("t1", "lily")
	b := newChrome(t, s.site).tab(look{phone, "en", false, true})
	b.open(Root + "/login")
	b.logInAs("wang")
	for _, width := range []int64{320, 360, phone, desk} {
		b.turn(look{width, "zh-Hans", false, true})
		for name, path := range map[string]string{"pay": "/pay?order=t1", "order": "/edit/order"} {
			b.open(Root + path)
			b.fill("payee", "6200 0000 0000 0000 008")
			b.picture(fmt.Sprint("card-", name, width))
			fits := ask[bool](b, `{
				const field = document.activeElement;
				field.scrollWidth <= field.clientWidth && field.offsetWidth <= field.parentElement.offsetWidth;
			}`)
			if !fits {
				t.Errorf("at %d pixels, the number is cut off on %s", width, path)
			}
		}
	}
}
