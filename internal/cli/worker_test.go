//go:build long

package cli

import (
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/problem"
)

// A token ends long before a worker does. The service shuts the worker out then, and lets it in
// again when a new token is in the file.
func TestWorkerGetsNewToken(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	selecting := filepath.Join(t.TempDir(), "amends.yaml")
	check(t, os.WriteFile(selecting, []byte("merchant: m1\n"), 0o600))
	s := serveHome(t, shopHome(t), "--nats-listen", "127.0.0.1:0", "--config", selecting)
	if strings.Contains(s.errs.String(), "token issue --role platform --subject me --merchant") {
		t.Errorf("the token that serve speaks of would be bound to a merchant: %s", &s.errs)
	}
	home := t.TempDir()
	write := func(name, text string) string {
		t.Helper()
		name = filepath.Join(home, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return name
	}
	secret := write("bank.token", "0123456789abcdef")
	write("rails/http.yaml", "kind: http\naddress: http://127.0.0.1:1\ntoken: file:"+secret+"\n") // it is not called
	token := write("worker.token", "one that is over\n")
	nats := s.events()
	var connections atomic.Int64
	nats.Host = countingRelay(t, nats.Host, &connections)
	args := []string{"worker", "--home", home, "--rail", "http", "--nats", nats.String(), "--token-file"}
	if code, _, errs := amends(t, 0, append(args, filepath.Join(home, "none"))...); code != problem.ExitUsage {
		t.Errorf("without the file it exits with %d: %s", code, errs)
	}
	var said output
	cmd := exec.Command("amends", append(args, token)...)
	cmd.Stderr = &said
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Process.Kill(); _ = cmd.Wait() })
	wait := func() {}
	said.until(t, "token rejected", wait)
	// By default a NATS client gives up when it is refused twice.
	poll.Until(t, "a third connection", func() bool { return connections.Load() >= 3 })
	fresh, _, _ := strings.Cut(s.verb(problem.ExitOK, "token", "issue", "--role", "processor", "--subject", "worker-1"), "\n")
	write("worker.token", fresh)
	// Two goroutines write these lines, in either order.
	said.until(t, "(?s)token rejected.*reconnected", wait)
	said.until(t, "(?s)token rejected.*started for rail http", wait)
}

// countingRelay forwards TCP connections to target, and returns its own address.
func countingRelay(t *testing.T, target string, connections *atomic.Int64) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	pump := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		to.Close()
	}
	go func() {
		for in, err := l.Accept(); err == nil; in, err = l.Accept() {
			connections.Add(1)
			out, err := net.Dial("tcp", target)
			if err != nil {
				in.Close()
				continue
			}
			go pump(in, out)
			go pump(out, in)
		}
	}()
	return l.Addr().String()
}
