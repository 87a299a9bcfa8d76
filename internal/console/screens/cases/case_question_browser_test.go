//go:build long

package cases

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
)

func TestDecisionFitsTheScreen(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	roundrobin.Skip(t, "layout does not depend on the node")
	s := consoletest.NewSite(t)
	b := consoletest.NewChrome(t, s).Tab(consoletest.Look{Width: consoletest.Desk, Lang: "en", Dark: false, Script: true})
	b.As("platform")
	for order, kind := range map[string]string{"o1": "not_received", "o2": "underpaid", "o3": "wrong_payee"} {
		at := parts.CaseAddress(complain(s, order, kind)) + "?merchant=m1"
		for width, height := range map[int64]float64{consoletest.Desk: 800, consoletest.Phone: 2 * 664} {
			for _, lang := range []string{"en", "zh-Hans"} {
				b.Turn(consoletest.Look{Width: width, Lang: lang, Dark: false, Script: true})
				b.Open(at)
				b.Sound("case-" + kind + "-" + lang)
				bottom, err := chromedp.Run(b, chromedp.Evaluate[float64](`document.querySelector("#outcomes").getBoundingClientRect().bottom + scrollY`))
				if t.Log(kind, width, lang, bottom); err != nil || bottom > height {
					t.Errorf("%s at %d in %s: the outcomes end at %.0f px, want at most %.0f: %v", kind, width, lang, bottom, height, err)
				}
			}
		}
	}
}
