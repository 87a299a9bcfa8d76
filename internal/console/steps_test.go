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

// address is where Back or Reload leads.
func (s shown) address() string {
	u, _ := url.Parse(s.at) // the client has used it
	if s.step != "" {
		u.RawQuery = strings.TrimPrefix(u.RawQuery+"&"+stepParameter+"="+s.step, "&")
	}
	return u.RequestURI()
}

func cookies(b *browser) []*http.Cookie {
	u, _ := url.Parse(b.s.URL + Root) // the client has used it
	return b.Jar.Cookies(u)
}

// wantStep fails unless a page was loaded by GET, and is the same form when it is loaded again.
func (b *browser) wantStep(t *testing.T, page shown, texts ...string) shown {
	t.Helper()
	again := b.get(page.address())
	if page.method != http.MethodGet || again.status != page.status || again.header.Get("Cache-Control") != "no-store" {
		t.Errorf("%s %s has status %d, then %d with %q", page.method, page.address(), page.status, again.status, again.header.Get("Cache-Control"))
	}
	if first, second := formKey(t, page), formKey(t, again); first != second {
		t.Errorf("%s has the key %q, then %q", page.address(), first, second)
	}
	page.has(t, texts...)
	again.has(t, texts...)
	return again
}

func formKey(t *testing.T, page shown) string {
	t.Helper()
	return attribute(readDocument(t, page).find("name", "key"), "value")
}

func (s *site) countPayouts(order string) int {
	page, err := s.As(apitest.Owner).Merchant("m1").PayoutsPage(s.t.Context(), client.PayoutFilter{OrderNo: order}, client.Page{Limit: 10})
	if err != nil {
		s.t.Fatal(err)
	}
	return len(page.Payouts)
}

// newCoveredShop has amy's browser covered by a code, so that her payouts get the confirmation page.
func newCoveredShop(t *testing.T) *clearingSite {
	s := newClearingSite(t)
	s.enterCode(s.amy, s.ask(s.amy, "1"))
	return s
}

func (b *browser) askFor(order, amount string, more ...string) shown {
	return b.pressOn(b.get(Root+"/pay?order="+order), "ask", append(more, "amount", amount, "reason", "shipping")...)
}

func TestTwoTabsConfirmTheirOwnPayoutsOnce(t *testing.T) {
	t.Parallel()
	s := newCoveredShop(t)
	first, second := s.amy.askFor("o1", "8"), s.amy.askFor("o2", "9")
	first, second = s.amy.wantStep(t, first, "¥8.00"), s.amy.wantStep(t, second, "¥9.00")
	if n := s.countPayouts("o1") + s.countPayouts("o2"); n != 0 {
		t.Fatalf("loading the confirmations made %d payouts", n)
	}
	paid := s.amy.confirmed(first)
	s.amy.wantStep(t, second, "¥9.00", `name="confirmation"`)
	s.amy.get(first.address()).lacks(t, `name="confirmation"`)
	if again := s.amy.confirmed(first); payoutAt(again) != payoutAt(paid) || s.countPayouts("o1") != 1 {
		t.Errorf("confirming twice leads to %s and %s", paid.at, again.at)
	}
	s.awaitStatus(payoutAt(s.amy.confirmed(second)), "PAID")
}

func TestErrorsAndPreviewsAreSteps(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	b := s.session(apitest.Owner)
	b.wantStep(t, b.askFor("o1", "much", "internal_note", "late parcel"), `id="e-amount"`, `value="late parcel"`)
	b.wantStep(t, b.post(Root+"/several", "do", "judge", "table", "order_no\tamount\treason\no2\t6.66\tquality\n"), "¥6.66", `value="ask"`)
	b.wantStep(t, b.chooseBatch("order_no,amount,reason\no2,5.55,quality\n"), "¥5.55", `value="ask"`)

	code := b.askFor("o1", "18")
	wrong := b.pressOn(code, "confirm", "code", "000000")
	before := s.commands.Load()
	b.wantStep(t, wrong, `role="alert"`, `name="code"`)
	if s.commands.Load() != before {
		t.Error("loading a step sends a command")
	}
	b.wantStep(t, b.askFor("o1", "18"), `id="unpaid"`, `value="18"`)
}

func TestStepHidesTheTypedAccount(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.addOrderWithoutAccount("7001", "lily")
	page := s.amy.askFor("7001", "8", "payee", firstCard, "payee_name", "林梅")
	if page.method != http.MethodGet || strings.Contains(page.address(), firstCard[8:]) {
		t.Errorf("%s %s", page.method, page.address())
	}
	s.amy.get(page.address()).has(t, inFours(firstCard))
	s.amy.get(page.at).lacks(t, inFours(firstCard))
	s.amy.get(Root+"/todo?"+stepParameter+"="+page.step).lacks(t, inFours(firstCard))

	// Another login of the same person cannot open it, even with the cookie.
	other := s.logIn("amy")
	at, _ := url.Parse(s.URL + Root)
	for _, k := range cookies(s.amy) {
		if raw, _ := base64.RawURLEncoding.DecodeString(k.Value); strings.Contains(k.Value+string(raw), firstCard) {
			t.Errorf("%s has the account", k.Name)
		}
		if strings.HasPrefix(k.Name, stepCookie) {
			other.Jar.SetCookies(at, []*http.Cookie{{Name: k.Name, Value: k.Value, Path: Root}})
		}
	}
	other.get(page.address()).lacks(t, inFours(firstCard))

	s.amy.post(Root + "/logout")
	for _, k := range cookies(s.amy) {
		if strings.HasPrefix(k.Name, stepCookie) {
			t.Errorf("%s outlasts the login", k.Name)
		}
	}
}

func TestStepsExpireAndStaySmall(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	b := s.as(apitest.Agent)
	var last shown
	for i := range 20 {
		last = b.post(Root+"/pay?order=o1", "key", client.NewKey(), "do", "ask", "order", "o1", "amount", fmt.Sprint("much", i))
	}
	size := 0
	for _, k := range cookies(b) {
		size += len(k.String()) + len("; ")
	}
	if size > 8_000 {
		t.Errorf("the cookies have %d bytes", size)
	}
	b.wantStep(t, last, "much19")
	for _, c := range s.consoles {
		c.now = func() time.Time { return clocktest.Now().Add(stepLife + time.Minute) }
	}
	late := b.get(last.address())
	late.has(t, `name="amount"`)
	late.lacks(t, "much19")
}

func TestExpiredLoginReturnsToTheOrder(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	unpaid, over := english("login.unpaid"), english("login.over.detail")
	waiting := payoutAddress(s.request("30.00", "AWAITING_SMS"))
	for name, expired := range map[string]func() *browser{"dropped": s.browser, "refused": func() *browser { return s.session("nobody") }} {
		for _, c := range []struct {
			page       shown
			says, back string
		}{
			{expired().post(Root+"/pay", "do", "ask", "order", "o2", "amount", "8", "payee", firstCard), unpaid, Root + "/pay?order=o2"},
			{expired().post(waiting, "do", "confirm", "code", "123456"), unpaid, waiting},
			{expired().post(Root+"/step-up", goOnField, waiting, "do", "approve"), unpaid, waiting},
			{expired().post(waiting, "do", "cancel"), over, waiting}, // it may still be paid
		} {
			c.page.has(t, c.says)
			if to := attribute(readDocument(t, c.page).find("name", "to"), "value"); to != c.back {
				t.Errorf("%s: the login returns to %q, want %q", name, to, c.back)
			}
		}
		expired().get(waiting).lacks(t, unpaid)
	}
}
