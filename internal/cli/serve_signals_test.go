//go:build long

package cli

import (
	"bufio"
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// A service goes on after SIGHUP, and ends in order when it is told to.
func TestServeSurvivesHangup(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	s := serveHome(t, datadir.Home(filepath.Join(t.TempDir(), "home")), "--log-format", "json")
	for range 2 {
		if err := s.cmd.Process.Signal(syscall.SIGHUP); err != nil {
			t.Fatal(err)
		}
	}
	s.until("it says that SIGHUP changes nothing", func() bool { return strings.Contains(s.errs.String(), "SIGHUP") })
	if status, _ := s.ask("", "GET", "/healthz", "", ""); status != http.StatusOK {
		t.Errorf("after SIGHUP it answers %d", status)
	}
	if code := s.stop(syscall.SIGTERM); code != problem.ExitOK {
		t.Errorf("it ends with %d: %s", code, s.errs.String())
	}
}

// A service goes on when whoever read its output and its log is gone.
func TestServeSurvivesItsLog(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	read, write, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("amends", "serve", "--home", filepath.Join(t.TempDir(), "home"), "--listen", "127.0.0.1:0",
		"--log-level", "debug", "--trace-exporter", "stdout")
	cmd.Stdout, cmd.Stderr = write, write
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	t.Cleanup(func() { cmd.Process.Kill() })
	write.Close()
	url := ""
	for lines := bufio.NewScanner(read); url == "" && lines.Scan(); {
		if m := servesOn.FindStringSubmatch(lines.Text()); m != nil {
			url = m[1]
		}
	}
	if url == "" {
		t.Fatal("it does not say where it serves")
	}
	read.Close()
	for range 20 { // each is a line of the log, and one of the traces
		resp, err := http.Get(url + "/openapi.json")
		if err != nil {
			t.Fatalf("%v; the process: %v", err, cmd.ProcessState)
		}
		resp.Body.Close()
	}
	if err := cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	select {
	case err := <-ended:
		if err != nil {
			t.Errorf("it does not end in order: %v", err)
		}
	case <-time.After(patience):
		t.Error("it does not end")
	}
}

// Wrong settings of serve have an exit code of their own: 2, that of usage elsewhere, is
// also that of a panic, after which a service must be started again.
func TestServeWrongSettings(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	t.Parallel()
	dir := t.TempDir()
	wrong := filepath.Join(dir, "wrong.yaml")
	if err := os.WriteFile(wrong, []byte("serve:\n  listn: x\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	home := filepath.Join(dir, "home")
	for _, args := range [][]string{
		{"serve", "--config", wrong},
		{"serve", "--config", filepath.Join(dir, "none.yaml")},
		{"serve", "--listn", "x"},
		{"serve", "now"},
		{"serve", "--listen", "0.0.0.0:0"},
		{"serve", "--tls-cert", wrong},
		{"serve", "--tls-cert", wrong, "--tls-key", wrong},
		{"serve", "--log-level", "loud"},
		{"serve", "--views", "mysql://x/y"},
		{"--config", wrong, "serve", "-o", "json"},
	} {
		code, _, errs := amends(t, 0, append(args, "--home", home)...)
		if code != problem.ExitSettings {
			t.Errorf("amends %v ends with %d: %s", args, code, errs)
		}
		if args[0] == "--config" {
			var told problem.Problem
			if err := json.Unmarshal(errs, &told); err != nil || told.Exit != problem.ExitSettings {
				t.Errorf("as JSON it says %s (%v)", errs, err)
			}
		}
	}
	for _, args := range [][]string{{"config", "check", "--config", wrong}, {"payouts", "ls", "--config", wrong}, {"demo", "--listn", "x"}, {"--config", wrong, "sreve"}} {
		if code, _, errs := amends(t, 0, append(args, "--home", home)...); code != problem.ExitUsage {
			t.Errorf("amends %v ends with %d: %s", args, code, errs)
		}
	}
	if _, err := os.Stat(home); !os.IsNotExist(err) {
		t.Errorf("a ledger was begun: %v", err)
	}
}
