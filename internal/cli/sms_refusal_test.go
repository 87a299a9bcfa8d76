//go:build long

package cli

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/problem"
)

// A provider's daily limit is not retried, and every place that reports it names the fix.
func TestSMSRefusalIsExplained(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	const code = "LimitExceeded.PhoneNumberDailyLimit"
	var calls atomic.Int32
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		calls.Add(1)
		fmt.Fprintf(w, `{"Response":{"SendStatusSet":[{"Code":%q}]}}`, code)
	}))
	defer provider.Close()
	home, secret := shopHome(t), filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte("0123456789abcdef"), 0o600); err != nil {
		t.Fatal(err)
	}
	must(t, problem.ExitOK, "sms", "add", "tencent", "--set", "address="+provider.URL, "--set", "secret_id=id", "--set", "secret_key=file:"+secret,
		"--set", "app=1400", "--set", "sign=茶语科技", "--set", "template=1", "--home", string(home))
	s := serveHome(t, home)
	payout := s.request(1)
	s.until("the refusal is recorded", func() bool {
		return strings.Contains(s.verb(problem.ExitOK, "payouts", "show", payout), "SMSSendFailed")
	})
	if n := calls.Load(); n != 1 {
		t.Errorf("the provider was called %d times", n)
	}
	explained := func(where, text, fix string) {
		t.Helper()
		if !strings.Contains(text, code) || !strings.Contains(text, fix) {
			t.Errorf("%s lacks the code or %q:\n%s", where, fix, text)
		}
	}
	var record types.Payout
	if _, body := s.ask("agent", "GET", shopPayouts+"/"+payout, "", ""); json.Unmarshal(body, &record) != nil || record.Waiting == nil || record.Waiting.Unsent == nil {
		t.Fatalf("the payout is %s", body)
	}
	explained("the API", record.Waiting.Unsent.Detail, "raise it")
	explained("payouts show", s.verb(problem.ExitOK, "payouts", "show", payout, "--lang", "zh-Hans"), "调高")
	explained("resend", s.verb(problem.ExitUnavailable, "resend", payout, "--lang", "en"), "once that is resolved")
	explained("sms test", s.verb(problem.ExitFault, "sms", "test", "+8613800138000", "--lang", "zh-Hant"), "調高")
}
