package claimpage

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/dev/test/fakewechat"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func TestEveryStateInEveryLanguage(t *testing.T) {
	s := newSite(t)
	b := s.browser(fakewechat.UserAgent(fakewechat.OpenID))
	for _, tt := range []struct {
		status                   claims.Status
		rail, confirmation, want string
	}{
		{claims.Open, "", "", "open"},
		{claims.InReview, "wx", "", "in_review"},
		{claims.Processing, "wx", "", "processing"},
		{claims.Confirm, "wx", "", "processing"},
		{claims.Confirm, "wx", "package", "confirm"},
		{claims.Confirm, "http", "https://bank.example/confirm", "confirm"},
		{claims.Confirm, "http", "javascript:alert(1)", "confirm_elsewhere"},
		{claims.Paid, "wx", "", "paid"},
		{claims.Failed, "wx", "", "failed"},
		{claims.Replaced, "wx", "", "replaced"},
	} {
		s.with(func() { s.view.Status, s.view.Rail, s.view.Confirmation = tt.status, tt.rail, tt.confirmation })
		for _, lang := range explain.Langs() {
			b.get(link + "?lang=" + string(lang))
			got := b.get(link)
			if got.status != http.StatusOK || got.attribute("data-state") != tt.want || got.attribute("lang") != string(lang) {
				t.Errorf("%+v in %s: %d, %s in %s", tt, lang, got.status, got.attribute("data-state"), got.attribute("lang"))
			}
			for text, want := range map[string]bool{
				"¥12.30": true, "Late parcel": true, "&lt;b&gt;Shop": true, "&lt;script&gt;sorry": true,
				"claimpage.": false, "<b>": false, "javascript:": false, "ZgotmplZ": false,
			} {
				if strings.Contains(got.body, text) != want {
					t.Errorf("%+v in %s: has %q: %t", tt, lang, text, !want)
				}
			}
		}
	}
}

func TestTypedAccounts(t *testing.T) {
	for _, tt := range []struct{ kind, account, name, want, invalid string }{
		{"bank", "６２２２ 0212-3456 7894", " 李四 ", "http bank:6222021234567894, 李四", ""},
		{"alipay", "bea@example.com", "Li, Bea", "http alipay:bea@example.com, Li, Bea", ""},
		{"bank", "", "李四", "", "bank-account"},
		{"bank", "6222", "李四", "", "bank-account"},
		{"bank", "DE89 3704 0044 0532 0130 09", "Bea", "", "bank-account"},
		{"bank", "李四", "6222021234567894", "", "bank-account bank-name"},
		{"bank", "6222021234567894, 王五", "李四", "", "bank-account"},
		{"alipay", "138****8000", "李四", "", "alipay-account"},
		{"bank", "6222021234567894", "", "", "bank-name"},
		{"bank", "6222021234567894", "王*茶", "", "bank-name"},
		{"bank", "6222021234567894", "Li\xff", "", "bank-name"},
		{"bank", "6222021234567894", strings.Repeat("李", maxName+1), "", "bank-name"},
		{"wechat", fakewechat.OpenID, "李四", "", ""}, // only OAuth supplies an openid
		{"sandbox", "", "", "", ""},                 // not offered
		{"bank", strings.Repeat("1", maxForm), "李四", "", ""},
	} {
		s := newSite(t)
		got := s.browser("").post("do", "claim", "rail", "http", "kind", tt.kind, "account", tt.account, "name", tt.name)
		s.wantBound(tt.want)
		var invalid []string
		for _, m := range regexp.MustCompile(`<input id="([\w-]+)"[^>]* aria-invalid`).FindAllStringSubmatch(got.body, -1) {
			invalid = append(invalid, m[1])
		}
		if strings.Join(invalid, " ") != tt.invalid {
			t.Errorf("%+v: invalid fields %v", tt, invalid)
		}
	}
}

func TestTypedAccountIsReviewedFirst(t *testing.T) {
	s := newSite(t)
	for number, doubtful := range map[string]bool{"4111111111111111": false, "4111111111111112": true, "622202123456": true} {
		fields := []string{"rail", "http", "kind", "bank", "account", number, "name", "李四"}
		review := s.browser("").post(append(fields, "do", "review")...).body
		if !strings.Contains(review, "<strong>"+number) || strings.Contains(review, `id="doubt"`) != doubtful {
			t.Errorf("the review of %s: %s", number, review)
		}
		edit := s.browser("").post(append(fields, "do", "edit")...).body
		if !strings.Contains(edit, `id="bank-account" name="account" value="`+number) {
			t.Errorf("the form lost %s: %s", number, edit)
		}
		s.wantBound("")
	}
}

func TestRefusedClaims(t *testing.T) {
	s := newSite(t)
	for refusal, want := range map[error]int{
		&claims.AccountError{Why: "no"}:  http.StatusUnprocessableEntity,
		claims.ErrTaken:                  http.StatusSeeOther,
		claims.ErrNotFound:               http.StatusNotFound,
		errors.New("failed on " + token): http.StatusServiceUnavailable, // and stays out of the log
	} {
		s.with(func() { s.refusal = refusal })
		if got := s.browser("").post("do", "claim", "rail", "http", "kind", "bank", "account", "6222021234567894", "name", "李四"); got.status != want {
			t.Errorf("%v: got %d, want %d", refusal, got.status, want)
		}
	}
}

func TestReceipt(t *testing.T) {
	s := newSite(t)
	s.view.Status, s.view.CanDispute, s.view.PaidAt = claims.Paid, true, s.clock.Now()
	s.view.AccountKind, s.view.Account, s.view.ProviderReference = "bank", "bank:****0123, 李**", "EXB7"
	b := s.browser("")
	page := b.get(link + "?do=dispute").body
	for _, want := range []string{" ****0123, 李**", "EXB7", "2026-03-01 10:00", `id="dispute"`} {
		if !strings.Contains(page, want) {
			t.Errorf("no %s in:\n%s", want, page)
		}
	}
	if got := b.get(b.post("do", "dispute").location); !strings.Contains(got.body, `id="disputed"`) {
		t.Errorf("after a dispute:\n%s", got.body)
	}
}

func TestWeChatCustomerIsToldToComeBack(t *testing.T) {
	for kind, want := range map[string]bool{"wechat": true, "wechat-auth": false, "bank": false} {
		s := newSite(t)
		s.view.Status, s.view.AccountKind = claims.Processing, kind
		page := s.browser("").get(link).body
		if got := strings.Contains(page, "status confirm_later"); got != want {
			t.Errorf("%s:\n%s", kind, page)
		}
	}
}

func TestLinkAtTheEndOfASentence(t *testing.T) {
	b := newSite(t).browser("")
	for _, address := range []string{link + ".", link + ")", link + "。", link + "，请在12/31前领取", link + "%20", root + "%20" + token} {
		if got := b.get(address); got.status != http.StatusSeeOther || got.location != link {
			t.Errorf("%s: status %d, location %q", address, got.status, got.location)
		}
	}
}

func TestInvalidLinksLookAlike(t *testing.T) {
	s := newSite(t)
	s.failure = claims.ErrNotFound // expired or revoked
	b := s.browser("")
	want := b.get(root + "wrong")
	for _, got := range []reply{b.get(link), b.get(link + "/confirm"), b.get(link + "/authorize?rail=wx"), b.post("do", "dispute"), b.get(link + "/x/y"), b.get("/console")} {
		if diff := cmp.Diff(want, got, cmp.AllowUnexported(reply{})); diff != "" || got.status != http.StatusNotFound {
			t.Errorf("status %d: %s", got.status, diff)
		}
	}
}

func TestHeaders(t *testing.T) {
	b := newSite(t).browser("")
	for _, path := range []string{link, link + "/status", link + "/authorize?rail=wx", callbackPath, root + "wrong"} {
		h := b.get(path).header
		if h.Get("Cache-Control") != "no-store" || h.Get("Referrer-Policy") != "no-referrer" || h.Get("Content-Security-Policy") != contentPolicy {
			t.Errorf("%s: %v", path, h)
		}
	}
}

func TestRateLimits(t *testing.T) {
	s := newSite(t)
	guesser, customer := s.browser(""), s.browser("")
	count := func(n, status int, request func() reply) {
		t.Helper()
		for i := range n {
			if got := request(); got.status != status || (got.header.Get("Retry-After") != "") != (status == http.StatusTooManyRequests) {
				t.Fatalf("request %d: got %d, want %d", i, got.status, status)
			}
		}
	}
	count(2*5, http.StatusNotFound, func() reply { return guesser.get(root + "wrong") }) // two nodes
	count(2, http.StatusTooManyRequests, func() reply { return guesser.get(root + "wrong") })
	count(2, http.StatusOK, func() reply { return customer.get(link) }) // from the same address
	count(2*20, http.StatusSeeOther, func() reply { return customer.post() })
	count(2, http.StatusTooManyRequests, func() reply { return customer.post() })
	s.clock.Advance(time.Minute)
	count(2, http.StatusOK, func() reply { return guesser.get(link) })
}

func TestClientAddress(t *testing.T) {
	for peer, want := range map[string]string{
		"10.0.0.2:1": "10.0.0.2", "198.51.100.1:1": "198.51.100.1", "[2001:db8::1:2]:1": "2001:db8::/64",
	} {
		if got := clientOf(&http.Request{RemoteAddr: peer, Header: http.Header{"X-Forwarded-For": {"192.0.2.1", "203.0.113.7"}}}); got != want {
			t.Errorf("%s: got %s, want %s", peer, got, want)
		}
	}
}

func TestHide(t *testing.T) {
	for path, want := range map[string]bool{link: false, "/" + link: false, "/v1/merchants/claim/payouts": true} {
		passed := false
		Hide(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { passed = true })).ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, path, nil))
		if passed != want {
			t.Errorf("%s: passed on: %t", path, passed)
		}
	}
}

func TestColoursAreTheConsoles(t *testing.T) {
	console, err := os.ReadFile("../../console/shell/assets/console.css")
	check(t, err)
	variable := regexp.MustCompile(`--[\w-]+: [^;]+;`)
	theirs, ours := variable.FindAllString(string(console), -1), variable.FindAllString(string(assets()["claim.css"].content), -1)
	if len(ours) == 0 {
		t.Fatal("claim.css defines no colours")
	}
	for _, v := range ours {
		if !slices.Contains(theirs, v) {
			t.Errorf("console.css does not have %s", v)
		}
	}
}
