package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/network/port"
	"github.com/amends-ledger/amends/internal/problem"
)

const (
	lineKills        = 16
	lineKillsTorture = 2_000
	lineCallers      = 6
	lineWorkers      = 2
	// linePause is how long everybody works between two kills, at most.
	linePause = 150 * time.Millisecond
)

// linePart is a process that is killed and started again.
type linePart struct {
	name  string
	start func() *exec.Cmd
	cmd   *exec.Cmd
	log   *output // standard error of cmd
}

func (p *linePart) restart(t *testing.T) {
	t.Helper()
	if p.cmd != nil {
		_ = p.cmd.Process.Kill()
		_ = p.cmd.Wait() // "signal: killed"
		if code := p.cmd.ProcessState.ExitCode(); code != killed {
			t.Fatalf("%s exited with %d:\n%s", p.name, code, p.log)
		}
	}
	p.cmd = p.start()
	if p.cmd.Stderr == nil {
		p.cmd.Stderr = &output{}
	}
	p.log = p.cmd.Stderr.(*output)
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
}

// TestKillsOfTheWholeLine kills the service, its workers and the NATS server at random
// moments, while callers ask for payouts that a bank pays. In the end the bank's own book has
// each payout once and equals the ledger to the cent, and the stream has every event once, in
// the log's order.
func TestKillsOfTheWholeLine(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	kills := torture.Of(lineKills, lineKillsTorture)
	dir := t.TempDir()
	home, book := filepath.Join(dir, "home"), filepath.Join(dir, "bank.jsonl")
	bankAddress, address := port.Of(t).Address(), port.Of(t).Address()
	write := func(name, text string) string {
		t.Helper()
		name = filepath.Join(dir, name)
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return name
	}
	verb := func(args ...string) string {
		t.Helper()
		code, out, errs := amends(t, 0, append(args, "--home", home)...)
		if code != problem.ExitOK {
			t.Fatalf("amends %v exits with %d: %s%s", args, code, out, errs)
		}
		return strings.TrimSpace(string(out))
	}
	bank := filepath.Join(dir, "bank")
	if out, err := exec.Command("go", "build", "-o", bank, "../../deploy/bank").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	secret := write("bank.token", "0123456789abcdef0123456789abcdef")
	banking := exec.Command(bank, "--listen", bankAddress, "--book", book, "--token", secret, "--balance", "9000000.00")
	begin(t, banking)

	for _, line := range [][]string{
		{"policy", "publish", write("policy.yaml", onlyLimits("name: standard\ncurrency: CNY\nagreement_version: \"1\"\nsms_exempt_max: \"20.00\"\namount_max: \"30.00\"\n"))},
		{"merchant", "register", "m1", "--mode", "POP-SOP", "--self-after-sales", "--wallet-open", "--phone", "13800138000"},
		{"service", "open", "--agreement", "1"},
		{"wallet", "credit", "9000000", "--reference", "bank-1"},
		{"sms-exempt", "set", "20"},
		{"rails", "add", "http", "--keep-top-ups", "--set", "address=http://" + bankAddress, "--set", "token=file:" + secret},
	} {
		verb(line...)
	}
	limited, err := os.OpenFile(filepath.Join(home, "rails", "http.yaml"), os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := limited.WriteString("at_once: 1\n"); err != nil { // so that the workers have something to do
		t.Fatal(err)
	}
	limited.Close()
	nats := natstest.New(t)
	owner := verb("token", "issue", "--role", "owner", "--merchant", "m1", "--subject", "owner")

	parts := []*linePart{{name: "amends serve", start: func() *exec.Cmd {
		cmd := exec.Command("amends", "serve", "--home", home, "--listen", address, "--nats", nats.URL)
		cmd.Env = append(os.Environ(), "AMENDS_LIMITS_PERSON=none", "AMENDS_LIMITS_MERCHANT=none")
		return cmd
	}}}
	var said output // of the workers
	for range lineWorkers {
		parts = append(parts, &linePart{name: "amends worker", start: func() *exec.Cmd {
			cmd := exec.Command("amends", "worker", "--home", home, "--rail", "http", "--nats", nats.URL)
			cmd.Env = append(os.Environ(), "AMENDS_TOKEN=of-no-use-here") // this NATS server lets everybody in
			cmd.Stderr = &said
			return cmd
		}})
	}
	for _, p := range parts {
		p.restart(t)
		t.Cleanup(func() { _ = p.cmd.Process.Kill(); _ = p.cmd.Wait() })
	}

	c, err := client.New("http://"+address, client.Options{Tokens: client.Token(owner), Patience: patience, Tries: 1000, TryTimeout: 5 * time.Second})
	if err != nil {
		t.Fatal(err)
	}
	shop := c.Merchant("m1")
	stop := make(chan struct{})
	var callers sync.WaitGroup
	var mu sync.Mutex
	asked := map[string]bool{}
	for caller := range lineCallers {
		callers.Go(func() {
			for n := 0; ; n++ {
				select {
				case <-stop:
					return
				default:
				}
				name := fmt.Sprintf("%d-%d", caller, n)
				got, err := shop.RequestPayout(t.Context(), types.PayoutRequest{
					Money: types.Money{Amount: fmt.Sprintf("1.%02d", n%100), Currency: "CNY"}, Reason: "shipping", OrderNo: "o" + name, Customer: "c" + name,
					Payee: fmt.Sprintf("bank:622202123456%03d1", n%1000),
				}, client.WithKey("key-"+name))
				if err != nil {
					t.Errorf("%s: %v", name, err)
					return
				}
				mu.Lock()
				asked[got.Value.PayoutNo] = true
				mu.Unlock()
			}
		})
	}
	for range kills {
		time.Sleep(time.Duration(rand.Int64N(int64(linePause))))
		if i := rand.IntN(len(parts) + 1); i < len(parts) {
			parts[i].restart(t)
		} else {
			nats.Kill()
			nats.Start()
		}
	}
	pause := linePause
	said.until(t, "calls=[1-9]", func() { // workers that end in order tell what they did
		pause *= 2 // a busy machine takes longer to start them
		// While the bank responds, the service can make every call before a slow worker hears of it.
		check(t, banking.Process.Signal(syscall.SIGSTOP))
		time.Sleep(pause)
		check(t, banking.Process.Signal(syscall.SIGCONT))
		for _, p := range parts[1:] {
			_ = p.cmd.Process.Signal(syscall.SIGTERM)
			if err := p.cmd.Wait(); err != nil && p.cmd.ProcessState.ExitCode() != killed { // it had hardly begun
				t.Errorf("a worker that was told to stop ends with %v: %s", err, &said)
			}
			p.cmd = nil
			p.restart(t)
		}
	})
	poll.Until(t, "as many payouts as kills", func() bool {
		mu.Lock()
		defer mu.Unlock()
		return len(asked) >= kills
	})
	close(stop)
	callers.Wait()

	poll.For(t, func() error {
		if about, err := shop.Get(t.Context()); err != nil || about.OpenPayouts > 0 {
			return fmt.Errorf("%d payouts are still open: %v", about.OpenPayouts, err)
		}
		return nil
	})
	paid := bankBook(t, book)
	total := int64(0)
	for no, cents := range paid {
		total += cents
		if !asked[no] {
			t.Errorf("the bank paid %s, which nobody was told of", no)
		}
	}
	if len(paid) != len(asked) {
		t.Errorf("%d payouts were asked for, and the bank paid %d", len(asked), len(paid))
	}
	want := fmt.Sprintf("%d.%02d", total/100, total%100)
	poll.For(t, func() error {
		if wallet, err := shop.Wallet(t.Context()); err != nil || wallet.Balances[0].Paid.Amount != want {
			return fmt.Errorf("the bank paid %s, the ledger says %+v, %v", want, wallet, err)
		}
		return nil
	})
	sameStream(t, nats, c)
	_ = parts[0].cmd.Process.Signal(syscall.SIGTERM)
	t.Logf("%d kills, %d payouts", kills, len(asked))
}

// until does something again and again, until a text is said.
func (o *output) until(t *testing.T, text string, do func()) {
	t.Helper()
	poll.For(t, func() error {
		if regexp.MustCompile(text).MatchString(o.String()) {
			return nil
		}
		do()
		return fmt.Errorf("no %s in the output: %s", text, o)
	})
}

// bankBook is what the bank paid, by its own book, in cents; a payout that stands there twice
// with two numbers is an error.
func bankBook(t *testing.T, file string) map[string]int64 {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	paid, numbers := map[string]int64{}, map[string]string{}
	for line := range bytes.Lines(text) {
		var p struct{ Reference, Amount, State, ID string }
		if err := json.Unmarshal(line, &p); err != nil {
			t.Fatal(err)
		}
		if number := numbers[p.Reference]; number != "" && number != p.ID {
			t.Errorf("%s was paid as %s and as %s", p.Reference, number, p.ID)
		}
		numbers[p.Reference] = p.ID
		if p.State == "paid" {
			var yuan, cents int64
			if _, err := fmt.Sscanf(p.Amount, "%d.%d", &yuan, &cents); err != nil {
				t.Fatal(err)
			}
			paid[p.Reference] = 100*yuan + cents
		}
	}
	return paid
}

// sameStream compares the ids of the stream of events with those of the log.
func sameStream(t *testing.T, server *natstest.Server, c *client.Client) {
	t.Helper()
	conn, err := server.Dial(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	var logged []string
	for e, err := range c.Merchant("m1").Events(t.Context(), client.EventFilter{}) {
		if err != nil {
			t.Fatal(err)
		}
		logged = append(logged, e.ID)
	}
	consumer, err := js.OrderedConsumer(t.Context(), bus.Stream, jetstream.OrderedConsumerConfig{FilterSubjects: []string{bus.SubjectOf("m1", "*")}})
	if err != nil {
		t.Fatal(err)
	}
	messages, err := consumer.Messages() // consumer.Next would create a consumer for each message
	if err != nil {
		t.Fatal(err)
	}
	defer messages.Stop()
	for i, id := range logged {
		m, err := messages.Next(jetstream.NextMaxWait(patience))
		if err != nil {
			t.Fatalf("event %d of %d: %v", i, len(logged), err)
		}
		if got := m.Headers().Get(jetstream.MsgIDHeader); got != id {
			t.Fatalf("event %d of the stream is %s, of the log %s", i, got, id)
		}
	}
}
