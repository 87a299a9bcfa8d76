//go:build long

package records

import (
	"fmt"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// covering names what a tap would hit in place of a button, at its middle and its four edges.
const covering = `(() => {
	const button = document.querySelector('button[value="%s"]'), box = button.getBoundingClientRect();
	const x = box.left + box.width / 2, y = box.top + box.height / 2;
	return [[x, y], [x, box.top + 1], [x, box.bottom - 1], [box.left + 1, y], [box.right - 1, y]]
		.map((point) => document.elementFromPoint(...point)).filter((hit) => !button.contains(hit)).map((hit) => hit?.outerHTML.slice(0, 80) ?? 'outside the screen');
})()`

// At 390×844 the buttons that pay can be tapped without scrolling, and every reason can be reached, in every language.
func TestNothingCoversThePayButton(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := consoletest.NewSite(t)
	s.Pay("o1", "12.30") // its link makes the page longer
	waiting := s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "other", OrderNo: "o2"})
	b := consoletest.NewChrome(t, s).Tab(consoletest.Look{Width: consoletest.Phone, Lang: "en", Dark: false, Script: true})
	b.As("agent")
	check := func(when, button string) {
		t.Helper()
		if hits := consoletest.Ask[[]string](b, fmt.Sprintf(covering, button)); len(hits) > 0 {
			b.Picture("covered")
			t.Errorf("%s in %s: a tap hits %q", when, b.Look.Lang, hits)
		}
	}
	for _, lang := range explain.Langs() {
		b.Turn(consoletest.Look{Width: consoletest.Phone, Lang: string(lang), Dark: false, Script: true})
		b.Open("/console/pay?order=o1")
		b.Fill("amount", "150")
		b.Choose(`.chips label`)
		b.Has(".judged.wait")
		consoletest.Ask[bool](b, `scrollTo(0, 0) === undefined`)
		check("at the top of the page", "ask")
		consoletest.Ask[bool](b, `scrollTo(0, document.body.scrollHeight) === undefined`)
		if !consoletest.Ask[bool](b, `document.querySelector('.chips').getBoundingClientRect().bottom <= document.querySelector('.submit').getBoundingClientRect().top`) {
			t.Errorf("in %s the button covers a reason", lang)
		}
		if got := consoletest.Ask[string](b, `document.querySelector('.send .main').textContent`); got != display.Say(lang, "pay.go.approval") {
			t.Errorf("in %s the button for an approval says %q", lang, got)
		}
		consoletest.Ask[bool](b, `document.querySelector('.send').scrollIntoView({block: 'nearest'}) === undefined`)
		check("with the result of the check", "ask")
		b.Fill("amount", "x") // the result for 150 must not stay
		b.Has(".judged.no")
		b.Open("/console/records/" + waiting.PayoutNo)
		check("at the code", "confirm")
	}
}

// The resend button is disabled until the time that the API names, and a copy button copies its value.
func TestCountdownAndCopy(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	s := consoletest.NewSite(t)
	p := s.Ask(apitest.Agent, types.PayoutRequest{Money: apitest.CNY("5.00"), Reason: "other", OrderNo: "o2"})
	at := p.Waiting.ResendAt
	if at == nil || !at.Equal(p.RequestedAt.Add(time.Minute)) {
		t.Fatalf("requested at %v, resend at %v", p.RequestedAt, at)
	}
	s.SetClock(at.Add(-time.Hour))
	b := consoletest.NewChrome(t, s).Tab(consoletest.Look{Width: consoletest.Phone, Lang: "en", Dark: false, Script: true})
	b.As("agent")
	b.Open("/console/records/" + p.PayoutNo)
	b.Has(`button[value="resend"]:disabled`)

	consoletest.Ask[bool](b, `!!(navigator.clipboard.writeText = async (text) => { window.copied = text; })`)
	b.Choose("#details summary")
	b.Choose("#record .copy button")
	b.Await("the copied number", func() bool { return consoletest.Ask[string](b, `window.copied ?? ''`) == p.PayoutNo })

	// Each reading is two hours later, because a live refresh starts the countdown again.
	consoletest.Ask[bool](b, `(() => { let now = Date.now(); Date.now = () => now += 2 * 3600e3; return true; })()`)
	b.Has(`button[value="resend"]:enabled`)
}
