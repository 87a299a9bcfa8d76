package cli

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// examplePayout is the payout of the help's examples.
const examplePayout = "P2V7K9M4X1QRT8WY6ZJ3N"

// stockedShop has something of every kind that a command can name.
type stockedShop struct {
	id, order, customer, phone string
	payouts                    map[string]string // by their state
	token, webhook, code       string
}

// payoutStates says which payout a command needs, unless that is a paid one.
var payoutStates = map[string]string{
	"confirm": "awaiting SMS", "resend": "awaiting SMS", "cancel": "awaiting SMS", "approve": "awaiting approval", "reject": "awaiting approval",
	"payouts close": "failed", "payouts resolve": "failed", "rails cancel": "at the rail", "rails sandbox settle": "at the rail",
	"disputes reply": "disputed", "disputes show": "disputed", "disputes print": "disputed", "disputes resolve": "disputed",
}

// moreExamples are run beside those of the help.
var moreExamples = map[string][]string{
	"token revoke": {"amends token revoke --whole-merchant"},
	"webhooks rm":  {"amends webhooks rm WEBHOOK"}, "webhooks renew": {"amends webhooks renew WEBHOOK"},
	"webhooks test": {"amends webhooks test WEBHOOK"}, "webhooks replay": {"amends webhooks replay WEBHOOK --from 0"},
	"webhooks deliveries": {"amends webhooks deliveries WEBHOOK"},
	"statement import":    {"amends statement import statement.csv --rail sandbox"},
	"statement close":     {"amends statement close 2026-03-02 --early"},
	"audit replay":        {"amends audit replay 10001"},
	"agent add":           {"amends agent add bob --phone 13900139002"},
	"attachments get":     {"amends attachments get " + examplePayout + " ATTACHMENT -f copy.pdf"},
	"confirm":             {"amends confirm " + examplePayout + " CODE"},
	"payouts resolve":     {"amends payouts resolve " + examplePayout + " paid --evidence letter"},
	"request":             {"amends request --order 10001 --amount 1.00 --reason quality"},
	"wallet reverse":      {"amends wallet reverse 30.00 --reference typo --why mistyped"},
	"events ls":           {"amends events ls"},
	"orders ls":           {"amends orders ls"},
	"refusals ls":         {"amends refusals ls"},
	"export events":       {"amends export events -f events.jsonl"},
	"policy show":         {"amends policy show", "amends policy show POLICY"},
}

// fill puts the shop's own numbers into an example.
func (s stockedShop) fill(path, example, receiver string) []string {
	return exampleArgs(strings.NewReplacer(
		examplePayout, s.payouts[cmp.Or(payoutStates[path], "paid")], "10001", s.order, "bea@example.com", s.customer, "anna@example.com", s.customer,
		"BREAK", "D-"+s.order+"-B1", "F-1", "F-"+s.order, "CODE", s.code, "ATTACHMENT", fmt.Sprintf("%x", sha256.Sum256([]byte(s.attachment()))), "WEBHOOK", s.webhook, "POLICY", "limits-"+s.order,
		"refund-31", "refund-"+s.order, "bank-1001", "bank-"+s.order, "2026-12-01 2027-01-01", "2026-03-01 2026-03-03", "2026-12", "2026-03", ".xlsx", ".csv",
		" --merchant shop1", "", " --merchant m1", "", " shop1", " "+s.id, "https://shop.example", receiver, "https://ledger.example", receiver,
		"/mnt/backups/amends", "backups", "s3://backups/amends", "backups",
	).Replace(example))[1:]
}

func (s stockedShop) attachment() string { return "%PDF-1.4 " + s.id + "\n" }

// files are those that the examples read.
func (s stockedShop) files(policy string) map[string]string {
	return map[string]string{
		"orders.csv":    "order_no,customer,total,currency,placed_at,state\n" + s.order + "," + s.customer + ",310.00,CNY,2026-02-20,finished\n",
		"payouts.csv":   "order_no,amount,reason\n" + s.order + ",1.00,quality\n",
		"past.csv":      "order_no,amount,reason,paid_at\n" + s.order + ",1.00,quality,2026-03-01\n",
		"statement.csv": "reference,outcome,settled_at,amount\n" + s.payouts["at the rail"] + ",paid,2026-03-02,14.00\n",
		"chat.png":      "%PDF-1.4 chat\n", "transfer.pdf": "%PDF-1.4 transfer\n", "amy.token": "token", "policy.yaml": policy,
	}
}

// marks are what only the shop's own data contain.
func (s stockedShop) marks() []string {
	marks := []string{s.id, s.order, s.customer, s.token, s.webhook, s.phone[7:]}
	for _, no := range s.payouts {
		marks = append(marks, no)
	}
	return marks
}

var payoutInOutput = regexp.MustCompile(`P[0-9A-Z]{20}`)

func stockShop(t *testing.T, home, policy string, s stockedShop) stockedShop {
	dir := t.TempDir()
	file := func(name, content string) string {
		check(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600))
		return filepath.Join(dir, name)
	}
	run := func(exit int, line string) string {
		return must(t, exit, append(strings.Fields(line), "--merchant", s.id, "--home", home)...)
	}
	orders := "order_no,customer,total,currency,placed_at,state\n"
	for _, suffix := range []string{"", "a", "b", "c", "d", "e"} {
		orders += s.order + suffix + "," + suffix + s.customer + ",300.00,CNY,2026-02-20,finished\n"
	}
	must(t, 0, "policy", "publish", file("policy.yaml", strings.Replace(policy, "name: standard", "name: limits-"+s.order, 1)), "--home", home)
	for _, line := range []string{
		"merchant register --mode POP-SOP --self-after-sales --wallet-open --policy limits-" + s.order + " --phone " + s.phone,
		"service open --agreement 1.1", "sms-exempt set 20", "agent add amy --phone 139" + s.phone[3:], "agent grant amy", "quota set amy --suggested",
		"wallet credit 500 --reference bank-" + s.order, "orders import " + file("orders.csv", orders),
	} {
		run(0, line)
	}
	s.payouts = map[string]string{}
	for _, p := range []struct {
		state, fault, order, amount string
		exit                        int
	}{
		{"paid", "", "", "11", 0},
		{"disputed", "", "a", "12", 0},
		{"failed", "fail", "b", "13", problem.ExitRefused},
		{"at the rail", "confirm", "c", "14", 0},
		{"awaiting SMS", "", "d", "26", 0},
		{"awaiting approval", "", "e", "67", 0},
	} {
		if p.fault != "" {
			run(0, "rails sandbox next "+p.fault)
		}
		s.payouts[p.state] = payoutInOutput.FindString(run(p.exit, "request --as agent/amy --reason shipping --order "+s.order+p.order+" --amount "+p.amount))
	}
	run(problem.ExitRefused, "request --reason shipping --amount 9000 --order "+s.order)
	statement := "reference,outcome,settled_at,amount\n" + s.payouts["paid"] + ",paid,2026-03-02,1.00\n"
	for _, line := range []string{
		"disputes open " + s.payouts["disputed"] + " --why late", "attachments add " + s.payouts["paid"] + " " + file("chat.pdf", s.attachment()),
		"statement import " + file("statement.csv", statement) + " --rail sandbox --id D-" + s.order, "findings raise F-" + s.order + " --why odd --about " + s.order,
		"refund observe --amount 20 --order " + s.order + " --reference refund-" + s.order, "customers mark " + s.order + "a",
		"wallet credit 30 --reference typo", "totp enroll", "user invite finance accounting",
	} {
		run(0, line)
	}
	var token struct{ ID string }
	check(t, json.Unmarshal([]byte(run(0, "token issue --role agent --subject amy -o json")), &token))
	var sms message
	check(t, json.Unmarshal([]byte(run(0, "inbox -o jsonl")), &sms))
	s.token, s.code = token.ID, sms.Code
	return s
}

// stateOf is everything that is stored about a shop, in the log and beside it.
func stateOf(t *testing.T, home string, s stockedShop, isServed bool) (lines []string) {
	listings := []string{"events ls", "orders search", "people find " + s.customer, "token ls", "user ls", "totp ls", "inbox", "policy show", "attachments ls " + s.payouts["paid"]}
	if isServed {
		listings = []string{"events ls", "webhooks ls", "webhooks deliveries"}
	}
	for _, listing := range listings {
		lines = append(lines, strings.Split(must(t, 0, append(strings.Fields(listing), "--merchant", s.id, "-o", "jsonl", "--home", home)...), "\n")...)
	}
	for line := range strings.Lines(must(t, 0, "rails", "sandbox", "ls", "-o", "jsonl", "--home", home)) {
		var fault trouble
		check(t, json.Unmarshal([]byte(line), &fault))
		if fault.Merchant == "" || fault.Merchant == s.id {
			lines = append(lines, line)
		}
	}
	return lines
}

// Each example runs with --merchant toys, once with that shop's numbers and once with those of the other.
func TestCommandsOfAShopLeaveOthersAlone(t *testing.T) {
	if testing.Short() {
		t.Skip("long: a process for each command")
	}
	t.Setenv(testClock, morning)
	t.Setenv("AMENDS_WEBHOOKS_NETWORKS", "127.0.0.1")
	receiver := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(receiver.Close)
	stocked := filepath.Join(t.TempDir(), "home")
	policy := must(t, 0, "policy", "show", "--template", "--home", stocked)
	standard := filepath.Join(t.TempDir(), "standard.yaml") // which an example of merchant register names by default
	check(t, os.WriteFile(standard, []byte(policy), 0o600))
	must(t, 0, "policy", "publish", standard, "--home", stocked)
	toys := stockShop(t, stocked, policy, stockedShop{id: "toys", order: "toy-1", customer: "ann@example.com", phone: "13800131111"})
	tea := stockShop(t, stocked, policy, stockedShop{id: "tea", order: "leaf-1", customer: "cy@example.com", phone: "13800132222"})
	service := serveHome(t, datadir.Home(stocked))
	for _, s := range []*stockedShop{&toys, &tea} {
		var added webhookFacts
		check(t, json.Unmarshal([]byte(must(t, 0, "webhooks", "add", receiver.URL, "--types", "PayoutReturned", "--merchant", s.id, "-o", "json", "--home", stocked)), &added))
		s.webhook = added.Webhook
	}
	service.stop(syscall.SIGTERM)
	stockedState := stateOf(t, stocked, tea, false)

	try := func(t *testing.T, path string, args []string, files map[string]string) (exit int, output string) {
		dir, home := t.TempDir(), filepath.Join(t.TempDir(), "home")
		check(t, copyFolder(home, stocked))
		for name, content := range files {
			if slices.Contains(args, name) {
				check(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600))
			}
		}
		before, isServed := stockedState, strings.HasPrefix(path, "webhooks")
		if isServed {
			serveHome(t, datadir.Home(home))
			before = stateOf(t, home, tea, true)
		}
		exit, output = runInDirectory(t, dir, slices.Concat(args, []string{"--merchant", toys.id, "--home", home}))
		given := strings.Join(args, " ")
		for name, content := range files {
			if slices.Contains(args, name) {
				given += content
			}
		}
		if path == "statement import" && exit == problem.ExitUsage { // it says whose payout the file has
			given += tea.id
		}
		for _, mark := range tea.marks() {
			shown := regexp.MustCompile(`.*\b` + regexp.QuoteMeta(mark) + `\b.*`).FindString(output)
			if shown != "" && !strings.Contains(given, mark) {
				t.Errorf("amends %v shows %s: %.300s", args, mark, shown)
			}
		}
		if writingFlags, isReading := reading[path]; !isReading || writingFlags != nil {
			if diff := gocmp.Diff(before, stateOf(t, home, tea, isServed)); diff != "" {
				t.Errorf("amends %v changes the other shop:\n%s", args, diff)
			}
		}
		return exit, output
	}
	for _, path := range commandsOf(call.OfShop) {
		t.Run(path, func(t *testing.T) {
			t.Parallel()
			lines := slices.Concat(examples[path], moreExamples[path])
			if lines == nil {
				lines = []string{"amends " + path}
			}
			works := false
			for _, line := range lines {
				own, others := toys.fill(path, line, receiver.URL), tea.fill(path, line, receiver.URL)
				exit, output := try(t, path, own, toys.files(policy))
				works = works || exit == ownExits[path]
				if exit != ownExits[path] {
					t.Logf("amends %v exits with %d: %.400s", own, exit, output)
				}
				readsFile := slices.ContainsFunc(own, func(word string) bool { return strings.HasSuffix(word, ".csv") })
				if !slices.Equal(own, others) || readsFile {
					try(t, path, others, tea.files(policy))
				}
			}
			if !works {
				t.Errorf("no example exits with %d for the shop itself, so the others prove nothing", ownExits[path])
			}
		})
	}
}

// ownExits are the exit codes of the commands whose examples need something that a stockedShop lacks.
var ownExits = map[string]int{
	"context step-up": problem.ExitUsage, "payouts void-tests": problem.ExitUsage, "payouts link": problem.ExitConflict,
	"restore": problem.ExitNotFound, "statement fetch": problem.ExitNotFound, "totp verify": problem.ExitNotFound, "totp confirm": problem.ExitRefused,
	"merchant register": problem.ExitRefused, "resend": problem.ExitRefused, "service close": problem.ExitRefused,
}

// runInDirectory returns what the program prints, and the files that it leaves in its working directory.
func runInDirectory(t *testing.T, dir string, args []string) (exit int, output string) {
	given := required(os.ReadDir(dir))
	cmd := exec.Command("amends", args...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "XDG_CONFIG_HOME="+t.TempDir())
	printed, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	for _, file := range required(os.ReadDir(dir)) {
		isNew := !slices.ContainsFunc(given, func(old os.DirEntry) bool { return old.Name() == file.Name() })
		if isNew {
			printed = append(printed, required(os.ReadFile(filepath.Join(dir, file.Name())))...)
		}
	}
	return cmd.ProcessState.ExitCode(), string(printed)
}
