package claimpage

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"os"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/dev/test/fakewechat"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/railtest"
)

const (
	token = "T0ken-of_the-link"
	link  = root + token
)

// site is the pages on two nodes that take turns, with one scripted payout behind them. The real
// ledger and rails are in internal/dev/test/acceptance.
type site struct {
	t      *testing.T
	url    string
	wechat *fakewechat.Server
	clock  *clock.Manual

	mu       sync.Mutex
	view     claims.View
	refusal  error    // of Claim
	failure  error    // of Lookup
	bound    []string // rail and account of each call of Claim
	queries  int
	openings int // calls of Opened, which always fails
	log      bytes.Buffer
}

func (s *site) with(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}

func (s *site) Write(line []byte) (n int, err error) {
	s.with(func() { n, err = s.log.Write(line) })
	return n, err
}

func (s *site) BaseURL() string { return s.url }

func (s *site) Lookup(_ context.Context, t string) (view claims.View, err error) {
	if t != token {
		return view, claims.ErrNotFound
	}
	s.with(func() { view, err = s.view, s.failure })
	return view, err
}

func (s *site) Refresh(ctx context.Context, t string) (claims.View, error) {
	s.with(func() { s.queries++ })
	return s.Lookup(ctx, t)
}

func (s *site) Claim(_ context.Context, _, rail string, account rails.Account) (view claims.View, err error) {
	s.with(func() {
		if err = s.refusal; err == nil {
			s.bound, s.view.Status = append(s.bound, rail+" "+account.Text()), claims.Processing
		}
		view = s.view
	})
	return view, err
}

func (s *site) Dispute(ctx context.Context, t string, c claims.Complaint) (claims.View, error) {
	s.with(func() {
		s.view.CanDispute = false
		s.view.Case = &claims.Case{Kind: c.Kind, CanReply: true, Messages: []claims.Message{{Side: domain.SideCustomer, Text: c.Text, Claimed: c.Claimed}}}
	})
	return s.Lookup(ctx, t)
}

func (s *site) Reply(ctx context.Context, t, text string) (_ claims.View, err error) {
	s.with(func() {
		switch c := s.view.Case; {
		case c.Outcome != "":
			err = claims.ErrTaken
		case utf8.RuneCountInString(text) > domain.MaxReplyChars:
			err = &domain.Invalid{Field: "text"}
		default:
			c.Messages = append(c.Messages, claims.Message{Side: domain.SideCustomer, Text: text})
		}
	})
	if err != nil {
		return claims.View{}, err
	}
	return s.Lookup(ctx, t)
}

func (s *site) Opened(context.Context, string) error {
	s.with(func() { s.openings++ })
	return claims.ErrUnavailable
}

func (s *site) Attach(_ context.Context, _ string, file attachment.File) error {
	_, err := attachment.CheckUpload(file.Content)
	if err == nil {
		s.with(func() { s.view.Case.Files = append(s.view.Case.Files, claims.File{Name: file.Name}) })
	}
	return err
}

// wantBound checks all that was claimed so far.
func (s *site) wantBound(want ...string) {
	s.t.Helper()
	var got string
	if s.with(func() { got = strings.Join(s.bound, "; ") }); got != strings.Join(want, "; ") {
		s.t.Fatalf("claimed for %q, want %q", got, want)
	}
}

func newSite(t *testing.T) *site {
	t.Helper()
	key, err := os.ReadFile("../../../rails/wechat/testdata/merchant.pem")
	check(t, err)
	s := &site{t: t, clock: clock.NewManual(time.Date(2026, 3, 1, 2, 0, 0, 0, time.UTC))}
	s.wechat = fakewechat.New(t, strings.ReplaceAll(string(key), "TESTING KEY", "PRIVATE KEY"))
	s.view = claims.View{
		Status: claims.Open, Opened: true, Payout: "P1", Shop: "<b>Shop</b>", Zone: "Asia/Shanghai", Money: domain.Money{Minor: 1230, Currency: "CNY"},
		Reason: "shipping", ReasonLabel: "Late parcel", Note: "<script>sorry</script>", ExpiresAt: s.clock.Now().Add(time.Hour),
		Rails: []claims.Rail{
			{Name: "wx", Kinds: []string{rails.KindWechat, rails.KindWechatAuth}},
			{Name: "http", Kinds: []string{rails.KindBank, rails.KindAlipay, rails.KindWechat}},
		},
	}
	rail := connection.Connection{Name: "wx", Kind: "wechat", Settings: map[string]string{
		"mchid": fakewechat.Merchant, "appid": fakewechat.App, "app_secret": fakewechat.AppSecret, "oauth_address": s.wechat.URL,
	}}
	var nodes [2]*Pages
	for i := range nodes {
		oauth, err := rail.OpenOAuth(railtest.Client(t, s.wechat.URL))
		check(t, err)
		nodes[i], err = New(Options{
			Claims: s, OAuth: map[string]*connection.OAuth{"wx": oauth}, Secret: []byte("shared by the nodes"),
			WrongLinks: limit.Rate{Count: 1, Per: time.Minute, Burst: 5}, Clock: s.clock, Log: slog.New(slog.NewTextHandler(s, nil)),
		})
		check(t, err)
	}
	var turn atomic.Int64
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { nodes[turn.Add(1)%2].ServeHTTP(w, r) }))
	s.wechat.Web.Domain = server.Listener.Addr().String()
	s.url = "http://" + s.wechat.Web.Domain
	server.Start()
	t.Cleanup(func() {
		server.Close()
		s.wechat.Close()
		if seen := strings.Join(s.wechat.Web.Requests, "") + s.log.String(); strings.Contains(seen, token) {
			t.Errorf("the token reached WeChat or the log:\n%s", seen)
		}
	})
	return s
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// browser keeps cookies, and follows no redirect by itself.
type browser struct {
	s      *site
	client *http.Client
	header http.Header
}

func (s *site) browser(userAgent string) *browser {
	jar, err := cookiejar.New(nil)
	check(s.t, err)
	transport := &http.Transport{}
	s.t.Cleanup(transport.CloseIdleConnections)
	stay := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &browser{s, &http.Client{Jar: jar, Transport: transport, CheckRedirect: stay}, http.Header{"User-Agent": {userAgent}}}
}

type reply struct {
	status         int
	header         http.Header
	body, location string
}

// attribute is the first value of an HTML attribute.
func (r reply) attribute(name string) string {
	if m := regexp.MustCompile(" " + name + `="([^"]*)"`).FindStringSubmatch(r.body); m != nil {
		return m[1]
	}
	return ""
}

func (b *browser) get(address string) reply { return b.send(http.MethodGet, address, "") }

// post submits the page's form: names and values in turn.
func (b *browser) post(fields ...string) reply {
	form := url.Values{}
	for i := 0; i < len(fields); i += 2 {
		form.Set(fields[i], fields[i+1])
	}
	return b.send(http.MethodPost, link, form.Encode())
}

func (b *browser) send(method, address, form string) reply {
	t := b.s.t
	t.Helper()
	if !strings.HasPrefix(address, "http") {
		address = b.s.url + address
	}
	if !strings.HasPrefix(address, b.s.url+"/") && !strings.HasPrefix(address, b.s.wechat.URL+"/") {
		t.Fatalf("%s is no server of this test", address)
	}
	request, err := http.NewRequestWithContext(t.Context(), method, address, strings.NewReader(form))
	check(t, err)
	request.Header = b.header.Clone()
	if request.Header.Get("Content-Type") == "" {
		request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	response, err := b.client.Do(request)
	check(t, err)
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	check(t, err)
	response.Header.Del("Date")
	return reply{response.StatusCode, response.Header, string(body), response.Header.Get("Location")}
}

// authorize goes to WeChat, and returns the callback's address without opening it.
func (b *browser) authorize() string {
	b.s.t.Helper()
	back := b.get(b.get(link + "/authorize?rail=wx").location)
	if back.status != http.StatusFound {
		b.s.t.Fatalf("WeChat refuses: %s", back.body)
	}
	return back.location
}
