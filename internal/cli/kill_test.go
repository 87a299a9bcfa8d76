//go:build long

package cli

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/problem"
)

const (
	killsInTest    = 16
	killsInTorture = 10_000
	killsOfAHome   = 250 // so that a start stays as fast as that of a young ledger
	killCallers    = 8   // at the same time
	killHomes      = 2   // likewise
	// A process that serves is killed at some moment of this time, and now and then
	// while it starts, which takes about a tenth of a second.
	killWithin = 120 * time.Millisecond
	// readyLimit bounds a start, on whatever machine.
	readyLimit = time.Minute
)

// TestKillsUnderLoad kills amends serve with SIGKILL at random moments while callers
// ask it for payouts over HTTP. Whatever it answered must be there in the next life
// with the same answer; what it did not answer gets one then. AMENDS_TEST_KILLS says how
// often.
func TestKillsUnderLoad(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	cycles := torture.Of(killsInTest, killsInTorture)
	if text := os.Getenv("AMENDS_TEST_KILLS"); text != "" {
		n, err := strconv.Atoi(text)
		if err != nil {
			t.Fatalf("AMENDS_TEST_KILLS: %v", err)
		}
		cycles = n
	}
	var all killTally
	var homes sync.WaitGroup
	var begun atomic.Int64
	for worker := range killHomes {
		homes.Go(func() {
			for n := 0; int(begun.Load()) < cycles && !t.Failed(); n++ {
				seed := uint64(time.Now().UnixNano())
				t.Run(fmt.Sprint("home-", worker, "-", n), func(t *testing.T) {
					t.Logf("seed %d", seed)
					c := newCrowd(t, seed, &all)
					for life := 0; life < killsOfAHome && int(begun.Add(1)) <= cycles; life++ {
						c.live()
					}
					c.end()
				})
			}
		})
	}
	homes.Wait()
	t.Logf("%d kills of a process that served, %d of one that started; %d answers, %d of them refusals; %d looked at again after a kill; %d calls without an answer, each answered later; lost 0, other answers 0",
		all.serving.Load(), all.starting.Load(), all.answers.Load(), all.refusals.Load(), all.again.Load(), all.cut.Load())
	if all.serving.Load() == 0 || all.answers.Load() == 0 || all.again.Load() == 0 || cycles >= killsInTest && all.cut.Load() == 0 {
		t.Error("the kills did not meet callers")
	}
}

// killTally is what was tried.
type killTally struct{ serving, starting, answers, refusals, again, cut, shed atomic.Int64 }

// crowd are the callers of one ledger, and what they were told.
type crowd struct {
	t       *testing.T
	all     *killTally
	rng     *rand.Rand
	home    string
	token   string
	client  *http.Client
	address string

	mu       sync.Mutex
	asked    int
	bodies   map[string]string // by key
	answers  map[string]string // by key: status and body
	recent   []string          // keys answered in this life
	open     map[string]bool   // keys without an answer
	accepted int64             // minor units
	payouts  int
}

func newCrowd(t *testing.T, seed uint64, all *killTally) *crowd {
	dir := t.TempDir()
	c := &crowd{
		t: t, all: all, rng: rand.New(rand.NewPCG(seed, 11)), home: filepath.Join(dir, "home"),
		client: &http.Client{Timeout: poll.Timeout, Transport: &http.Transport{MaxIdleConnsPerHost: killCallers}},
		bodies: map[string]string{}, answers: map[string]string{}, open: map[string]bool{},
	}
	policy := filepath.Join(dir, "policy.yaml")
	if err := os.WriteFile(policy, []byte(onlyLimits("name: standard\ncurrency: CNY\nagreement_version: \"1\"\nsms_exempt_max: \"20.00\"\namount_max: \"30.00\"\n")), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, line := range [][]string{
		{"policy", "publish", policy},
		{"merchant", "register", "m1", "--mode", "POP-SOP", "--self-after-sales", "--wallet-open", "--phone", "13800138000"},
		{"service", "open", "--agreement", "1"},
		{"wallet", "credit", "9000000", "--reference", "bank-1"},
		{"sms-exempt", "set", "20"},
	} {
		c.amends(line...)
	}
	c.token = strings.TrimSpace(c.amends("token", "issue", "--role", "owner", "--merchant", "m1", "--subject", "owner"))
	return c
}

// amends runs a verb that has to work.
func (c *crowd) amends(args ...string) string {
	c.t.Helper()
	code, out, errs := amends(c.t, 0, append(args, "--home", c.home)...)
	if code != problem.ExitOK {
		c.t.Fatalf("amends %v exits with %d: %s%s", args, code, out, errs)
	}
	return string(out)
}

// served is a process of amends serve.
type served struct {
	cmd   *exec.Cmd
	ready chan string // gets the address; closed when it says no more
	said  *bytes.Buffer
}

func (c *crowd) start() *served {
	c.t.Helper()
	s := &served{cmd: exec.Command("amends", "serve", "--home", c.home, "--listen", "127.0.0.1:0"), ready: make(chan string, 1), said: &bytes.Buffer{}}
	s.cmd.Env = append(os.Environ(), "AMENDS_LIMITS_PERSON=none", "AMENDS_LIMITS_MERCHANT=none")
	pipe, err := s.cmd.StderrPipe()
	if err != nil {
		c.t.Fatal(err)
	}
	if err := s.cmd.Start(); err != nil {
		c.t.Fatal(err)
	}
	go func() {
		defer close(s.ready)
		for lines := bufio.NewScanner(pipe); lines.Scan(); {
			s.said.WriteString(lines.Text() + "\n")
			if _, address, ok := strings.Cut(lines.Text(), " on http://"); ok && strings.HasPrefix(lines.Text(), "amends serves ") {
				s.ready <- "http://" + address
			}
		}
	}()
	return s
}

// kill ends the process at once. What it said can be read afterwards.
func (c *crowd) kill(s *served) {
	c.t.Helper()
	_ = s.cmd.Process.Kill() // it may be dead
	for range s.ready {
	}
	_ = s.cmd.Wait() // "signal: killed"
	if code := s.cmd.ProcessState.ExitCode(); code != killed {
		c.t.Fatalf("amends serve ended by itself with %d:\n%s", code, s.said)
	}
}

// live is one life of the process: it starts, is held against what others told, is
// asked for more, and is killed.
func (c *crowd) live() {
	c.t.Helper()
	s := c.start()
	if c.rng.IntN(6) == 0 && c.all.serving.Load() > 0 { // while it recovers, but not in every life of a short run
		time.Sleep(time.Duration(c.rng.Int64N(int64(killWithin))))
		c.kill(s)
		c.all.starting.Add(1)
		return
	}
	c.serving(s)
	c.look()
	ctx, stop := context.WithCancel(context.Background())
	var callers sync.WaitGroup
	for range killCallers {
		rng := rand.New(rand.NewPCG(c.rng.Uint64(), 0))
		callers.Go(func() { c.call(ctx, rng) })
	}
	poll.Until(c.t, "the first response of the test", func() bool { return c.all.answers.Load() > 0 })
	time.Sleep(time.Duration(c.rng.Int64N(int64(killWithin))))
	c.kill(s)
	c.all.serving.Add(1)
	stop()
	callers.Wait()
	c.client.CloseIdleConnections()
}

// serving waits until s answers.
func (c *crowd) serving(s *served) {
	c.t.Helper()
	select {
	case address, ok := <-s.ready:
		if !ok {
			_ = s.cmd.Wait()
			c.t.Fatalf("amends serve does not start: %s", s.said)
		}
		c.address = address
	case <-time.After(readyLimit):
		_ = s.cmd.Process.Kill()
		c.t.Fatalf("amends serve is not ready within %v", readyLimit)
	}
}

// call asks for payouts until the process is gone.
func (c *crowd) call(ctx context.Context, rng *rand.Rand) {
	for ctx.Err() == nil {
		key := c.next(rng)
		if !c.ask(ctx, key) {
			return
		}
	}
}

// next is a new request, or one whose answer is known.
func (c *crowd) next(rng *rand.Rand) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.recent) > 0 && rng.IntN(8) == 0 {
		return c.recent[rng.IntN(len(c.recent))]
	}
	c.asked++
	key := fmt.Sprint("k", c.asked)
	amount := domain.Money{Minor: 1 + rng.Int64N(20_00), Currency: "CNY"}
	if rng.IntN(10) == 0 {
		amount.Minor = 40_00 // over the policy's limit
	}
	c.bodies[key] = fmt.Sprintf(`{"money":{"amount":%q,"currency":"CNY"},"reason":"shipping","entry":"cli","order_no":"o%d"}`, amount.Amount(), c.asked)
	c.open[key] = true
	return key
}

// ask sends one request, and compares or keeps the answer. It tells whether there was
// one.
func (c *crowd) ask(ctx context.Context, key string) (answered bool) {
	c.mu.Lock()
	body := c.bodies[key]
	c.mu.Unlock()
	answer, err := c.post(ctx, key, body)
	if err != nil {
		c.all.cut.Add(1)
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if before, ok := c.answers[key]; ok {
		if before != answer {
			c.t.Errorf("key %s got another answer:\n%s\nbefore that:\n%s", key, answer, before)
		}
		return true
	}
	c.all.answers.Add(1)
	c.answers[key], c.recent = answer, append(c.recent, key)
	delete(c.open, key)
	if strings.HasPrefix(answer, "422 ") {
		c.all.refusals.Add(1)
		return true
	}
	var asked struct{ Money struct{ Amount string } }
	err = json.Unmarshal([]byte(body), &asked)
	m, parsed := domain.ParseMoney(asked.Money.Amount, "CNY")
	if err = errors.Join(err, parsed); err != nil {
		c.t.Errorf("%s: %v", body, err)
	}
	c.accepted += m.Minor
	c.payouts++
	return true
}

// post gives a request until it has an answer that stays: accepted or refused. What
// belongs to one exchange alone is left out of it.
func (c *crowd) post(ctx context.Context, key, body string) (string, error) {
	for {
		req, err := http.NewRequestWithContext(ctx, http.MethodPost, c.address+"/v1/merchants/m1/payouts", strings.NewReader(body))
		if err != nil {
			return "", err
		}
		req.Header = http.Header{"Authorization": {"Bearer " + c.token}, "Content-Type": {"application/json"}, "Idempotency-Key": {key}}
		res, err := c.client.Do(req)
		if err != nil {
			return "", err
		}
		text, err := io.ReadAll(res.Body)
		res.Body.Close()
		switch {
		case err != nil:
			return "", err
		case res.StatusCode == http.StatusTooManyRequests || res.StatusCode == http.StatusServiceUnavailable:
			c.all.shed.Add(1)
			time.Sleep(10 * time.Millisecond)
			continue
		}
		var fields map[string]any
		if err := json.Unmarshal(text, &fields); err != nil || res.StatusCode != http.StatusCreated && res.StatusCode != http.StatusUnprocessableEntity {
			c.t.Errorf("key %s: %s, %v: %s", key, res.Status, err, text)
			return "", errors.New("no answer")
		}
		delete(fields, "request_id")
		again, err := json.Marshal(fields)
		return fmt.Sprintf("%d %s", res.StatusCode, again), err
	}
}
