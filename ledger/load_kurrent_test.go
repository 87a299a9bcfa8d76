package ledger

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/kurrent"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/patience"
)

// bridge lets a ledger in a synctest bubble use a store with real sockets. Calls run outside the
// bubble, one at a time, and simulated time stands still meanwhile.
type bridge struct {
	eventstore.Store
	ctx   context.Context
	calls chan func()
	done  chan struct{}
}

func newBridge(t *testing.T, store eventstore.Store) bridge {
	b := bridge{store, t.Context(), make(chan func()), make(chan struct{})}
	t.Cleanup(func() { close(b.calls) })
	go func() {
		for call := range b.calls {
			call()
			b.done <- struct{}{}
		}
	}()
	return b
}

func (b bridge) outside(call func()) {
	b.calls <- call
	<-b.done
}

func (b bridge) Head(_ context.Context, stream string) (head int64, err error) {
	b.outside(func() { head, err = b.Store.Head(b.ctx, stream) })
	return head, err
}

func (b bridge) Tail(context.Context) (tail eventstore.Position, err error) {
	b.outside(func() { tail, err = b.Store.Tail(b.ctx) })
	return tail, err
}

func (b bridge) AppendBatch(_ context.Context, ws []eventstore.Write) (results []eventstore.Result) {
	b.outside(func() { results = b.Store.AppendBatch(b.ctx, ws) })
	return results
}

func (b bridge) ReadStream(_ context.Context, stream string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	return b.events(b.Store.ReadStream(b.ctx, stream, from, o))
}

func (b bridge) ReadAll(_ context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return b.events(b.Store.ReadAll(b.ctx, after, f, limit))
}

func (b bridge) events(all iter.Seq2[eventstore.Recorded, error]) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		var (
			next func() (eventstore.Recorded, error, bool)
			stop func()
			e    eventstore.Recorded
			err  error
			more bool
		)
		b.outside(func() { next, stop = iter.Pull2(all) })
		defer b.outside(stop)
		for {
			b.outside(func() { e, err, more = next() })
			if !more || !yield(e, err) {
				return
			}
		}
	}
}

// pay takes a payout from its request to PAID.
func (h *harness) pay(merchant, key string) {
	h.t.Helper()
	no := h.do(payout(merchant, key, 1_00)).Payout()
	var last Receipt
	for i, c := range []domain.Command{domain.SubmitPayout{Payout: no, Rail: "bank"}, domain.RecordPaid{Payout: no}} {
		last = h.do(Request{Merchant: merchant, Key: fmt.Sprint(key, "/", i), Actor: processor, EffectiveAt: day(1), Command: c})
	}
	if _, paid := last.Events[0].(domain.PayoutPaid); !paid {
		h.t.Errorf("payout %s ended with %+v", key, last.Events)
	}
}

func TestLoadOutlastsTimeLimitsAndAnElection(t *testing.T) {
	for seed := range uint64(3) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			fake := kurrenttest.NewWithoutTLS(t, 3)
			store, err := kurrent.Open(t.Context(), kurrent.Options{Address: fake.URL()})
			if err != nil {
				t.Fatal(err)
			}
			defer store.Close()
			b := newBridge(t, store)
			synctest.Test(t, func(t *testing.T) { loadThroughElection(t, rand.New(rand.NewPCG(seed, 0)), fake, b) })
		})
	}
}

func loadThroughElection(t *testing.T, random *rand.Rand, fake *kurrenttest.Fake, b bridge) {
	first := newNode(t, Options{Store: b}).withLarge(5_000 + random.IntN(1_000))
	events, want := first.head(largeStream)+1, first.wallet("large")
	first.Close()

	reading := time.Duration(3+random.IntN(3)) * appendTimeout
	electionAt, elected := events/2+random.Int64N(500), false
	election, successor := time.Duration(13+random.IntN(30))*time.Second, 1+random.IntN(2)
	h := newNode(t, Options{IdleRecords: 500 + random.IntN(5_000), Store: &pacedStore{Store: b, before: func(ctx context.Context, revision int64) error {
		if revision != electionAt || elected {
			return clock.Sleep(ctx, reading/time.Duration(events))
		}
		elected = true
		b.outside(func() {
			fake.Nodes[0].Stop()
			fake.Lead(successor)
		})
		return errors.Join(clock.Sleep(ctx, election), eventstore.ErrUnavailable) // the read times out, and its page is lost
	}}})

	began, sent, paid := time.Now(), fake.Counts().EventsSent, 0
	for ; ; paid++ {
		limited, cancel := context.WithTimeout(t.Context(), 30*time.Second)
		_, err := h.Do(limited, topUp(-1))
		cancel()
		if err == nil {
			break
		}
		if !errors.Is(err, ErrLoading) || time.Since(began) > 2*reading {
			t.Fatalf("after %v: %v", time.Since(began), err)
		}
		asked := time.Now()
		h.pay("small", fmt.Sprint("meanwhile-", paid))
		if waited := time.Since(asked); waited > 0 {
			t.Errorf("the small merchant waited %v", waited)
		}
	}
	readings := float64(fake.Counts().EventsSent-sent) / float64(events)
	t.Logf("%.2f readings in %v; %d payouts meanwhile", readings, time.Since(began), paid)
	if readings > 1.2 || time.Since(began) < reading || !elected || paid < 6 {
		t.Errorf("want at most 1.2 readings of %v, with an election and payouts", reading)
	}
	if got := h.wallet("large"); got.Available != want.Available+1 {
		t.Errorf("wallet %+v, want one top-up more than %+v", got, want)
	}
	if _, err := h.Do(patience.Short(t.Context()), payout("large", "loaded", 1_00)); err != nil {
		t.Error(err)
	}
}
