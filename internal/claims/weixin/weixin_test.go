package weixin

import (
	"errors"
	"net/http"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/fakewechat"
	"github.com/amends-ledger/amends/rails/railtest"
)

func connect(t *testing.T, secret string) (*fakewechat.Server, *Client) {
	t.Helper()
	key, err := os.ReadFile("../../../rails/wechat/testdata/merchant.pem")
	if err != nil {
		t.Fatal(err)
	}
	f := fakewechat.New(t, strings.ReplaceAll(string(key), "TESTING KEY", "PRIVATE KEY"))
	f.Web.Domain = "shop.example"
	c, err := New(Options{App: fakewechat.App, Secret: secret, Address: f.URL, Client: railtest.Client(t, f.URL)})
	if err != nil {
		t.Fatal(err)
	}
	c.ticket.now = func() time.Time { return f.Now }
	return f, c
}

// authorize is the code that a user's browser is redirected with; "" if WeChat refuses.
func authorize(t *testing.T, c *Client, openid, redirect string) string {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, c.AuthorizeURL(redirect, "abc123"), nil)
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("User-Agent", fakewechat.UserAgent(openid))
	answer, err := c.o.Client.Do(request) // follows no redirect
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	back, err := url.Parse(answer.Header.Get("Location"))
	if err != nil {
		t.Fatal(err)
	}
	return back.Query().Get("code")
}

func TestOpenID(t *testing.T) {
	const callback = "https://shop.example/claim/callback"
	f, c := connect(t, fakewechat.AppSecret)
	code := authorize(t, c, fakewechat.OpenID, callback)
	if got, err := c.OpenID(t.Context(), code); got != fakewechat.OpenID || err != nil {
		t.Errorf("got %q, %v", got, err)
	}
	if _, err := c.OpenID(t.Context(), code); !errors.Is(err, apiError(40163)) {
		t.Errorf("used code: %v", err)
	}
	if got, err := c.OpenID(t.Context(), authorize(t, c, fakewechat.Snapshot, callback)); got != "" || !errors.Is(err, ErrSnapshotUser) {
		t.Errorf("snapshot user: %q, %v", got, err)
	}
	code = authorize(t, c, fakewechat.OpenID, callback)
	f.Now = f.Now.Add(6 * time.Minute)
	if _, err := c.OpenID(t.Context(), code); !errors.Is(err, apiError(40029)) {
		t.Errorf("expired code: %v", err)
	}
	if authorize(t, c, fakewechat.OpenID, "https://other.example/") != "" {
		t.Error("an unregistered host got a code")
	}
}

type unreachable struct{}

func (unreachable) RoundTrip(*http.Request) (*http.Response, error) {
	return nil, errors.New("connection refused")
}

func TestErrorsHideTheSecret(t *testing.T) {
	const secret = "0123wrongsecret4567"
	_, c := connect(t, secret)
	_, refused := c.OpenID(t.Context(), "code")
	_, unsigned := c.Sign(t.Context(), "https://shop.example/")
	c.o.Client.Transport = unreachable{}
	_, lost := c.OpenID(t.Context(), "code")
	for _, err := range []error{refused, unsigned, lost} {
		if err == nil || strings.Contains(err.Error(), secret) {
			t.Errorf("got %v, want an error without the secret", err)
		}
	}
}

func TestSignature(t *testing.T) {
	for _, page := range []string{"https://shop.example/claim?c=7", "https://shop.example/claim?c=7#top"} {
		if got := signature("T1", "n1", 1798160000, page); got != "4d5751d8ab0155250e90f2320664d98c4c10a66f" {
			t.Errorf("%s: got %s", page, got)
		}
	}
}

func TestTicketIsCached(t *testing.T) {
	f, c := connect(t, fakewechat.AppSecret)
	for i, step := range []struct {
		after          time.Duration
		stale, tickets int
		ok             bool
	}{
		{0, 1, 1, true}, // an expired access token is fetched again
		{2*time.Hour - renewEarly - time.Second, 0, 1, true},
		{time.Second, 0, 2, true},
		{2 * time.Hour, 2, 2, false},
		{failurePause - time.Second, 0, 2, false},
		{time.Second, 0, 3, true},
	} {
		f.Now, f.Web.StaleTokens = f.Now.Add(step.after), step.stale
		if _, err := c.Sign(t.Context(), "https://shop.example/"); (err == nil) != step.ok || f.Web.Tickets != step.tickets {
			t.Errorf("step %d: %v, %d tickets; want %+v", i, err, f.Web.Tickets, step)
		}
	}
}
