//go:build long

package cluster

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/network/port"
)

// visitInterval is the time between two payouts, whether or not the earlier one was answered.
const visitInterval = time.Second

// TestBehindTheBalancer runs three nodes behind deploy/haproxy.cfg, with a client that never retries.
func TestBehindTheBalancer(t *testing.T) {
	if testing.Short() {
		t.Skip("long: real servers")
	}
	if _, err := exec.LookPath("haproxy"); err != nil {
		skip(t, "haproxy is not installed")
	}
	servers := natstest.NewCluster(t, 3)
	u := newUpgrade(t, servers.URL(), 3)
	u.seed(thisRelease, 0)
	u.run(0, thisRelease, "store", "copy", "--to", u.store)
	for i := range u.nodes {
		u.start(i, thisRelease, u.clusterFlags(i)...)
	}
	b := startBalancer(u)
	for _, path := range []string{"/metrics", "/%6detrics"} {
		if status, _ := b.get(b.url + path); status != http.StatusNotFound {
			t.Errorf("%s: status %d, want 404", path, status)
		}
	}

	b.underLoad("rolling restart", func() {
		for i := range u.nodes {
			u.stop(i)
			u.start(i, thisRelease, u.clusterFlags(i)...)
		}
	})
	b.underLoad("killed leader", func() { servers.Leader("AMENDS").Kill() })

	for _, s := range servers.Servers {
		s.Kill()
	}
	u.await("all nodes to fail /readyz without a store", func() bool { return b.findReadyNode() != nil })
	u.await("the balancer to use nodes that are not ready", b.hasNoReadyNode)
	if status, body := b.get(b.url + "/readyz"); status != http.StatusServiceUnavailable || !json.Valid(body) {
		t.Errorf("without a ready node: %d %s, want a node's own response", status, body)
	}
}

// balancer is HAProxy in front of the nodes, and a client of it.
type balancer struct {
	*upgrade
	url, monitor string
	web          *http.Client
	sent, failed atomic.Int64
}

// startBalancer changes the addresses, files and user of the shipped configuration, and adds a log of
// failed requests and a monitor.
func startBalancer(u *upgrade) *balancer {
	read := func(name string) string {
		text, err := os.ReadFile(name)
		u.must(err)
		return string(text)
	}
	config := read("../../../../deploy/haproxy.cfg")
	replace := func(shipped, local string) {
		if !strings.Contains(config, shipped) {
			u.t.Fatalf("haproxy.cfg has no %q", shipped)
		}
		config = strings.ReplaceAll(config, shipped, local)
	}
	address, monitor := port.Of(u.t).Address(), port.Of(u.t).Address()
	replace("user haproxy", "")
	replace("group haproxy", "")
	replace("frontend ledger\n", "frontend ledger\n log stderr format raw daemon\n option httplog\n option dontlog-normal\n")
	replace("bind :80", "bind "+port.Of(u.t).Address())
	replace("bind :443", "bind "+address)
	replace("/etc/haproxy/nodes-ca.pem", u.path("cert.pem"))
	replace("/etc/haproxy/ledger.pem", u.path("ledger.pem"))
	for i, n := range u.nodes {
		replace(fmt.Sprintf("10.0.0.1%d:8787", i+1), n.address)
		replace(fmt.Sprintf("node%d.shop.example", i+1), "test")
	}
	config += "frontend monitor\n bind " + monitor + "\n monitor-uri /\n monitor fail if { nbsrv(ready) eq 0 }\n"
	u.must(os.WriteFile(u.path("ledger.pem"), []byte(read(u.path("cert.pem"))+read(u.path("key.pem"))), 0o600))
	u.must(os.WriteFile(u.path("haproxy.cfg"), []byte(config), 0o600))
	cmd := exec.Command("haproxy", "-db", "-f", u.path("haproxy.cfg"))
	cmd.Stderr = os.Stderr
	u.must(cmd.Start())
	u.t.Cleanup(func() { kill(&cmd) })

	b := &balancer{upgrade: u, url: "https://" + address, monitor: "http://" + monitor + "/"}
	b.web = &http.Client{Timeout: patience, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: u.trust.RootCAs}, MaxIdleConnsPerHost: 64}}
	u.t.Cleanup(b.web.CloseIdleConnections)
	u.await("the balancer", func() bool {
		status, _ := b.get(b.url + "/readyz")
		return status == http.StatusOK
	})
	return b
}

// underLoad sends requests before, during and after a disturbance. The balancer would hide it if
// no node were ready, so the nodes are probed too.
func (b *balancer) underLoad(name string, disturb func()) {
	ctx, stop := context.WithCancel(b.t.Context())
	var running sync.WaitGroup
	defer func() {
		stop()
		running.Wait()
		b.t.Logf("%s: %d of %d requests failed", name, b.failed.Swap(0), b.sent.Swap(0))
	}()
	running.Go(func() {
		visits := 0
		for range clock.Ticks(ctx, visitInterval) {
			visits++
			key := fmt.Sprint(name, " ", visits)
			running.Go(func() { b.visit(key) })
			running.Go(func() {
				if err := b.findReadyNode(); err != nil {
					b.t.Errorf("%s: no node is ready: %v", key, err)
				}
			})
		}
	})
	b.awaitPayouts()
	disturb()
	b.awaitPayouts()
}

// visit requests a payout, reads it, and lists the newest ones.
func (b *balancer) visit(key string) {
	payouts := b.url + "/v1/merchants/m1/payouts"
	request, _ := json.Marshal(payout(key)) // it has only strings
	var created types.Payout
	if !b.call(http.MethodPost, payouts, key, request, &created) {
		return
	}
	b.call(http.MethodGet, payouts+"/"+created.PayoutNo, "", nil, new(types.Payout))
	b.call(http.MethodGet, payouts+"?limit=5", "", nil, new(any))
	b.paid.Add(1)
}

// call counts a request, which must succeed.
func (b *balancer) call(method, url, key string, request []byte, result any) bool {
	b.sent.Add(1)
	status, body := b.send(method, url, key, request)
	ok := status/100 == 2 && json.Unmarshal(body, result) == nil
	if !ok {
		b.failed.Add(1)
		b.t.Errorf("%s %s %s: %d %s", method, url, key, status, body)
	}
	return ok
}

func (b *balancer) findReadyNode() (err error) {
	for _, n := range b.nodes {
		status, body := b.get("https://" + n.address + "/readyz")
		if status == http.StatusOK {
			return nil
		}
		err = errors.Join(err, fmt.Errorf("%s: %d %s", n.address, status, body))
	}
	return err
}

func (b *balancer) hasNoReadyNode() bool {
	status, _ := b.get(b.monitor)
	return status == http.StatusServiceUnavailable
}

func (b *balancer) get(url string) (status int, body []byte) {
	return b.send(http.MethodGet, url, "", nil)
}

// send returns status 0 and the error if there is no response.
func (b *balancer) send(method, url, key string, request []byte) (status int, body []byte) {
	r, err := http.NewRequest(method, url, nil)
	if err != nil {
		return 0, []byte(err.Error())
	}
	// Without GetBody, net/http cannot silently repeat a request whose connection was closed.
	r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(request)), int64(len(request))
	r.Header.Set("Authorization", "Bearer "+b.token)
	if key != "" {
		r.Header.Set("Idempotency-Key", key)
		r.Header.Set("Content-Type", "application/json")
	}
	response, err := b.web.Do(r)
	if err != nil {
		return 0, []byte(err.Error())
	}
	defer response.Body.Close()
	body, err = io.ReadAll(response.Body)
	if err != nil {
		return 0, []byte(err.Error())
	}
	return response.StatusCode, body
}
