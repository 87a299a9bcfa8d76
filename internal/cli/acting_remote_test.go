package cli

import (
	"bufio"
	"bytes"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
)

// TestRemote tells the stories in testdata/remote: a ledger that one process serves, and
// verbs that reach it over HTTP alone, from a user's folder that is empty at first.
func TestRemote(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	testscript.Run(t, testscript.Params{
		Dir: filepath.Join("testdata", "remote"), RequireExplicitExec: true, RequireUniqueNames: true, ContinueOnError: true,
		Setup: func(env *testscript.Env) error {
			env.Setenv("LEDGER", filepath.Join(env.WorkDir, "ledger"))
			env.Setenv("HOME", filepath.Join(env.WorkDir, "user"))
			env.Setenv(testClock, morning)
			env.Values[serverKey{}] = &behind{}
			return os.Mkdir(filepath.Join(env.WorkDir, "user"), 0o700)
		},
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"run": cmdRun(runRemote), "shop": cmdShopThere, "serve": cmdServe, "stop": cmdStop, "lose": cmdLose, "capture": cmdCapture, "edit": cmdEdit,
			"code": cmdCode, "later": cmdLater, "timeout": cmdTimeout(runRemote),
		},
		UpdateScripts: update != "",
	})
}

// serverKey is the key of a story's server.
type serverKey struct{}

// behind is the process that serves a story, and a proxy in front of it that can lose
// answers to commands.
type behind struct {
	cmd   *exec.Cmd
	said  bytes.Buffer
	quiet chan struct{}
	front *httptest.Server
	loses atomic.Bool
}

func behindOf(ts *testscript.TestScript) *behind {
	s, ok := ts.Value(serverKey{}).(*behind)
	if !ok {
		ts.Fatalf("the story has no server")
	}
	return s
}

// shop makes the ledger of a merchant that is ready to pay.
func cmdShopThere(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) > 0 {
		ts.Fatalf("usage: shop")
	}
	folder, err := openShop()
	ts.Check(err)
	ts.Check(copyFolder(ts.Getenv("LEDGER"), filepath.Join(folder, "home")))
}

// serve serves the ledger on a free port: URL is its address, and FRONT that of the
// proxy.
func cmdServe(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) > 0 {
		ts.Fatalf("usage: serve")
	}
	s := behindOf(ts)
	s.cmd = exec.Command("amends", "serve", "--listen", "127.0.0.1:0", "--home", ts.Getenv("LEDGER"))
	// The clock of a story stands still, so what a limit gives back in time never comes.
	s.cmd.Env = append(scriptEnvironment(ts), "AMENDS_LIMITS_PERSON=none", "AMENDS_LIMITS_MERCHANT=none")
	pipe, err := s.cmd.StderrPipe()
	ts.Check(err)
	ts.Check(s.cmd.Start())
	address, quiet := make(chan string, 1), make(chan struct{})
	s.quiet = quiet
	ts.Defer(func() { _ = s.cmd.Process.Kill(); <-quiet })
	go func() {
		defer close(quiet)
		for lines := bufio.NewScanner(pipe); lines.Scan(); {
			s.said.WriteString(lines.Text() + "\n")
			if at := strings.Index(lines.Text(), "http://"); at >= 0 && strings.HasPrefix(lines.Text(), "amends serves ") {
				address <- lines.Text()[at:]
			}
		}
	}()
	select {
	case at := <-address:
		ts.Setenv("URL", at)
		ts.Setenv("FRONT", s.proxy(ts, at))
	case <-quiet:
		ts.Fatalf("amends serve does not start: %s", &s.said)
	case <-time.After(time.Minute):
		ts.Fatalf("amends serve does not start within a minute")
	}
}

// proxy is a way to the server that can lose answers.
func (s *behind) proxy(ts *testscript.TestScript, address string) string {
	to, err := url.Parse(address)
	ts.Check(err)
	forward := httputil.NewSingleHostReverseProxy(to)
	s.front = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet || !s.loses.Load() {
			forward.ServeHTTP(w, r)
			return
		}
		forward.ServeHTTP(httptest.NewRecorder(), r) // taken, and nobody hears of it
		conn, _, err := w.(http.Hijacker).Hijack()
		if err != nil {
			panic(err)
		}
		_ = conn.(*net.TCPConn).SetLinger(0)
		_ = conn.Close()
	}))
	ts.Defer(s.front.Close)
	return s.front.URL
}

// lose on lets the proxy lose the answer to every command; lose off lets them through.
func cmdLose(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 || args[0] != "on" && args[0] != "off" {
		ts.Fatalf("usage: lose on|off")
	}
	behindOf(ts).loses.Store(args[0] == "on")
}

// stop ends the server in order.
func cmdStop(ts *testscript.TestScript, neg bool, args []string) {
	s := behindOf(ts)
	if neg || len(args) > 0 || s.cmd == nil {
		ts.Fatalf("usage: stop, behind serve")
	}
	ts.Check(s.cmd.Process.Signal(syscall.SIGTERM))
	<-s.quiet
	if err := s.cmd.Wait(); err != nil {
		ts.Fatalf("amends serve does not end in order: %v\n%s", err, &s.said)
	}
}

// scriptEnvironment are what a program of the story sees.
func scriptEnvironment(ts *testscript.TestScript) (all []string) {
	for _, name := range []string{
		"PATH", "HOME", "XDG_CONFIG_HOME", "AMENDS_HOME", "AMENDS_CONTEXT", "AMENDS_TOKEN", "AMENDS_LANG", "AMENDS_MERCHANT", testClock, testNoRail,
	} {
		if value := ts.Getenv(name); value != "" {
			all = append(all, name+"="+value)
		}
	}
	return all
}

// runRemote runs the program as a client, with the file that IN names, if any, as its input.
func runRemote(ts *testscript.TestScript, args []string) scriptResult {
	cmd := exec.Command("amends", args...)
	cmd.Env = scriptEnvironment(ts)
	if in := ts.Getenv("IN"); in != "" {
		cmd.Stdin = strings.NewReader(ts.ReadFile(in))
	}
	return runInScript(ts, cmd)
}

// allVerbs are all there are, by how they are typed.
func allVerbs() map[string]*cobra.Command {
	verbs := map[string]*cobra.Command{}
	var walk func(*cobra.Command)
	walk = func(cmd *cobra.Command) {
		if cmd.HasParent() {
			verbs[verbPath(cmd)] = cmd
		}
		for _, c := range cmd.Commands() {
			walk(c)
		}
	}
	walk((&app{Call: &call.Call{Printer: print.Printer{Out: io.Discard, Err: io.Discard, Env: func(string) string { return "" }}, In: strings.NewReader("")}}).root())
	return verbs
}

// TestVerbsThatStay: every verb that is said to need the folder, or no ledger, is one.
func TestVerbsThatStay(t *testing.T) {
	verbs := allVerbs()
	for _, name := range folderVerbs {
		if verbs[name] == nil {
			t.Errorf("%s works on the folder, and is no verb", name)
		}
	}
	added := []string{"help", "completion", "__complete", "__completeNoDesc"} // by cobra, later
	for _, name := range anywhere {
		if verbs[name] == nil && !slices.Contains(added, name) {
			t.Errorf("%s runs anywhere, and is no verb", name)
		}
		if slices.Contains(folderVerbs, name) {
			t.Errorf("%s runs anywhere and on the folder", name)
		}
	}
}

// The page on the client tells of every verb that does not run against a server.
func TestClientPage(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "..", "docs", "reference", "client.md"))
	if err != nil {
		t.Fatal(err)
	}
	var told []string
	for _, line := range regexp.MustCompile("(?m)^\\| (`[a-z -]+`(?:, `[a-z -]+`)*) \\|").FindAllStringSubmatch(string(page), -1) {
		for _, verb := range strings.Split(line[1], ", ") {
			told = append(told, strings.Trim(verb, "`"))
		}
	}
	all := slices.Clone(folderVerbs)
	slices.Sort(all)
	slices.Sort(told)
	if !slices.Equal(told, all) {
		t.Errorf("docs/reference/client.md lists %v, and %v need the folder", told, all)
	}
}
