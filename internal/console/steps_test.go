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
)

// Address is where Back or Reload leads.
func (s Shown) Address() string {
	u, _ := url.Parse(s.At) // the client has used it
	if s.Step != "" {
		u.RawQuery = strings.TrimPrefix(u.RawQuery+"&"+StepParameter+"="+s.Step, "&")
	}
	return u.RequestURI()
}

func cookies(b *Browser) []*http.Cookie {
	u, _ := url.Parse(b.S.URL + Root) // the client has used it
	return b.Jar.Cookies(u)
}

// WantStep fails unless a page was loaded by GET, and is the same form when it is loaded again.
func (b *Browser) WantStep(t *testing.T, page Shown, texts ...string) Shown {
	t.Helper()
	again := b.Get(page.Address())
	if page.Method != http.MethodGet || again.Status != page.Status || again.Header.Get("Cache-Control") != "no-store" {
		t.Errorf("%s %s has status %d, then %d with %q", page.Method, page.Address(), page.Status, again.Status, again.Header.Get("Cache-Control"))
	}
	if first, second := formKey(t, page), formKey(t, again); first != second {
		t.Errorf("%s has the key %q, then %q", page.Address(), first, second)
	}
	page.Has(t, texts...)
	again.Has(t, texts...)
	return again
}

func formKey(t *testing.T, page Shown) string {
	t.Helper()
	return Attribute(ReadDocument(t, page).Find("name", "key"), "value")
}

// CountPayouts counts an order's payouts.
func (s *Site) CountPayouts(order string) int {
	page, err := s.As(apitest.Owner).Merchant("m1").PayoutsPage(s.T.Context(), client.PayoutFilter{OrderNo: order}, client.Page{Limit: 10})
	if err != nil {
		s.T.Fatal(err)
	}
	return len(page.Payouts)
}

// newCoveredShop has amy's browser covered by a code, so that her payouts get the confirmation page.
func newCoveredShop(t *testing.T) *ClearingSite {
	s := NewClearingSite(t)
	s.EnterCode(s.Amy, s.Ask(s.Amy, "1"))
	return s
}

// AskFor submits Pay for an order.
func (b *Browser) AskFor(order, amount string, more ...string) Shown {
	return b.PressOn(b.Get(Root+"/pay?order="+order), "ask", append(more, "amount", amount, "reason", "shipping")...)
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
	if again := s.Amy.Confirmed(first); PayoutAt(again) != PayoutAt(paid) || s.CountPayouts("o1") != 1 {
		t.Errorf("confirming twice leads to %s and %s", paid.At, again.At)
	}
	s.AwaitStatus(PayoutAt(s.Amy.Confirmed(second)), "PAID")
}

func TestErrorsAndPreviewsAreSteps(t *testing.T) {
	t.Parallel()
	s := NewFormSite(t, OpenShop)
	b := s.Session(apitest.Owner)
	b.WantStep(t, b.AskFor("o1", "much", "internal_note", "late parcel"), `id="e-amount"`, `value="late parcel"`)
	b.WantStep(t, b.Post(Root+"/several", "do", "judge", "table", "order_no\tamount\treason\no2\t6.66\tquality\n"), "¥6.66", `value="ask"`)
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
	s := NewTypingShop(t)
	s.AddOrderWithoutAccount("7001", "lily")
	page := s.Amy.AskFor("7001", "8", "payee", FirstCard, "payee_name", "林梅")
	if page.Method != http.MethodGet || strings.Contains(page.Address(), FirstCard[8:]) {
		t.Errorf("%s %s", page.Method, page.Address())
	}
	s.Amy.Get(page.Address()).Has(t, InFours(FirstCard))
	s.Amy.Get(page.At).Lacks(t, InFours(FirstCard))
	s.Amy.Get(Root+"/todo?"+StepParameter+"="+page.Step).Lacks(t, InFours(FirstCard))

	// Another login of the same person cannot open it, even with the cookie.
	other := s.LogIn("amy")
	at, _ := url.Parse(s.URL + Root)
	for _, k := range cookies(s.Amy) {
		if raw, _ := base64.RawURLEncoding.DecodeString(k.Value); strings.Contains(k.Value+string(raw), FirstCard) {
			t.Errorf("%s has the account", k.Name)
		}
		if strings.HasPrefix(k.Name, StepCookie) {
			other.Jar.SetCookies(at, []*http.Cookie{{Name: k.Name, Value: k.Value, Path: Root}})
		}
	}
	other.Get(page.Address()).Lacks(t, InFours(FirstCard))

	s.Amy.Post(Root + "/logout")
	for _, k := range cookies(s.Amy) {
		if strings.HasPrefix(k.Name, StepCookie) {
			t.Errorf("%s outlasts the login", k.Name)
		}
	}
}

func TestStepsExpireAndStaySmall(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	b := s.BrowserAs(apitest.Agent)
	var last Shown
	for i := range 20 {
		last = b.Post(Root+"/pay?order=o1", "key", client.NewKey(), "do", "ask", "order", "o1", "amount", fmt.Sprint("much", i))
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
		c.Now = func() time.Time { return clocktest.Now().Add(StepLife + time.Minute) }
	}
	late := b.Get(last.Address())
	late.Has(t, `name="amount"`)
	late.Lacks(t, "much19")
}

func TestExpiredLoginReturnsToTheOrder(t *testing.T) {
	t.Parallel()
	s := NewFormSite(t, OpenShop)
	unpaid, over := English("login.unpaid"), English("login.over.detail")
	waiting := PayoutAddress(s.Request("30.00", "AWAITING_SMS"))
	for name, expired := range map[string]func() *Browser{"dropped": s.Browser, "refused": func() *Browser { return s.Session("nobody") }} {
		for _, c := range []struct {
			page       Shown
			says, back string
		}{
			{expired().Post(Root+"/pay", "do", "ask", "order", "o2", "amount", "8", "payee", FirstCard), unpaid, Root + "/pay?order=o2"},
			{expired().Post(waiting, "do", "confirm", "code", "123456"), unpaid, waiting},
			{expired().Post(Root+"/step-up", GoOnField, waiting, "do", "approve"), unpaid, waiting},
			{expired().Post(waiting, "do", "cancel"), over, waiting}, // it may still be paid
		} {
			c.page.Has(t, c.says)
			if to := Attribute(ReadDocument(t, c.page).Find("name", "to"), "value"); to != c.back {
				t.Errorf("%s: the login returns to %q, want %q", name, to, c.back)
			}
		}
		expired().Get(waiting).Lacks(t, unpaid)
	}
}
