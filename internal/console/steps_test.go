package console

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func cookies(b *consoletest.Browser) []*http.Cookie {
	u, _ := url.Parse(b.S.URL + shell.Root) // the client has used it
	return b.Jar.Cookies(u)
}

// newCoveredShop has amy's browser covered by a code, so that her payouts get the confirmation page.
func newCoveredShop(t *testing.T) *consoletest.ClearingSite {
	s := consoletest.NewClearingSite(t)
	s.EnterCode(s.Amy, s.Ask(s.Amy, "1"))
	return s
}

func TestTwoTabsConfirmTheirOwnPayoutsOnce(t *testing.T) {
	t.Parallel()
	s := newCoveredShop(t)
	first, second := s.Amy.AskFor("o1", "8"), s.Amy.AskFor("o2", "9")
	first, second = s.Amy.WantStep(t, first, "¥8.00"), s.Amy.WantStep(t, second, "¥9.00")
	if n := s.CountPayouts("o1") + s.CountPayouts("o2"); n != 0 {
		t.Fatalf("loading the confirmations made %d payouts", n)
	}
	paid := s.Amy.Confirmed(first)
	s.Amy.WantStep(t, second, "¥9.00", `name="confirmation"`)
	s.Amy.Get(first.Address()).Lacks(t, `name="confirmation"`)
	if again := s.Amy.Confirmed(first); consoletest.PayoutAt(again) != consoletest.PayoutAt(paid) || s.CountPayouts("o1") != 1 {
		t.Errorf("confirming twice leads to %s and %s", paid.At, again.At)
	}
	s.AwaitStatus(consoletest.PayoutAt(s.Amy.Confirmed(second)), "PAID")
}

func TestErrorsAndPreviewsAreSteps(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	b := s.Session(apitest.Owner)
	b.WantStep(t, b.AskFor("o1", "much", "internal_note", "late parcel"), `id="e-amount"`, `value="late parcel"`)
	b.WantStep(t, b.Post(shell.Root+"/several", "do", "judge", "table", "order_no\tamount\treason\no2\t6.66\tquality\n"), "¥6.66", `value="ask"`)
	b.WantStep(t, b.ChooseBatch("order_no,amount,reason\no2,5.55,quality\n"), "¥5.55", `value="ask"`)

	code := b.AskFor("o1", "18")
	wrong := b.PressOn(code, "confirm", "code", "000000")
	before := s.Commands.Load()
	b.WantStep(t, wrong, `role="alert"`, `name="code"`)
	if s.Commands.Load() != before {
		t.Error("loading a step sends a command")
	}
	b.WantStep(t, b.AskFor("o1", "18"), `id="unpaid"`, `value="18"`)
}

func TestStepHidesTheTypedAccount(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AddOrderWithoutAccount("7001", "lily")
	page := s.Amy.AskFor("7001", "8", "payee", consoletest.FirstCard, "payee_name", "林梅")
	if page.Method != http.MethodGet || strings.Contains(page.Address(), consoletest.FirstCard[8:]) {
		t.Errorf("%s %s", page.Method, page.Address())
	}
	s.Amy.Get(page.Address()).Has(t, parts.InFours(consoletest.FirstCard))
	s.Amy.Get(page.At).Lacks(t, parts.InFours(consoletest.FirstCard))
	s.Amy.Get(shell.Root+"/todo?"+shell.StepParameter+"="+page.Step).Lacks(t, parts.InFours(consoletest.FirstCard))

	// Another login of the same person cannot open it, even with the cookie.
	other := s.LogIn("amy")
	at, _ := url.Parse(s.URL + shell.Root)
	for _, k := range cookies(s.Amy) {
		if raw, _ := base64.RawURLEncoding.DecodeString(k.Value); strings.Contains(k.Value+string(raw), consoletest.FirstCard) {
			t.Errorf("%s has the account", k.Name)
		}
		if strings.HasPrefix(k.Name, shell.StepCookie) {
			other.Jar.SetCookies(at, []*http.Cookie{{Name: k.Name, Value: k.Value, Path: shell.Root}})
		}
	}
	other.Get(page.Address()).Lacks(t, parts.InFours(consoletest.FirstCard))

	s.Amy.Post(shell.Root + "/logout")
	for _, k := range cookies(s.Amy) {
		if strings.HasPrefix(k.Name, shell.StepCookie) {
			t.Errorf("%s outlasts the login", k.Name)
		}
	}
}

func TestStepsExpireAndStaySmall(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	b := s.BrowserAs(apitest.Agent)
	var last consoletest.Shown
	for i := range 20 {
		last = b.Post(shell.Root+"/pay?order=o1", "key", client.NewKey(), "do", "ask", "order", "o1", "amount", fmt.Sprint("much", i))
	}
	size := 0
	for _, k := range cookies(b) {
		size += len(k.String()) + len("; ")
	}
	if size > 8_000 {
		t.Errorf("the cookies have %d bytes", size)
	}
	b.WantStep(t, last, "much19")
	for _, c := range s.Consoles {
		c.Now = func() time.Time { return clocktest.Now().Add(shell.StepLife + time.Minute) }
	}
	late := b.Get(last.Address())
	late.Has(t, `name="amount"`)
	late.Lacks(t, "much19")
}

func TestExpiredLoginReturnsToTheOrder(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	unpaid, over := consoletest.English("login.unpaid"), consoletest.English("login.over.detail")
	waiting := shell.PayoutAddress(s.Request("30.00", "AWAITING_SMS"))
	for name, expired := range map[string]func() *consoletest.Browser{"dropped": s.Browser, "refused": func() *consoletest.Browser { return s.Session("nobody") }} {
		for _, c := range []struct {
			page       consoletest.Shown
			says, back string
		}{
			{expired().Post(shell.Root+"/pay", "do", "ask", "order", "o2", "amount", "8", "payee", consoletest.FirstCard), unpaid, shell.Root + "/pay?order=o2"},
			{expired().Post(waiting, "do", "confirm", "code", "123456"), unpaid, waiting},
			{expired().Post(shell.Root+"/step-up", shell.GoOnField, waiting, "do", "approve"), unpaid, waiting},
			{expired().Post(waiting, "do", "cancel"), over, waiting}, // it may still be paid
		} {
			c.page.Has(t, c.says)
			if to := htmlform.Attribute(consoletest.ReadDocument(t, c.page).Find("name", "to"), "value"); to != c.back {
				t.Errorf("%s: the login returns to %q, want %q", name, to, c.back)
			}
		}
		expired().Get(waiting).Lacks(t, unpaid)
	}
}
