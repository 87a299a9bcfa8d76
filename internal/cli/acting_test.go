package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/policy"
)

// testClock is an instant (RFC 3339) at which the program's clock stands still. It
// is known to the program under test alone: the product reads the machine's.
const testClock = "AMENDS_TEST_CLOCK"

// testNoRail lets a process end as if it had died before any payout went to a rail.
const testNoRail = "AMENDS_TEST_NO_RAIL"

// morning is when stories begin: a Monday of the merchant.
const morning = "2026-03-02T09:00:00+08:00"

// clockedMain is main with a clock that a story can move.
func clockedMain() {
	instant := os.Getenv(testClock)
	if instant == "" {
		os.Exit(Main(""))
	}
	at, err := time.Parse(time.RFC3339, instant)
	if err != nil {
		panic(testClock + ": " + err.Error())
	}
	a := &app{Call: &call.Call{Printer: print.Printer{Out: os.Stdout, Err: os.Stderr, Env: os.Getenv}, In: os.Stdin, Clock: clock.NewManual(at), NoRail: os.Getenv(testNoRail) != ""}}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM) // as main does
	context.AfterFunc(ctx, stop)
	os.Exit(a.execute(ctx, os.Args[1:]))
}

// everydayStories are those that go test -short runs.
var everydayStories = []string{"approval", "refused"}

// The stories in testdata/acting run a merchant's back office. Every line is a
// process of its own, so each story crosses a restart at every step.
func TestActing(t *testing.T) {
	t.Parallel()
	pattern := filepath.Join("testdata", "acting", "*.txt")
	files, err := filepath.Glob(pattern)
	if err != nil {
		t.Fatal(err)
	}
	if testing.Short() {
		files = nil
		for _, name := range everydayStories {
			files = append(files, strings.Replace(pattern, "*", name, 1))
		}
	}
	runStories(t, files...)
}

// A tangled compensation is told in few words, and each of its sentences is true.
func TestReplayOfATangledCompensation(t *testing.T) {
	t.Parallel()
	runStories(t, filepath.Join("testdata", "replay", "tangled.txt"))
}

func runStories(t *testing.T, files ...string) {
	t.Helper()
	testscript.Run(t, testscript.Params{
		Files: files, RequireExplicitExec: true, RequireUniqueNames: true, ContinueOnError: true,
		Setup: func(env *testscript.Env) error {
			env.Setenv("AMENDS_HOME", filepath.Join(env.WorkDir, "home"))
			env.Setenv(testClock, morning)
			return nil
		},
		Cmds:          actingCmds,
		UpdateScripts: update != "",
	})
}

// actingCmds are what a story can do beside what testscript knows.
var actingCmds = map[string]func(*testscript.TestScript, bool, []string){
	"run":     cmdRun(runLocal),
	"timeout": cmdTimeout(runLocal),
	"shop":    cmdShop,
	"capture": cmdCapture,
	"later":   cmdLater,
	"code":    cmdCode,
	"edit":    cmdEdit,
	"flip":    cmdFlip,
	"words":   cmdWords,
}

// runLocal runs the program on the script's own ledger.
func runLocal(ts *testscript.TestScript, args []string) scriptResult {
	cmd := exec.Command("amends", args...)
	// A verb lives for a tenth of a second, and would spend a quarter of it on garbage.
	cmd.Env = append(cmd.Env, "GOGC=400")
	for _, name := range []string{"PATH", "HOME", "AMENDS_HOME", testClock, testNoRail, "AMENDS_LANG", "LC_ALL", "AMENDS_MERCHANT"} {
		if value := ts.Getenv(name); value != "" {
			cmd.Env = append(cmd.Env, name+"="+value)
		}
	}
	result := runInScript(ts, cmd)
	storyServerOf(ts).ran(ts)
	return result
}

// The shop is a merchant that is ready to pay: what onboarding.txt does step by
// step. It is made once, since each of its verbs is a process.
var openShop = sync.OnceValues(func() (folder string, err error) {
	if folder, err = os.MkdirTemp("", "amends-shop"); err != nil {
		return "", err
	}
	shopFolder = folder
	file := func(name, content string) string {
		path := filepath.Join(folder, name)
		err = errors.Join(err, os.WriteFile(path, []byte(content), 0o600))
		return path
	}
	template, templateErr := policy.Template("CNY")
	limits := strings.Replace(string(template), `# sms_exempt_max: "20.00"`, `sms_exempt_max: "20.00"`, 1)
	orders := "order_no,customer,total,currency,placed_at,state\n"
	for i := 1; i <= 9; i++ {
		orders += fmt.Sprintf("o%d,buyer%d@example.com,300.00,CNY,2026-02-20,finished\n", i, i)
	}
	for _, line := range [][]string{
		{"policy", "publish", file("policy.yaml", limits)},
		{"merchant", "register", "m1", "--mode", "POP-SOP", "--self-after-sales", "--wallet-open", "--phone", "13800138000"},
		{"service", "open", "--agreement", "1.1"},
		{"agent", "add", "amy", "--phone", "13900139001"},
		{"agent", "grant", "amy"},
		{"quota", "set", "amy", "--suggested"},
		{"wallet", "credit", "500", "--reference", "bank-1"},
		{"orders", "import", file("orders.csv", orders), "--merchant", "m1"},
	} {
		cmd := exec.Command("amends", append(line, "--home", filepath.Join(folder, "home"))...)
		cmd.Env = append(os.Environ(), testClock+"="+morning)
		out, runErr := cmd.CombinedOutput()
		if err = errors.Join(err, templateErr, runErr); err != nil {
			return folder, fmt.Errorf("%v: %w\n%s", line, err, out)
		}
	}
	return folder, nil
})

// shopFolder is where the shop is, if it was made.
var shopFolder string

func removeShop() {
	if shopFolder != "" {
		os.RemoveAll(shopFolder)
	}
}

func cmdShop(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) > 0 {
		ts.Fatalf("usage: shop")
	}
	folder, err := openShop()
	ts.Check(err)
	ts.Check(copyFolder(ts.Getenv("AMENDS_HOME"), filepath.Join(folder, "home")))
	storyServerOf(ts).start(ts)
}

// copyFolder copies files and folders with their modes, which doctor looks at.
func copyFolder(to, from string) error {
	return filepath.WalkDir(from, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		copied := filepath.Join(to, strings.TrimPrefix(path, from))
		if d.IsDir() {
			return os.MkdirAll(copied, info.Mode().Perm())
		}
		content, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return os.WriteFile(copied, content, info.Mode().Perm())
	})
}

// capture keeps the first group of a pattern in what the last program wrote:
// capture NAME PATTERN.
func cmdCapture(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: capture NAME PATTERN")
	}
	re, err := regexp.Compile("(?m)" + args[1])
	ts.Check(err)
	found := re.FindStringSubmatch(ts.ReadFile("stdout"))
	if len(found) < 2 {
		ts.Fatalf("nothing matches %s in\n%s", args[1], ts.ReadFile("stdout"))
	}
	ts.Setenv(args[0], found[1])
}

// words limits the length of what the last program wrote: words MOST.
func cmdWords(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: words MOST")
	}
	most, err := strconv.Atoi(args[0])
	ts.Check(err)
	if n := len(strings.Fields(ts.ReadFile("stdout"))); n > most {
		ts.Fatalf("the output has %d words, want at most %d", n, most)
	}
}

// later moves the clock: later 61s.
func cmdLater(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: later DURATION")
	}
	d, err := time.ParseDuration(args[0])
	ts.Check(err)
	at, err := time.Parse(time.RFC3339, ts.Getenv(testClock))
	ts.Check(err)
	ts.Setenv(testClock, at.Add(d).Format(time.RFC3339))
	storyServerOf(ts).restart(ts)
}
