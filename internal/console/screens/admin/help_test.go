package admin

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/manual"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func TestHelpOpensTheScreensPage(t *testing.T) {
	t.Parallel()
	for _, p := range consoletest.AllPages() {
		for _, lang := range explain.Langs() {
			if address := (&shell.ScreenView{Page: p.Name, Lang: lang}).HelpAddress(); !strings.Contains(address, ".md") {
				t.Errorf("%s has no help topic in %s", p.Name, lang)
			}
		}
	}
	sms := &shell.ScreenView{Page: "connect", Lang: explain.English, Content: &connectView{ConnectionKind: types.ConnectionKind{Group: "sms"}}}
	if got := sms.HelpAddress(); got != manual.Root+"operating/sms.md" {
		t.Errorf("Help for an SMS provider opens %s", got)
	}
	b := consoletest.NewSite(t).BrowserAs(apitest.Platform)
	for lang, want := range map[string]string{"en": "console.md#", "zh-Hans": "zh/guide.md#", "zh-Hant": "zh/guide.md#"} {
		page := b.Post(shell.Root+"/language", "language", lang, "to", shell.Root+"/account")
		address := htmlform.Attribute(consoletest.ReadDocument(t, page).Find("id", "help"), "href")
		if !strings.HasPrefix(address, manual.Root+want) {
			t.Errorf("Help in %s opens %s", lang, address)
		}
		consoletest.ManualCrawler{}.Follow(t, shell.Root, address)
	}
}
