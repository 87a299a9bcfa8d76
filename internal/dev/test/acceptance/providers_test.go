//go:build long

package acceptance

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// A running service stops showing codes as soon as a provider is connected, and tests providers
// with the settings in its data directory.
func TestConnectingProviders(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	received := make(chan string, 2)
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // a broken body fails the comparison
		if strings.Contains(string(body), "P0123456789ABCDEFGHJK") || r.URL.Path == "/bot" {
			received <- r.URL.Path
		}
		_, _ = io.WriteString(w, `{"errcode":0,"id":"m-1"}`)
	}))
	defer provider.Close()
	s := setUp(t, folder)
	url, ctx := s.serve("--nats", "off").url, s.waiting()
	as := func(token string) *client.Client {
		c, err := client.New(url, client.Options{Tokens: client.Token(token), Patience: hangTimeout})
		s.must(err)
		return c
	}
	platform := as(s.token("platform", "admin"))
	var issued struct{ Token string }
	s.decode(&issued, "token", "issue", "--role", "owner", "--subject", "owner", "--merchant", "m1")
	owner := as(issued.Token).Merchant("m1")
	payout := s.request(0)
	if sms, err := owner.SandboxCode(ctx, payout); err != nil || len(sms.Code) != 6 {
		t.Fatalf("in the sandbox: %+v, %v", sms, err)
	}

	secret := s.write("sms.secret", []byte("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"))
	s.run("sms", "add", "webhook", "--set", "address="+provider.URL+"/sms", "--set", "secret=file:"+secret)
	s.run("notices", "add", "wecom", "--set", "address=file:"+s.write("bot.address", []byte(provider.URL+"/bot")))
	if sms, err := owner.SandboxCode(ctx, payout); !client.IsNotFound(err) {
		t.Errorf("with an SMS provider: %+v, %v", sms, err)
	}
	if status, err := platform.SMSProvider(ctx); err != nil || status.Kind != "webhook" || status.Simulated || status.Trouble == "" {
		t.Errorf("before the restart, the status is %+v, %v", status, err)
	}
	for path, send := range map[string]func() (types.TestResult, error){
		"/sms": func() (types.TestResult, error) { return platform.TestSMS(ctx, "13800138000") },
		"/bot": func() (types.TestResult, error) { return platform.TestNotification(ctx, "wecom") },
	} {
		if result, err := send(); err != nil || !result.OK || <-received != path {
			t.Fatalf("the test of %s: %+v, %v", path, result, err)
		}
	}
	provider.Close()
	if result, err := platform.TestNotification(ctx, "wecom"); err != nil || result.OK || strings.Contains(result.Error, "/bot") {
		t.Errorf("without the provider, the test must fail and not show its secret address: %+v, %v", result, err)
	}
}
