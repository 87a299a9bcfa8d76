package cli

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
)

// patience bounds what a test waits for: minutes on a machine that is busy.
const patience = poll.Timeout

// liveShop makes a ledger of today with the demo's shop and its logins.
var liveShop = sync.OnceValues(func() (folder string, err error) {
	if folder, err = os.MkdirTemp("", "amends-live"); err != nil {
		return "", err
	}
	ctx := context.Background()
	h := datadir.Home(filepath.Join(folder, "home"))
	m, err := node.Open(ctx, h, node.Options{})
	if err != nil {
		return folder, err
	}
	err = demo.Stock(ctx, h, m, "en", time.Time{})
	return folder, errors.Join(err, m.Close(), demo.WriteLogins(ctx, h, nil))
})

// shopHome is a copy of the live shop.
func shopHome(t *testing.T) datadir.Home {
	t.Helper()
	folder, err := liveShop()
	if err != nil {
		t.Fatal(err)
	}
	h := datadir.Home(filepath.Join(t.TempDir(), "home"))
	if err := copyFolder(string(h), filepath.Join(folder, "home")); err != nil {
		t.Fatal(err)
	}
	return h
}

// server is amends serve as a process of its own.
type running struct {
	t       *testing.T
	home    datadir.Home
	url     string
	cmd     *exec.Cmd
	out     output // what it writes on standard output
	errs    output
	stopped sync.Once
	scraper string   // see scrape
	alive   *os.File // if set, a pipe that the process and its children hold open
}

// output collects what a process writes.
type output struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (o *output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.b.Write(p)
}

func (o *output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.b.String()
}

var servesOn = regexp.MustCompile(`(?m)^amends serves .* on (https?://\S+)$`)

// serveHome starts amends serve and waits until it answers.
func serveHome(t *testing.T, h datadir.Home, args ...string) *running {
	t.Helper()
	s := &running{t: t, home: h}
	s.cmd = exec.Command("amends", append([]string{"serve", "--home", string(h), "--listen", "127.0.0.1:0"}, args...)...)
	s.cmd.Stdout, s.cmd.Stderr = &s.out, &s.errs
	alive, inherited, err := os.Pipe()
	check(t, err)
	s.alive, s.cmd.ExtraFiles = alive, []*os.File{inherited}
	check(t, s.cmd.Start(), inherited.Close())
	t.Cleanup(func() { s.stop(syscall.SIGTERM) })
	s.until("it serves", func() bool {
		if m := servesOn.FindStringSubmatch(s.errs.String()); m != nil {
			s.url = m[1]
		}
		return s.url != ""
	})
	return s
}

// until waits for something that has no event of its own.
func (s *running) until(what string, ok func() bool) {
	s.t.Helper()
	poll.For(s.t, func() error {
		if !ok() {
			return fmt.Errorf("waiting for: %s\n%s", what, s.errs.String())
		}
		return nil
	})
}

// stop sends a signal and returns the exit code.
func (s *running) stop(signal syscall.Signal) int {
	s.stopped.Do(func() {
		_ = s.cmd.Process.Signal(signal) // it may have ended by itself
		killer := time.AfterFunc(patience, func() { s.cmd.Process.Kill() })
		defer killer.Stop()
		_ = s.cmd.Wait() // the exit code tells
		if s.alive == nil {
			return
		}
		// A statement download outlives a killed server, and then opens the data directory itself.
		defer s.alive.Close()
		check(s.t, s.alive.SetReadDeadline(time.Now().Add(patience)))
		if _, err := io.ReadAll(s.alive); err != nil {
			s.t.Errorf("a child of the server is still running: %v", err)
		}
	})
	return s.cmd.ProcessState.ExitCode()
}

// token is what a login's file sends.
func (s *running) token(who string) string {
	s.t.Helper()
	b, err := os.ReadFile(filepath.Join(string(s.home), "logins", who))
	if err != nil {
		s.t.Fatal(err)
	}
	return strings.TrimSpace(strings.TrimPrefix(string(b), "Authorization: Bearer "))
}

// ask sends a request and returns status and body.
func (s *running) ask(who, method, path, key, body string, header ...string) (int, []byte) {
	s.t.Helper()
	r, err := http.NewRequestWithContext(s.t.Context(), method, s.url+path, strings.NewReader(body))
	if err != nil {
		s.t.Fatal(err)
	}
	if who != "" {
		r.Header.Set("Authorization", "Bearer "+s.token(who))
	}
	if key != "" {
		r.Header.Set("Idempotency-Key", key)
	}
	if body != "" {
		r.Header.Set("Content-Type", "application/json")
	}
	for i := 0; i+1 < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		s.t.Fatal(err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		s.t.Fatal(err)
	}
	return resp.StatusCode, b
}

const shopPayouts = "/v1/merchants/" + demo.Shop + "/payouts"

func payoutBody(order int, amount string) string {
	return fmt.Sprintf(`{"order_no":%q,"money":{"amount":%q,"currency":"CNY"},"reason":"shipping"}`, demo.Order(order), amount)
}

// request asks for a payout and returns its number.
func (s *running) request(order int, header ...string) string {
	s.t.Helper()
	status, b := s.ask("agent", "POST", shopPayouts, "pay-"+strconv.Itoa(order), payoutBody(order, "12.30"), header...)
	var receipt types.PayoutReceipt
	if err := json.Unmarshal(b, &receipt); err != nil || status != http.StatusCreated {
		s.t.Fatalf("%d: %s", status, b)
	}
	return receipt.PayoutNo
}

// verb runs a verb on the same home.
func (s *running) verb(want int, args ...string) string {
	s.t.Helper()
	code, out, errs := amends(s.t, 0, append(args, "--home", string(s.home))...)
	if code != want {
		s.t.Fatalf("amends %s exits with %d, not %d: %s%s", strings.Join(args, " "), code, want, out, errs)
	}
	return string(out) + string(errs)
}

// code is the code of a payout, as the demo inbox of the running service has it.
func (s *running) code(payout string) string {
	s.t.Helper()
	for line := range strings.Lines(s.verb(problem.ExitOK, "inbox", "-o", "csv")) {
		if cells := strings.Split(line, ","); cells[1] == payout {
			return cells[6]
		}
	}
	s.t.Fatalf("no code for %s", payout)
	return ""
}

// paid waits until a payout is paid.
func (s *running) paid(payout string) {
	s.t.Helper()
	s.until(payout+" is paid", func() bool {
		_, b := s.ask("agent", "GET", shopPayouts+"/"+payout, "", "")
		return bytes.Contains(b, []byte(`"status":"PAID"`))
	})
}

// Other processes' verbs of every kind work while the service runs, and it does what
// it was told when it is told to stop.
func TestServe(t *testing.T) {
	t.Parallel()
	s := serveHome(t, shopHome(t))
	payout := s.request(1)
	s.verb(problem.ExitOK, "confirm", payout, s.code(payout))
	s.paid(payout)

	t.Run("verbs", func(t *testing.T) {
		if out := s.verb(problem.ExitOK, "payouts", "show", payout, "-o", "json"); !strings.Contains(out, `"status": "PAID"`) {
			t.Errorf("it shows %s", out)
		}
		file := filepath.Join(t.TempDir(), "orders.csv")
		if err := os.WriteFile(file, []byte("order_no,customer,total,currency,placed_at\nx1,b@example.com,300.00,CNY,"+time.Now().UTC().Format(time.RFC3339)+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		s.verb(problem.ExitOK, "orders", "import", file, "--merchant", demo.Shop)
		s.verb(problem.ExitRefused, "request", "--merchant", demo.Shop, "--as", "agent/"+demo.Agent, "--order", "x1", "--amount", "500.00", "--reason", "shipping")
		s.verb(problem.ExitNotFound, "payouts", "show", "NOBODY")
		s.verb(problem.ExitUsage, "payouts", "nonsense")
		if out := s.verb(problem.ExitOK, "doctor"); strings.Contains(out, "✗") {
			t.Errorf("doctor says %s", out)
		}
		export := filepath.Join(t.TempDir(), "p.csv")
		s.verb(problem.ExitOK, "export", "payouts", "--format", "csv", "-f", export)
		if b, err := os.ReadFile(export); err != nil || !bytes.Contains(b, []byte(payout)) {
			t.Errorf("the export has %s, %v", b, err)
		}
	})
	t.Run("large output", func(t *testing.T) {
		cmd := exec.Command("amends", "events", "ls", "-o", "jsonl", "--home", string(s.home))
		out, err := cmd.Output()
		if err != nil || bytes.Count(out, []byte("\n")) < 15 || !bytes.HasSuffix(out, []byte("}\n")) {
			t.Errorf("%d bytes, %v", len(out), err)
		}
	})
	t.Run("standard input", func(t *testing.T) {
		payout := s.request(2)
		cmd := exec.Command("amends", "confirm", payout, "--home", string(s.home))
		cmd.Stdin = strings.NewReader(s.code(payout) + "\n")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%v: %s", err, out)
		}
	})
	t.Run("events as they come", s.tail)
	t.Run("a second one", func(t *testing.T) {
		for _, listen := range []string{"127.0.0.1:0", strings.TrimPrefix(s.url, "http://")} {
			out := s.verb(problem.ExitUnavailable, "serve", "--listen", listen)
			if !strings.Contains(out, "✗ LEDGER_IN_USE") || !strings.Contains(out, "pid "+strconv.Itoa(s.cmd.Process.Pid)) {
				t.Errorf("on %s it says %s", listen, out)
			}
		}
	})
	if code := s.stop(syscall.SIGTERM); code != problem.ExitOK {
		t.Errorf("it exits with %d: %s", code, s.errs.String())
	}
	s.verb(problem.ExitOK, "payouts", "ls") // the ledger is free again
}

// tail follows the log over the socket until it is told to stop.
func (s *running) tail(t *testing.T) {
	var errs bytes.Buffer
	cmd := exec.Command("amends", "events", "tail", "-o", "jsonl", "--home", string(s.home))
	cmd.Stderr = &errs
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	payout := ""
	killer := time.AfterFunc(patience, func() { cmd.Process.Kill() })
	defer killer.Stop()
	lines := bufio.NewScanner(out)
	lines.Buffer(nil, 1<<20)
	seen := false
	for lines.Scan() {
		if payout == "" { // it follows: what happens from now on is seen as well
			payout = s.request(3)
		}
		if strings.Contains(lines.Text(), payout) {
			seen = true
			break
		}
	}
	if !seen {
		t.Fatalf("what was asked for while it followed was not seen: %v %s", lines.Err(), &errs)
	}
	if err := cmd.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	_, _ = io.Copy(io.Discard, out) // until its end
	if err := cmd.Wait(); err != nil && cmd.ProcessState.ExitCode() != problem.ExitUnavailable {
		t.Errorf("it ends with %v: %s", err, &errs)
	}
	s.verb(problem.ExitOK, "payouts", "ls") // the service has gone on
}

// What was accepted when the service is told to stop is answered: here a request whose
// second half comes afterwards.
func TestServeAnswersWhatItAccepted(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	s := serveHome(t, shopHome(t))
	conn, err := net.Dial("tcp", strings.TrimPrefix(s.url, "http://"))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	body := payoutBody(1, "12.30")
	fmt.Fprintf(conn, "POST %s HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nIdempotency-Key: slow\r\nExpect: 100-continue\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s",
		shopPayouts, s.token("agent"), len(body), body[:10])
	answers := bufio.NewReader(conn)
	if resp, err := http.ReadResponse(answers, nil); err != nil || resp.StatusCode != http.StatusContinue {
		t.Fatalf("the request is not being read: %+v, %v", resp, err)
	}
	ended := make(chan int, 1)
	if err := s.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	go func() { ended <- s.stop(syscall.Signal(0)) }()
	s.until("it takes no more", func() bool {
		c, err := net.Dial("tcp", strings.TrimPrefix(s.url, "http://"))
		if err == nil {
			c.Close()
		}
		return err != nil
	})
	if _, err := io.WriteString(conn, body[10:]); err != nil {
		t.Fatal(err)
	}
	resp, err := http.ReadResponse(answers, nil)
	if err != nil {
		t.Fatalf("it was accepted and not answered: %v\n%s", err, s.errs.String())
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusCreated {
		t.Fatalf("%d, %v: %s", resp.StatusCode, err, b)
	}
	if code := <-ended; code != problem.ExitOK {
		t.Errorf("it exits with %d: %s", code, s.errs.String())
	}
	var receipt types.PayoutReceipt
	if err := json.Unmarshal(b, &receipt); err != nil {
		t.Fatal(err)
	}
	s.verb(problem.ExitOK, "payouts", "show", receipt.PayoutNo)
}
