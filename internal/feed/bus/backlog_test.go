package bus_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/epochs/epochstest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/moves/movestest"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/bus/embedded"
)

const week = 7 * 24 * time.Hour

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// writeAged appends events that were recorded some time ago.
func writeAged(t *testing.T, store eventstore.Store, count int, age time.Duration) {
	t.Helper()
	w := eventstore.Write{Stream: domain.MerchantStream("m1"), Expect: eventstore.Expect{Kind: eventstore.Any}}
	for range count {
		w.Events = append(w.Events, eventstore.Event{
			ID: uuid.New(), Type: "PayoutPaid", Version: 1, RecordedAt: time.Now().Add(-age).UTC(),
			Data: []byte(`{}`), Meta: []byte(`{"effective_at":"2026-12-01T08:00:00Z","actor":"processor"}`),
		})
	}
	_, err := store.Append(t.Context(), w)
	check(t, err)
}

// service is an embedded server with its feed, as amends serve has them.
type service struct {
	*embedded.Server
	t     *testing.T
	feed  *bus.Feed
	store eventstore.Store
	stop  func()
}

func serve(t *testing.T, dir string, onDemand bool, o bus.Options) *service {
	t.Helper()
	server, err := embedded.Start(embedded.Options{
		Dir: dir, Listen: "127.0.0.1:0", Stream: bus.Stream, OnDemand: onDemand,
		Reader: func(context.Context, string) (time.Time, error) { return time.Now().Add(time.Hour), nil },
	})
	check(t, err)
	t.Cleanup(func() { server.Close() })
	o.Dial, o.Keeper, o.Demand, o.CaughtUp = server.Dial, follow.File(dir+"/feed.cursor"), server.Demand(), server.Release
	f, stop := run(t, o)
	s := &service{server, t, f, o.Store, func() { stop(); server.Close() }}
	poll.For(t, func() error { _, err := s.state(); return err })
	return s
}

func (s *service) state() (jetstream.StreamState, error) {
	js, err := jetstream.New(connect(s.t, s.Dial))
	check(s.t, err)
	stream, err := js.Stream(s.t.Context(), bus.Stream)
	if err != nil {
		return jetstream.StreamState{}, err
	}
	return stream.CachedInfo().State, nil
}

// consumer connects from outside and waits until the feed has caught up.
func (s *service) consumer() *nats.Conn {
	s.t.Helper()
	conn := connect(s.t, func(context.Context) (*nats.Conn, error) {
		return nats.Connect(s.URL(), nats.Token("reader"), nats.Timeout(poll.Timeout), nats.NoReconnect())
	})
	reaches(s.t, s.feed, s.store)
	return conn
}

// take acknowledges so many messages of a durable consumer, which must be all that it has.
func (s *service) take(count int) (ids []string) {
	s.t.Helper()
	js, err := jetstream.New(s.consumer())
	check(s.t, err)
	c, err := js.CreateOrUpdateConsumer(s.t.Context(), bus.Stream, jetstream.ConsumerConfig{Durable: "reports"})
	check(s.t, err)
	poll.For(s.t, func() error {
		info, err := c.Info(s.t.Context())
		if err == nil && info.NumPending != uint64(count) {
			err = fmt.Errorf("the durable consumer has %d messages, want %d", info.NumPending, count)
		}
		return err
	})
	for range count {
		m, err := c.Next(jetstream.FetchMaxWait(poll.Timeout))
		check(s.t, err)
		check(s.t, m.DoubleAck(s.t.Context()))
		ids = append(ids, m.Headers().Get(jetstream.MsgIDHeader))
	}
	return ids
}

// A durable consumer of a feed that published at once gets every event once after the feed has
// become idle, across restarts with and without a consumer.
func TestFeedWaitsForConsumer(t *testing.T) {
	t.Parallel()
	dir, store := t.TempDir(), newStore(t)
	o := bus.Options{Store: store, Keep: week}
	writeAged(t, store, 3, time.Hour)
	s := serve(t, dir, false, o)
	got := s.take(3)
	s.stop()

	for range 2 {
		writeAged(t, store, 2, 0)
		s = serve(t, dir, true, o)
		if state, err := s.state(); err != nil || state.LastSeq != 3 || !s.feed.Idle() || s.feed.Stopped() != nil {
			t.Fatalf("without a consumer: %+v, %v, idle %v, stopped %v", state, err, s.feed.Idle(), s.feed.Stopped())
		}
		s.stop()
	}
	s = serve(t, dir, true, o)
	got = append(got, s.take(4)...)
	writeAged(t, store, 1, 0)
	if got = append(got, s.take(1)...); !slices.Equal(got, logged(t, store)) {
		t.Errorf("the consumer got %v, want %v", got, logged(t, store))
	}
}

func TestFeedAgesEventsByTheLedgersClock(t *testing.T) {
	t.Parallel()
	store := newStore(t)
	writeAged(t, store, 1, 5*week)
	writeAged(t, store, 2, 3*week)
	s := serve(t, t.TempDir(), true, bus.Options{Store: store, Keep: week, Clock: clock.NewManual(time.Now().Add(-3 * week))})
	if got, want := s.take(2), logged(t, store)[1:]; !slices.Equal(got, want) {
		t.Errorf("the consumer got %v, want %v", got, want)
	}
}

func TestFeedSkipsExpiredEvents(t *testing.T) {
	t.Parallel()
	for name, store := range map[string]eventstore.Store{"positions count": newStore(t), "positions skip": movestest.NewLog(100)} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			writeAged(t, store, 2, 3*week)
			s := serve(t, dir, false, bus.Options{Store: store})
			reaches(t, s.feed, store)
			s.stop()

			// The two messages must go too: a gap would follow them.
			o := bus.Options{Store: store, Keep: week, Bytes: 1 << 20}
			writeAged(t, store, 5, week+time.Hour)
			s = serve(t, dir, true, o)
			s.take(0)
			s.stop()

			writeAged(t, store, 4, week+time.Hour)
			writeAged(t, store, 3, week-time.Hour)
			s = serve(t, dir, true, o)
			if got, want := s.take(3), logged(t, store)[11:]; !slices.Equal(got, want) {
				t.Errorf("the consumer got %v, want %v", got, want)
			}
			if state, err := s.state(); err != nil || state.FirstSeq != 12 || state.LastSeq != 14 {
				t.Errorf("the stream is %+v, %v; want the sequences 12 to 14", state, err)
			}
		})
	}
}

// The stream ends up as if every event had been published, but few more than it keeps were.
// How many it keeps depends on timing: the last message of each batch has one more header.
func TestFeedSkipsEventsBeyondSize(t *testing.T) {
	t.Parallel()
	store := newStore(t)
	writeAged(t, store, 1_000, 0)
	o := bus.Options{Store: store, Bytes: 50_000}
	s := serve(t, t.TempDir(), true, o)
	own := connect(t, s.Dial)
	published, err := own.SubscribeSync("amends.events.>")
	check(t, errors.Join(err, own.Flush()))
	kept, _ := consume(t, s.consumer())
	if all := logged(t, store); len(kept) == 0 || !slices.Equal(kept, all[len(all)-len(kept):]) {
		t.Errorf("the stream's %d events are not the log's last", len(kept))
	}
	check(t, own.Flush())
	// If the stream dropped some, it had no room for the older ones that were skipped.
	if count, _, err := published.Pending(); err != nil || count <= len(kept) || count > len(kept)*3/2 {
		t.Errorf("%d events were published to keep %d: %v", count, len(kept), err)
	}
}

// A stream that began behind expired events is still this ledger's after a restore has lost all of its events.
func TestIdleFeedAfterRestore(t *testing.T) {
	t.Parallel()
	dir, original, restored := t.TempDir(), newStore(t), newStore(t)
	writeAged(t, original, 1, 2*week)
	writeAged(t, original, 2, time.Hour)
	s := serve(t, dir, true, bus.Options{Store: original, Keep: week})
	s.take(2)
	s.stop()

	common, err := eventstore.EventAt(t.Context(), original, 1)
	check(t, err)
	_, err = restored.Append(t.Context(), eventstore.Write{Stream: common.Stream, Expect: eventstore.At(-1), Events: []eventstore.Event{common.Event}})
	check(t, err)
	epochstest.Start(t, restored, "e1", domain.EpochRestored, 1, time.Now().UTC())
	writeAged(t, restored, 1, 0)
	s = serve(t, dir, true, bus.Options{Store: restored, Keep: week})
	if got, want := s.take(2), logged(t, restored)[1:]; !slices.Equal(got, want) {
		t.Errorf("the consumer got %v, want %v", got, want)
	}
}
