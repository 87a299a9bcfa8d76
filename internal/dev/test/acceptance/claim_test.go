//go:build long

package acceptance

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/dev/test/fakealipay"
	"github.com/amends-ledger/amends/internal/dev/test/fakewechat"
)

const (
	safari     = "Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X) AppleWebKit/605.1.15 Version/18.1 Mobile/15E148 Safari/604.1"
	paidPage   = `[data-state=paid]`
	alipayUser = "2088102175953034"
	knownUser  = "o-known0000000000000000000000"
)

// Customers whom the orders know only by nickname claim their money in a browser, on each rail.
func TestClaimInBrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("long: drives a browser")
	}
	browser := startChromium(t)
	s := openClaimShop(t)
	want := map[string][]string{
		s.claimInWeChat(browser):   {"SUCCESS 1230 " + fakewechat.OpenID + " " + fakewechat.Holder},
		s.confirmInWeChat(browser): {"SUCCESS 1230 " + knownUser + " "},
		s.claimInAlipay(browser):   {"SUCCESS 12.30 " + alipayUser},
		s.claimByLogin(browser):    {"SUCCESS 12.30 bea@example.com"},
		s.claimAtBank(browser):     {"paid 12.30 6222021234567890123 李四"},
	}
	if diff := cmp.Diff(want, s.paidByProviders()); diff != "" {
		t.Errorf("the providers' books (-want +got):\n%s", diff)
	}
	type wallet struct{ Held, Paid string }
	var wallets []wallet
	if s.decode(&wallets, "wallet", "show"); !cmp.Equal(wallets, []wallet{{"0.00", "61.50"}}) {
		t.Errorf("wallets: %+v", wallets)
	}

	no, revoked := s.offer()
	_, err := s.platform.RevokeClaimLink(t.Context(), no, "sent to the wrong person")
	s.must(err)
	if got, wrong := s.fetch(revoked, http.StatusNotFound), s.fetch(s.public+"/claim/wrong", http.StatusNotFound); got != wrong {
		t.Errorf("a revoked link differs from a wrong one:\n%s", got)
	}
	p := newPhone(browser, t, safari)
	p.open(revoked)
	p.audit("invalid", `[data-state=invalid]`)

	for _, path := range []string{"/console/login", "/openapi.json", "/metrics", "/v1/sandbox"} {
		s.fetch(s.public+path, http.StatusNotFound)
	}
	s.fetch(s.public+"/MP_verify_AbCd.txt", http.StatusOK)
	s.fetch(s.service.url+"/claim/"+s.tokens[0], http.StatusNotFound)
	s.checkSecrecy()
}

func (s *claimShop) claimInWeChat(browser context.Context) string {
	no, link := s.offer()
	p := newPhone(browser, s.t, fakewechat.UserAgent(fakewechat.OpenID))
	defer p.close()
	p.open(link)
	p.audit("wechat-open", `#wechat a.main`)
	p.follow(`#wechat a.main`)
	p.audit("wechat-identified", `#wechat-name`)
	p.fill(`#wechat-name`, "王五")
	p.follow(`#wechat button`)
	p.audit("wechat-rejected", `#rejected`)

	p.open(s.lastWeChatCallback()) // a reload, with the used code
	p.fill(`#wechat-name`, fakewechat.Holder)
	p.follow(`#wechat button`)
	p.audit("wechat-confirm", `#confirm`)
	p.open(s.lastWeChatCallback()) // and once more after the claim

	s.wechatReplies("cancel")
	p.follow(`#confirm`)
	p.audit("wechat-cancelled", `[data-result=cancel]`)
	s.wechatReplies("ok") // without the customer's confirmation
	p.follow(`#bridge button`)
	p.audit("wechat-shown", `[data-state=shown]`)
	s.wechatReplies("")
	p.follow(`#confirm`)
	p.audit("wechat-paid", paidPage+` #reference`)
	return no
}

// lastWeChatCallback is the address at which the browser came back from WeChat.
func (s *claimShop) lastWeChatCallback() string {
	s.wechat.Mu.Lock()
	defer s.wechat.Mu.Unlock()
	return s.wechat.Web.LastRedirect
}

func (s *claimShop) wechatReplies(reply string) {
	s.wechat.Mu.Lock()
	defer s.wechat.Mu.Unlock()
	s.wechat.Web.Reply = reply
}

// confirmInWeChat takes a payout whose openid is known, which only that user can confirm.
func (s *claimShop) confirmInWeChat(browser context.Context) string {
	no, link := s.offer("--payee", "wechat:"+knownUser)
	outside := newPhone(browser, s.t, safari)
	outside.open(link)
	outside.audit("wechat-outside", `[data-state=confirm] .qr`)
	outside.close()
	stranger := newPhone(browser, s.t, fakewechat.UserAgent(fakewechat.OpenID))
	stranger.open(link)
	stranger.follow(`#confirm`)
	stranger.audit("wechat-stranger", `[data-result=fail]`)
	stranger.close()
	p := newPhone(browser, s.t, fakewechat.UserAgent(knownUser))
	defer p.close()
	p.open(link)
	p.follow(`#confirm`)
	p.see(paidPage)
	return no
}

func (s *claimShop) claimInAlipay(browser context.Context) string {
	no, link := s.offer()
	p := newPhone(browser, s.t, fakealipay.UserAgent(alipayUser))
	defer p.close()
	p.open(link)
	p.follow(`#alipay a.main`)
	p.audit("alipay-identified", `[value=claim-identified]`)
	p.follow(`[value=claim-identified]`)
	p.see(paidPage)
	return no
}

func (s *claimShop) claimByLogin(browser context.Context) string {
	no, link := s.offer()
	p := newPhone(browser, s.t, safari)
	defer p.close()
	p.open(link)
	p.audit("choose", `#alipay summary`)
	p.tap(`#alipay summary`)
	p.fill(`#alipay-account`, "bea")
	p.fill(`#alipay-name`, fakealipay.Holder)
	p.follow(`#alipay button`)
	p.follow(`#review [value=claim]`)
	p.audit("alipay-invalid", `#alipay-account[aria-invalid]`)
	p.fill(`#alipay-account`, "bea@example.com")
	p.follow(`#alipay button`)
	p.audit("alipay-review", `#review`)
	p.follow(`#review [value=claim]`)
	p.see(paidPage)
	p.back() // to the review, which must not be the browser's error page
	p.see(paidPage)
	return no
}

// claimAtBank corrects a closed account, and then disputes the payment.
func (s *claimShop) claimAtBank(browser context.Context) string {
	no, link := s.offer()
	p := newPhone(browser, s.t, safari)
	defer p.close()
	p.open(link)
	for _, try := range [][2]string{{"0022 0212 3456 7890 123", `#rejected`}, {"6222 0212 3456 7890 123", paidPage}} {
		p.tap(`#bank summary`)
		p.fill(`#bank-account`, try[0])
		p.fill(`#bank-name`, "李四")
		p.follow(`#bank button`)
		p.audit("bank-review", `#review`)
		p.follow(`#review [value=claim]`)
		p.see(try[1])
	}
	p.tap(`#dispute summary`)
	p.audit("bank-paid", `#dispute button`)
	p.fill(`#dispute-kind`, "not_received")
	p.follow(`#dispute button`)
	p.audit("bank-disputed", `#disputed`)
	if page := s.fetch(link, http.StatusOK); strings.Contains(page, "6222021234567890123") || !strings.Contains(page, "0123") {
		s.t.Errorf("the receipt does not mask the account:\n%s", page)
	}
	return no
}

func (s *claimShop) fetch(address string, status int) string {
	s.t.Helper()
	return s.fetchWith("", address, status)
}

func (s *claimShop) fetchWith(key, address string, status int) string {
	s.t.Helper()
	r, err := http.NewRequestWithContext(s.t.Context(), http.MethodGet, address, nil)
	if s.must(err); key != "" {
		r.Header.Set("Authorization", "Bearer "+key)
	}
	response, err := http.DefaultClient.Do(r)
	s.must(err)
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if s.must(err); response.StatusCode != status {
		s.t.Errorf("%s: status %d, want %d", address, response.StatusCode, status)
	}
	return string(body)
}

// checkSecrecy stops the service, and looks for tokens in all that it has written or sent.
func (s *claimShop) checkSecrecy() {
	key := strings.TrimSpace(string(s.run("token", "issue", "--subject", "prometheus", "--can", "read-metrics")))
	metrics := s.fetchWith(key, s.service.url+"/metrics", http.StatusOK)
	s.service.stop()
	s.wechat.Mu.Lock()
	defer s.wechat.Mu.Unlock()
	s.alipay.Mu.Lock()
	defer s.alipay.Mu.Unlock()
	for _, place := range []struct{ name, text, proof string }{
		{"log", string(s.service.log), "level=DEBUG"},
		{"traces", string(s.read("traces")), "SpanContext"},
		{"metrics", metrics, "amends_"},
		{"events", string(s.run("events", "ls", "--limit", "1000", "-o", "jsonl")), "DisputeOpened"},
		{"requests to WeChat", strings.Join(append(s.wechat.Web.Requests, s.wechat.Orders...), ""), "call=config"},
		{"requests to Alipay", strings.Join(append(s.alipay.Web.Requests, s.alipay.Calls...), ""), "redirect_uri"},
	} {
		if !strings.Contains(place.text, place.proof) {
			s.t.Errorf("%s: no %s, so the search proves nothing", place.name, place.proof)
		}
		for _, token := range s.tokens {
			if strings.Contains(place.text, token) {
				s.t.Errorf("%s: contains a link's token", place.name)
			}
		}
		if place.name != "requests to WeChat" && strings.Contains(place.text, fakewechat.AppSecret) {
			s.t.Errorf("%s: contains the AppSecret", place.name)
		}
	}
}
