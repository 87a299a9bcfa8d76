//go:build long

package report

import (
	"testing"

	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// The owner learns which article causes compensation, and the agent names one with a tap.
func TestStoryArticles(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := consoletest.NewSite(t)
	teaShop(s)
	b := consoletest.NewChrome(t, s).Tab(consoletest.Look{Width: consoletest.Desk, Lang: "en", Dark: false, Script: true})
	for _, lang := range []string{"en", "zh-Hans"} {
		for _, width := range []int64{consoletest.Desk, consoletest.Phone} {
			b.Turn(consoletest.Look{Width: width, Lang: lang, Dark: false, Script: true})
			b.As("owner")
			b.Open(shell.Root + "/report")
			b.Press(`#groups .tabs a[href*="by=item"]`)
			b.Has("#unusual li")
			b.Sound("articles-" + lang)
			b.Press(`#groups thead a[href*="sort=rate"]`)
			b.Has("#groups tbody tr:first-child .badge")
			b.Press("#unusual li > a")
			b.Sees("¥25.00")
			b.Sound("articles-list-" + lang)

			b.As("agent")
			b.Open(shell.Root + "/pay?order=tea-7")
			b.Choose(`#extras summary`)
			b.Choose(`[name="article"][value="Coaster"]`)
			b.Has(`[name="article"][value="Coaster"]:checked`)
			b.Sound("articles-pay-" + lang)
		}
	}
}
