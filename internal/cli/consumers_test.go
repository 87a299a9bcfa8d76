package cli

import (
	"bufio"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/problem"
)

// The consumers that people copy get every payout that was paid, each from a service as
// it is started.
func TestConsumers(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("compiles foreign programs")
	}
	s := serveHome(t, shopHome(t), "--nats-listen", "127.0.0.1:0")
	events, token := s.events().String(), s.token("platform")
	var paid []string
	for order := range 3 {
		payout := s.request(order + 1)
		s.verb(problem.ExitOK, "confirm", payout, s.code(payout))
		s.paid(payout)
		paid = append(paid, payout)
	}
	consumers := filepath.Join("..", "..", "deploy", "consumers")
	const python = "/usr/bin/python3" // Debian's, which has Debian's modules
	if _, err := os.Stat(python); err != nil {
		t.Skip(err)
	}
	t.Run("python", func(t *testing.T) {
		printed(t, paid, python, filepath.Join(consumers, "events.py"), s.url, token)
	})
	t.Run("python with a NATS address", func(t *testing.T) {
		out, err := exec.Command(python, filepath.Join(consumers, "events.py"), events, token).CombinedOutput()
		if err == nil || !strings.Contains(string(out), "use the server's HTTP address") {
			t.Errorf("%v\n%s", err, out)
		}
	})
	t.Run("go", func(t *testing.T) {
		program := filepath.Join(t.TempDir(), "follow")
		if out, err := exec.Command("go", "build", "-o", program, "./"+filepath.Join(consumers, "follow")).CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		dieAtFirstEvent(t, program, events, token)
		if got := printed(t, paid, program, events, token); !slices.Equal(got, paid) {
			t.Errorf("after a crash, the payouts arrive as %v, want %v", got, paid)
		}
	})
	t.Run("nats", func(t *testing.T) {
		program := filepath.Join(t.TempDir(), "nats")
		build := exec.Command("go", "build", "-C", filepath.Join("..", "dev", "test", "foreign", "nats"), "-o", program, "github.com/nats-io/natscli/nats")
		if out, err := build.CombinedOutput(); err != nil {
			t.Skipf("the nats command line can't be had here: %v\n%s", err, out)
		}
		printed(t, paid, program, "-s", events, "--user", token, "sub", "--stream", "AMENDS_EVENTS", "--all", "amends.events.*.PayoutPaid")
	})
}

// dieAtFirstEvent runs a consumer whose output has no reader, so that SIGPIPE kills it before it acknowledges.
func dieAtFirstEvent(t *testing.T, program string, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	out.Close()
	if err := cmd.Run(); err == nil || !strings.Contains(err.Error(), "broken pipe") {
		t.Fatalf("the consumer ended with %v", err)
	}
}

// events is where a service says that its events are.
func (s *running) events() *url.URL {
	s.t.Helper()
	var said []string
	s.until("it says where events are", func() bool {
		said = regexp.MustCompile(`(?m)^  events +(nats://\S+)$`).FindStringSubmatch(s.errs.String())
		return said != nil
	})
	address, err := url.Parse(said[1])
	if err != nil {
		s.t.Fatal(err)
	}
	return address
}

// begin starts a program that goes on until the test ends.
func begin(t *testing.T, cmd *exec.Cmd) {
	t.Helper()
	cmd.Stderr = os.Stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill() // it may have ended
		_ = cmd.Wait()
	})
}

// printed waits until a program has printed a line with each of these texts, and returns them in that order.
func printed(t *testing.T, texts []string, program string, args ...string) (order []string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd.Env = append(os.Environ(), "HOME="+t.TempDir())
	begin(t, cmd)
	late := time.AfterFunc(patience+30*time.Second, func() { _ = cmd.Process.Kill() })
	defer late.Stop()
	missing := map[string]bool{}
	for _, text := range texts {
		missing[text] = true
	}
	lines := bufio.NewScanner(out)
	lines.Buffer(nil, 1<<20)
	for len(missing) > 0 && lines.Scan() {
		for text := range missing {
			if strings.Contains(lines.Text(), text) {
				delete(missing, text)
				order = append(order, text)
			}
		}
	}
	if len(missing) > 0 {
		t.Errorf("%d of %d are missing in what %s prints", len(missing), len(texts), program)
	}
	return order
}
