//go:build long

package console

import "testing"

// The owner learns which article causes compensation, and the agent names one with a tap.
func TestStoryArticles(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := newSite(t)
	teaShop(s)
	b := newChrome(t, s).tab(look{desk, "en", false, true})
	for _, lang := range []string{"en", "zh-Hans"} {
		for _, width := range []int64{desk, phone} {
			b.turn(look{width, lang, false, true})
			b.as("owner")
			b.open(Root + "/report")
			b.press(`#groups .tabs a[href*="by=item"]`)
			b.has("#unusual li")
			b.sound("articles-" + lang)
			b.press(`#groups thead a[href*="sort=rate"]`)
			b.has("#groups tbody tr:first-child .badge")
			b.press("#unusual li > a")
			b.sees("¥25.00")
			b.sound("articles-list-" + lang)

			b.as("agent")
			b.open(Root + "/pay?order=tea-7")
			b.choose(`#extras summary`)
			b.choose(`[name="article"][value="Coaster"]`)
			b.has(`[name="article"][value="Coaster"]:checked`)
			b.sound("articles-pay-" + lang)
		}
	}
}
