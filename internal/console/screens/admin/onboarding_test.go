//go:build long

package admin

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// An owner who was never here reads the agreement, ticks it, gives somebody a quota, and
// that one pays the first customer. What was shown is in the log.
func TestStoryOnboarding(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	for _, l := range []consoletest.Look{{Width: consoletest.Phone, Lang: "zh-Hant", Dark: false, Script: true}, {Width: consoletest.Desk, Lang: "zh-Hans", Dark: false, Script: false}} {
		s := consoletest.NewSiteWith(t, nil, nil)
		if err := s.Register(t.Context()); err != nil {
			t.Fatal(err)
		}
		if err := s.Orders(t.Context(), "o1"); err != nil {
			t.Fatal(err)
		}
		m := s.As(apitest.Platform).Merchant("m1")
		if _, err := m.Credit(t.Context(), types.Movement{Money: apitest.CNY("100.00"), Reference: "bank-1"}); err != nil {
			t.Fatal(err)
		}
		c := consoletest.NewChrome(t, s)
		boss := c.Tab(l)
		boss.Open("/console")
		boss.PasteToken(apitest.Owner)
		boss.Sees(map[string]string{"zh-Hant": "小額打款服務協議", "zh-Hans": "小额打款服务协议"}[l.Lang])
		boss.Sound("story-onboarding-1-agreement")
		shown := consoletest.Ask[string](boss, `document.querySelector('[name=text_hash]').value`)
		boss.Choose(`[name=read]`)
		boss.Press(`button[value="open"]`)
		boss.Sees(display.Say(explain.Lang(l.Lang), "label.service.open"))
		boss.Sound("story-onboarding-2-open")

		boss.Open("/console/team")
		boss.Fill("id", "mei")
		boss.Fill("phone", "13900139111")
		boss.Fill("daily", "200")
		boss.Sound("story-onboarding-3-quota")
		boss.Press(`button[value="add"]`)
		boss.Has(".badge.good")

		mei := c.Tab(l)
		mei.LogIn("agent:m1:mei")
		mei.Open("/console/pay")
		mei.Fill("order", "o1")
		mei.Press(`form.line[role=search] button`)
		mei.Fill("amount", "8.88")
		mei.Choose(`.chips label`)
		mei.Press(`button[value="ask"]`)
		mei.Confirm(mei.PayoutNo())
		mei.Has(".done")
		mei.Sound("story-onboarding-4-paid")

		accepted := 0
		for e, err := range m.Events(t.Context(), client.EventFilter{Types: []string{"AgreementAccepted"}}) {
			if accepted++; err != nil || !strings.Contains(string(e.Data), `"text_hash":"`+shown+`"`) {
				t.Errorf("the log has %s (%v), and %s was shown", e.Data, err, shown)
			}
		}
		if accepted != 1 {
			t.Errorf("the agreement was accepted %d times", accepted)
		}
	}
}
