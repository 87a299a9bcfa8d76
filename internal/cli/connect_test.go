package cli

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/problem"
)

// mockProvider returns the address of a provider that knows nothing, and a setting for a secret.
func mockProvider(t *testing.T) (address, secret string) {
	t.Helper()
	provider := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(provider.Close)
	file := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(file, []byte("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"), 0o600); err != nil {
		t.Fatal(err)
	}
	return "address=" + provider.URL, "file:" + file
}

func TestConnectWhileServing(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	s := serveHome(t, shopHome(t))
	address, secret := mockProvider(t)
	prints := func(want string, exit int, args ...string) {
		t.Helper()
		if got := s.verb(exit, args...); !strings.Contains(got, want) {
			t.Errorf("amends %v does not print %q:\n%s", args, want, got)
		}
	}
	open := s.request(1)
	s.until("the code is sent", func() bool { return strings.Contains(s.verb(problem.ExitOK, "inbox"), open) })
	code := s.code(open)

	prints("the sandbox does not pay", problem.ExitOK, "rails", "add", "http", "--keep-top-ups", "--set", address, "--set", "token="+secret, "--lang", "en")
	if status, body := s.ask("agent", "POST", shopPayouts, "late", payoutBody(2, "12.30")); status < 400 || !bytes.Contains(body, []byte("restart")) {
		t.Errorf("a new payout: %d %s", status, body)
	}
	if status, body := s.ask("agent", "POST", shopPayouts+"/"+open+":confirm", "confirm", `{"code":"`+code+`"}`); status >= 300 {
		t.Fatalf("confirm the earlier payout: %d %s", status, body)
	}
	prints("RESTART_NEEDED", problem.ExitOK, "rails", "ls")
	prints("rail http was connected after", problem.ExitFault, "doctor")
	prints("no code is sent", problem.ExitOK, "sms", "add", "webhook", "--set", address, "--set", "secret="+secret, "--lang", "en")
	prints("SMS provider was connected after", problem.ExitFault, "doctor")

	s.stop(syscall.SIGTERM)
	s = serveHome(t, s.home)
	s.until("the sandbox's payout is cancelled", func() bool {
		return strings.Contains(s.verb(problem.ExitOK, "payouts", "show", open, "-o", "json"), `"CANCELLED"`)
	})
	if got := s.verb(problem.ExitOK, "rails", "ls"); strings.Contains(got, "RESTART_NEEDED") {
		t.Errorf("after the restart:\n%s", got)
	}
}

func TestRailForUnknownMerchant(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	address, secret := mockProvider(t)
	for _, served := range []bool{false, true} {
		home := shopHome(t)
		var s *running
		if served {
			s = serveHome(t, home)
		}
		add := func(merchant string) (int, []byte) {
			code, _, errs := amends(t, 0, "rails", "add", "http", "--for", merchant, "--keep-top-ups", "--set", address, "--set", "token="+secret, "--home", string(home))
			return code, errs
		}
		expectReport := func(want bool) {
			for _, args := range [][]string{{"rails", "test"}, {"rails", "ls"}, {"doctor"}} {
				_, out, errs := amends(t, 0, append(args, "--home", string(home))...)
				if got := bytes.Contains(append(out, errs...), []byte("NO_MERCHANT")); got != want {
					t.Errorf("served %v: amends %v reports NO_MERCHANT: %v", served, args, got)
				}
			}
		}
		typo := strings.ToUpper(demo.Shop)
		if code, errs := add(typo); code != problem.ExitUsage || !bytes.Contains(errs, []byte("no merchant has the id")) {
			t.Errorf("served %v: a typo exits with %d: %s", served, code, errs)
		}
		if code, errs := add(demo.Shop); code != problem.ExitOK {
			t.Fatalf("served %v: %s", served, errs)
		}
		expectReport(false)

		file := home.Path("rails/http.yaml") // as an earlier release may have written it
		text := string(required(os.ReadFile(file)))
		check(t, os.WriteFile(file, []byte(strings.Replace(text, `["`+demo.Shop, `["`+typo, 1)), 0o600))
		if served {
			s.stop(syscall.SIGTERM)
			serveHome(t, home)
		}
		expectReport(true)
	}
}

func TestSMSAddReviewsSettings(t *testing.T) {
	t.Parallel()
	address, secret := mockProvider(t)
	home := shopHome(t)
	valid := map[string][]string{
		"aliyun":  {"key_id=id", "key_secret=" + secret, "template=SMS_1234"},
		"tencent": {"secret_id=id", "secret_key=" + secret, "app=1400000000", "template=1234"},
	}
	for _, c := range []struct {
		kind, setting string
		exit          int
		prints        string
	}{
		{"aliyun", "sign=茶语", problem.ExitOK, ""},
		{"aliyun", "sign=【茶语】", problem.ExitUsage, "sign:"},
		{"aliyun", "template=1234", problem.ExitUsage, "SMS_"},
		{"aliyun", "template=验证码", problem.ExitOK, "! template"},
		{"aliyun", "sign=" + strings.Repeat("茶", 13), problem.ExitOK, "! sign"},
		{"tencent", "sign=" + strings.Repeat("茶", 12), problem.ExitOK, ""},
		{"tencent", "sign=【茶语】", problem.ExitUsage, "sign:"},
		{"tencent", "template=SMS_1234", problem.ExitUsage, "Alibaba"},
		{"tencent", "template=验证码", problem.ExitOK, "! template"},
		{"tencent", "app=1250000000", problem.ExitOK, "! app"},
		{"tencent", "sign=" + strings.Repeat("茶", 15), problem.ExitOK, "! sign"},
	} {
		args := []string{"sms", "add", c.kind, "--home", string(home), "--set", address, "--set", "sign=茶语"}
		for _, s := range append(valid[c.kind], c.setting) {
			args = append(args, "--set", s)
		}
		exit, _, errs := here(t, args...)
		written := os.Remove(home.Texting()) == nil
		if exit != c.exit || written != (exit == problem.ExitOK) || !strings.Contains(errs, c.prints) || c.prints == "" && strings.Contains(errs, "!") {
			t.Errorf("%s with %s: exit code %d, written %v:\n%s", c.kind, c.setting, exit, written, errs)
		}
	}
}

func TestRecordingAConnectionKeepsTheSandbox(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	address, secret := mockProvider(t)
	home := string(shopHome(t))
	amends(t, 0, "rails", "add", "http", "--keep-top-ups", "--home", home, "--set", address, "--set", "token="+secret)
	amends(t, 0, "sms", "add", "webhook", "--home", home, "--set", address, "--set", "secret="+secret)
	if _, log, _ := amends(t, 0, "events", "ls", "-o", "jsonl", "--home", home); bytes.Count(log, []byte("connection_saved")) != 2 || bytes.Contains(log, []byte("WentLive")) {
		t.Errorf("want two saved connections in a sandbox:\n%s", log)
	}
}
