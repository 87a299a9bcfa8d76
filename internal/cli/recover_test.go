package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/network/port"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/ledger"
)

// bankedLedger is a live ledger with two merchants that pay through the example bank.
type bankedLedger struct {
	settings  string // further lines of amends.yaml
	t         *testing.T
	dir, home string
	orders    atomic.Int64 // how many payment orders the bank has received
	bankDown  atomic.Bool  // for all but queries

	mu       sync.Mutex
	merchant map[string]string // of each payout number that was requested
}

var bankedMerchants = []string{"m1", "m2"}

func newBankedLedger(t *testing.T, credit string) *bankedLedger {
	t.Helper()
	awaitOneBankDay(t)
	l := &bankedLedger{t: t, dir: t.TempDir(), merchant: map[string]string{}}
	l.home = l.path("home")
	if out, err := exec.Command("go", "build", "-o", l.path("bank"), "../../deploy/bank").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	address, token := port.Of(t).Address(), l.write("bank.token", "0123456789abcdef")
	begin(t, exec.Command(l.path("bank"), "--listen", address, "--book", l.path("bank.jsonl"), "--token", token, "--balance", "9000000.00"))
	poll.For(t, func() error { _, err := fetchText("http://" + address + "/balances"); return err })
	bank := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: address})
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if l.bankDown.Load() && !strings.HasPrefix(r.URL.Path, "/payments/") {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		if r.Method == http.MethodPost {
			l.orders.Add(1)
		}
		bank.ServeHTTP(w, r)
	}))
	t.Cleanup(front.Close)
	l.addMerchants(credit, bankedMerchants...)
	l.run(0, "rails", "add", "http", "--merchant", "-", "--keep-top-ups", "--set", "address="+front.URL, "--set", "token=file:"+token)
	return l
}

// awaitOneBankDay keeps a test's payments and its restore on one day. The example bank runs on the
// machine's clock, and a recovery rightly waits for the statement of a day that has just begun.
func awaitOneBankDay(t *testing.T) {
	const day, longestTest = 24 * time.Hour, 2 * time.Minute
	if left := time.Until(time.Now().Truncate(day).Add(day)); left < longestTest {
		check(t, clock.Sleep(t.Context(), left))
	}
}

// addMerchants opens the service for merchants whose payouts need a code above 20.00.
func (l *bankedLedger) addMerchants(credit string, merchants ...string) {
	l.t.Helper()
	l.run(0, "policy", "publish", l.write("policy.yaml", onlyLimits("name: standard\ncurrency: CNY\nagreement_version: \"1\"\nsms_exempt_max: \"20.00\"\namount_max: \"30.00\"\n")))
	for _, m := range merchants {
		l.run(0, "merchant", "register", m, "--mode", "POP-SOP", "--self-after-sales", "--wallet-open", "--phone", "13800138000")
		l.run(0, "service", "open", "--agreement", "1", "--merchant", m)
		l.run(0, "wallet", "credit", credit, "--reference", "bank-1", "--merchant", m)
		l.run(0, "sms-exempt", "set", "20", "--merchant", m)
	}
}

func fetchText(address string) (string, error) {
	answer, err := http.Get(address)
	if err != nil {
		return "", err
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	return string(text), err
}

func (l *bankedLedger) path(name string) string { return filepath.Join(l.dir, name) }

func (l *bankedLedger) write(name, text string) string {
	l.t.Helper()
	check(l.t, os.WriteFile(l.path(name), []byte(text), 0o600))
	return l.path(name)
}

func (l *bankedLedger) run(want int, args ...string) string {
	l.t.Helper()
	code, out, errs := amends(l.t, 0, append(args, "--home", l.home)...)
	if code != want {
		l.t.Fatalf("amends %v exits with %d, want %d: %s%s", args, code, want, out, errs)
	}
	return strings.TrimSpace(string(out))
}

func (l *bankedLedger) serve(args ...string) *running {
	l.t.Helper()
	config := l.write("amends.yaml", "limits:\n  person: none\n  merchant: none\n"+l.settings)
	return serveHome(l.t, datadir.Home(l.home), append(args, "--nats", "off", "--config", config)...)
}

// owners issues a token for each merchant's owner.
func (l *bankedLedger) owners() map[string]string {
	tokens := map[string]string{}
	for _, m := range bankedMerchants {
		tokens[m] = l.run(0, "token", "issue", "--role", "owner", "--merchant", m, "--subject", "owner")
	}
	return tokens
}

func (l *bankedLedger) client(s *running, tokens map[string]string, merchant string) client.Merchant {
	l.t.Helper()
	c, err := client.New(s.url, client.Options{Tokens: client.Token(tokens[merchant]), Tries: 1, Patience: patience, TryTimeout: patience})
	check(l.t, err)
	return c.Merchant(merchant)
}

// request asks for a payout whose order is named after its key.
func (l *bankedLedger) request(m client.Merchant, key, amount string) (types.PayoutReceipt, error) {
	l.mu.Lock()
	l.merchant[ledger.PayoutOfKey(m.ID(), key)] = m.ID()
	l.mu.Unlock()
	got, err := m.RequestPayout(l.t.Context(), types.PayoutRequest{
		Money: types.Money{Amount: amount, Currency: "CNY"}, Reason: "shipping", OrderNo: "o-" + key, Customer: "c-" + key, Payee: "bank:6222021234567890123",
	}, client.WithKey(key))
	return got.Value, err
}

// settled waits until no wallet holds money for a payout, and returns what each has paid, in cents.
func (l *bankedLedger) settled(s *running, tokens map[string]string) map[string]int64 {
	l.t.Helper()
	paid := map[string]int64{}
	for _, m := range bankedMerchants {
		poll.For(l.t, func() error {
			wallet, err := l.client(s, tokens, m).Wallet(l.t.Context(), client.MinPosition(l.position(s)))
			if err != nil {
				return err
			}
			balance := wallet.Balances[0]
			if balance.Held.Amount != "0.00" {
				return fmt.Errorf("%s holds %s", m, balance.Held.Amount)
			}
			money, err := domain.ParseMoney(balance.Paid.Amount, "CNY")
			paid[m] = money.Minor
			return err
		})
	}
	return paid
}

// metric is the value of a metric without labels; -1 if it is absent.
func (l *bankedLedger) metric(s *running, name string) float64 {
	l.t.Helper()
	value := -1.0
	for line := range strings.Lines(string(s.scrape())) {
		if rest, ok := strings.CutPrefix(line, name+" "); ok {
			_, err := fmt.Sscan(rest, &value)
			check(l.t, err)
		}
	}
	return value
}

func (l *bankedLedger) position(s *running) int64 { return int64(l.metric(s, "amends_log_position")) }

// requireBalanced compares each wallet with the bank's book, and returns the number of payments.
func (l *bankedLedger) requireBalanced(s *running, tokens map[string]string) int {
	l.t.Helper()
	wallets, book, bank := l.settled(s, tokens), bankBook(l.t, l.path("bank.jsonl")), map[string]int64{"m1": 0, "m2": 0}
	for reference, cents := range book {
		bank[l.merchant[reference]] += cents
	}
	if !maps.Equal(wallets, bank) {
		l.t.Fatalf("the wallets have paid %v cents, the bank %v", wallets, bank)
	}
	return len(book)
}

// storedStatements returns the content of all original statement files.
func (l *bankedLedger) storedStatements() (content string) {
	l.t.Helper()
	for line := range strings.Lines(l.run(0, "statement", "files", "-o", "jsonl")) {
		var f types.StatementFile
		check(l.t, json.Unmarshal([]byte(line), &f))
		content += l.run(0, "statement", "download", f.SHA256)
	}
	return content
}

func problemCode(err error) string {
	if p, ok := errors.AsType[*client.Problem](err); ok {
		return p.Code
	}
	return fmt.Sprint(err)
}

func TestRecoveryOfALiveLedger(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	l := newBankedLedger(t, "20.00")
	old := l.owners()
	issued := time.Now().Unix()
	// Two payouts are authorized when the backup is taken. One is paid afterwards, and one never reaches the bank.
	authorize := func(key string) string {
		m, err := node.Open(t.Context(), datadir.Home(l.home), node.Options{NoRail: true})
		check(t, err)
		payee, err := m.Vault.IssuePayee(t.Context(), "", "bank:6222021234567890123")
		check(t, err)
		receipt, err := m.Ledger.Do(t.Context(), ledger.Request{Merchant: "m2", Key: key, Actor: domain.Actor{Role: domain.RoleOwner}, Command: domain.RequestPayout{
			PayoutTerms: domain.PayoutTerms{Money: domain.Money{Minor: 2_00, Currency: "CNY"}, Reason: "shipping", Entry: "api", OrderNo: "o-" + key, Payee: payee},
		}})
		check(t, err, m.Close())
		if receipt.Refusal() != nil {
			t.Fatal(receipt.Refusal())
		}
		l.merchant[receipt.Payout()] = "m2"
		return receipt.Payout()
	}
	authorize("pending")
	check(t, copyFolder(l.path("image"), l.home))
	s := l.serve()
	l.run(0, "wallet", "credit", "30", "--reference", "lost-top-up", "--merchant", "m1")
	for _, key := range []string{"a", "b", "c"} {
		_, err := l.request(l.client(s, old, "m1"), key, "10.00")
		check(t, err)
	}
	l.requireBalanced(s, old)
	s.stop(syscall.SIGTERM)
	l.home = l.path("image")
	unsent := authorize("unsent")
	image, err := node.Open(t.Context(), datadir.Home(l.home), node.Options{NoRail: true}) // amends backup might submit them first
	check(t, err)
	_, err = image.Backups(datadir.Home(l.home)).BackUp(t.Context(), l.path("sets"), backup.Options{Now: time.Now(), WithSecrets: true})
	check(t, err, image.Close())

	// A restore keeps the tokens of its own second valid.
	poll.Until(t, "the next second", func() bool { return time.Now().Unix() > issued })
	l.home = l.path("restored")
	l.run(0, "restore", l.path("sets"))
	orders := l.orders.Load()
	tokens := l.owners()
	s = l.serve()
	if _, err := l.client(s, old, "m1").Get(t.Context()); err == nil {
		t.Error("a token from before the restore is valid")
	}
	m1 := l.client(s, tokens, "m1")
	if _, err := l.request(m1, "new", "1.00"); problemCode(err) != "RECOVERING" {
		t.Errorf("a request in recovery mode: %v", err)
	}
	l.bankDown.Store(true)
	l.run(problem.ExitRefused, "recover", "--resume") // the query finds the pending payout, but there is no statement
	l.bankDown.Store(false)
	l.run(0, "recover", "--dry-run")
	if stored := l.run(0, "statement", "files", "-o", "jsonl"); stored != "" {
		t.Errorf("a dry run stored statements: %s", stored)
	}
	l.run(problem.ExitRefused, "recover", "--resume") // three payments have no merchant
	if stored := l.storedStatements(); !strings.Contains(stored, ledger.PayoutOfKey("m1", "a")) {
		t.Errorf("the stored statements lack a lost payout: %q", stored)
	}
	if n := strings.Count(l.run(0, "breaks", "ls", "-o", "csv"), domain.BreakMissingHere); n != 3 || l.metric(s, "amends_unknown_payments_total") != 3 {
		t.Errorf("%d breaks and %v alerts, want 3", n, l.metric(s, "amends_unknown_payments_total"))
	}
	if retry, err := l.request(m1, "a", "10.00"); err != nil || retry.Status != string(domain.Paid) || retry.PayoutNo != ledger.PayoutOfKey("m1", "a") {
		t.Errorf("the retry of a lost request: %+v, %v", retry, err)
	}
	owners := l.write("owners.csv", "merchant,idempotency_key\nm1,a\nm1,b\nm1,c\n")
	for _, want := range []int{2, 0} {
		var report struct{ Actions, Unresolved []any }
		check(t, json.Unmarshal([]byte(l.run(0, "recover", "--payouts", owners, "-o", "json")), &report))
		if len(report.Actions) != want || len(report.Unresolved) != 0 {
			t.Errorf("want %d actions: %+v", want, report)
		}
	}
	if wallet, err := m1.Wallet(t.Context(), client.MinPosition(l.position(s))); err != nil || wallet.Balances[0].Owed == nil || wallet.Balances[0].Owed.Amount != "10.00" {
		t.Errorf("without its lost top-up the wallet is %+v, %v", wallet, err)
	}
	l.run(0, "wallet", "credit", "30", "--reference", "lost-top-up", "--merchant", "m1")
	if l.orders.Load() != orders || l.metric(s, "amends_recovery_mode") != 1 {
		t.Errorf("the bank received %d orders in recovery mode", l.orders.Load()-orders)
	}

	l.run(0, "agent", "add", "amy", "--phone", "13800138001", "--merchant", "m1")
	l.run(0, "quota", "set", "amy", "--per-payout", "5", "--merchant", "m1")
	anonymous, err := client.New(s.url, client.Options{Tries: 1, Patience: patience, TryTimeout: patience})
	check(t, err)
	login := types.Login{Name: "amy", Password: "a long phrase of amy"}
	accept := func(link string) {
		_, code, _ := strings.Cut(link, "code=")
		_, err := anonymous.AcceptInvitation(t.Context(), types.InvitationAccept{Code: code, Name: login.Name, Password: login.Password})
		check(t, err)
	}
	invitation, err := m1.InviteMember(t.Context(), types.MemberInvite{Role: "agent", Account: "amy"})
	check(t, err)
	accept(invitation.Path)
	if out := l.run(0, "recover", "-o", "jsonl"); !strings.Contains(out, `"actions":[]`) || !strings.Contains(out, unsent) || !strings.Contains(out, "1 quota of m1") {
		t.Errorf("what resuming voids is not shown first: %s", out)
	}
	if out := l.run(0, "recover", "--resume", "-o", "csv"); !strings.Contains(out, "cancel,m2,"+unsent) || !strings.Contains(out, "disable_quota,m1,amy") {
		t.Errorf("want a cancelled payout and a disabled quota: %s", out)
	}
	if _, err := anonymous.LogIn(t.Context(), login); err == nil {
		t.Error("a password from before resuming is valid")
	}
	accept(l.run(0, "user", "reset", login.Name))
	_, err = anonymous.LogIn(t.Context(), login)
	check(t, err)
	l.run(0, "recover", "--checked")
	_, err = l.request(m1, "new", "1.00")
	check(t, err)
	if n := l.requireBalanced(s, tokens); n != 5 || l.orders.Load() != orders+1 {
		t.Errorf("%d payments and %d new orders, want 5 and that of the new request", n, l.orders.Load()-orders)
	}
	if open := l.run(0, "breaks", "ls", "-o", "jsonl"); open != "" {
		t.Errorf("open breaks: %s", open)
	}
	s.stop(syscall.SIGTERM)
	l.run(0, "fsck")
	l.run(0, "audit", "replay", "--payout", ledger.PayoutOfKey("m1", "a"))
}
