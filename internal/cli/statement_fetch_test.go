//go:build long

package cli

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/network/port"
	"github.com/amends-ledger/amends/internal/problem"
)

// A statement of a bank that offers them closes what it tells of, and one that is silent about a
// payout opens a break, whosever it is.
func TestStatementFetch(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	home, dir := shopHome(t), t.TempDir()
	bank, address, token := filepath.Join(dir, "bank"), port.Of(t).Address(), filepath.Join(dir, "token")
	if out, err := exec.Command("go", "build", "-o", bank, "../../deploy/bank").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if err := os.WriteFile(token, []byte("0123456789abcdef"), 0o600); err != nil {
		t.Fatal(err)
	}
	begin(t, exec.Command(bank, "--listen", address, "--book", filepath.Join(dir, "book"), "--token", token))
	poll.For(t, func() error {
		answer, err := http.Get("http://" + address + "/balances")
		if err == nil {
			answer.Body.Close()
		}
		return err
	})
	var statements sync.Map // by path, in place of the bank's
	there := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: address})
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if text, ok := statements.Load(r.URL.Path); ok {
			fmt.Fprint(w, text)
			return
		}
		there.ServeHTTP(w, r)
	}))
	t.Cleanup(front.Close)
	code, out, errs := amends(t, 0, "rails", "add", "http", "--keep-top-ups", "--set", "address="+front.URL, "--set", "token=file:"+token, "--home", string(home))
	if code != problem.ExitOK {
		t.Fatalf("%s%s", out, errs)
	}
	s := serveHome(t, home)
	status, b := s.ask("owner", "POST", shopPayouts, "paid", strings.Replace(payoutBody(1, "12.30"), "{", `{"payee":"bank:6222021234567890123",`, 1))
	if status != http.StatusCreated {
		t.Fatalf("%d: %s", status, b)
	}
	payout := regexp.MustCompile(`P[0-9A-Z]{20}`).FindString(string(b))
	s.verb(problem.ExitOK, "confirm", payout, s.code(payout))
	s.paid(payout)
	requested, day := s.daysOf(payout)
	today := day.Format(time.DateOnly)
	s.verb(problem.ExitOK, "merchant", "register", "second", "--name", "Second", "--policy", "builtin-CNY", "--phone", "13900139000")
	statements.Store("/statements/"+today, "reference,outcome,amount,currency,rail_id,code,settled_at\n")
	if said := s.verb(problem.ExitOK, "statement", "fetch", "--rail", "http", "--day", today, "-o", "csv"); !strings.Contains(said, payout) || !strings.Contains(said, domain.BreakMissingThere) {
		t.Errorf("of a payout that is missing it says %s", said)
	}
	statements.Store("/statements/"+today, bankStatement(t, address, requested, day))
	if said := s.verb(problem.ExitOK, "statement", "fetch", "--rail", "http", "--day", today, "-o", "csv"); !strings.Contains(said, payout) {
		t.Errorf("it says %s", said)
	}
	// The bank's days are not the merchant's. The same file by hand is the same statement all the same.
	file := filepath.Join(dir, "statement.csv")
	s.verb(problem.ExitOK, "statement", "fetch", "--rail", "http", "--day", today, "--file", file)
	s.verb(problem.ExitOK, "statement", "import", file, "--rail", "http")
	if said := s.verb(problem.ExitOK, "breaks", "ls"); !strings.Contains(said, "no open breaks") {
		t.Errorf("the breaks are %s", said)
	}
	// Another rail of the same account, such as a merchant's own, has the same statement.
	s.verb(problem.ExitOK, "rails", "add", "http", "--name", "second", "--for", "second", "--set", "address="+front.URL, "--set", "token=file:"+token)
	s.verb(problem.ExitOK, "statement", "fetch", "--rail", "second", "--day", today)
	if said := s.verb(problem.ExitOK, "breaks", "ls"); !strings.Contains(said, "no open breaks") {
		t.Errorf("two rails of an account have breaks: %s", said)
	}
	if said := s.verb(problem.ExitOK, "statement", "ls", "-o", "csv"); strings.Count(said, "http-") != 2 || strings.Count(said, day.Format(time.RFC3339)+","+day.AddDate(0, 0, 1).Format(time.RFC3339)) != 2 {
		t.Errorf("the statements are %s", said)
	}
	if said := s.verb(problem.ExitOK, "statement", "fetch", "--rail", "http", "--day", "2001-01-01"); !strings.Contains(said, "2001-01-01: the account had no transactions") {
		t.Errorf("of a day without payments it says %s", said)
	}
	s.verb(problem.ExitNotFound, "statement", "fetch", "--rail", "sandbox")
}

// bankStatement returns the bank's first statement between two days, dated the last of them: the bank
// is another process, with the machine's clock.
func bankStatement(t *testing.T, address string, first, last time.Time) string {
	t.Helper()
	for day := first; !day.After(last); day = day.AddDate(0, 0, 1) {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+address+"/statements/"+day.Format(time.DateOnly), nil)
		check(t, err)
		r.Header.Set("Authorization", "Bearer 0123456789abcdef")
		response, err := http.DefaultClient.Do(r)
		check(t, err)
		body, err := io.ReadAll(response.Body)
		check(t, err, response.Body.Close())
		if response.StatusCode == http.StatusOK {
			return regexp.MustCompile(`[\d-]{10}T[\d:]{8}Z`).ReplaceAllString(string(body), last.Format(time.RFC3339))
		}
	}
	t.Fatalf("the bank has no statement from %s to %s", first, last)
	return ""
}

// A day on which the account moved, and no payout did, is a day like the others: the service has
// to come to the next one.
func TestStatementFetchWithoutPayouts(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	home, dir := shopHome(t), t.TempDir()
	const (
		head = "记账时间,微信支付业务单号,资金流水单号,业务名称,业务类型,收支类型,收支金额(元),账户结余(元),资金变更提交申请人,备注,业务凭证号\n"
		sums = "资金流水总笔数,收入笔数,收入金额,支出笔数,支出金额\n"
	)
	files := map[string]string{
		"/statements/2026-03-01": head + "`2026-03-01 09:00:00,`1000000000000001,`2000000000000001,`充值/提现,`充值,`收入,`100.00,`100.00,`example@1900000001,`,`\n" + sums + "`1,`1,`100.00,`0,`0.00\n",
		"/statements/2026-03-02": head + sums + "`0,`0,`0.00,`0,`0.00\n",
		"/statements/2026-03-03": "#支付宝账务明细查询\n#账号：[20880000000000010156]\n账务流水号,业务流水号,商户订单号,商品名称,发生时间,对方账号,收入金额（+元）,支出金额（-元）,账户余额（元）,交易渠道,业务类型,备注\n" +
			"#-----------------------------------------账务明细列表结束------------------------------------\n#支出合计：0笔，共0.00元\n#收入合计：0笔，共0.00元\n",
		"/statements/2026-03-04": head + "`2026-03-04 09:00:00,`1000000000000002,`2000000000000002,`商家转账,`商家转账,`支出,`0.10,`99.90,`1900000001API,`,`P0123456789ABCDEFGHJK\n" + sums + "`1,`0,`0.00,`1,`0.10\n",
	}
	bank := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, err := io.WriteString(w, files[r.URL.Path]); err != nil {
			t.Error(err)
		}
	}))
	t.Cleanup(bank.Close)
	token := filepath.Join(dir, "token")
	if err := os.WriteFile(token, []byte("0123456789abcdef"), 0o600); err != nil {
		t.Fatal(err)
	}
	verb := func(want int, args ...string) string {
		t.Helper()
		code, out, errs := amends(t, 0, append(args, "--home", string(home), "--lang", "en")...)
		if code != want {
			t.Errorf("%s: exit code %d\n%s%s", strings.Join(args, " "), code, out, errs)
		}
		return string(out) + string(errs)
	}
	verb(problem.ExitOK, "rails", "add", "http", "--keep-top-ups", "--set", "address="+bank.URL, "--set", "token=file:"+token)
	fetch := func(want int, day string) string {
		t.Helper()
		return verb(want, "statement", "fetch", "--rail", "http", "--day", day)
	}
	for range 2 { // with one merchant, and with two
		for _, day := range []string{"2026-03-01", "2026-03-02", "2026-03-03"} {
			fetch(problem.ExitOK, day)
		}
		verb(problem.ExitOK, "merchant", "register", "second", "--name", "Second", "--policy", "builtin-CNY", "--phone", "13900139000")
	}
	// A payment that no merchant has opens one break, however often its day is fetched.
	fetch(problem.ExitOK, "2026-03-04")
	fetch(problem.ExitOK, "2026-03-04")
	if said := verb(problem.ExitOK, "breaks", "ls", "-o", "csv"); strings.Count(said, ",MISSING_HERE,,P0123456789ABCDEFGHJK,") != 1 {
		t.Errorf("breaks: %s", said)
	}
}
