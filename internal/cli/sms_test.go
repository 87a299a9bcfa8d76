//go:build long

package cli

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/sms/webhook"
)

// Codes go to the program that was connected, in place of the demo inbox, and confirm what
// they are for.
func TestTexting(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	texts := make(chan webhook.Code, 10)
	provider := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var m webhook.Message
		if body, err := io.ReadAll(r.Body); err != nil || json.Unmarshal(body, &m) != nil {
			t.Errorf("%v: %s", err, body)
		}
		texts <- m.Data
	}))
	defer provider.Close()
	home := shopHome(t)
	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	verb := func(want int, args ...string) string {
		t.Helper()
		return must(t, want, append([]string{"sms"}, append(args, "--home", string(home))...)...)
	}

	verb(problem.ExitNotFound, "test", "+8613800138000")
	verb(problem.ExitUsage, "add", "webhook", "--set", "address="+provider.URL, "--set", "secret=whsec_typed")
	verb(problem.ExitUsage, "add", "pigeon")
	verb(problem.ExitOK, "add", "webhook", "--set", "address="+provider.URL, "--set", "secret=file:"+secret)
	verb(problem.ExitUsage, "add", "webhook", "--set", "address="+provider.URL, "--set", "secret=file:"+secret) // there is one
	if out := verb(problem.ExitOK, "show", "-o", "csv"); !strings.Contains(out, "webhook,") {
		t.Errorf("it shows %s", out)
	}
	verb(problem.ExitOK, "test", "+86 138 0013 8000")
	if m := <-texts; m.Number != "+8613800138000" || m.Code != "123456" {
		t.Errorf("the trial texts %+v", m)
	}

	s := serveHome(t, home)
	payout := s.request(1)
	m := <-texts
	if m.Payout != payout || m.Order != demo.Order(1) || m.Amount != "12.30" {
		t.Errorf("the text says %+v", m)
	}
	s.verb(problem.ExitNotFound, "inbox") // whoever reads the folder must not read the codes
	pasted := "【小店】您正在为订单" + m.Order + "打款" + m.Amount + "元，确认码" + m.Code
	s.verb(problem.ExitUsage, "confirm", pasted, payout) // not taken for a payout's number, which the log would keep
	s.verb(problem.ExitOK, "confirm", payout, pasted)
	s.paid(payout)
	if out := s.verb(problem.ExitOK, "request", "--order", demo.Order(2), "--amount", "12.40", "--reason", "shipping"); strings.Contains(out, "amends inbox") {
		t.Errorf("the code went to a phone, and the answer sends people to the demo inbox: %s", out)
	}
}

// A live ledger that lost sms.yaml has no demo inbox, and says what is missing. Trying a provider
// and looking at the ledger leave it a sandbox.
func TestSMSSettingsLost(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens a ledger many times")
	}
	t.Parallel()
	provider := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer provider.Close()
	home, secret := shopAt(t), filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	run := func(want int, args ...string) string {
		t.Helper()
		return must(t, want, append(args, "--home", string(home))...)
	}
	connectedFor := func(commands ...[]string) {
		t.Helper()
		run(problem.ExitOK, "sms", "add", "webhook", "--set", "address="+provider.URL, "--set", "secret=file:"+secret)
		for _, args := range commands {
			run(problem.ExitOK, args...)
		}
		if err := os.Remove(home.Texting()); err != nil {
			t.Fatal(err)
		}
	}
	connectedFor([]string{"sms", "test", "+8613800138000"}, []string{"rails", "ls"}, []string{"request", "--order", "o1", "--amount", "12.30", "--reason", "shipping", "--check"})
	run(problem.ExitOK, "inbox")
	run(problem.ExitOK, "sms", "show")

	connectedFor([]string{"wallet", "credit", "1.00", "--reference", "r1"})
	run(problem.ExitNotFound, "inbox")
	run(problem.ExitNotFound, "sms", "show")
	if out := run(problem.ExitFault, "doctor"); !strings.Contains(out, "sms.yaml") {
		t.Errorf("doctor prints %s", out)
	}
}
