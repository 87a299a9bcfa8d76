package feedlag

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/bus/embedded"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

const keep = 100 * time.Hour

func valueOf[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// service is a log with its feed and the embedded NATS server.
type service struct {
	Meter
	t    *testing.T
	dir  string
	stop func()
}

func newService(t *testing.T) *service {
	store := valueOf(segment.Open(t.Context(), segment.Options{Dir: "/log", FS: vfs.NewMem()}))
	t.Cleanup(func() { store.Close() })
	s := &service{Meter: Meter{Store: store, Now: time.Now}, t: t, dir: t.TempDir()}
	s.start(false)
	return s
}

func (s *service) start(onDemand bool) {
	server := valueOf(embedded.Start(embedded.Options{Dir: s.dir, Stream: bus.Stream, OnDemand: onDemand}))
	s.Conn = valueOf(server.Connect())
	s.Feed = bus.New(bus.Options{Store: s.Store, Dial: server.Dial, Keeper: &follow.Memory{}, Keep: keep, Demand: server.Demand()})
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { s.Feed.Run(ctx) })
	s.stop = sync.OnceFunc(func() {
		cancel()
		running.Wait()
		server.Close()
	})
	s.t.Cleanup(s.stop)
}

// write appends an event for each merchant, and waits until a feed that runs has published them.
func (s *service) write(merchants ...string) {
	for _, merchant := range merchants {
		valueOf(s.Store.Append(s.t.Context(), eventstore.Write{
			Stream: domain.MerchantStream(merchant), Expect: eventstore.Expect{Kind: eventstore.Any},
			Events: []eventstore.Event{{
				ID: uuid.New(), Type: "PayoutPaid", Version: 1, RecordedAt: time.Now(),
				Data: []byte(`{"payout_no":"P1"}`), Meta: []byte(`{"effective_at":"2026-12-01T08:00:00Z","actor":"processor"}`),
			}},
		}))
	}
	tail := valueOf(s.Store.Tail(s.t.Context()))
	poll.Until(s.t, "the feed", func() bool { return s.Feed.Idle() || s.Feed.Stats().Position == tail })
}

func (s *service) consumer(c jetstream.ConsumerConfig) jetstream.Consumer {
	c.AckWait = time.Hour
	return valueOf(valueOf(jetstream.New(s.Conn)).CreateConsumer(s.t.Context(), bus.Stream, c))
}

func (s *service) read(c jetstream.Consumer, messages, acknowledged int) {
	for i := range messages {
		m := valueOf(c.Next(jetstream.FetchMaxWait(poll.Timeout)))
		if i < acknowledged {
			valueOf(m, m.Ack())
		}
	}
}

// await waits until each consumer has its events and span.
func (s *service) await(want map[string][2]uint64) (all map[string]lag) {
	s.t.Helper()
	poll.For(s.t, func() (err error) {
		all, err = s.measure(s.t.Context())
		got := map[string][2]uint64{}
		for name, l := range all {
			got[name] = [2]uint64{l.events, l.span}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			return fmt.Errorf("%s, error %v", diff, err)
		}
		return err
	})
	return all
}

func TestLagOfEachDurableConsumer(t *testing.T) {
	t.Parallel()
	s := newService(t)
	s.write("a", "a", "b")
	late := s.consumer(jetstream.ConsumerConfig{Durable: "late", DeliverPolicy: jetstream.DeliverNewPolicy})
	s.write("c", "a")
	s.read(late, 1, 0)
	s.consumer(jetstream.ConsumerConfig{InactiveThreshold: time.Hour})
	s.consumer(jetstream.ConsumerConfig{Durable: "absent"})
	s.consumer(jetstream.ConsumerConfig{Durable: "filtered", FilterSubjects: []string{"amends.*.c.*", "amends.*.b.*", "amends.*.z.*"}})
	s.consumer(jetstream.ConsumerConfig{Durable: "unconcerned", FilterSubject: "amends.*.z.*"})
	s.read(s.consumer(jetstream.ConsumerConfig{Durable: "current"}), 5, 5)
	s.read(s.consumer(jetstream.ConsumerConfig{Durable: "stuck"}), 4, 1)
	all := s.await(map[string][2]uint64{"absent": {5, 5}, "filtered": {2, 3}, "unconcerned": {}, "current": {}, "stuck": {4, 4}, "late": {2, 2}})
	for name, l := range all {
		if (l.age > 0) != (l.events > 0) || l.retentionUsed != l.age.Seconds()/keep.Seconds() {
			t.Errorf("%s: %+v", name, l)
		}
	}
}

func TestLagGrowsWhileTheFeedIsIdle(t *testing.T) {
	t.Parallel()
	s := newService(t)
	s.write("a")
	s.consumer(jetstream.ConsumerConfig{Durable: "absent"})
	s.stop()
	s.start(true)
	s.write("a", "b")
	s.Now = func() time.Time { return time.Now().Add(keep / 2) }
	if l := s.await(map[string][2]uint64{"absent": {3, 3}})["absent"]; l.retentionUsed < 0.5 {
		t.Errorf("after half of the retention: %+v", l)
	}
	if !s.Feed.Idle() {
		t.Error("measuring has started the feed")
	}
}

func TestNearerLimitCounts(t *testing.T) {
	t.Parallel()
	l := lag{age: time.Hour, span: 10}
	for want, limits := range map[float64]jetstream.StreamConfig{
		0:    {MaxBytes: -1},
		0.25: {MaxAge: 4 * time.Hour, MaxBytes: 1 << 30},
		0.5:  {MaxAge: 4 * time.Hour, MaxBytes: 10_000},
	} {
		if got := l.shareOfLimits(&jetstream.StreamInfo{Config: limits, State: jetstream.StreamState{Msgs: 12, Bytes: 6000}}); got != want {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}
