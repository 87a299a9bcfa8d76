//go:build long

package cluster

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/selfsigned"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/network/port"
)

const (
	thisRelease = "/proc/self/exe"
	// stepTimeout ends a step that never finishes. It is no goal for speed.
	stepTimeout = 20 * time.Minute
)

// TestRollingUpgrade follows docs/operating/upgrade.md on two nodes, while a client pays and reads.
func TestRollingUpgrade(t *testing.T) {
	old := os.Getenv("AMENDS_TEST_UPGRADE_FROM")
	if old == "" {
		t.Skip("SKIPPED: AMENDS_TEST_UPGRADE_FROM names no binary of the previous release")
	}
	stored, err := strconv.Atoi(cmp.Or(os.Getenv("AMENDS_TEST_UPGRADE_PAYOUTS"), "2000"))
	if err != nil {
		t.Fatal(err)
	}
	u := newUpgrade(t, natstest.New(t).URL, 2)
	u.seed(old, stored)
	u.run(0, old, "store", "copy", "--to", u.store)
	for i := range u.nodes {
		u.start(i, old, u.clusterFlags(i)...)
		u.awaitViews(i)
	}

	ctx, stop := context.WithCancel(t.Context())
	var paying sync.WaitGroup
	defer paying.Wait()
	defer stop()
	paying.Go(func() { u.pay(ctx) })
	u.awaitPayouts()
	for i := range u.nodes {
		u.stop(i)
		u.start(i, thisRelease, u.clusterFlags(i)...)
		t.Logf("node %d is upgraded and ready; %d payouts so far", i, u.paid.Load())
		u.awaitPayouts()
	}
	for i, n := range u.nodes {
		u.awaitViews(i)
		u.await("the copy of the views to be deleted", func() bool {
			_, err := os.Stat(filepath.Join(n.home, "views.db"))
			return errors.Is(err, os.ErrNotExist)
		})
	}
	u.awaitPayouts()
	t.Logf("%d stored payouts, %d during the upgrade, %d retries at a stopping node", stored, u.paid.Load(), u.retries.Load())
}

type upgrade struct {
	t                   *testing.T
	dir                 string
	store, views, token string
	trust               *tls.Config
	nodes               []*upgradedNode
	paid, retries       atomic.Int64
}

type upgradedNode struct {
	home, address string
	cmd           *exec.Cmd
	stops         atomic.Int64 // odd from a stop until the next start
}

func newUpgrade(t *testing.T, store string, nodes int) *upgrade {
	u := &upgrade{t: t, dir: t.TempDir(), store: store, views: projtest.PostgresURL(t), nodes: make([]*upgradedNode, nodes)}
	u.trust = &tls.Config{RootCAs: selfsigned.Write(t, u.path("cert.pem"), u.path("key.pem"), net.IPv4(127, 0, 0, 1))}
	for i := range u.nodes {
		n := &upgradedNode{home: u.path(fmt.Sprint("node", i)), address: port.Of(t).Address()}
		n.stops.Store(1)
		u.nodes[i] = n
		u.must(os.Mkdir(n.home, 0o700))
		t.Cleanup(func() { kill(&n.cmd) })
	}
	return u
}

func (u *upgrade) path(name string) string { return filepath.Join(u.dir, name) }

func (u *upgrade) must(err error) {
	u.t.Helper()
	if err != nil {
		u.t.Fatal(err)
	}
}

func (u *upgrade) command(i int, binary string, args ...string) *exec.Cmd {
	cmd := exec.Command(binary, args...)
	cmd.Env = []string{
		role + "=" + roleAmends, "HOME=" + u.dir, "AMENDS_HOME=" + u.nodes[i].home, "AMENDS_LANG=en", "SSL_CERT_FILE=" + u.path("cert.pem"),
		"AMENDS_LIMITS_PERSON=none", "AMENDS_LIMITS_MERCHANT=none", "AMENDS_LIMITS_SYSTEM=none",
		"AMENDS_SERVE_REQUEST_TIMEOUT=5m", // a node's first request replays the merchant's events, which is slow on a busy machine
	}
	cmd.Stderr = os.Stderr
	return cmd
}

func (u *upgrade) run(i int, binary string, args ...string) string {
	u.t.Helper()
	out, err := u.command(i, binary, args...).Output()
	u.must(err)
	return string(out)
}

func (u *upgrade) clusterFlags(i int) []string {
	flags := []string{"--store", u.store, "--views", u.views}
	if i > 0 {
		flags = append(flags, "--secrets", filepath.Join(u.nodes[0].home, "secrets.json"))
	}
	return flags
}

// start returns when the node is ready.
func (u *upgrade) start(i int, binary string, flags ...string) {
	n := u.nodes[i]
	n.cmd = u.command(i, binary, append([]string{
		"serve", "--listen", n.address, "--tls-cert", u.path("cert.pem"), "--tls-key", u.path("key.pem"), "--nats", "off",
	}, flags...)...)
	if len(flags) > 0 {
		n.cmd.Env = append(n.cmd.Env, "AMENDS_SERVE_PEER=https://"+n.address)
	}
	u.must(n.cmd.Start())
	n.stops.Add(1)
	c := u.client(i)
	u.await("a node to be ready", func() bool { return readiness(u.t.Context(), c) == nil })
}

func (u *upgrade) stop(i int) {
	n := u.nodes[i]
	n.stops.Add(1)
	u.must(n.cmd.Process.Signal(syscall.SIGTERM))
	u.must(n.cmd.Wait())
	n.cmd = nil
}

// client tries each request once.
func (u *upgrade) client(i int) *client.Client {
	c, err := client.New("https://"+u.nodes[i].address, client.Options{
		Tokens: client.Token(u.token), TLS: u.trust, Patience: patience, TryTimeout: patience, Tries: 1,
	})
	if err != nil {
		panic(err) // the options are constant
	}
	u.t.Cleanup(func() { c.Close() })
	return c
}

func readiness(ctx context.Context, c *client.Client) error {
	r, err := c.Ready(ctx)
	if err == nil && !r.Ready {
		return fmt.Errorf("%+v", slices.DeleteFunc(r.Checks, func(c types.Check) bool { return c.OK }))
	}
	return err
}

func (u *upgrade) await(what string, done func() bool) {
	u.t.Helper()
	began := time.Now()
	for !done() {
		if u.t.Failed() || time.Since(began) > stepTimeout {
			u.t.Fatalf("gave up waiting for %s", what)
		}
		time.Sleep(200 * time.Millisecond)
	}
	u.t.Logf("waited %.1f s for %s", time.Since(began).Seconds(), what)
}

// awaitViews waits for a read that includes everything. Release 0.5.0 is ready before that.
func (u *upgrade) awaitViews(i int) {
	m := u.client(i).Merchant("m1")
	key := fmt.Sprint("views ", time.Now().UnixNano())
	u.await("current views", func() bool { return payAndRead(u.t.Context(), m, key) == nil })
}

func (u *upgrade) awaitPayouts() {
	goal := u.paid.Load() + 20
	u.await("20 more payouts", func() bool { return u.paid.Load() >= goal })
}

// seed stores payouts in the first node's own log, which is several times faster than in a cluster.
func (u *upgrade) seed(binary string, payouts int) {
	const limits = "name: standard\ncurrency: CNY\nagreement_version: \"1\"\nsms_exempt_max: \"20.00\"\namount_max: \"30.00\"\n"
	u.start(0, binary)
	u.must(os.WriteFile(u.path("policy.yaml"), []byte(testpolicy.Short(limits)), 0o600))
	u.run(0, binary, "policy", "publish", u.path("policy.yaml"))
	for _, line := range []string{
		"merchant register m1 --name Shop --mode POP-SOP --phone 13800138000 --self-after-sales --wallet-open",
		"service open --agreement 1", "wallet credit 10000000.00 --reference bank", "sms-exempt set 20.00",
	} {
		u.run(0, binary, strings.Fields(line)...)
	}
	u.token = strings.Fields(u.run(0, binary, "token", "issue", "--role", "owner", "--merchant", "m1", "--subject", "owner"))[0]
	m := u.client(0).Merchant("m1")
	for done := 0; done < payouts; done += client.MaxBatch {
		rows := make([]types.BatchRequest, min(client.MaxBatch, payouts-done))
		for i := range rows {
			rows[i].PayoutRequest = payout(fmt.Sprint("stored-", done+i))
		}
		answer, err := m.Batch(u.t.Context(), rows)
		u.must(err)
		for _, row := range answer.Value {
			if row.Problem != nil {
				u.t.Fatal(row.Problem)
			}
		}
		u.await(fmt.Sprint(done+len(rows), " stored payouts"), func() bool {
			last, err := m.Payout(u.t.Context(), answer.Value[len(rows)-1].PayoutNo)
			return err == nil && last.Status == "PAID"
		})
	}
	u.stop(0)
	// The sandbox's own book moves to PostgreSQL in one transaction, which times out if it is large.
	u.must(os.RemoveAll(filepath.Join(u.nodes[0].home, "sandbox")))
	// These views must not be taken for the copy that an upgraded node makes, if it needs one.
	u.must(os.Remove(filepath.Join(u.nodes[0].home, "views.db")))
}

// pay alternates between the nodes that are ready. Only a stopping node may fail a request.
func (u *upgrade) pay(ctx context.Context) {
	clients := [2]*client.Client{u.client(0), u.client(1)}
	for turn := 0; ctx.Err() == nil; turn++ {
		i, stops, err := u.readyNode(ctx, clients, turn)
		if err == nil {
			err = payAndRead(ctx, clients[i].Merchant("m1"), fmt.Sprint("during ", u.paid.Load()))
			if now := u.nodes[i].stops.Load(); err != nil && !errors.Is(err, errStale) && (now != stops || now%2 == 1) {
				u.retries.Add(1)
				continue
			}
		}
		if err != nil && ctx.Err() == nil {
			u.t.Errorf("payout %d, node %d: %v", u.paid.Load(), i, err)
			return
		}
		u.paid.Add(1)
		time.Sleep(10 * thinks)
	}
}

// readyNode asks the first node again at the end: the operator stops one as soon as the other is ready.
func (u *upgrade) readyNode(ctx context.Context, clients [2]*client.Client, first int) (i int, stops int64, err error) {
	for try := range 3 {
		i = (first + try) % 2
		stops = u.nodes[i].stops.Load()
		unready := readiness(ctx, clients[i])
		if unready == nil {
			return i, stops, nil
		}
		err = errors.Join(err, unready)
	}
	return i, stops, fmt.Errorf("no node is ready: %w", err)
}

var errStale = errors.New("stale response")

// payAndRead requests a payout, and finds it by number and in a listing.
func payAndRead(ctx context.Context, m client.Merchant, key string) error {
	answer, err := m.RequestPayout(ctx, payout(key), client.WithKey(key))
	if err != nil {
		return fmt.Errorf("request: %w", err)
	}
	no := answer.Value.PayoutNo
	if _, err := m.Payout(ctx, no); err != nil {
		return fmt.Errorf("read by number: %w", err)
	}
	page, err := m.PayoutsPage(ctx, client.PayoutFilter{}, client.Page{Limit: 5})
	if err != nil {
		return fmt.Errorf("list: %w", err)
	}
	if !slices.ContainsFunc(page.Payouts, func(p types.Payout) bool { return p.PayoutNo == no }) {
		return fmt.Errorf("%w: the listing lacks payout %s", errStale, no)
	}
	return nil
}
