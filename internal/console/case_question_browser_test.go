//go:build long

package console

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
)

func TestDecisionFitsTheScreen(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	roundrobin.Skip(t, "layout does not depend on the node")
	s := newSite(t)
	b := newChrome(t, s).tab(look{desk, "en", false, true})
	b.as("platform")
	for order, kind := range map[string]string{"o1": "not_received", "o2": "underpaid", "o3": "wrong_payee"} {
		at := caseAddress(complain(s, order, kind)) + "?merchant=m1"
		for width, height := range map[int64]float64{desk: 800, phone: 2 * 664} {
			for _, lang := range []string{"en", "zh-Hans"} {
				b.turn(look{width, lang, false, true})
				b.open(at)
				b.sound("case-" + kind + "-" + lang)
				bottom, err := chromedp.Run(b, chromedp.Evaluate[float64](`document.querySelector("#outcomes").getBoundingClientRect().bottom + scrollY`))
				if t.Log(kind, width, lang, bottom); err != nil || bottom > height {
					t.Errorf("%s at %d in %s: the outcomes end at %.0f px, want at most %.0f: %v", kind, width, lang, bottom, height, err)
				}
			}
		}
	}
}
