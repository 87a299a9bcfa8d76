package bus_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/bus/embedded"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

func TestMain(m *testing.M) { natstest.Main(m) }

func newStore(t *testing.T) *segment.Log {
	t.Helper()
	store, err := segment.Open(t.Context(), segment.Options{Dir: "/log", FS: vfs.NewMem()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	return store
}

// append writes an event about a payout of a merchant.
func write(store eventstore.Store, merchant string, n int) error {
	_, err := store.Append(context.Background(), eventstore.Write{
		Stream: domain.MerchantStream(merchant), Expect: eventstore.Expect{Kind: eventstore.Any},
		Events: []eventstore.Event{{
			ID: uuid.New(), Type: "PayoutPaid", Version: 1, RecordedAt: time.Date(2026, 12, 1, 8, 0, 1, 0, time.UTC),
			Data: fmt.Appendf(nil, `{"payout_no":"P%d"}`, n), Meta: []byte(`{"effective_at":"2026-12-01T08:00:00Z","actor":"processor"}`),
		}},
	})
	return err
}

// run runs a feed until stop is called, or the test ends.
func run(t *testing.T, o bus.Options) (f *bus.Feed, stop func()) {
	t.Helper()
	f = bus.New(o)
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- f.Run(ctx) }()
	var stopped atomic.Bool
	stop = func() {
		if !stopped.CompareAndSwap(false, true) {
			return
		}
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			t.Errorf("the feed ended with %v", err)
		}
	}
	t.Cleanup(stop)
	return f, stop
}

// reaches waits until the stream has everything that the log has.
func reaches(t *testing.T, f *bus.Feed, store eventstore.Store) {
	t.Helper()
	tail, err := store.Tail(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	poll.For(t, func() error {
		if at := f.Stats().Position; at < tail {
			return fmt.Errorf("the feed is at %d of %d: %v", at, tail, f.Fault())
		}
		return nil
	})
}

// consume reads the whole stream, as a consumer does.
func consume(t *testing.T, conn *nats.Conn) (ids []string, events []bus.CloudEvent) {
	t.Helper()
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	s, err := js.Stream(t.Context(), bus.Stream)
	if err != nil {
		t.Fatal(err)
	}
	c, err := js.OrderedConsumer(t.Context(), bus.Stream, jetstream.OrderedConsumerConfig{})
	if err != nil {
		t.Fatal(err)
	}
	messages, err := c.Messages() // c.Next would create and delete a consumer for each message
	if err != nil {
		t.Fatal(err)
	}
	defer messages.Stop()
	for range s.CachedInfo().State.Msgs {
		m, err := messages.Next(jetstream.NextMaxWait(poll.Timeout))
		if err != nil {
			t.Fatal(err)
		}
		var e bus.CloudEvent
		if err := json.Unmarshal(m.Data(), &e); err != nil {
			t.Fatal(err)
		}
		ids, events = append(ids, m.Headers().Get(jetstream.MsgIDHeader)), append(events, e)
	}
	return ids, events
}

// logged are the ids of the log's events, in order.
func logged(t *testing.T, store eventstore.Store) (ids []string) {
	t.Helper()
	for rec, err := range store.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			t.Fatal(err)
		}
		ids = append(ids, rec.ID.String())
	}
	return ids
}

func connect(t *testing.T, dial func(context.Context) (*nats.Conn, error)) *nats.Conn {
	t.Helper()
	conn, err := dial(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(conn.Close)
	return conn
}

// A consumer gets history and what comes after it, each event as CloudEvents has it.
func TestFeedIsTheLog(t *testing.T) {
	t.Parallel()
	store := newStore(t)
	for n := range 3_000 { // more than may be under way at once
		if err := write(store, []string{"m1", "店 7.a"}[n%2], n); err != nil {
			t.Fatal(err)
		}
	}
	server, err := embedded.Start(embedded.Options{Dir: t.TempDir(), Stream: bus.Stream})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	f, _ := run(t, bus.Options{Store: store, Dial: server.Dial, Keeper: &follow.Memory{}})
	reaches(t, f, store)
	if err := write(store, "m1", 3_000); err != nil {
		t.Fatal(err)
	}
	reaches(t, f, store)
	ids, events := consume(t, connect(t, server.Dial))
	if diff := cmp.Diff(logged(t, store), ids); diff != "" {
		t.Errorf("events of the log, of the stream (-log +stream):\n%s", diff)
	}
	last := events[len(events)-1]
	want := bus.CloudEvent{
		SpecVersion: "1.0", ID: ids[len(ids)-1], Source: "/merchants/m1", Type: "io.amends.PayoutPaid.v1", Subject: "payouts/P3000",
		Time: time.Date(2026, 12, 1, 8, 0, 0, 0, time.UTC), DataContentType: "application/json", DataSchema: "urn:amends:event:PayoutPaid:v1",
		Sequence: last.Sequence, PartitionKey: "merchant-m1", Revision: 1500, Actor: "processor",
		RecordedAt: time.Date(2026, 12, 1, 8, 0, 1, 0, time.UTC), Data: json.RawMessage(`{"payout_no":"P3000"}`),
	}
	if diff := cmp.Diff(want, last); diff != "" {
		t.Errorf("event (-want +got):\n%s", diff)
	}
	for i := 1; i < len(events); i++ {
		if events[i-1].Sequence >= events[i].Sequence {
			t.Fatalf("%s comes before %s", events[i-1].Sequence, events[i].Sequence)
		}
	}
}

// Feed and server are killed again and again while events come; the stream has each of
// them once, in the log's order.
func TestFeedThroughKills(t *testing.T) {
	t.Parallel()
	kills := 6
	if testing.Short() {
		kills = 2
	}
	store, server := newStore(t), natstest.New(t)
	ctx, done := context.WithCancel(t.Context())
	wrote := make(chan error, 1)
	go func() {
		for n := 0; ctx.Err() == nil; n++ {
			if err := write(store, fmt.Sprint("m", n%3), n); err != nil {
				wrote <- err
				return
			}
			time.Sleep(100 * time.Microsecond)
		}
		wrote <- nil
	}()
	var keeper follow.Memory
	o := bus.Options{Store: store, Dial: server.Dial, Keeper: &keeper}
	f, stop := run(t, o)
	for kill := range kills {
		time.Sleep(time.Duration(50+37*kill) * time.Millisecond)
		if kill%2 == 0 {
			server.Kill()
			time.Sleep(20 * time.Millisecond)
			server.Start()
			continue
		}
		stop()
		f, stop = run(t, o)
	}
	done()
	if err := <-wrote; err != nil {
		t.Fatal(err)
	}
	reaches(t, f, store)
	ids, _ := consume(t, connect(t, server.Dial))
	if diff := cmp.Diff(logged(t, store), ids); diff != "" {
		t.Errorf("events of the log, of the stream (-log +stream):\n%s", diff)
	}
}

// Where age has taken all messages, the feed goes on from its own note.
func TestFeedAfterAllGrewOld(t *testing.T) {
	t.Parallel()
	store := newStore(t)
	server, err := embedded.Start(embedded.Options{Dir: t.TempDir(), Stream: bus.Stream})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	var keeper follow.Memory
	o := bus.Options{Store: store, Dial: server.Dial, Keeper: &keeper}
	f, stop := run(t, o)
	for n := range 10 {
		if err := write(store, "m1", n); err != nil {
			t.Fatal(err)
		}
	}
	reaches(t, f, store)
	stop()
	conn := connect(t, server.Dial)
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	s, err := js.Stream(t.Context(), bus.Stream)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Purge(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := write(store, "m1", 10); err != nil {
		t.Fatal(err)
	}
	f, _ = run(t, o)
	reaches(t, f, store)
	if _, events := consume(t, conn); len(events) != 1 || events[0].Subject != "payouts/P10" {
		t.Errorf("%d events are in the stream, not the new one alone: %+v", len(events), events)
	}
}

// A stream of another ledger is left as it is, and the fault says what to do.
func TestFeedOfAnotherLedger(t *testing.T) {
	t.Parallel()
	server, err := embedded.Start(embedded.Options{Dir: t.TempDir(), Stream: bus.Stream})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	first, other := newStore(t), newStore(t)
	for _, store := range []eventstore.Store{first, other} {
		if err := write(store, "m1", 1); err != nil {
			t.Fatal(err)
		}
	}
	f, stop := run(t, bus.Options{Store: first, Dial: server.Dial, Keeper: &follow.Memory{}})
	reaches(t, f, first)
	stop()
	f, _ = run(t, bus.Options{Store: other, Dial: server.Dial, Keeper: &follow.Memory{}})
	poll.For(t, func() error {
		if err := f.Fault(); !errors.Is(err, bus.ErrForeign) {
			return fmt.Errorf("fault: %v", err)
		}
		return nil
	})
	if !strings.Contains(f.Fault().Error(), "Delete the stream") || !errors.Is(f.Stopped(), bus.ErrForeign) {
		t.Errorf("fault: %v; stopped: %v", f.Fault(), f.Stopped())
	}
	conn := connect(t, server.Dial)
	if ids, _ := consume(t, conn); len(ids) != 1 {
		t.Errorf("%d events are in the stream", len(ids))
	}
	js, err := jetstream.New(conn)
	if err == nil {
		err = js.DeleteStream(t.Context(), bus.Stream)
	}
	if err != nil {
		t.Fatal(err)
	}
	if reaches(t, f, other); f.Stopped() != nil {
		t.Errorf("the feed works again, but reports %v", f.Stopped())
	}
}
