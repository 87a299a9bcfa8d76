package claimpage

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/dev/test/fakewechat"
)

var identifiedClaim = []string{"do", "claim-identified", "rail", "wx", "name", "李四"}

func TestOnlyAPostBinds(t *testing.T) {
	s := newSite(t)
	b := s.browser(fakewechat.UserAgent(fakewechat.OpenID))
	callback := b.authorize()
	for range 3 { // reloads
		if got := b.get(callback); got.status != http.StatusSeeOther || got.location != link {
			t.Fatalf("callback: %d to %s", got.status, got.location)
		}
	}
	b.get(link + "?do=claim-identified&rail=wx&name=x")
	if got := b.post("do", "claim-identified", "rail", "wx"); got.status != http.StatusUnprocessableEntity {
		t.Errorf("without a name: %d", got.status)
	}
	s.wantBound()
	b.post(append([]string{"account", "o-typed000000000000000000000"}, identifiedClaim...)...)
	s.wantBound("wx wechat:" + fakewechat.OpenID + ", 李四")
}

func TestCallbackBelongsToItsBrowser(t *testing.T) {
	s := newSite(t)
	first, second := s.browser(fakewechat.UserAgent(fakewechat.OpenID)), s.browser(fakewechat.UserAgent(fakewechat.Closed))
	callback := first.authorize()
	if got := second.get(callback); got.status != http.StatusBadRequest || strings.Contains(got.body, token) {
		t.Errorf("without a session: %d", got.status)
	}
	second.authorize()
	if got := second.get(callback); got.status != http.StatusBadRequest {
		t.Errorf("with another session: %d", got.status)
	}
	second.post(identifiedClaim...)
	s.wantBound()
	if got := first.get(callback); got.location != link { // the code is still unused
		t.Errorf("in its own browser: %d to %s", got.status, got.location)
	}
	s.clock.Advance(sessionLife + time.Second)
	if got := first.post(identifiedClaim...); got.location != link+"?problem=oauth" {
		t.Errorf("after the session's end: %d to %s", got.status, got.location)
	}
	s.wantBound()
}

func TestFailedOAuthIdentifiesNobody(t *testing.T) {
	for problem, openid := range map[string]string{"snapshot": fakewechat.Snapshot, "oauth": fakewechat.OpenID} {
		s := newSite(t)
		b := s.browser(fakewechat.UserAgent(openid))
		callback := b.authorize()
		if problem == "oauth" {
			callback = strings.Replace(callback, "code=", "code=x", 1)
		}
		if got := b.get(b.get(callback).location); !strings.Contains(got.body, `id="problem-`+problem) || !strings.Contains(got.body, "/authorize?rail=wx") {
			t.Errorf("%s: the page does not offer another try:\n%s", problem, got.body)
		}
		b.post(identifiedClaim...)
		s.wantBound()
	}
}

func TestConfirmation(t *testing.T) {
	s := newSite(t)
	s.view.Status, s.view.Rail, s.view.Confirmation = claims.Confirm, "wx", "pkg/P1+=="
	for _, agent := range []string{"Safari Mobile", "MicroMessenger/8.0 WindowsWechat", "MicroMessenger/8.0 miniProgram"} {
		if got := s.browser(agent).get(link); !strings.Contains(got.body, `class="qr"`) || strings.Contains(got.body, `id="confirm"`) {
			t.Errorf("%s is not shown a QR code", agent)
		}
	}
	b := s.browser(fakewechat.UserAgent(fakewechat.OpenID))
	if got := b.get(confirmPath); got.status != http.StatusBadRequest {
		t.Errorf("without a session: %d", got.status)
	}
	s.with(func() { s.queries = 0 })
	got := b.get(b.get(link + "/confirm").location)
	if got.attribute("data-call") == "" || strings.Contains(got.body, token) {
		t.Errorf("want the bridge's page, without the token:\n%s", got.body)
	}
	b.send(http.MethodPost, confirmPath+"?error=config:invalid+url+domain+typed", "")
	s.with(func() {
		if log := s.log.String(); !strings.Contains(log, "JS接口安全域名") || strings.Contains(log, "typed") {
			t.Errorf("want WeChat's reason in the log, and none of the browser's text: %s", log)
		}
	})
	if got := b.get(b.get(returnPath + "?shown").location); got.attribute("data-state") != "shown" {
		t.Errorf("after WeChat's ok the state is %s", got.attribute("data-state"))
	}
	s.with(func() {
		if s.queries != 2 {
			t.Errorf("%d queries, want one before the dialog and one after it", s.queries)
		}
		s.view.Status = claims.Paid
	})
	if got := b.get(confirmPath); got.location != link {
		t.Errorf("a paid transfer is offered again: %d", got.status)
	}
}
