//go:build long

package cluster

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/rails/sandbox"
)

const (
	callers = 6 // each has one request under way
	// thinks is how long a caller pauses: the test is about faults, not about speed.
	thinks = 10 * time.Millisecond
	// backUsually is how long payouts may have to wait on a machine that does nothing else.
	backUsually = 10 * time.Second
	// backWithin ends a test in which payouts never resume after a fault. It is no goal for speed.
	backWithin = 3 * time.Minute
)

// TestFaults has everything fail that a ledger on three hosts is made of, while payouts are asked for.
func TestFaults(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short nothing is killed")
	}
	if inNetwork(t) {
		return
	}
	merchants := []string{"m0", "m1", "m2", "m3"}
	l := newLedger(t, 3, merchants)
	d := &demand{l: l, merchants: merchants, answers: map[string]string{}, last: make([]atomic.Int64, callers)}
	d.begin()
	faults := []struct {
		name string
		make func(i int) (mend func())
	}{
		{"the log's leader is killed", func(int) func() {
			i := l.current()
			kill(&l.hosts[i].nats)
			return func() { l.startNATS(i) }
		}},
		{"a host is cut off", func(i int) func() {
			l.hosts[i].cut()
			d.refused(i)
			return l.hosts[i].mend
		}},
		{"a node is killed", func(i int) func() {
			kill(&l.hosts[i].amends)
			return func() { l.startNode(i) }
		}},
		{"a node stands still", func(i int) func() {
			p := l.hosts[i].amends.Process
			if err := p.Signal(syscall.SIGSTOP); err != nil {
				t.Error(err)
			}
			return func() { _ = p.Signal(syscall.SIGCONT) } // else it is found dead
		}},
		{"everything is killed", func(int) func() {
			for _, h := range l.hosts {
				kill(&h.nats)
				kill(&h.amends)
			}
			for i := range l.hosts {
				l.startNATS(i)
			}
			l.answers() // a node that finds no server ends, and whoever watches it starts it again
			for i := range l.hosts {
				l.startNode(i)
			}
			return func() {}
		}},
	}
	longest := map[string]time.Duration{}
	rounds := torture.Of(len(faults), 1_000)
	for round := range rounds {
		f := faults[round%len(faults)]
		began := time.Now()
		mend := f.make(rand.IntN(len(l.hosts)))
		took := d.back(f.name, began)
		d.tell(took)
		longest[f.name] = max(longest[f.name], took)
		mend()
		l.ready()
		l.current()
		t.Logf("%3d %s: payouts again after %.1f s, all whole after %.1f s", round, f.name, took.Seconds(), time.Since(began).Seconds())
		if t.Failed() {
			break
		}
	}
	d.end()
	d.judge()
	t.Logf("%d faults, %d payouts; longest without: %v", rounds, len(d.answers), longest)
}

// demand are callers who ask for payouts, each until somebody answers.
type demand struct {
	l         *ledger
	merchants []string
	stop      context.CancelFunc
	working   sync.WaitGroup

	last []atomic.Int64 // when the last request began that was answered, by caller

	mu      sync.Mutex
	answers map[string]string // payouts by merchant and key
	// troubles are what took callers long during the present fault.
	troubles []string
}

func (d *demand) begin() {
	ctx, stop := context.WithCancel(context.Background())
	d.stop = stop
	for i := range callers {
		var nodes []client.Merchant
		for n := range d.l.hosts {
			nodes = append(nodes, d.l.client(n, d.merchants[i%len(d.merchants)]))
		}
		d.working.Go(func() {
			for n := 0; ctx.Err() == nil; n++ {
				d.ask(ctx, nodes, i, fmt.Sprintf("caller %d payout %d", i, n))
				time.Sleep(thinks)
			}
		})
	}
}

func payout(key string) types.PayoutRequest {
	return types.PayoutRequest{Money: types.Money{Amount: "1.00", Currency: "CNY"}, Reason: "shipping", OrderNo: key, Customer: "buyer of " + key}
}

// ask gives a request to one node after the other.
func (d *demand) ask(ctx context.Context, nodes []client.Merchant, caller int, key string) {
	for next := rand.IntN(len(nodes)); ctx.Err() == nil; next++ {
		m := nodes[next%len(nodes)]
		began := time.Now()
		answer, err := m.RequestPayout(ctx, payout(key), client.WithKey(key))
		if client.IsRefusal(err) {
			d.l.t.Errorf("%s %s is refused: %v", m.ID(), key, err)
			return
		}
		if err != nil {
			var unknown *client.OutcomeUnknown
			if away := (*client.Unavailable)(nil); !errors.As(err, &away) && !errors.As(err, &unknown) && ctx.Err() == nil {
				d.l.t.Errorf("%s %s: %v", m.ID(), key, err)
				return
			}
			if took := time.Since(began); took > time.Second {
				d.mu.Lock()
				d.troubles = append(d.troubles, fmt.Sprintf("caller %d at node %d for %.1f s: %v", caller, next%len(nodes), took.Seconds(), err))
				d.mu.Unlock()
			}
			time.Sleep(thinks)
			continue
		}
		d.mu.Lock()
		d.answers[m.ID()+" "+key] = answer.Value.PayoutNo
		d.mu.Unlock()
		d.last[caller].Store(began.UnixNano())
		return
	}
}

// back waits until each caller has an answer to a request that it made after a moment.
func (d *demand) back(what string, after time.Time) time.Duration {
	for i := range d.last {
		for d.last[i].Load() < after.UnixNano() {
			if time.Since(after) > backWithin {
				d.l.t.Errorf("%s: caller %d still has no answer after %v", what, i, backWithin)
				return time.Since(after)
			}
			time.Sleep(5 * time.Millisecond)
		}
	}
	return time.Since(after)
}

// tell says what callers met, where it took long.
func (d *demand) tell(took time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if took > backUsually {
		for _, t := range d.troubles {
			d.l.t.Log(t)
		}
	}
	d.troubles = nil
}

// refused asks a node that is cut off from the others, on its own host.
func (d *demand) refused(i int) {
	answered := make(chan error, 1)
	go d.l.hosts[i].within(func() {
		_, err := d.l.client(i, d.merchants[0]).RequestPayout(context.Background(), payout("nobody"), client.WithKey(fmt.Sprint("cut off ", time.Now())))
		answered <- err
	})
	if err := <-answered; err == nil {
		d.l.t.Errorf("node %d is alone, and takes payouts", i)
	}
	d.l.await(fmt.Sprintf("node %d to say that it is not ready", i), func() (err error) {
		go d.l.hosts[i].within(func() { answered <- d.l.isReady(i) })
		if <-answered == nil {
			err = errors.New("it says that it is")
		}
		return err
	})
}

func (d *demand) end() {
	d.stop()
	d.working.Wait()
}

// judge compares what callers were told with the log, and the log with the rail's book.
func (d *demand) judge() {
	t := d.l.t
	store, err := datadir.OpenEngine(t.Context(), datadir.Engine{Address: d.l.store}, true)
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	db, err := pgsql.OpenShared(t.Context(), d.l.views)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	book, err := sandbox.OpenShared(t.Context(), db, "")
	if err != nil {
		t.Fatal(err)
	}
	var asked map[string]string
	var paid int
	d.l.await("all payouts to be paid", func() (err error) {
		if asked, paid, err = payouts(t.Context(), store); err == nil && paid < len(asked) {
			err = fmt.Errorf("%d of %d are", paid, len(asked))
		}
		return err
	})
	for key, no := range d.answers {
		if asked[key] != no {
			t.Errorf("%s was answered with payout %s, the log has %q", key, no, asked[key])
		}
	}
	entries := 0
	for e, err := range book.Entries(t.Context()) {
		if err != nil {
			t.Fatal(err)
		}
		if entries++; e.Money.Minor != 100 {
			t.Errorf("the rail paid %v for %s", e.Money, e.Reference)
		}
	}
	if entries != paid {
		t.Errorf("the rail paid %d payouts, the log has %d", entries, paid)
	}
	found, err := audit.Check(t.Context(), store, audit.CheckOptions{Rail: &audit.Rail{Name: sandbox.Name, Payments: payments(book)}})
	if err != nil {
		t.Fatal(err)
	}
	for _, v := range found.First {
		t.Errorf("the log breaks a rule: %+v", v)
	}
}

// payouts reads all requests by merchant and key, and how many payouts were paid.
func payouts(ctx context.Context, store eventstore.Store) (asked map[string]string, paid int, err error) {
	asked = map[string]string{}
	keys := map[string]string{} // of each stream's latest command: only its first event has the key
	for e, err := range store.ReadAll(ctx, 0, eventstore.Filter{StreamPrefix: domain.MerchantStream("")}, 0) {
		if err != nil {
			return nil, 0, err
		}
		meta, events, err := domain.DecodeMeta(e.Meta)
		if err != nil {
			return nil, 0, err
		}
		if events > 0 {
			keys[e.Stream] = meta.Key
		}
		switch e.Type {
		case domain.TypeName(domain.PayoutPaid{}):
			paid++
		case domain.TypeName(domain.PayoutRequested{}):
			no, err := domain.PayoutOf(e.Data)
			if err != nil {
				return nil, 0, err
			}
			merchant, _ := domain.MerchantOfStream(e.Stream)
			key := merchant + " " + keys[e.Stream]
			if asked[key] != "" {
				return nil, 0, fmt.Errorf("%s is in the log as %s and as %s", key, asked[key], no)
			}
			asked[key] = no
		}
	}
	return asked, paid, nil
}

func payments(book *sandbox.Shared) func(context.Context) iter.Seq2[audit.Payment, error] {
	return func(ctx context.Context) iter.Seq2[audit.Payment, error] {
		return func(yield func(audit.Payment, error) bool) {
			for e, err := range book.Entries(ctx) {
				p := audit.Payment{Reference: e.Reference, Merchant: e.Merchant, Money: e.Money, Payee: e.Payee, Note: e.Note, State: e.State}
				if !yield(p, err) {
					return
				}
			}
		}
	}
}
