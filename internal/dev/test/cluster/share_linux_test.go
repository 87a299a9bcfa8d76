//go:build long

package cluster

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/client"
)

const (
	// nodeShare is how much of a processor each node has, in hundredths: three of them, the servers
	// of their log, PostgreSQL and those who ask fit two processors then.
	nodeShare = 20
	shops     = 48
	askers    = 96
	measured  = 10 * time.Second
)

// BenchmarkNodesAddUp compares the throughput of one node and of three for many merchants, on hosts
// whose processors are the limit. Callers ask any node, as behind a load balancer. It measures
// once, whatever b.N is.
func BenchmarkNodesAddUp(b *testing.B) {
	if inNetwork(b) {
		return
	}
	var merchants []string
	for i := range shops {
		merchants = append(merchants, fmt.Sprint("m", i))
	}
	l := newLedger(b, 3, merchants)
	for _, h := range l.hosts {
		limit(b, h.amends.Process.Pid)
	}
	three := l.perSecond(merchants, len(l.hosts), "three")
	for _, h := range l.hosts[1:] {
		kill(&h.amends)
	}
	time.Sleep(2 * backUsually) // the first takes over what they had
	one := l.perSecond(merchants, 1, "one")
	kill(&l.hosts[0].amends) // its group can be removed then
	b.ReportMetric(one, "one-payouts/s")
	b.ReportMetric(three, "three-payouts/s")
	b.ReportMetric(three/one, "ratio")
}

// limit gives a process a share of a processor, by whichever control groups there are.
func limit(t testing.TB, pid int) {
	t.Helper()
	const period = 20_000 // microseconds
	quota := strconv.Itoa(period * nodeShare / 100)
	for _, group := range []struct{ root, file, text string }{
		{"/sys/fs/cgroup/cpu", "cpu.cfs_quota_us", quota},
		{"/sys/fs/cgroup", "cpu.max", quota + " " + strconv.Itoa(period)},
	} {
		dir := filepath.Join(group.root, fmt.Sprint("amends-test-", pid))
		if os.Mkdir(dir, 0o755) != nil {
			continue
		}
		t.Cleanup(func() { os.Remove(dir) })
		if group.root != "/sys/fs/cgroup" {
			_ = os.WriteFile(filepath.Join(dir, "cpu.cfs_period_us"), []byte(strconv.Itoa(period)), 0)
		}
		if os.WriteFile(filepath.Join(dir, group.file), []byte(group.text), 0) == nil &&
			os.WriteFile(filepath.Join(dir, "cgroup.procs"), []byte(strconv.Itoa(pid)), 0) == nil {
			return
		}
	}
	skip(t, "a process can't be given a share of a processor here")
}

// perSecond asks the first nodes for payouts, and tells how many were answered.
func (l *ledger) perSecond(merchants []string, nodes int, run string) float64 {
	l.t.Helper()
	var done atomic.Int64
	ctx, stop := context.WithCancel(l.t.Context())
	var asking sync.WaitGroup
	for i := range askers {
		m := l.client(i%nodes, merchants[i%len(merchants)])
		asking.Go(func() {
			for n := 0; ctx.Err() == nil; n++ {
				key := fmt.Sprint(run, " ", i, " ", n)
				if _, err := m.RequestPayout(ctx, payout(key), client.WithKey(key)); err == nil {
					done.Add(1)
				} else if client.IsRefusal(err) {
					l.t.Errorf("%s is refused: %v", key, err)
					return
				}
			}
		})
	}
	time.Sleep(measured / 2) // states come to memory
	before := done.Load()
	began := time.Now()
	time.Sleep(measured)
	rate := float64(done.Load()-before) / time.Since(began).Seconds()
	stop()
	asking.Wait()
	return rate
}
