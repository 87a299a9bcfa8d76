package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/problem"
)

type terminalOutput struct{ strings.Builder }

func (*terminalOutput) IsTerminal() bool { return true }

// inTerminal runs a command that must succeed in a terminal of 100 columns.
func (l stoppedLedger) inTerminal(args ...string) string {
	l.t.Helper()
	var out terminalOutput
	var errs strings.Builder
	env := func(name string) string {
		return map[string]string{"XDG_CONFIG_HOME": l.home + "-config", "COLUMNS": "100"}[name]
	}
	a := &app{Call: &call.Call{Printer: print.Printer{Out: &out, Err: &errs, Env: env}, In: strings.NewReader(""), Clock: l.now}}
	if code := a.execute(l.t.Context(), append(args, "--home", l.home, "--color", "never")); code != 0 {
		l.t.Fatalf("amends %v: exit %d: %s%s", args, code, &out, &errs)
	}
	return out.String()
}

// followExamples runs every example in the help of some commands.
func (l stoppedLedger) followExamples(paths ...string) {
	l.t.Helper()
	for _, path := range paths {
		if len(examples[path]) == 0 {
			l.t.Fatalf("%s has no example", path)
		}
		for _, line := range examples[path] {
			l.inTerminal(exampleArgs(line)[1:]...)
		}
	}
}

func exampleLedger(t *testing.T) stoppedLedger {
	t.Chdir(t.TempDir()) // an example writes orders.csv
	l := newStoppedLedger(t)
	l.now.Advance(5 * 365 * 24 * time.Hour) // the examples must not go out of date
	l.followExamples("merchant register", "service open", "wallet credit", "agent add", "agent grant", "quota set", "orders import")
	return l
}

func TestFirstExamplesRunOnANewLedger(t *testing.T) {
	l := exampleLedger(t)
	if out := l.inTerminal("orders", "ls"); !strings.Contains(out, "amends orders search") {
		t.Errorf("orders ls does not lead to the imported orders: %s", out)
	}
	l.followExamples("request", "inbox", "orders search", "orders show", "payouts ls", "wallet show", "quota ls", "stats",
		"merchant show", "service status", "agent ls", "sms-exempt set")
}

func TestTablesShowMainAmountsIn100Columns(t *testing.T) {
	l := exampleLedger(t)
	l.must("sms-exempt set 20.00", false)
	l.must("wallet debit 50.00 --reference bank-2", false)
	l.must("request --order 10001 --amount 12.30 --reason shipping --as agent/amy", false)
	returned := regexp.MustCompile(`P[0-9A-Z]{20}`).FindString(l.must("request --order 10001 --amount 5.00 --reason quality", false))
	l.must("payouts resolve "+returned+" returned --evidence letter", false)
	amount := regexp.MustCompile(`\d+\.\d\d\b`)
	for command, want := range map[string]string{
		"wallet show":                   "437.70 0.00 500.00 50.00 17.30 5.00 0.00",
		"wallet period":                 "0.00 500.00 0.00 50.00 17.30 5.00 0.00 12.30 437.70 0.00 0.00",
		"wallet entries":                "5.00 437.70 0.00",
		"stats --by reason":             "5.00 5.00 0.00 0.00",
		"stats":                         "17.30 5.00 0.00 12.30",
		"stats --last-days 7 --compare": "12.30 0.00",
		"quota ls":                      "100.00 12.30 87.70",
		"payouts ls":                    "5.00 12.30",
		"orders ls":                     "0.00 12.30",
		"orders search":                 "0.00 12.30",
		"merchant ls":                   "437.70 0.00",
	} {
		for _, lang := range []string{"en", "zh-Hans"} {
			out := l.inTerminal(append(strings.Fields(command), "--lang", lang)...)
			if got := strings.Join(amount.FindAllString(out, -1), " "); !strings.Contains(got, want) {
				t.Errorf("%s does not show %s:\n%s", command, want, out)
			}
			for line := range strings.Lines(out) {
				if amount.MatchString(line) && print.Width(line) > 100 {
					t.Errorf("%s is too wide:\n%s", command, out)
				}
			}
		}
	}
}

func TestRailsAddSetsCallLimits(t *testing.T) {
	t.Parallel()
	l := newStoppedLedger(t)
	l.followExamples("merchant register")
	required(0, os.WriteFile(l.home+".token", []byte("0123456789abcdef"), 0o600))
	add := "rails add http --set address=https://bank.example --set token=file:" + l.home + ".token" // adding makes no call
	for _, line := range []string{add + " --set at_once=0", add + " --set at_once=many", "sms add aliyun --set at_once=1"} {
		if code, out := l.run(line, true); code != problem.ExitUsage || !strings.Contains(out, "at_once") {
			t.Errorf("%s: exit %d: %s", line, code, out)
		}
	}
	l.must(add+" --set at_once=1 --set per_second=7", true)
	if got := required(connection.Read(filepath.Join(l.home, "rails")))[0].Limits; got.AtOnce != 1 || got.PerSecond != 7 {
		t.Errorf("the saved limits are %+v", got)
	}
}

func TestWorkerAdvisesCopyingOnlyALiveRail(t *testing.T) {
	t.Parallel()
	for rail, want := range map[string]string{"sandbox": "amends rails add", "bank": "rails/bank.yaml"} {
		if code, out := newStoppedLedger(t).run("worker --rail "+rail, true); code != problem.ExitNotFound || !strings.Contains(out, want) {
			t.Errorf("%s: exit %d: %s", rail, code, out)
		}
	}
}
