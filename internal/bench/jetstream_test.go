package bench

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/jetstream"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
)

func TestMain(m *testing.M) { natstest.Main(m) }

// heldStore counts appends, and holds them back while its gate is locked.
type heldStore struct {
	*jetstream.Store
	gate    sync.RWMutex
	appends atomic.Int64
}

func (s *heldStore) AppendBatch(ctx context.Context, ws []eventstore.Write) []eventstore.Result {
	s.gate.RLock()
	defer s.gate.RUnlock()
	s.appends.Add(1)
	return s.Store.AppendBatch(ctx, ws)
}

// Payouts of one merchant that queue up behind an append share the next ones, so the cost of
// an append on three servers does not limit a hot merchant.
func TestHotMerchantSharesAppendsOnCluster(t *testing.T) {
	if testing.Short() {
		t.Skip("long: large input")
	}
	const payouts, leastPerAppend = 1024, 20
	rig, store := rigOn(t, natstest.NewCluster(t, 3).URL(), 1)
	if err := prepare(t.Context(), rig.Ledger, 1, true); err != nil {
		t.Fatal(err)
	}
	load := NewPayouts(rig, 1, 1)
	results := make(chan error, payouts)
	store.appends.Store(0)
	store.gate.Lock()
	for range payouts {
		rig.Ledger.DoLater(t.Context(), load.Next(0), func(r ledger.Receipt, err error) { results <- accepted(r, err) })
	}
	store.gate.Unlock()
	for range payouts {
		if err := <-results; err != nil {
			t.Fatal(err)
		}
	}
	if n := store.appends.Load(); n < 1 || n > payouts/leastPerAppend {
		t.Errorf("%d payouts took %d appends, want 1 to %d", payouts, n, payouts/leastPerAppend)
	}
}

// BenchmarkHotMerchantOnCluster compares one caller, whose payouts take an append each, with
// many callers of the same merchant, on three servers that sync every write.
func BenchmarkHotMerchantOnCluster(b *testing.B) {
	const callers, round = 1024, time.Second
	rig, _ := rigOn(b, natstest.NewCluster(b, 3).URL(), 1)
	if err := prepare(b.Context(), rig.Ledger, 1, true); err != nil {
		b.Fatal(err)
	}
	measure := func(callers int) float64 {
		r, err := Run(callers, round, NewPayouts(rig, 1, callers).Do)
		if err != nil {
			b.Fatal(err)
		}
		return r.PerSecond()
	}
	measure(callers) // warm-up
	var alone, together float64
	for b.Loop() {
		alone += measure(1)
		together += measure(callers)
	}
	b.ReportMetric(alone/float64(b.N), "alone-payouts/s")
	b.ReportMetric(together/float64(b.N), "together-payouts/s")
	b.ReportMetric(together/alone, "ratio")
}

// rigOn is a ledger on servers, beside others that may be there.
func rigOn(t testing.TB, address string, merchants int) (*Rig, *heldStore) {
	t.Helper()
	servers, err := jetstream.Open(t.Context(), jetstream.Options{Address: address})
	if err != nil {
		t.Fatal(err)
	}
	store, fs := &heldStore{Store: servers}, vfs.NewMem()
	keys, err := keyindex.Open(keyindex.Options{FS: fs, Dir: "/keys"})
	if err != nil {
		t.Fatal(err)
	}
	snapshots, err := snapshot.Open(snapshot.Options{FS: fs, Dir: "/snapshots", Shape: domain.Shape()})
	if err != nil {
		t.Fatal(err)
	}
	rig := &Rig{keys: keys, snapshots: snapshots}
	for i := range agentsOf(merchants) {
		rig.agents = append(rig.agents, domain.Actor{Role: domain.RoleAgent, ID: AgentName(i)})
	}
	if rig.Ledger, err = ledger.Open(t.Context(), ledger.Options{
		Store: store, Keys: keys, Snapshots: snapshots, Codes: oneCode{}, Clock: clock.Real{}, FingerprintKey: []byte("a key of thirty-two bytes, or so"),
	}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := errors.Join(rig.Ledger.Close(), snapshots.Close(), keys.Close(), store.Close()); err != nil {
			t.Error(err)
		}
	})
	return rig, store
}

// threeLedgers are ledgers on one cluster, which has so many merchants.
func threeLedgers(t testing.TB, merchants int) (rigs []*Rig) {
	t.Helper()
	address := natstest.NewCluster(t, 3).URL()
	for range 3 {
		rig, _ := rigOn(t, address, merchants)
		rigs = append(rigs, rig)
	}
	if err := prepare(t.Context(), rigs[0].Ledger, merchants, true); err != nil {
		t.Fatal(err)
	}
	return rigs
}

// shareOut divides merchants among ledgers and runs the load of each concurrently.
func shareOut(t testing.TB, rigs []*Rig, merchants, callers int, run func(*Payouts) error) {
	var all sync.WaitGroup
	for i, rig := range rigs {
		load := NewPayouts(rig, merchants/len(rigs), callers/len(rigs))
		for m := range load.merchants {
			load.merchants[m].name = MerchantName(m*len(rigs) + i)
		}
		all.Go(func() {
			if err := run(load); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
}

// Three ledgers take over the merchants that one has served, and accept all their payouts.
func TestManyMerchantsOnNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("long: large input")
	}
	const merchants = 60
	rigs := threeLedgers(t, merchants)
	for _, active := range [][]*Rig{rigs[:1], rigs, rigs[:1]} {
		shareOut(t, active, merchants, len(active), func(load *Payouts) error {
			requests := make([]ledger.Request, 3*len(load.merchants))
			for i := range requests {
				requests[i] = load.Next(0)
			}
			var err error
			for _, r := range load.rig.Ledger.DoBatch(t.Context(), requests) {
				err = errors.Join(err, accepted(r.Receipt, r.Err))
			}
			return err
		})
	}
}

// BenchmarkManyMerchantsOnNodes compares one ledger that has all merchants with three that have
// a third each. Three are faster only where each, and each server, has a processor.
func BenchmarkManyMerchantsOnNodes(b *testing.B) {
	const merchants, callers, round = 600, 768, time.Second
	rigs := threeLedgers(b, merchants)
	measure := func(rigs []*Rig) float64 {
		var perSecond atomic.Int64
		for range 2 { // the first round loads the merchants' states
			perSecond.Store(0)
			shareOut(b, rigs, merchants, callers, func(load *Payouts) error {
				r, err := Run(len(load.callers), round, load.Do)
				if err == nil {
					perSecond.Add(int64(r.PerSecond()))
				}
				return err
			})
		}
		return float64(perSecond.Load())
	}
	var one, three float64
	for b.Loop() {
		one += measure(rigs[:1])
		three += measure(rigs)
	}
	b.ReportMetric(one/float64(b.N), "one-payouts/s")
	b.ReportMetric(three/float64(b.N), "three-payouts/s")
	b.ReportMetric(three/one, "ratio")
}
