//go:build long

package cluster

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/postgres"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/network/port"
)

const (
	outageCallers = 4
	outagePause   = 200 * time.Millisecond // between the payouts of a caller
)

// outageLengths end before a node gives up a connection, after that, after the server has ended idle
// transactions, and after a request's patience. There is one more than there are kinds of outage, so that each meets each.
var outageLengths = []time.Duration{time.Second, 16 * time.Second, 3 * time.Second, 11 * time.Second}

// startBankLoad starts two nodes that pay through the example bank, and returns the file of its book too.
func startBankLoad(t *testing.T) (_ *bankLoad, _ *postgres.Server, book string) {
	t.Helper()
	if testing.Short() {
		t.Skip("long: real servers")
	}
	db, err := postgres.Start(t.Context(), "")
	if errors.Is(err, postgres.ErrNone) {
		skip(t, err.Error())
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	u := newUpgrade(t, natstest.New(t).URL, 2)
	u.views = db.URL
	u.seed(thisRelease, 0)
	book = u.connectBank()
	u.run(0, thisRelease, "store", "copy", "--to", u.store)
	load := &bankLoad{u: u, accepted: map[string]string{}}
	for i := range u.nodes {
		u.start(i, thisRelease, u.clusterFlags(i)...)
		load.nodes = append(load.nodes, u.client(i))
	}
	return load, db, book
}

var outageKinds = []string{"stopped", "frozen", "crashed"}

// TestRequestsWaitForTheDatabase sends four requests a second through six outages, and retries none.
func TestRequestsWaitForTheDatabase(t *testing.T) {
	load, db, book := startBankLoad(t)
	u := load.u
	var sending sync.WaitGroup
	var failed sync.Map
	sent := 0
	ctx, stop := context.WithCancel(t.Context())
	defer sending.Wait()
	defer stop()
	sending.Go(func() {
		for range clock.Ticks(ctx, 250*time.Millisecond) {
			node, key := load.nodes[sent%len(load.nodes)], fmt.Sprintf("7%06d", sent)
			sent++
			sending.Go(func() {
				if !load.request(t.Context(), node, key) {
					failed.Store(key, node)
				}
			})
		}
	})
	for round := range 6 {
		u.awaitPayouts()
		u.interrupt(db, outageKinds[round%len(outageKinds)], 10*time.Second)
	}
	u.awaitPayouts()
	stop()
	sending.Wait()
	failures := u.retries.Load()
	t.Logf("%d of %d requests failed", failures, sent)
	if int(failures) > sent/100 {
		t.Errorf("more than 1 %% of the requests failed")
	}
	for key, node := range failed.Range { // the bank's book can be judged only once each has its answer
		u.await("a failed request's answer", func() bool { return load.request(t.Context(), node.(*client.Client), key.(string)) })
	}
	load.judge(book)
}

// TestDatabaseOutages stops, freezes and crashes PostgreSQL while callers retry.
func TestDatabaseOutages(t *testing.T) {
	load, db, book := startBankLoad(t)
	u := load.u
	ctx, stop := context.WithCancel(t.Context())
	var paying sync.WaitGroup
	defer paying.Wait()
	defer stop()
	for caller := range outageCallers {
		paying.Go(func() { load.run(ctx, caller) })
	}
	u.awaitPayouts()
	rounds := torture.Of(3, 30)
	for round := range rounds {
		kind, length := outageKinds[round%len(outageKinds)], outageLengths[round%len(outageLengths)]
		u.interrupt(db, kind, length)
		back := time.Now()
		for i, node := range load.nodes {
			u.await(fmt.Sprint("node ", i, " to serve"), func() bool {
				return load.request(ctx, node, fmt.Sprintf("8%03d%d", round, i)) && readiness(ctx, node) == nil
			})
		}
		t.Logf("outage %d, %s for %v: all nodes serve after %.1f s", round+1, kind, length, time.Since(back).Seconds())
		u.awaitPayouts()
	}
	stop()
	paying.Wait()
	for i := range u.nodes { // no stored mark may be ahead of the database either
		u.stop(i)
		u.start(i, thisRelease, u.clusterFlags(i)...)
	}
	load.judge(book)
	t.Logf("%d outages, %d payouts, %d retries", rounds, len(load.accepted), u.retries.Load())
}

// interrupt returns when the server is back.
func (u *upgrade) interrupt(db *postgres.Server, kind string, length time.Duration) {
	var frozen []int
	if kind != "stopped" {
		frozen = u.freeze(db)
	}
	signal := func(s syscall.Signal) {
		for _, pid := range frozen {
			_ = syscall.Kill(pid, s) // it may have been ending
		}
	}
	if kind == "frozen" {
		time.Sleep(length)
		signal(syscall.SIGCONT)
		return
	}
	signal(syscall.SIGKILL)
	db.Stop()
	time.Sleep(length)
	ctx, cancel := context.WithTimeout(u.t.Context(), stepTimeout)
	defer cancel()
	u.must(db.Resume(ctx))
}

// freeze pauses the server's processes. Each has its own process group, so they are found by their parent.
func (u *upgrade) freeze(db *postgres.Server) []int {
	main, err := db.PID()
	u.must(err)
	all := []int{main}
	u.must(syscall.Kill(main, syscall.SIGSTOP))
	files, _ := filepath.Glob("/proc/[0-9]*/status") // the pattern is valid
	for _, file := range files {
		status, _ := os.ReadFile(file) // the process may have ended
		pid, _ := strconv.Atoi(filepath.Base(filepath.Dir(file)))
		if bytes.Contains(status, fmt.Appendf(nil, "\nPPid:\t%d\n", main)) && syscall.Kill(pid, syscall.SIGSTOP) == nil {
			all = append(all, pid)
		}
	}
	if len(all) == 1 {
		u.t.Error("found no process of the server but the main one")
	}
	return all
}

// connectBank runs deploy/bank as the first node's rail, and returns the file of its book.
func (u *upgrade) connectBank() (book string) {
	if out, err := exec.Command("go", "build", "-o", u.path("bank"), "../../../../deploy/bank").CombinedOutput(); err != nil {
		u.t.Fatalf("build the bank: %v\n%s", err, out)
	}
	address, token, book := port.Of(u.t).Address(), u.path("bank.token"), u.path("bank.jsonl")
	u.must(os.WriteFile(token, []byte("0123456789abcdef"), 0o600))
	bank := exec.Command(u.path("bank"), "--listen", address, "--book", book, "--token", token, "--balance", "10000000.00")
	u.must(bank.Start())
	u.t.Cleanup(func() { kill(&bank) })
	u.await("the bank", func() bool {
		conn, err := net.Dial("tcp", address)
		return err == nil && conn.Close() == nil
	})
	u.run(0, thisRelease, "rails", "add", "http", "--set", "address=http://"+address, "--set", "token=file:"+token, "--keep-top-ups")
	return book
}

// bankLoad requests payouts to bank accounts.
type bankLoad struct {
	u     *upgrade
	nodes []*client.Client

	mu       sync.Mutex
	accepted map[string]string // amount and account, by payout number
}

// run repeats each request, at the nodes in turn, until it is accepted. It finishes the last one.
func (l *bankLoad) run(ctx context.Context, caller int) {
	for n, try := 0, caller; ctx.Err() == nil; n++ {
		for done := false; !done && !l.u.t.Failed(); try++ {
			done = l.request(l.u.t.Context(), l.nodes[try%len(l.nodes)], fmt.Sprintf("%d%06d", caller, n))
			time.Sleep(outagePause)
		}
		if l.u.t.Failed() {
			return
		}
	}
}

// request reports whether the payout with a key of digits was accepted. Its account and amount derive from the key.
func (l *bankLoad) request(ctx context.Context, node *client.Client, key string) bool {
	r, account := payout(key), "62220000000"+key
	r.Customer, r.Money.Amount = "bank:"+account+", Anna", "1."+key[len(key)-2:]
	answer, err := node.Merchant("m1").RequestPayout(ctx, r, client.WithKey(key))
	if err != nil {
		retryable := errors.As(err, new(*client.Unavailable)) || errors.As(err, new(*client.OutcomeUnknown))
		if !retryable {
			l.u.t.Errorf("payout %s: %v", key, err)
		}
		l.u.retries.Add(1)
		return false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.accepted[answer.Value.PayoutNo] = r.Money.Amount + " " + account
	l.u.paid.Add(1)
	return true
}

// judge compares what callers were told with the log, the views and the bank's book.
func (l *bankLoad) judge(book string) {
	u, t := l.u, l.u.t
	store, err := datadir.OpenEngine(t.Context(), datadir.Engine{Address: u.store}, true)
	u.must(err)
	defer store.Close()
	u.await("all payouts to be paid", func() bool {
		asked, paid, err := payouts(t.Context(), store)
		u.must(err)
		if len(asked) != len(l.accepted) {
			t.Fatalf("the log has %d payouts, but %d were accepted", len(asked), len(l.accepted))
		}
		return paid == len(asked)
	})
	found, err := audit.Check(t.Context(), store, audit.CheckOptions{})
	u.must(err)
	for _, v := range found.First {
		t.Errorf("the log breaks a rule: %+v", v)
	}

	lines, err := os.ReadFile(book)
	u.must(err)
	paid := map[string]string{}
	for line := range bytes.Lines(lines) {
		var p struct {
			Reference, Amount, State string
			Payee                    struct{ Account string }
		}
		u.must(json.Unmarshal(line, &p))
		if p.State != "paid" || paid[p.Reference] != "" {
			t.Errorf("the bank's book has %s", line)
		}
		paid[p.Reference] = p.Amount + " " + p.Payee.Account
	}
	if diff := cmp.Diff(l.accepted, paid); diff != "" {
		t.Errorf("(-accepted +paid by the bank):\n%s", diff)
	}
	u.await("the views to list what the bank paid", func() bool {
		listed := 0
		for p, err := range l.nodes[0].Merchant("m1").Payouts(t.Context(), client.PayoutFilter{}) {
			if err != nil || p.Status != "PAID" || !strings.HasPrefix(paid[p.PayoutNo], p.Money.Amount+" ") {
				return false
			}
			listed++
		}
		return listed == len(paid)
	})
}
