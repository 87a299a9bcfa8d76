//go:build long

package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// An owner who was never here reads the agreement, ticks it, gives somebody a quota, and
// that one pays the first customer. What was shown is in the log.
func TestStoryOnboarding(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	for _, l := range []look{{phone, "zh-Hant", false, true}, {desk, "zh-Hans", false, false}} {
		s := newSiteWith(t, nil, nil)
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
		c := newChrome(t, s)
		boss := c.tab(l)
		boss.open("/console")
		boss.pasteToken(apitest.Owner)
		boss.sees(map[string]string{"zh-Hant": "小額打款服務協議", "zh-Hans": "小额打款服务协议"}[l.lang])
		boss.sound("story-onboarding-1-agreement")
		shown := ask[string](boss, `document.querySelector('[name=text_hash]').value`)
		boss.choose(`[name=read]`)
		boss.press(`button[value="open"]`)
		boss.sees(say(explain.Lang(l.lang), "label.service.open"))
		boss.sound("story-onboarding-2-open")

		boss.open("/console/team")
		boss.fill("id", "mei")
		boss.fill("phone", "13900139111")
		boss.fill("daily", "200")
		boss.sound("story-onboarding-3-quota")
		boss.press(`button[value="add"]`)
		boss.has(".badge.good")

		mei := c.tab(l)
		mei.logIn("agent:m1:mei")
		mei.open("/console/pay")
		mei.fill("order", "o1")
		mei.press(`form.line[role=search] button`)
		mei.fill("amount", "8.88")
		mei.choose(`.chips label`)
		mei.press(`button[value="ask"]`)
		mei.confirm(mei.payoutNo())
		mei.has(".done")
		mei.sound("story-onboarding-4-paid")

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
