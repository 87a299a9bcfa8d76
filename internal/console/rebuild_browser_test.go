//go:build long

package console

import (
	"testing"

	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// The panel has no reload button.
func TestPanelOutlastsARebuild(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	host, _ := consoletest.NewHost(t)
	s := consoletest.NewPanelSite(t, host)
	link := s.Link("o1")
	held, finish := rebuildingSite(t, s.Site, 3, func(o *shell.Options) { o.PanelOrigins = s.Origins })
	s.Site = held
	b := consoletest.NewHostTab(t, s, explain.English)
	b.Frame(host, link)
	b.FrameShows(consoletest.Message("problem.VIEW_BEHIND"))
	finish()
	b.InFrame(`document.querySelector('form.payout')`)
}
