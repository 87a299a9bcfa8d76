package bus_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

// The leader of the stream is killed while events come, and another one elected: the stream has
// each event once, in the log's order.
func TestFeedThroughElection(t *testing.T) {
	if testing.Short() {
		t.Skip("it takes many seconds")
	}
	t.Parallel()
	store, servers := newStore(t), natstest.NewCluster(t, 3)
	cluster := bus.Cluster{URLs: servers.URL()}
	f, _ := run(t, bus.Options{Store: store, Dial: cluster.Dial, Keeper: &follow.Memory{}})
	if err := write(store, "m0", 0); err != nil {
		t.Fatal(err)
	}
	reaches(t, f, store)
	ctx, done := context.WithCancel(t.Context())
	wrote := make(chan error, 1)
	go func() {
		for n := 1; ctx.Err() == nil; n++ {
			if err := write(store, fmt.Sprint("m", n%3), n); err != nil {
				wrote <- err
				return
			}
			time.Sleep(time.Millisecond)
		}
		wrote <- nil
	}()
	leader := servers.Leader(bus.Stream)
	leader.Kill()
	before := f.Stats().Position
	poll.For(t, func() error {
		if f.Stats().Position < before+1000 {
			return fmt.Errorf("no other leader takes events: %v", f.Fault())
		}
		return nil
	})
	leader.Start()
	done()
	if err := <-wrote; err != nil {
		t.Fatal(err)
	}
	reaches(t, f, store)
	servers.Leader(bus.Stream) // all have what it has
	s, err := streamsOf(t, connect(t, cluster.Dial)).Stream(t.Context(), bus.Stream)
	if err != nil {
		t.Fatal(err)
	}
	var ids []string
	for seq := range s.CachedInfo().State.LastSeq {
		m, err := s.GetMsg(t.Context(), seq+1)
		if err != nil {
			t.Fatal(err)
		}
		ids = append(ids, m.Header.Get(jetstream.MsgIDHeader))
	}
	if diff := cmp.Diff(logged(t, store), ids); diff != "" {
		t.Errorf("events of the log, of the stream (-log +stream):\n%s", diff)
	}
}
