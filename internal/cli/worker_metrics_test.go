package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/problem"
)

// addIdleConsumer creates a durable consumer that reads nothing.
func (s *running) addIdleConsumer() {
	token, _, _ := strings.Cut(s.verb(problem.ExitOK, "token", "issue", "--role", "auditor", "--subject", "reports", "--merchant", "-"), "\n")
	conn, err := nats.Connect(s.events().String(), nats.Token(token), nats.Timeout(poll.Timeout))
	check(s.t, err)
	defer conn.Close()
	js, err := jetstream.New(conn)
	check(s.t, err)
	poll.For(s.t, func() error { // the stream may not exist yet
		_, err := js.CreateOrUpdateConsumer(s.t.Context(), bus.Stream, jetstream.ConsumerConfig{Durable: "reports"})
		return err
	})
}

func TestOperatorSeesWorkersAndConsumers(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	h := shopHome(t)
	fundedBank(t, h)
	s := serveHome(t, h, "--nats-listen", "127.0.0.1:0")
	token, _, _ := strings.Cut(s.verb(problem.ExitOK, "token", "issue", "--role", "processor", "--subject", "worker-1", "--merchant", "-"), "\n")
	file := filepath.Join(t.TempDir(), "token")
	check(t, os.WriteFile(file, []byte(token), 0o600))
	worker := exec.Command("amends", "worker", "--home", string(h), "--rail", "http", "--nats", s.events().String(), "--token-file", file)
	begin(t, worker)
	s.metricMatches(`amends_rail_workers\{rail="http"\} 1$`)
	s.until("doctor names the worker", func() bool {
		_, out, _ := amends(t, 0, "doctor", "--home", string(h))
		return strings.Contains(string(out), fmt.Sprintf(":%d:", worker.Process.Pid))
	})
	check(t, worker.Process.Signal(syscall.SIGTERM))
	s.metricMatches(`amends_rail_workers\{rail="http"\} 0$`)

	s.addIdleConsumer()
	s.metricMatches(`amends_consumer_lag_events\{consumer="reports"\} [1-9]`)
}
