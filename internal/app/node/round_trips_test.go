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
	"github.com/amends-ledger/amends/internal/app/node"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/workflow/eventtypes"
)

// onKurrent serves a ledger on a fake. paid counts its paid payouts without reading the store.
func onKurrent(t *testing.T, h node.Home) (_ *served, _ *kurrenttest.Fake, paid *atomic.Int64) {
	fake, paid := kurrenttest.NewWithoutTLS(t, 1), new(atomic.Int64)
	s := open(t, h, node.Options{Store: node.Engine{Address: fake.URL()}, Serves: true})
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
			h := node.Home(t.TempDir())
			if rail == "bank" {
				connectBank(t, h, "")
			}
			s, fake, paid := onKurrent(t, h)
			s.shops("m0", "m1")
			poll.For(t, func() error { // periodic checks add their reads to some payouts
				n, appends := paid.Load(), fake.Counts().Appends
				before, _ := fake.Reads()
				s.payout(t, fmt.Sprint("m", n%2), fmt.Sprint("p", n))
				poll.Until(t, "the payment", func() bool { return paid.Load() > n })
				after, _ := fake.Reads()
				if appends = fake.Counts().Appends - appends; appends != 3 || after-before != wantReads {
					return fmt.Errorf("%d appends and %d reads, want 3 and %d", appends, after-before, wantReads)
				}
				return nil
			})
		})
	}
}

func TestCallsOfConcurrentPayouts(t *testing.T) {
	if testing.Short() {
		t.Skip("long: 1,000 payouts")
	}
	const payouts, merchants, atOnce = 1000, 100, 64
	s, fake, paid := onKurrent(t, node.Home(t.TempDir()))
	var wg sync.WaitGroup
	for m := range merchants {
		wg.Go(func() { s.shops(fmt.Sprint("m", m)) })
	}
	wg.Wait()
	before, _ := fake.Reads()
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
	after, _ := fake.Reads()
	if t.Logf("%d reads, periodic checks included", after-before); after-before > payouts {
		t.Error("more than one read for each payout")
	}
}
