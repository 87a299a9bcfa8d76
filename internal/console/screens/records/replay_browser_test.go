//go:build long

package records

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
)

// endOfRows measures without the sandbox's banner, which a live ledger does not have.
const endOfRows = `document.querySelectorAll("main > :not(.page)").forEach(banner => banner.remove());
	document.querySelector(".compensations").getBoundingClientRect().bottom + scrollY`

func TestSummaryFitsTheScreen(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	roundrobin.Skip(t, "layout does not depend on the node")
	s := consoletest.NewTypingShop(t)
	no := lowerAndDispute(s)
	b := consoletest.NewChrome(t, s.Site).Tab(consoletest.Look{Width: consoletest.Desk, Lang: "en", Dark: false, Script: true})
	b.As("platform")
	const phoneMenu = 58
	for width, height := range map[int64]float64{consoletest.Desk: 800, consoletest.Phone: 664 - phoneMenu} {
		for _, lang := range []string{"en", "zh-Hans", "zh-Hant"} {
			b.Turn(consoletest.Look{Width: width, Lang: lang, Dark: lang == "zh-Hant", Script: true})
			b.Open(shell.PayoutAddress(no) + "/replay?merchant=m1")
			b.Sound("replay-" + lang)
			bottom, err := chromedp.Run(b, chromedp.Evaluate[float64](endOfRows))
			if t.Log(width, lang, bottom); err != nil || bottom > height {
				t.Errorf("at %d in %s: the rows end at %.0f px, want at most %.0f: %v", width, lang, bottom, height, err)
			}
		}
		b.Open(parts.CaseAddress(no+"-D1") + "?merchant=m1")
		b.Sound("case-with-rows")
	}
}
