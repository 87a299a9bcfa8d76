package cli

import (
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

const guidesRoot = "../.."

// guideRunners run the shell commands of each page, on the ledger that docs/command-line.md leaves behind.
var guideRunners = map[string]func(*tutorialShell, []string){
	"docs/reference/earlier-releases.md": checkUpgradeQueries,
	"docs/command-line.md":               checkStartGuide,
	"docs/analysts.md":                   runGuide,
	"docs/audit.md":                      runAuditGuide,
	"docs/books.md":                      runGuide,
	"docs/disputes.md":                   runGuide,
	"docs/events.md":                     runGuide,
	"docs/limits.md":                     runGuide,
	"docs/pay-panel.md":                  runPanelGuide,
	"docs/webhooks.md":                   runWebhooksGuide,
	"docs/reference/client.md":           runClientGuide,
	"docs/reference/files.md":            runGuide,
}

// readmePages are run against the demo by TestReadmePage.
var readmePages = []string{"README.md", "README.zh-CN.md"}

// acceptancePages are run by internal/dev/test/acceptance.
var acceptancePages = []string{"docs/marketplace.md", "docs/merchant-changes.md", "docs/warehouse.md"}

// TestGuides runs every shell command of the guides, in order, as a reader would paste it.
func TestGuides(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts a process for each command")
	}
	t.Parallel()
	for page, run := range guideRunners {
		t.Run(page, func(t *testing.T) {
			t.Parallel()
			commands := guideCommands(t, page)
			if len(commands) == 0 {
				t.Fatal("the page has no shell commands")
			}
			g := followStartGuide(t)
			run(g, commands)
			if err := checkOutput(readPage(t, page), g.printed); err != nil {
				t.Error(err)
			}
		})
	}
}

// TestGuidesAreCovered fails for a page with shell commands that no test runs.
// TestChineseCommands covers docs/zh.
func TestGuidesAreCovered(t *testing.T) {
	t.Parallel()
	root := os.DirFS(guidesRoot)
	pages := []string{"docs/reference/client.md", "docs/reference/files.md", "docs/reference/outcomes.md", "docs/reference/segment-format.md"}
	for _, pattern := range []string{"README*.md", "C*.md", "docs/*.md", "docs/internals/*.md"} {
		found, err := fs.Glob(root, pattern)
		if err != nil || len(found) == 0 {
			t.Fatalf("no pages match %s: %v", pattern, err)
		}
		pages = append(pages, found...)
	}
	for _, page := range pages {
		if commands := guideCommands(t, page); len(commands) > 0 && guideRunners[page] == nil && !slices.Contains(slices.Concat(readmePages, quickstartPages, acceptancePages), page) {
			t.Errorf("%s: no test runs %q; add the page to guideRunners", page, commands)
		}
	}
}

// guideCommands returns the lines of a page's sh blocks, except calls of make. Those would build
// and test the project from within a test, so they are only checked with a dry run.
func guideCommands(t *testing.T, page string) (commands []string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(guidesRoot, page))
	if err != nil {
		t.Fatal(err)
	}
	for i, block := range strings.Split(string(text), "```") {
		if i%2 == 0 {
			continue
		}
		language, code, _ := strings.Cut(block, "\n")
		if slices.Contains([]string{"", "bash", "shell", "console"}, language) {
			t.Errorf("%s: mark this block as sh so that it is run, or name its language:\n%s", page, code)
		}
		if language != "sh" {
			continue
		}
		for line := range strings.Lines(code) {
			line = strings.TrimSpace(line)
			if target, ok := strings.CutPrefix(line, "make "); ok {
				dryRunMake(t, target)
			} else if line != "" {
				commands = append(commands, line)
			}
		}
	}
	return commands
}

func dryRunMake(t *testing.T, target string) {
	t.Helper()
	if _, err := exec.LookPath("make"); err != nil {
		t.Logf("make is not installed: make %s is not checked", target)
		return
	}
	args := append([]string{"-n", "-C", guidesRoot}, strings.Fields(target)...)
	if out, err := exec.Command("make", args...).CombinedOutput(); err != nil {
		t.Errorf("make %s: %v\n%s", target, err, out)
	}
}

// shortTempDir omits the test's name, which makes t.TempDir too long for a socket's path.
func shortTempDir(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "guide")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	return dir
}

// tutorialShell is a reader's terminal after docs/command-line.md.
type tutorialShell struct {
	t    *testing.T
	dir  string
	env  []string
	home datadir.Home

	printed string // by all commands so far
}

func followStartGuide(t *testing.T) *tutorialShell {
	t.Helper()
	dir := t.TempDir()
	g := &tutorialShell{t: t, dir: dir, env: append(os.Environ(), "TMPDIR="+shortTempDir(t), "HOME="+dir, "XDG_CONFIG_HOME="+dir, "LC_ALL=C", "LANG=")}
	out := g.run(append(guideCommands(t, "docs/command-line.md"), `printf '\n%s\n%s' "$AMENDS_HOME" "$PAYOUT"`)...)
	lines := strings.Split(out, "\n")
	home, payout := lines[len(lines)-2], lines[len(lines)-1]
	g.home = datadir.Home(home)
	g.env = append(g.env, "AMENDS_HOME="+home, "PAYOUT="+payout)
	return g
}

// run fails the test unless every command exits with 0.
func (g *tutorialShell) run(commands ...string) string {
	g.t.Helper()
	cmd := exec.CommandContext(g.t.Context(), "sh", "-euxc", strings.Join(commands, "\n"))
	cmd.Dir, cmd.Env = g.dir, g.env
	var trace strings.Builder
	cmd.Stderr = &trace
	out, err := cmd.Output()
	if err != nil {
		g.t.Fatalf("%v\n%s\n%s", err, out, &trace)
	}
	g.printed += string(out) + "\n" + trace.String()
	return string(out)
}

func (g *tutorialShell) serve(args ...string) {
	g.t.Helper()
	s := serveHome(g.t, g.home, append(args, "--nats", "off")...)
	g.env = append(g.env, "LEDGER_URL="+s.url)
}

func runGuide(g *tutorialShell, commands []string) { g.run(commands...) }

func checkStartGuide(g *tutorialShell, _ []string) {
	events := g.run("amends events ls -o jsonl")
	for _, want := range []string{"PayoutPaid", "PayoutRefused", "ORDER_AMOUNT_EXCEEDED"} {
		if !strings.Contains(events, want) {
			g.t.Errorf("the log has no %s:\n%s", want, events)
		}
	}
}

// runAuditGuide starts the witness last, because it runs until it is stopped.
func runAuditGuide(g *tutorialShell, commands []string) {
	i := slices.IndexFunc(commands, func(c string) bool { return strings.HasPrefix(c, "amends audit witness ") })
	if i < 0 {
		g.t.Fatal("the page starts no witness")
	}
	w := &running{t: g.t, cmd: exec.Command("sh", "-c", "exec "+commands[i]+" --listen 127.0.0.1:0")}
	g.run(slices.Delete(commands, i, i+1)...)
	w.cmd.Dir, w.cmd.Env, w.cmd.Stdout, w.cmd.Stderr = g.dir, g.env, &w.out, &w.errs
	if err := w.cmd.Start(); err != nil {
		g.t.Fatal(err)
	}
	defer w.stop(syscall.SIGTERM)
	w.until("the witness prints its key", func() bool { return strings.Contains(w.out.String(), "witness.example/w1+") })
	if code := w.stop(syscall.SIGTERM); code != problem.ExitOK {
		g.t.Errorf("the witness exits with %d: %s", code, w.errs.String())
	}
}

func runWebhooksGuide(g *tutorialShell, commands []string) {
	var signed atomic.Bool
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		signed.Store(r.Header.Get("webhook-signature") != "")
	}))
	defer receiver.Close()
	settings := filepath.Join(g.dir, "amends.yaml")
	if err := os.WriteFile(settings, []byte("webhooks:\n  networks: 127.0.0.1\n"), 0o600); err != nil {
		g.t.Fatal(err)
	}
	g.serve("--config", settings)
	g.env = append(g.env, "ENDPOINT="+receiver.URL)
	g.run(commands...)
	if !signed.Load() {
		g.t.Error("the receiver got no signed request")
	}
	signed.Store(false)
	for _, command := range commands {
		g.run(strings.ReplaceAll(command, "--merchant m1", "--merchant -"))
	}
	if listed := g.run("amends webhooks ls --merchant -"); !signed.Load() || !strings.Contains(listed, receiver.URL) {
		g.t.Errorf("the endpoint for all merchants got no signed request, or is not listed:\n%s", listed)
	}
}

func runClientGuide(g *tutorialShell, commands []string) {
	g.serve()
	g.run(commands...)
}
