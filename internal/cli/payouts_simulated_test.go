//go:build long

package cli

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/problem"
)

// Tables mark a voided test once the ledger is live. Output for scripts stays as it is.
func TestSimulatedPayoutIsMarked(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens a ledger many times")
	}
	t.Parallel()
	bank := httptest.NewServer(http.NotFoundHandler())
	defer bank.Close()
	home, token := shopAt(t), filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(token, []byte("test-token\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	run := func(args ...string) string {
		t.Helper()
		return must(t, problem.ExitOK, append(args, "--home", string(home))...)
	}
	check := func(marked bool, args ...string) {
		t.Helper()
		if out := run(args...); !strings.Contains(out, "5.00") || strings.Contains(out, "CANCELLED (simulated)") != marked {
			t.Errorf("%v: want marked = %t, got\n%s", args, marked, out)
		}
	}
	run("sms-exempt", "set", "20")
	run("request", "--order", "o1", "--amount", "5.00", "--reason", "shipping")
	run("request", "--order", "o2", "--amount", "6.00", "--reason", "shipping", "--entry", "backfill")
	check(false, "payouts", "ls")

	run("rails", "add", "http", "--keep-top-ups", "--set", "address="+bank.URL, "--set", "token=file:"+token)
	run("wallet", "credit", "1.00", "--reference", "first-real")
	check(true, "payouts", "ls")
	check(true, "payouts", "show", "o1")
	if out := run("payouts", "show", "o2"); !strings.Contains(out, "PAID (imported)") {
		t.Errorf("imported history is shown as\n%s", out)
	}
	check(false, "payouts", "ls", "-o", "csv")
	check(false, "payouts", "ls", "-o", "json")
}
