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
	host, _ := NewHost(t)
	s := NewPanelSite(t, host)
	link := s.Link("o1")
	held, finish := rebuildingSite(t, s.Site, 3, func(o *Options) { o.PanelOrigins = s.Origins })
	s.Site = held
	b := NewHostTab(t, s, explain.English)
	b.Frame(host, link)
	b.FrameShows(Message("problem.VIEW_BEHIND"))
	finish()
	b.InFrame(`document.querySelector('form.payout')`)
}
