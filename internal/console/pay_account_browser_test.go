//go:build long

package console

import (
	"fmt"
	"testing"
)

func TestLongestCardFitsItsField(t *testing.T) {
	s := NewTypingShop(t)
	s.AddOrderWithoutAccount("t1", "lily")
	b := NewChrome(t, s.Site).Tab(Look{Width: Phone, Lang: "en", Dark: false, Script: true})
	b.Open(Root + "/login")
	b.LogInAs("wang")
	for _, width := range []int64{320, 360, Phone, Desk} {
		b.Turn(Look{Width: width, Lang: "zh-Hans", Dark: false, Script: true})
		for name, path := range map[string]string{"pay": "/pay?order=t1", "order": "/edit/order"} {
			b.Open(Root + path)
			b.Fill("payee", "6200 0000 0000 0000 008")
			b.Picture(fmt.Sprint("card-", name, width))
			fits := Ask[bool](b, `{
				const field = document.activeElement;
				field.scrollWidth <= field.clientWidth && field.offsetWidth <= field.parentElement.offsetWidth;
			}`)
			if !fits {
				t.Errorf("at %d pixels, the number is cut off on %s", width, path)
			}
		}
	}
}
