//go:build long

package cli

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"syscall"
	"testing"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// A service tells a merchant's program that was added by a verb what happens, where the setting
// allows its network, and only there.
func TestWebhookVerbs(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Setenv("AMENDS_WEBHOOKS_NETWORKS", "127.0.0.1")
	type post struct {
		header http.Header
		body   []byte
	}
	posts := make(chan post, 100)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		posts <- post{r.Header, body}
	}))
	defer receiver.Close()
	home := shopHome(t)
	if code, _, errs := amends(t, 0, "webhooks", "ls", "--home", string(home)); code == problem.ExitOK || !strings.Contains(string(errs), "amends serve") {
		t.Errorf("without a service it exits with %d: %s", code, errs)
	}
	s := serveHome(t, home)
	s.verb(problem.ExitNotFound, "webhooks", "test")
	s.verb(problem.ExitUsage, "webhooks", "add", "https://192.168.0.1/")
	var made webhookFacts
	added := s.verb(problem.ExitOK, "webhooks", "add", receiver.URL, "--types", "PayoutPaid", "-o", "json") // and a hint behind it
	if err := json.NewDecoder(strings.NewReader(added)).Decode(&made); err != nil {
		t.Fatal(err)
	}
	key, err := standardwebhooks.NewWebhook(made.Secret)
	if err != nil {
		t.Fatal(err)
	}
	next := func(typ string) {
		t.Helper()
		p := <-posts
		if err := key.Verify(p.body, p.header); err != nil || !strings.Contains(string(p.body), typ) {
			t.Errorf("%v: %s, want %s", err, p.body, typ)
		}
	}
	s.verb(problem.ExitOK, "webhooks", "test")
	next("WebhookTested")
	payout := s.request(1)
	s.verb(problem.ExitOK, "confirm", payout, s.code(payout))
	next(payout)
	s.verb(problem.ExitOK, "webhooks", "replay", made.Webhook, "--from", "0")
	next(payout)
	s.verb(problem.ExitUsage, "webhooks", "replay", "--from", "-1")
	if out := s.verb(problem.ExitOK, "webhooks", "deliveries", "-o", "csv"); !strings.Contains(out, "WebhookTested") {
		t.Errorf("deliveries: %s", out)
	}
	if out := s.verb(problem.ExitOK, "webhooks", "ls", "-o", "csv"); !strings.Contains(out, made.Webhook) || strings.Contains(out, "whsec") {
		t.Errorf("it lists %s", out)
	}
	if out := s.verb(problem.ExitOK, "webhooks", "renew"); !strings.Contains(out, "whsec_") || strings.Contains(out, made.Secret) {
		t.Errorf("a new secret: %s", out)
	}
	s.verb(problem.ExitOK, "webhooks", "rm", made.Webhook)
	s.verb(problem.ExitNotFound, "webhooks", "test", made.Webhook)
}

// A service whose file of webhooks is damaged pays, and says what is wrong.
func TestWebhooksDamaged(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	home := shopHome(t)
	if err := os.WriteFile(home.Webhooks(), []byte(strings.Repeat("no database ", 1_000)), 0o600); err != nil {
		t.Fatal(err)
	}
	if code, out, errs := amends(t, 0, "fsck", "--home", string(home)); code != problem.ExitIntegrity || !strings.Contains(string(out), "amends anew webhooks.db") {
		t.Errorf("fsck exits with %d: %s%s", code, out, errs)
	}
	s := serveHome(t, home)
	payout := s.request(1)
	s.verb(problem.ExitOK, "confirm", payout, s.code(payout))
	s.paid(payout)
	if code, _, errs := amends(t, 0, "webhooks", "ls", "--home", string(home)); code == problem.ExitOK || !strings.Contains(string(errs), "amends serve") {
		t.Errorf("it exits with %d: %s", code, errs)
	}
	s.stop(syscall.SIGTERM) // completes the log
	if log := s.errs.String(); !strings.Contains(log, "webhooks disabled") || !strings.Contains(log, "webhooks.db") {
		t.Errorf("the log says %s", log)
	}
}

// A file of webhooks that was lost is not begun anew in silence: its loss is told, until somebody
// gives it up.
func TestWebhooksLost(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Setenv("AMENDS_WEBHOOKS_NETWORKS", "127.0.0.1")
	home := shopHome(t)
	for _, how := range []string{"missing", "empty"} {
		s := serveHome(t, home)
		s.verb(problem.ExitOK, "webhooks", "add", "http://127.0.0.1:1/"+how)
		s.stop(syscall.SIGTERM)
		if err := tampered[how](home.Webhooks()); err != nil {
			t.Fatal(err)
		}
		s = serveHome(t, home)
		s.verb(problem.ExitIntegrity, "doctor")
		s.stop(syscall.SIGTERM) // completes the log
		if log := s.errs.String(); !strings.Contains(log, "webhooks disabled") || !strings.Contains(log, datadir.ErrWebhooksLost.Error()) {
			t.Errorf("%s: the log says %s", how, log)
		}
		for _, step := range []struct {
			code int
			says string
			verb []string
		}{
			{problem.ExitIntegrity, "WEBHOOKS_LOST", []string{"backup", t.TempDir()}},
			{problem.ExitIntegrity, "amends anew webhooks.db", []string{"fsck", "--quick"}},
			{problem.ExitOK, "", []string{"anew", "webhooks.db"}},
			{problem.ExitConflict, "", []string{"anew", "webhooks.db"}},
			{problem.ExitOK, "", []string{"fsck", "--quick"}},
		} {
			code, out, errs := amends(t, 0, append(step.verb, "--home", string(home))...)
			if code != step.code || !strings.Contains(string(out)+string(errs), step.says) {
				t.Errorf("%s: %v exits with %d: %s%s", how, step.verb, code, out, errs)
			}
		}
	}
}
