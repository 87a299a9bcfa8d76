package bench

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
)

const (
	// serviceLook is the shortest pause between checks whether everything has caught up. It grows
	// to 2 % of the run, since each check costs the service CPU time.
	serviceLook = 20 * time.Millisecond
	// servicePatience bounds a start and a catching up.
	servicePatience = 5 * time.Minute
	// While payouts are asked for, the service is asked this often how far its views are,
	// and only in the last of the load: what grows is largest then, and asking costs time.
	lagLook, lagTime = 50 * time.Millisecond, time.Second
)

// Service is a process of amends serve. Only its command line, HTTP API and metrics are used, so
// it may be of another release.
type Service struct {
	Home  string   // the data directory
	Token string   // of the platform role
	Env   []string // further environment variables
	Addr  string   // HOST:PORT of the HTTP API; set by Start

	cmd  *exec.Cmd
	said bytes.Buffer
}

// prepare makes the ledger, before anybody serves it.
func (s *Service) prepare(ctx context.Context, wallets int) (err error) {
	h := datadir.Home(s.Home)
	m, err := node.Open(ctx, h, node.Options{})
	if err != nil {
		return err
	}
	if err := errors.Join(prepare(ctx, m.Ledger, wallets, true), m.Close()); err != nil {
		return err
	}
	ring, err := h.OpenRing(ctx, clock.Real{})
	if err != nil {
		return err
	}
	s.Token, _, err = ring.Issue(ctx, identity.Grant{Subject: "market", Role: domain.RolePlatform})
	return err
}

// Start runs a binary of amends on Home, without rate limits, and waits until it listens.
func (s *Service) Start(ctx context.Context, program string) error {
	s.cmd = exec.CommandContext(ctx, program, "serve", "--home", s.Home, "--listen", "127.0.0.1:0", "--log-level", "warn")
	s.cmd.Env = append(os.Environ(), "AMENDS_LIMITS_PERSON=none", "AMENDS_LIMITS_MERCHANT=none", "AMENDS_LIMITS_SYSTEM=none", "AMENDS_NATS_LISTEN=127.0.0.1:0")
	s.cmd.Env, s.Addr = append(s.cmd.Env, s.Env...), ""
	pipe, err := s.cmd.StderrPipe()
	if err != nil {
		return err
	}
	if err := s.cmd.Start(); err != nil {
		return err
	}
	lines := bufio.NewScanner(pipe)
	for s.Addr == "" && lines.Scan() {
		s.said.WriteString(lines.Text() + "\n")
		_, s.Addr, _ = strings.Cut(lines.Text(), " on http://")
	}
	if s.Addr == "" {
		return fmt.Errorf("the service did not start: %s", s.said.String())
	}
	go func() { // it must not wait for a reader
		for lines.Scan() {
		}
	}()
	return nil
}

// Process is the state of the process after Stop.
func (s *Service) Process() *os.ProcessState { return s.cmd.ProcessState }

// Stop shuts the service down, if it runs.
func (s *Service) Stop() error {
	if s.cmd == nil || s.cmd.Process == nil {
		return nil
	}
	if s.cmd.ProcessState != nil {
		return nil
	}
	_ = s.cmd.Process.Signal(syscall.SIGTERM) // it may have ended
	killer := time.AfterFunc(servicePatience, func() { _ = s.cmd.Process.Kill() })
	defer killer.Stop()
	return s.cmd.Wait()
}

// Served is what a service got done.
type Served struct {
	Result
	// In the last second of the load: how long ago the last event that every view had was
	// recorded, at most; and how many payouts were not over.
	Lag  time.Duration
	Open float64
}

// Load describes the payout requests of one Run.
type Load struct {
	For       time.Duration
	Merchants int     // who are asked in turn
	Callers   int     // default 64
	PerSecond float64 // default: as many as are answered
	Batch     int     // if set, each request is a batch of this many payouts of the first merchant
	Alipay    bool    // the orders name Alipay accounts
	// Consumed returns the position that a consumer of the event feed has reached. If it is set, Run
	// also waits for the consumer.
	Consumed func() (int64, error)
}

// loadOf asks for payouts of so many merchants in turn.
func loadOf(addr, token string, shops, callers int) (*httpLoad, error) {
	var heads [][]byte
	for i := range shops {
		heads = append(heads, payoutHead("", token, MerchantName(i), AgentName(0)))
	}
	return newLoad(addr, callers, heads)
}

// Request sends the requests of Service.Run to any server, for a time, and waits for nothing else.
func Request(addr, token string, merchants int, d time.Duration) (Result, error) {
	load, err := loadOf(addr, token, merchants, httpConnections)
	if err != nil {
		return Result{}, err
	}
	defer load.close()
	return Run(httpConnections, d, load.do)
}

// Run requests payouts and waits until all are paid and in the views. The elapsed time includes
// that wait.
func (s *Service) Run(ctx context.Context, l Load) (r Served, err error) {
	callers := cmp.Or(l.Callers, httpConnections)
	load, err := loadOf(s.Addr, s.Token, l.Merchants, callers)
	if err != nil {
		return r, err
	}
	defer load.close()
	load.alipay = l.Alipay
	do := load.do
	if l.Batch > 0 {
		do = (&batchLoad{load, l.Batch, [][]byte{payoutHead(":batch", s.Token, MerchantName(0), AgentName(0))}}).do
	}
	before, err := s.figures(ctx)
	if err != nil {
		return r, err
	}
	began := time.Now()
	watched := s.watch(ctx, l.For)
	if l.PerSecond > 0 {
		r.Result, err = Paced(callers, l.PerSecond, l.For, do)
	} else {
		r.Result, err = Run(callers, l.For, do)
	}
	most, fault := watched()
	if err = errors.Join(err, fault); err != nil {
		return r, err
	}
	r.Lag, r.Open = most.lag, most.open
	var now serviceFigures
	err = caughtUp(ctx, began, func() (bool, error) {
		now, err = s.figures(ctx)
		if err != nil || now.behind > 0 || l.Consumed == nil {
			return now.behind == 0, err
		}
		consumed, err := l.Consumed()
		return consumed >= now.position, err
	})
	r.Elapsed, r.CPU = time.Since(began), now.cpu-before.cpu
	r.Acks, r.Allocs, r.Bytes = r.Acks*int64(max(l.Batch, 1)), now.allocs-before.allocs, now.bytes-before.bytes
	return r, err
}

// CatchUp waits until all payouts are paid and all events are in the views.
func (s *Service) CatchUp(ctx context.Context) error {
	const poll, timeout = time.Second, 2 * time.Hour // a rebuild of millions of payouts
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for {
		if err := clock.Sleep(ctx, poll); err != nil {
			return fmt.Errorf("wait for the service to catch up: %w", err)
		}
		now, err := s.figures(ctx)
		if err != nil || now.behind == 0 {
			return err
		}
	}
}

// caughtUp waits until everything is.
func caughtUp(ctx context.Context, began time.Time, look func() (bool, error)) error {
	for {
		all, err := look()
		if all || err != nil {
			return err
		}
		if time.Since(began) > servicePatience {
			return errors.New("the service did not catch up")
		}
		select {
		case <-time.After(max(serviceLook, time.Since(began)/50)):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// watch looks at the service in the last second of a load that takes so long. over ends
// that and tells the most of each figure.
func (s *Service) watch(ctx context.Context, load time.Duration) (over func() (serviceFigures, error)) {
	ctx, stop := context.WithCancel(ctx)
	var most serviceFigures
	var fault error
	var looking sync.WaitGroup
	looking.Go(func() {
		for wait := max(lagLook, load-lagTime); ; wait = lagLook {
			select {
			case <-time.After(wait):
			case <-ctx.Done():
				return
			}
			now, err := s.figures(ctx)
			if err != nil {
				if ctx.Err() == nil {
					fault = err
				}
				return
			}
			most.lag, most.open = max(most.lag, now.lag), max(most.open, now.open)
		}
	})
	return func() (serviceFigures, error) {
		stop()
		looking.Wait()
		return most, fault
	}
}

// serviceFigures are what the service tells of itself.
type serviceFigures struct {
	cpu      time.Duration
	allocs   uint64
	bytes    uint64        // allocated
	behind   float64       // events that views, dispatchers or the backup have not seen, and payouts that are open
	lag      time.Duration // of the view that is furthest behind
	open     float64       // payouts
	position int64         // of the log's last event
}

func (s *Service) figures(ctx context.Context) (f serviceFigures, err error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+s.Addr+"/metrics", nil)
	if err != nil {
		return f, err
	}
	r.Header.Set("Accept-Encoding", "identity") // compression would count as the payouts' CPU time
	r.Header.Set("Authorization", "Bearer "+s.Token)
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		return f, err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return f, fmt.Errorf("read the service's metrics: %s", answer.Status)
	}
	lines := bufio.NewScanner(answer.Body)
	for lines.Scan() {
		name, text, _ := strings.Cut(lines.Text(), " ")
		value, err := strconv.ParseFloat(text, 64)
		if err != nil {
			continue // a comment
		}
		switch name, _, _ = strings.Cut(name, "{"); name {
		case "process_cpu_seconds_total":
			f.cpu = time.Duration(value * float64(time.Second))
		case "go_memstats_mallocs_total":
			f.allocs = uint64(value)
		case "go_memstats_alloc_bytes_total":
			f.bytes = uint64(value)
		case "amends_view_lag_seconds":
			f.lag = max(f.lag, time.Duration(value*float64(time.Second)))
		case "amends_log_position":
			f.position = int64(value)
		case "amends_open_payouts":
			f.open += value
			f.behind += value
		case "amends_view_lag_events", "amends_dispatcher_lag_events", "amends_backup_lag_events":
			f.behind += value
		}
	}
	return f, lines.Err()
}
