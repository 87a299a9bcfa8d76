package cli

import (
	"bufio"
	"database/sql"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/postgres"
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
	consumers := filepath.Join("..", "..", "..", "deploy", "consumers")
	const python = "/usr/bin/python3" // Debian's, which has Debian's modules
	if _, err := os.Stat(python); err != nil {
		t.Skip(err)
	}
	t.Run("python", func(t *testing.T) {
		printed(t, paid, python, filepath.Join(consumers, "events.py"), events, token)
	})
	t.Run("python without a scheme", func(t *testing.T) { // with none it would be this machine's port 4222 that gets the token
		const program = `import runpy, socket, sys
socket.create_connection = lambda address, **_: sys.exit(f"it calls {address}")
sys.argv.pop(0)
runpy.run_path(sys.argv[0], run_name="__main__")`
		cmd := exec.Command(python, "-c", program, filepath.Join(consumers, "events.py"), "ledger.example:4222", token)
		if out, err := cmd.CombinedOutput(); err == nil || !strings.Contains(string(out), "ValueError: invalid NATS URL ledger.example:4222") {
			t.Errorf("%v\n%s", err, out)
		}
	})
	t.Run("go", func(t *testing.T) {
		program := filepath.Join(t.TempDir(), "follow")
		if out, err := exec.Command("go", "build", "-o", program, "./"+filepath.Join(consumers, "follow")).CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		printed(t, paid, program, events, token)
	})
	t.Run("nats", func(t *testing.T) {
		program := filepath.Join(t.TempDir(), "nats")
		build := exec.Command("go", "build", "-C", filepath.Join("..", "..", "dev", "test", "foreign", "nats"), "-o", program, "github.com/nats-io/natscli/nats")
		if out, err := build.CombinedOutput(); err != nil {
			t.Skipf("the nats command line can't be had here: %v\n%s", err, out)
		}
		printed(t, paid, program, "-s", events, "--user", token, "sub", "--stream", "AMENDS_EVENTS", "--all", "amends.events.*.PayoutPaid")
	})
	t.Run("table", func(t *testing.T) {
		if exec.Command(python, "-c", "import psycopg2").Run() != nil {
			t.Skip("needs python3-psycopg2")
		}
		server, err := postgres.Start(t.Context(), t.TempDir())
		if err != nil {
			t.Skip(err)
		}
		defer server.Close()
		cmd := exec.Command(python, filepath.Join(consumers, "table.py"), events, token, server.URL)
		begin(t, cmd)
		db, err := sql.Open("pgx", server.URL)
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		poll.For(t, func() error {
			var rows int
			const query = "SELECT least((SELECT count(*) FROM net_paid), (SELECT count(*) FROM promises WHERE standing = 'paid'))"
			if err := db.QueryRowContext(t.Context(), query).Scan(&rows); err != nil || rows != len(paid) {
				return fmt.Errorf("%d rows of %d: %v", rows, len(paid), err)
			}
			return nil
		})
	})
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

// printed waits until a program has printed a line with each of these texts.
func printed(t *testing.T, texts []string, program string, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd.Env = append(os.Environ(), "HOME="+t.TempDir())
	begin(t, cmd)
	late := time.AfterFunc(patience, func() { _ = cmd.Process.Kill() })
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
			}
		}
	}
	if len(missing) > 0 {
		t.Errorf("%d of %d are missing in what %s prints", len(missing), len(texts), program)
	}
}
