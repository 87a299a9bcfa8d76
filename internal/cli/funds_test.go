package cli

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// runInHome runs the real binary, which has the real clock, and checks its exit code.
func runInHome(t *testing.T, h datadir.Home, exit int, args ...string) string {
	t.Helper()
	code, out, errs := amends(t, 0, append(args, "--home", string(h))...)
	if code != exit {
		t.Fatalf("amends %v exits with %d, want %d\n%s%s", args, code, exit, out, errs)
	}
	return string(out)
}

// fundedBank connects a bank for merchant "funded", whose wallet holds 1,863.40. The bank reports
// the returned balance, and fails while that is empty.
func fundedBank(t *testing.T, h datadir.Home) *atomic.Value {
	t.Helper()
	var balance atomic.Value
	balance.Store("1863.40")
	bank := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/statements/") { // a failing download would fail doctor
			http.Error(w, `{"code":"no_statement"}`, http.StatusNotFound)
			return
		}
		if r.URL.Path != "/balances" || balance.Load() == "" {
			http.Error(w, `{"code":"not_offered"}`, http.StatusNotImplemented)
			return
		}
		fmt.Fprintf(w, `{"balances":[{"available":%q,"currency":"CNY"}]}`, balance.Load())
	}))
	t.Cleanup(bank.Close)
	token := filepath.Join(t.TempDir(), "token")
	check(t, os.WriteFile(token, []byte("0123456789abcdef"), 0o600))
	for _, args := range [][]string{
		{"merchant", "register", "funded", "--name", "Funded", "--policy", "builtin-CNY", "--phone", "13900139000"},
		{"wallet", "credit", "1863.40", "--reference", "t1", "--merchant", "funded"},
		{"rails", "add", "http", "--keep-top-ups", "--for", "funded", "--set", "address=" + bank.URL, "--set", "token=file:" + token},
	} {
		runInHome(t, h, problem.ExitOK, args...)
	}
	return &balance
}

func TestFundsCheck(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	h := shopHome(t)
	balance := fundedBank(t, h)
	run := func(exit int, args ...string) string {
		t.Helper()
		return runInHome(t, h, exit, append(args, "-o", "json")...)
	}
	funds := func(exit int, args ...string) types.FundsAccount {
		t.Helper()
		var all []types.FundsAccount
		check(t, json.Unmarshal([]byte(run(exit, append([]string{"funds"}, args...)...)), &all))
		if len(all) != 1 {
			t.Fatalf("%v: %+v", args, all)
		}
		return all[0]
	}
	doctor := func(exit int, ok, warning bool) {
		t.Helper()
		var all []types.Checked
		check(t, json.Unmarshal([]byte(run(exit, "doctor")), &all))
		if !slices.ContainsFunc(all, func(c types.Checked) bool { return c.Check == "funds" && c.OK == ok && c.Warning == warning }) {
			t.Errorf("doctor: want funds with ok %v and warning %v, got %+v", ok, warning, all)
		}
	}

	doctor(problem.ExitOK, true, true)
	balance.Store("147.40")
	if r := funds(problem.ExitIntegrity, "check"); r.Wallets.Amount != "1863.40" || r.Shortfall.Amount != "1716.00" {
		t.Errorf("wallets %v, shortfall %v", r.Wallets, r.Shortfall)
	}
	doctor(problem.ExitFault, false, false)
	run(problem.ExitUsage, "funds", "check", "--balance", "5")
	run(problem.ExitUsage, "funds", "check", "--rail", "http", "--balance", "")
	run(problem.ExitNotFound, "funds", "check", "--rail", "sandbox")

	s := serveHome(t, h, "--nats", "off")
	metrics := func(want, absent string) {
		t.Helper()
		page := s.scrape()
		if !strings.Contains(string(page), want+"\n") || strings.Contains(string(page), absent) {
			t.Errorf("want %s and no %s in the metrics", want, absent)
		}
	}
	const labels = `{currency="CNY",rail="http"} `
	metrics("amends_funds_shortfall"+labels+"1716", "amends_funds_unknown"+labels+"1")
	if status, _ := s.ask("owner", "GET", "/v1/funds", "", ""); status != http.StatusForbidden {
		t.Errorf("a merchant's owner gets status %d", status)
	}
	balance.Store("2000.00")
	funds(problem.ExitOK, "check")
	doctor(problem.ExitOK, true, false)
	balance.Store("")
	if r := funds(problem.ExitUnavailable, "check"); r.Reason != "NO_BALANCE" {
		t.Errorf("without a balance: %+v", r)
	}
	metrics("amends_funds_unknown"+labels+"1", "amends_funds_shortfall{")
	funds(problem.ExitOK, "check", "--rail", "http", "--balance", "1863.40")
	if r := funds(problem.ExitOK, "show"); r.EnteredBy == "" {
		t.Errorf("an entered balance: %+v", r)
	}
}
