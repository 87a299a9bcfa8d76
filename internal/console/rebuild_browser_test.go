//go:build long

package console

import (
	"testing"

	"github.com/amends-ledger/amends/internal/text/explain"
)

// The panel has no reload button.
func TestPanelOutlastsARebuild(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	host, _ := newHost(t)
	s := newPanelSite(t, host)
	link := s.link("o1")
	held, finish := rebuildingSite(t, s.site, 3, func(o *Options) { o.PanelOrigins = s.origins })
	s.site = held
	b := newHostTab(t, s, explain.English)
	b.frame(host, link)
	b.frameShows(message("problem.VIEW_BEHIND"))
	finish()
	b.inFrame(`document.querySelector('form.payout')`)
}
