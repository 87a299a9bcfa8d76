package node_test

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/dev/test/kurrentreads"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/node"
)

// onKurrent serves a ledger on a fake. paid counts its paid payouts without reading the store.
func onKurrent(t *testing.T, h datadir.Home) (_ *served, _ *kurrenttest.Fake, paid *atomic.Int64) {
	fake, paid := kurrenttest.NewWithoutTLS(t, 1), new(atomic.Int64)
	s := open(t, h, node.Options{Store: datadir.Engine{Address: fake.URL()}, Serves: true})
	s.Start("count", func(ctx context.Context) error {
		return s.Node.Store.Subscribe(ctx, 0, eventstore.Filter{Types: eventtypes.Of(domain.PayoutPaid{})}, func(_ context.Context, n eventstore.Notice) error {
			if n.Kind == eventstore.EventNotice {
				paid.Add(1)
			}
			return nil
		})
	})
	return s, fake, paid
}

// One read is the check for a rollback. The sandbox also checks that the ledger has not gone live.
func TestCallsOfALonePayout(t *testing.T) {
	for rail, wantReads := range map[string]int{"bank": 1, "sandbox": 2} {
		t.Run(rail, func(t *testing.T) {
			h := datadir.Home(t.TempDir())
			if rail == "bank" {
				connectBank(t, h, "")
			}
			s, fake, paid := onKurrent(t, h)
			s.shops("m0", "m1")
			reads := kurrentreads.Median(func(n int) {
				before := fake.Counts().Appends
				s.payout(t, fmt.Sprint("m", n%2), fmt.Sprint("p", n))
				poll.Until(t, "the payment", func() bool { return paid.Load() > int64(n) })
				// The first payment may also record that the ledger is live.
				if appends := fake.Counts().Appends - before; n > 0 && appends != 3 {
					t.Errorf("payout %d: %d appends, want 3", n, appends)
				}
			})
			if reads != wantReads {
				t.Errorf("%d reads, want %d", reads, wantReads)
			}
		})
	}
}

func TestCallsOfConcurrentPayouts(t *testing.T) {
	if testing.Short() {
		t.Skip("long: 1,000 payouts")
	}
	const payouts, merchants, atOnce = 1000, 100, 64
	s, _, paid := onKurrent(t, datadir.Home(t.TempDir()))
	var wg sync.WaitGroup
	for m := range merchants {
		wg.Go(func() { s.shops(fmt.Sprint("m", m)) })
	}
	wg.Wait()
	reads := kurrentreads.During(func() {
		for worker := range atOnce {
			wg.Go(func() {
				for n := worker; n < payouts; n += atOnce {
					if r, err := s.request(fmt.Sprint("m", n%merchants), fmt.Sprint("p", n), ""); err != nil || r.Refusal() != nil {
						t.Errorf("payout %d: %v, %v", n, err, r.Refusal())
					}
				}
			})
		}
		wg.Wait()
		poll.Until(t, "all payments", func() bool { return paid.Load() == payouts })
	})
	if t.Logf("%d reads", reads); reads > payouts {
		t.Error("more than one read for each payout")
	}
}
