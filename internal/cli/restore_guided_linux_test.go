package cli

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
)

// staffedShop is a live shop with three agents and a continuous backup.
type staffedShop struct {
	*bankedLedger
	bucket  *s3test.Server
	service *running
}

var shopAgents = []string{"amy", "ben", "cai"}

const agentPassword = "a long invented phrase"

func newStaffedShop(t *testing.T, strict string) *staffedShop {
	if testing.Short() {
		t.Skip("long: runs a bank and several processes")
	}
	t.Parallel()
	s := &staffedShop{bankedLedger: newBankedLedger(t, "100.00"), bucket: s3test.New(t)}
	s.settings = "backup.strict: " + strict + "\n"
	s.service = s.serve("--backup-to", s.bucket.Address("shop"))
	owner := s.client(s.service, s.owners(), "m1")
	for i, name := range shopAgents {
		s.run(0, "agent", "add", name, "--phone", fmt.Sprint(13900139001+i), "--merchant", "m1")
		_, err := owner.GrantPermissions(t.Context(), name, []string{"view", "initiate", "export"})
		check(t, err)
		s.run(0, "quota", "set", name, "--per-payout", "20", "--merchant", "m1")
		invitation, err := owner.InviteMember(t.Context(), types.MemberInvite{Role: "agent", Account: name})
		check(t, err)
		_, err = s.as("").AcceptInvitation(t.Context(), types.InvitationAccept{Code: invitation.Code, Name: name, Password: agentPassword})
		check(t, err)
	}
	secrets, err := datadir.Home(s.home).ReadSecrets()
	check(t, err)
	b, err := backup.OpenBucket(s.bucket.Address("shop"))
	check(t, err)
	key, err := json.Marshal(backup.RecoveryKey{Secrets: secrets, Backup: bucket.Address(b, false)})
	check(t, err)
	s.write("key.json", string(key))
	return s
}

func (s *staffedShop) as(token string) *client.Client {
	o := client.Options{Tries: 1, Patience: patience, TryTimeout: patience}
	if token != "" {
		o.Tokens = client.Token(token)
	}
	c, err := client.New(s.service.url, o)
	check(s.t, err)
	return c
}

func (s *staffedShop) logIn(name string) (token string, _ error) {
	session, err := s.as("").LogIn(s.t.Context(), types.Login{Name: name, Password: agentPassword})
	return session.Token, err
}

func (s *staffedShop) await(m client.Merchant, payout, status string) {
	s.t.Helper()
	s.service.until(payout+" is "+status, func() bool {
		p, err := m.Payout(s.t.Context(), payout)
		return err == nil && p.Status == status
	})
}

func (s *staffedShop) logInAndPay(name, key string) {
	s.t.Helper()
	token, err := s.logIn(name)
	check(s.t, err)
	m := s.as(token).Merchant("m1")
	receipt, err := s.request(m, key, "5.00")
	check(s.t, err)
	s.await(m, receipt.PayoutNo, "PAID")
}

// stayLoggedIn starts a 14-day session in a browser, and returns what tests it.
func (s *staffedShop) stayLoggedIn(name string) func() bool {
	jar, err := cookiejar.New(nil)
	check(s.t, err)
	browser := &http.Client{Jar: jar}
	response, err := browser.PostForm(s.service.url+"/console/login", url.Values{"name": {name}, "password": {agentPassword}, "stay": {"yes"}})
	check(s.t, err)
	check(s.t, response.Body.Close())
	return func() bool {
		response, err := browser.Get(s.service.url + "/console/pay")
		check(s.t, err)
		check(s.t, response.Body.Close())
		return response.StatusCode == http.StatusOK && response.Request.URL.Path == "/console/pay"
	}
}

func (s *staffedShop) awaitUpload() {
	s.service.until("the backup has all events", func() bool { return s.metric(s.service, "amends_backup_lag_events") == 0 })
}

// loseMachine leaves only the recovery key, the bucket and the bank's token.
func (s *staffedShop) loseMachine() {
	s.service.stop(syscall.SIGKILL)
	check(s.t, os.RemoveAll(s.home))
	s.home, s.settings = s.path("new"), ""
}

// restore gives the first four answers.
func (s *staffedShop) restore(flags ...string) *pseudoTerminal {
	p := inTerminal(s.t, append([]string{"restore", "--home", s.home}, flags...)...)
	p.answer("y", s.path("key.json"), "test-access-key")
	p.answerSecret("test-secret-key")
	return p
}

func (s *staffedShop) health() (strict bool, tasks []string) {
	health, err := s.as(s.run(0, "token", "issue", "--role", "platform", "--subject", "ops")).Health(s.t.Context())
	check(s.t, err)
	for _, c := range health.Conditions {
		if task, ok := strings.CutPrefix(c.Name, "restore_"); ok {
			tasks = append(tasks, task)
		}
	}
	return health.BackupStrict, tasks
}

func (s *staffedShop) requirePayments(want int) {
	s.t.Helper()
	if book := bankBook(s.t, s.path("bank.jsonl")); len(book) != want {
		s.t.Errorf("the bank has paid %v, want %d payments", book, want)
	}
}

func TestGuidedRestore(t *testing.T) {
	s := newStaffedShop(t, "on")
	loggedIn := s.stayLoggedIn("amy")
	s.logInAndPay("amy", "before")
	if !loggedIn() {
		t.Fatal("the browser has no session")
	}
	s.awaitUpload()
	inTerminal(t, "restore", "--home", s.home).exits(problem.ExitConflict)
	s.loseMachine()

	p := inTerminal(t, "restore", "--home", s.home)
	p.answer("perhaps", "n")
	p.exits(problem.ExitRefused)
	if datadir.PathExists(s.home) {
		t.Error("it restored beside a running machine")
	}
	inTerminal(t, "restore", s.bucket.Address("shop"), "--secrets", s.path("key.json"), "--home", s.path("drill")).exits(0)

	p = s.restore()
	p.answer("n")
	screen := p.exits(0)
	if strings.Count(screen, "\n! ") != 2 || !strings.Contains(screen, "\n! suspensions") || strings.Contains(screen, "test-secret-key") {
		t.Error("want only the warnings about the owners' tokens and about lost stops, and no secret")
	}
	s.service = s.serve()
	for _, name := range shopAgents {
		s.logInAndPay(name, "after-"+name)
	}
	s.requirePayments(4)
	if loggedIn() {
		t.Error("a 14-day session has outlived the restore")
	}
	s.service.stop(syscall.SIGTERM)
	s.service = s.serve("--backup-to", s.bucket.Address("shop"))
	if strict, tasks := s.health(); !strict || tasks != nil {
		t.Errorf("strict: %t, tasks: %v", strict, tasks)
	}
}

func TestGuidedRestoreInChinese(t *testing.T) {
	s := newStaffedShop(t, "on")
	s.logInAndPay("amy", "before")
	s.awaitUpload()
	s.loseMachine()
	p := s.restore("--lang", "zh-Hans")
	p.answer("有") // somebody has left
	screen := p.exits(0)
	s.service = s.serve()
	if _, err := s.logIn("amy"); err == nil {
		t.Error("a password is still valid")
	}
	if _, tasks := s.health(); !slices.Equal(tasks, []string{"quotas", "logins"}) {
		t.Errorf("tasks: %v", tasks)
	}

	chinese := regexp.MustCompile(`\p{Han}`)
	for line := range strings.Lines(screen + s.run(0, "doctor", "--lang", "zh-Hans")) {
		if !strings.HasPrefix(line, ">") && len(strings.Fields(line)) > 2 && !chinese.MatchString(line) {
			t.Errorf("not translated: %s", line)
		}
	}
	for _, command := range []string{"doctor", "recover"} {
		if out := s.run(0, command, "--lang", "zh-Hans", "-o", "json"); chinese.MatchString(out) {
			t.Errorf("the JSON of %s is translated: %s", command, out)
		}
	}
}

// A failed payout is paid again while the bucket is down, so the restored ledger takes its customer for unpaid.
func TestGuidedRestoreWithAGap(t *testing.T) {
	s := newStaffedShop(t, "off")
	owner := s.client(s.service, s.owners(), "m1")
	request := types.PayoutRequest{Money: types.Money{Amount: "7.00", Currency: "CNY"}, Reason: "shipping", OrderNo: "o1", Customer: "c1", Payee: "bank:0022021234567890123"}
	failed, err := owner.RequestPayout(t.Context(), request)
	check(t, err)
	s.await(owner, failed.Value.PayoutNo, "FAILED")
	s.awaitUpload()
	s.bucket.SetDown(true)
	request.Replaces, request.Payee = failed.Value.PayoutNo, "bank:6222021234567890123"
	lost, err := owner.RequestPayout(t.Context(), request)
	check(t, err)
	s.await(owner, lost.Value.PayoutNo, "PAID")
	s.logInAndPay("amy", "in-gap")
	s.loseMachine()
	s.bucket.SetDown(false)

	s.bankDown.Store(true) // so there is no statement
	p := s.restore()
	p.answer("n")
	p.exits(problem.ExitRefused)
	p = inTerminal(t, "restore", "--home", s.home)
	p.answer("y", "y")
	p.exits(0)
	s.bankDown.Store(false)

	s.service = s.serve()
	owner = s.client(s.service, s.owners(), "m1")
	repeated, err := owner.RequestPayout(t.Context(), types.PayoutRequest{
		Money: types.Money{Amount: "5.00", Currency: "CNY"}, Reason: "shipping", OrderNo: "o-in-gap", Customer: "c-in-gap", Payee: request.Payee,
	})
	if err != nil || repeated.Value.Status != string(domain.AwaitingApproval) {
		t.Errorf("a program repeats a payout of the gap: %+v, %v", repeated.Value, err)
	}
	again, err := owner.RequestPayout(t.Context(), request)
	if err != nil || again.Value.Status != string(domain.AwaitingApproval) {
		t.Errorf("paying again: %+v, %v", again.Value, err)
	}
	if _, tasks := s.health(); !slices.Equal(tasks, []string{"unchecked", "quotas", "logins"}) {
		t.Errorf("tasks: %v", tasks)
	}
	s.run(0, "recover", "--merchant", "m1")
	s.await(owner, lost.Value.PayoutNo, "PAID")
	if _, tasks := s.health(); !slices.Contains(tasks, "unchecked") {
		t.Errorf("tasks while the lost payouts have no orders: %v", tasks)
	}
	s.run(0, "recover", "--checked", "--merchant", "m1")
	if _, tasks := s.health(); slices.Contains(tasks, "unchecked") {
		t.Errorf("tasks after the check: %v", tasks)
	}
	s.requirePayments(2)
}

func requireTexts(t *testing.T, screen string, want map[string]bool) {
	t.Helper()
	for text, shown := range want {
		if strings.Contains(screen, text) != shown {
			t.Errorf("want %q shown: %t, in:\n%s", text, shown, screen)
		}
	}
}

func TestGuidedRestoreFromAManualBackup(t *testing.T) {
	s := newStaffedShop(t, "on")
	s.logInAndPay("amy", "before")
	s.run(0, "backup", s.path("manual"))
	s.logInAndPay("amy", "after")
	s.awaitUpload()
	s.loseMachine()

	p := inTerminal(t, "restore", "--home", s.home, "--lang", "zh-Hans", "--merchant", "m1")
	p.answer("n")
	requireTexts(t, p.exits(problem.ExitRefused), map[string]bool{"处理：": true, "try:": false})

	secrets, err := datadir.ReadSecretsFile(s.path("key.json"))
	check(t, err)
	withoutAddress, err := json.Marshal(secrets)
	check(t, err)
	key := s.write("secrets.json", string(withoutAddress))
	older := s.path("older")
	p = inTerminal(t, "restore", "--home", older, "--merchant", "m1")
	p.answer("y", key, s.path("manual"), "n", "n")
	requireTexts(t, p.exits(problem.ExitRefused), map[string]bool{
		"the backup lacks payment": true, "+08:00": true, "to use another backup": true, "--payouts": false, "--force": false, "user reset": false,
	})

	p = inTerminal(t, "restore", "--home", s.home)
	p.answer("y", key, s.path("manual"), "y", "n")
	requireTexts(t, p.exits(0), map[string]bool{"Has anybody left": true, "payout requests": true, "an approval": false})

	s.bucket.SetDown(true)
	p = inTerminal(t, "restore", "--home", older, "--merchant", "m1")
	p.answer("y", "y")
	requireTexts(t, p.exits(0), map[string]bool{"booked without an order": true, "statements are read": false, "recover --checked": true})
}

func TestDoctorAsksTheBucket(t *testing.T) {
	s := newStaffedShop(t, "on")
	doctor := func(want string) {
		t.Helper()
		requireTexts(t, s.run(0, "doctor", "-o", "table"), map[string]bool{want: true, "! backup": want != "✓ backup"})
	}
	s.awaitUpload()
	doctor("✓ backup")
	s.service.stop(syscall.SIGTERM)
	doctor("✓ backup")
	check(t, exec.Command("cp", "-a", s.home, s.path("snapshot")).Run())

	s.service = s.serve("--backup-to", s.bucket.Address("shop"))
	s.logInAndPay("amy", "forgotten")
	s.awaitUpload()
	s.bucket.SetDown(true)
	doctor("is unavailable")
	s.service.until("the service has noticed the outage", func() bool {
		state, _ := backup.ReadState(datadir.Home(s.home))
		return state.Error != ""
	})
	waiting, err := s.request(s.client(s.service, s.owners(), "m1"), "waits", "6.00")
	check(t, err)
	saysWhy := func(payout string) bool {
		_, _, notes := amends(t, 0, "payouts", "show", payout, "-o", "table", "--home", s.home)
		return strings.Contains(string(notes), "payouts wait for it")
	}
	s.service.until("the payout says why it waits", func() bool { return saysWhy(waiting.PayoutNo) })
	if saysWhy("o-forgotten") {
		t.Error("a paid payout waits")
	}
	s.loseMachine()
	s.home = s.path("snapshot")
	doctor("is unavailable")
	s.bucket.SetDown(false)
	doctor("this is an older copy")
}
