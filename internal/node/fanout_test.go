package node

import (
	"context"
	"errors"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

// With 256 feeds open a command succeeds, each feed gets its event, and the server has one
// subscription for the feeds and all parts of the node.
func TestFeedsShareOneSubscription(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	const feeds = 256
	fake := kurrenttest.New(t, 1)
	for name, address := range map[string]string{"JetStream": natstest.New(t).URL, "a fake of KurrentDB": fake.URL()} {
		t.Run(name, func(t *testing.T) {
			m, err := Open(t.Context(), datadir.Home(t.TempDir()), Options{Store: datadir.Engine{Address: address}})
			if err != nil {
				t.Fatal(err)
			}
			defer m.Close()
			steps := make(chan error, 3*feeds) // of each feed: caught up, the event, its end
			for range feeds {
				go func() {
					err := m.Store.Subscribe(t.Context(), 0, eventstore.Filter{}, func(context.Context, eventstore.Notice) error {
						steps <- nil
						return nil
					})
					steps <- errors.Join(errors.New("a feed ended"), err)
				}()
			}
			awaitFeeds := func() {
				for range feeds {
					if err := <-steps; err != nil {
						t.Fatal(err)
					}
				}
			}
			awaitFeeds()
			before := fake.Counts()
			if err := publish(m, "one"); err != nil {
				t.Fatal(err)
			}
			awaitFeeds()
			if address != fake.URL() {
				return
			}
			// Besides the subscription, each lookup of the tail is sent an event.
			if now := fake.Counts(); now.Subscriptions > 1 || now.EventsSent-before.EventsSent >= feeds/2 {
				t.Errorf("%d subscriptions, and %d events sent for one that was written", now.Subscriptions, now.EventsSent-before.EventsSent)
			}
		})
	}
}
