//go:build long

package cli

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/problem"
)

// demoTimeout only ends a hang. Beside other tests, loading a year can outlast poll.Timeout.
const demoTimeout = 15 * time.Minute

var (
	demoOpenOn   = regexp.MustCompile(`(?m)^  service +(http://\S+)`)
	demoPayLines = regexp.MustCompile(`(?m)^(export|bin/amends) .*`)
	firstLink    = regexp.MustCompile(`http://\S+`)
)

// Every line of the README and of the demo that is to be pasted works, as it is written, beside
// the demo that make demo ends with. Where something else on the machine has the
// demo's port, the demo takes the next one, and the port in the lines with it.
func TestReadmePage(t *testing.T) {
	if testing.Short() {
		t.Skip("long: real data sets")
	}
	t.Parallel()
	sh, err := exec.LookPath("sh")
	if err != nil {
		t.Skip("skipped: there is no sh to paste lines into")
	}
	if _, err := exec.LookPath("curl"); err != nil {
		t.Skip("skipped: there is no curl")
	}
	binary, err := exec.LookPath("amends")
	if err != nil {
		t.Fatal(err)
	}
	tmp := t.TempDir()
	if err := os.Mkdir(filepath.Join(tmp, "bin"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(binary, filepath.Join(tmp, "bin", "amends")); err != nil {
		t.Fatal(err)
	}
	s := &running{t: t, home: datadir.Home(filepath.Join(tmp, "demo-data")), cmd: exec.Command("bin/amends", "demo", "--serve")}
	s.cmd.Dir, s.cmd.Stdout, s.cmd.Stderr = tmp, &s.out, &s.errs
	s.cmd.Path = binary
	if err := s.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.stop(syscall.SIGTERM) })
	for began := time.Now(); !strings.Contains(s.out.String(), "Ctrl-C"); time.Sleep(100 * time.Millisecond) {
		if time.Since(began) > demoTimeout {
			t.Fatalf("the demo did not open: %s", s.errs.String())
		}
	}
	s.url = demoOpenOn.FindStringSubmatch(s.out.String())[1]
	if n := strings.Count(s.out.String(), "\n"); n > 30 {
		t.Errorf("the demo prints %d lines, want at most 30:\n%s", n, s.out.String())
	}

	lines := guideCommands(t, readmePages[0])
	for _, translation := range readmePages[1:] {
		if got := guideCommands(t, translation); !slices.Equal(got, lines) {
			t.Errorf("%s has the commands %q, want %q", translation, got, lines)
		}
	}
	if len(lines) != 2 {
		t.Fatalf("the README has the commands %q, want a replay and a request", lines)
	}
	replay, curl := lines[0], strings.Replace(lines[1], "http://127.0.0.1:8787", s.url, 1)
	if links, _, _ := strings.Cut(s.out.String(), "\n\n"); !strings.HasSuffix(firstLink.FindString(links), "as=owner") {
		t.Errorf("the demo does not open with the link to the sample shop:\n%s", s.out.String())
	}
	lines = demoPayLines.FindAllString(s.out.String(), -1)
	for _, line := range lines {
		if !strings.Contains(helpTree().Example, strings.TrimPrefix(line, "bin/")+"\n") {
			t.Errorf("amends --help lacks the demo's line %s", line)
		}
	}
	paste := func(lines ...string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), sh, "-c", "set -eu\n"+strings.Join(lines, "\n"))
		cmd.Dir = tmp
		cmd.Env = append(os.Environ(), "HOME="+tmp, "LC_ALL=C")
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		return string(out)
	}
	checkReadmeReplay(t, "README.md", s.out.String())
	checkReadmeReplay(t, "README.md", paste(replay))
	checkReadmeReplay(t, "README.zh-CN.md", paste(replay+" --lang zh-Hans"))
	last := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, "PAYOUT CODE") })
	out := paste(lines[:last]...)
	code := regexp.MustCompile(`(P[0-9A-Z]{10,}) .* ([0-9]{6}) `).FindStringSubmatch(out)
	if code == nil {
		t.Fatalf("the inbox shows no code:\n%s", out)
	}
	lines[last] = strings.Replace(lines[last], "PAYOUT CODE", code[1]+" "+code[2], 1)
	if out := paste(append(lines[:1:1], lines[last:]...)...); !strings.Contains(out, code[1]) || !strings.Contains(out, "paid") {
		t.Errorf("it is not paid:\n%s", out)
	}
	if out := paste(curl); !strings.Contains(out, `"status":"AWAITING_SMS"`) {
		t.Errorf("curl requests no payout:\n%s", out)
	}
	t.Run("links", s.browseLinks)
	t.Run("retail figures", s.compareRetailReport)
	t.Run("customer", s.playCustomer)
	t.Run("after-sales", s.openAfterSales)
	t.Run("inbox", s.inboxIsLocal)
	t.Run("twice", func(t *testing.T) {
		cmd := exec.Command(binary, "demo")
		cmd.Dir = tmp
		out, err := cmd.CombinedOutput()
		var exit *exec.ExitError
		if !errors.As(err, &exit) || exit.ExitCode() != problem.ExitUnavailable || !bytes.Contains(out, []byte("LEDGER_IN_USE")) {
			t.Errorf("%v: %s", err, out)
		}
	})
	if code := s.stop(os.Interrupt.(syscall.Signal)); code != problem.ExitOK {
		t.Errorf("Ctrl-C: it exits with %d: %s", code, s.errs.String())
	}
	t.Run("make demo", func(t *testing.T) {
		makefile, err := filepath.Abs(filepath.Join(guidesRoot, "Makefile"))
		check(t, err)
		// The binary is built already. .ci/run itself runs make build and make test.
		followFirstLink(t, tmp, "make -f '"+makefile+"' --assume-old=build demo", regexp.MustCompile(`http://\S+as=owner`))
	})
	t.Run("own shop", func(t *testing.T) {
		line := regexp.MustCompile("`(bin/amends serve [^`]+)`").FindStringSubmatch(readPage(t, "README.md"))
		if line == nil {
			t.Fatal("the README has no line that starts a shop")
		}
		page := followFirstLink(t, tmp, "AMENDS_LISTEN=127.0.0.1:0 "+line[1], regexp.MustCompile(`http://\S+/console/[\w/?=&.-]+`))
		if !strings.Contains(page, `type="password"`) {
			t.Errorf("the link does not ask for the first password:\n%s", page)
		}
	})
}

// followFirstLink types a line into a terminal, returns the page of the link that it prints, and presses Ctrl-C.
func followFirstLink(t *testing.T, dir, line string, link *regexp.Regexp) string {
	t.Helper()
	if _, err := exec.LookPath("script"); err != nil || runtime.GOOS != "linux" {
		t.Skip("skipped: there is no util-linux script to provide a terminal")
	}
	s := &running{t: t, cmd: exec.Command("script", "--quiet", "--command", line, os.DevNull)}
	s.cmd.Dir, s.cmd.Stdout, s.cmd.Stderr = dir, &s.errs, &s.errs
	s.cmd.Env = append(os.Environ(), "HOME="+dir, "LC_ALL=C", "NO_COLOR=1", "SHELL=/bin/sh")
	keyboard, err := s.cmd.StdinPipe()
	check(t, err)
	check(t, s.cmd.Start())
	defer func() {
		_, err := io.WriteString(keyboard, "\x03")
		check(t, err, s.cmd.Wait())
	}()
	s.until("it prints a link", func() bool { return link.MatchString(s.errs.String()) })
	jar, err := cookiejar.New(nil)
	check(t, err)
	resp, err := (&http.Client{Jar: jar}).Get(link.FindString(s.errs.String()))
	check(t, err)
	defer resp.Body.Close()
	page, err := io.ReadAll(resp.Body)
	check(t, err)
	if resp.StatusCode != http.StatusOK {
		t.Errorf("%s prints a link that answers %s:\n%s", line, resp.Status, s.errs.String())
	}
	return string(page)
}

var readmeReplay = regexp.MustCompile("(?s)```text\n((?:Received|已收到).*?)```")

// checkReadmeReplay requires that every line of a README's replay was printed.
func checkReadmeReplay(t *testing.T, page, printed string) {
	t.Helper()
	shown := readmeReplay.FindStringSubmatch(readPage(t, page))
	if shown == nil {
		t.Fatalf("%s shows no replay", page)
	}
	if err := checkOutput("```output\n"+shown[1]+"```", printed); err != nil {
		t.Errorf("%s: %v", page, err)
	}
}

// inboxIsLocal: no page of another site reads codes with the help of a browser here.
func (s *running) inboxIsLocal(t *testing.T) {
	s.request(4)
	for host, want := range map[string]int{"": 200, "localhost:1": 200, "amends.example.com": 403, "127.0.0.1.example.com": 403} {
		r, err := http.NewRequestWithContext(t.Context(), "GET", s.url+demo.InboxPath, nil)
		if err != nil {
			t.Fatal(err)
		}
		r.Host = host
		resp, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if resp.StatusCode != want {
			t.Errorf("as host %q: %d, want %d", host, resp.StatusCode, want)
		}
	}
}
