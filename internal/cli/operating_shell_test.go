package cli

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/network/port"
)

// guideShell runs a guide's commands on a copy of the demo shop, with local fakes in place of
// the hosts that the guide names.
type guideShell struct {
	t       *testing.T
	dir     string // the working directory, which also stands for /etc/amends
	listen  string // the service's address
	env     []string
	fakes   []string // pairs of a text in the guide and its replacement
	client  *http.Client
	url     string      // of the service
	working func() bool // whether a worker is ready
}

func newGuideShell(t *testing.T) *guideShell {
	g := &guideShell{t: t, dir: t.TempDir(), listen: port.Of(t).Address(), client: &http.Client{Timeout: patience}}
	g.url = "http://" + g.listen
	g.env = []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + g.dir, "TMPDIR=" + shortTempDir(t), "AMENDS_HOME=" + string(shopHome(t)),
		"AMENDS_SERVE_LISTEN=" + g.listen, "AMENDS_NATS_LISTEN=127.0.0.1:0",
	}
	g.replace("/etc/amends", g.dir)
	return g
}

// replace substitutes local for text in the guide's commands. Earlier calls take precedence.
func (g *guideShell) replace(text, local string) { g.fakes = append(g.fakes, text, local) }

// write creates a private file in the directory that stands for /etc/amends.
func (g *guideShell) write(name, content string) {
	g.t.Helper()
	if err := os.WriteFile(filepath.Join(g.dir, name), []byte(content), 0o600); err != nil {
		g.t.Fatal(err)
	}
}

// namesHost matches the parts of a command that name a host, or imply a provider's.
var namesHost = regexp.MustCompile(`://|server=|listen|(rails|sms) add`)

// follow runs a command of a guide and requires exit code 0. A command that keeps running is
// stopped once it is ready.
func (g *guideShell) follow(command string) {
	g.t.Helper()
	rest := command
	for i := 0; i < len(g.fakes); i += 2 {
		rest = strings.ReplaceAll(rest, g.fakes[i], "")
	}
	if namesHost.MatchString(rest) {
		g.t.Fatalf("%q could reach a real host: add a fake to guideSetups", command)
	}
	command = strings.NewReplacer(g.fakes...).Replace(command)
	if strings.Contains(command, "''s3://") { // the shell would cut the address before its endpoint
		g.t.Fatalf("%q could reach a real host: replace the whole quoted address in guideSetups", command)
	}
	switch {
	case strings.HasPrefix(command, "amends serve"):
		g.start(command, g.serving)()
	case strings.HasPrefix(command, "amends worker"):
		g.start(command, g.working)()
	default:
		g.run(command)
	}
}

func (g *guideShell) command(line string) *exec.Cmd {
	cmd := exec.Command("sh", "-ec", line)
	cmd.Dir, cmd.Env = g.dir, g.env
	return cmd
}

func (g *guideShell) run(command string) {
	g.t.Helper()
	if out, err := g.command(command).CombinedOutput(); err != nil {
		g.t.Fatalf("%s: %v\n%s", command, err, out)
	}
}

// start runs a command in the background and waits until it is ready. The returned function
// stops it and requires exit code 0.
func (g *guideShell) start(command string, ready func() bool) (stop func()) {
	g.t.Helper()
	var out output
	cmd := g.command("exec " + command)
	cmd.Stdout, cmd.Stderr = &out, &out
	if err := cmd.Start(); err != nil {
		g.t.Fatal(err)
	}
	var exit error
	exited := make(chan struct{})
	go func() { exit = cmd.Wait(); close(exited) }()
	g.t.Cleanup(func() { _ = cmd.Process.Kill(); <-exited }) // it may have exited
	for timeout := time.After(patience); !ready(); {
		select {
		case <-exited:
			g.t.Fatalf("%s exited before it was ready: %v\n%s", command, exit, &out)
		case <-timeout:
			g.t.Fatalf("%s is not ready after %v\n%s", command, patience, &out)
		case <-time.After(20 * time.Millisecond):
		}
	}
	return func() {
		g.t.Helper()
		_ = cmd.Process.Signal(syscall.SIGTERM) // the exit code shows a failure
		if <-exited; exit != nil {
			g.t.Fatalf("%s: %v\n%s", command, exit, &out)
		}
	}
}

func (g *guideShell) serving() bool {
	resp, err := g.client.Get(g.url + "/readyz")
	if err != nil {
		return false
	}
	resp.Body.Close()
	return resp.StatusCode == http.StatusOK
}
