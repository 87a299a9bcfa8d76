package embedded

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// usersServer has the stream EVENTS with three messages. A token is its user's name, then a colon
// and anything; the user "worker" is no reader.
type usersServer struct {
	*Server
	t       *testing.T
	service jetstream.JetStream
}

func must[T any](v T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

func startUsersServer(t *testing.T, dir string) *usersServer {
	t.Helper()
	accept := func(worker bool) func(context.Context, string) (time.Time, error) {
		return func(_ context.Context, token string) (time.Time, error) {
			if (token == "worker") != worker {
				return time.Time{}, errors.New("another role")
			}
			return time.Now().Add(time.Hour), nil
		}
	}
	s := must(Start(Options{
		Dir: dir, Listen: "127.0.0.1:0", Stream: "EVENTS", Reader: accept(false),
		Worker: accept(true), Work: Work{Stream: "JOBS", Ask: "amends.calls.", Inbox: "_WORKERS"},
		User: func(_ context.Context, token string) (string, error) { return strings.Split(token, ":")[0], nil },
	}))(t)
	t.Cleanup(func() { s.Close() })
	service := must(jetstream.New(must(s.Dial(t.Context()))(t)))(t)
	stream := must(service.CreateOrUpdateStream(t.Context(), jetstream.StreamConfig{Name: "EVENTS", Subjects: []string{"amends.events.>"}, AllowDirect: true}))(t)
	for n := stream.CachedInfo().State.Msgs; n < 3; n++ {
		must(service.Publish(t.Context(), "amends.events.m1.PayoutPaid", fmt.Append(nil, n+1)))(t)
	}
	return &usersServer{s, t, service}
}

func (s *usersServer) connect(token string) jetstream.JetStream {
	s.t.Helper()
	conn := must(nats.Connect(s.URL(), nats.Token(token), nats.Timeout(poll.Timeout), nats.NoReconnect(), nats.ErrorHandler(func(*nats.Conn, *nats.Subscription, error) {})))(s.t)
	s.t.Cleanup(conn.Close)
	return must(jetstream.New(conn, jetstream.WithDefaultTimeout(poll.Timeout)))(s.t)
}

func (s *usersServer) info(consumer string) *jetstream.ConsumerInfo {
	s.t.Helper()
	return must(s.service.Consumer(s.t.Context(), "EVENTS", consumer))(s.t).CachedInfo()
}

func wantMessage(t *testing.T, subject string, data []byte, want string) {
	t.Helper()
	if subject != "amends.events.m1.PayoutPaid" || string(data) != want {
		t.Fatalf("got %q on %s, want event %s", data, subject, want)
	}
}

func wantForbidden(t *testing.T, what string, err error) {
	t.Helper()
	if refusal, ok := errors.AsType[*jetstream.APIError](err); !ok || refusal.Code != 403 {
		t.Errorf("%s: got %v, want code 403", what, err)
	}
}

func TestConsumerBelongsToItsUser(t *testing.T) {
	t.Parallel()
	s, ctx := startUsersServer(t, t.TempDir()), t.Context()
	ann, bob, worker := s.connect("ann"), s.connect("bob"), s.connect("worker").Conn()
	overheard := make(chan *nats.Msg, 100)
	must(bob.Conn().ChanSubscribe("_INBOX.*", overheard))(t) // pulls; bob's own requests have one more token
	must(0, bob.Conn().Flush())(t)
	config := jetstream.ConsumerConfig{Durable: "reports", AckWait: time.Hour}
	first := must(must(ann.CreateOrUpdateConsumer(ctx, "EVENTS", config))(t).Next())(t)
	wantMessage(t, first.Subject(), first.Data(), "1")

	config.FilterSubject, config.Metadata = "amends.events.m2.*", map[string]string{ownerKey: "ann"}
	wantForbidden(t, "overwrite", second(bob.CreateOrUpdateConsumer(ctx, "EVENTS", config)))
	wantForbidden(t, "look at", second(bob.Consumer(ctx, "EVENTS", "reports")))
	wantForbidden(t, "delete", bob.DeleteConsumer(ctx, "EVENTS", "reports"))
	for subject, body := range map[string]string{
		"CREATE.EVENTS":                 `{"stream_name":"EVENTS","config":{"name":"reports"}}`,
		"DURABLE.CREATE.EVENTS.reports": `{"stream_name":"EVENTS","config":{"durable_name":"reports"}}`,
	} {
		if m := must(bob.Conn().Request("$JS.API.CONSUMER."+subject, []byte(body), poll.Timeout))(t); !strings.Contains(string(m.Data), `"code":403`) {
			t.Errorf("%s: %s", subject, m.Data)
		}
	}
	if m := must(bob.Conn().Request("$JS.API.CONSUMER.MSG.NEXT.EVENTS.reports", nil, poll.Timeout))(t); m.Header.Get("Status") != "409" {
		t.Errorf("pull: got %v %q", m.Header, m.Data)
	}
	// The server publishes to delivery and reply subjects unchecked, and an empty message acknowledges or deletes.
	const remove = "$JS.API.CONSUMER.DELETE.EVENTS.reports"
	must(bob.CreatePushConsumer(ctx, "EVENTS", jetstream.ConsumerConfig{Durable: "push", DeliverSubject: first.Reply(), HeadersOnly: true}))(t)
	must(bob.CreateConsumer(ctx, "EVENTS", jetstream.ConsumerConfig{Durable: "pull", HeadersOnly: true}))(t)
	must(s.service.CreateStream(ctx, jetstream.StreamConfig{Name: "JOBS", Subjects: []string{"amends.jobs.*"}}))(t)
	must(s.service.CreateConsumer(ctx, "JOBS", jetstream.ConsumerConfig{Durable: "pull"}))(t)
	for stream, conn := range map[string]*nats.Conn{"EVENTS": bob.Conn(), "JOBS": worker} {
		must(0, errors.Join(
			conn.Publish(first.Reply(), []byte("+ACK")),
			conn.Publish("$JS.ACK.EVENTS.reports.1.1.1.1.0", []byte("+TERM")),
			conn.Publish(remove, nil),
			conn.Publish("$JS.API.CONSUMER.PAUSE.EVENTS.reports", []byte(`{"pause_until":"2999-01-01T00:00:00Z"}`)),
			conn.PublishRequest("$JS.API.CONSUMER.MSG.NEXT."+stream+".pull", remove, []byte(`{"batch":1,"no_wait":true}`)),
			conn.Flush(),
		))(t)
	}
	names := must(bob.Stream(ctx, "EVENTS"))(t).ConsumerNames(ctx) // after bob's other requests
	var listed []string
	for name := range names.Name() {
		listed = append(listed, name)
	}
	if slices.Sort(listed); names.Err() != nil || !slices.Equal(listed, []string{"pull", "push"}) {
		t.Errorf("bob lists %v, %v", listed, names.Err())
	}

	// Acknowledgements are processed in order, so a forged one would count before this one does.
	next := must(must(s.connect("ann:renewed").Consumer(ctx, "EVENTS", "reports"))(t).Next())(t)
	wantMessage(t, next.Subject(), next.Data(), "2")
	must(0, errors.Join(next.DoubleAck(ctx), bob.Conn().Flush()))(t)
	if info := s.info("reports"); info.NumAckPending != 1 || info.AckFloor.Stream != 0 || info.Paused || info.Config.FilterSubject != "" {
		t.Errorf("another user has changed the consumer: %+v", info)
	}
	if len(overheard) > 0 {
		t.Errorf("bob overhears %s", (<-overheard).Subject)
	}

	must(0, first.Ack())(t)
	poll.Until(t, "the owner's acknowledgement counts", func() bool { return s.info("reports").NumAckPending == 0 })
	must(0, ann.DeleteConsumer(ctx, "EVENTS", "reports"))(t)
	must(bob.CreateConsumer(ctx, "EVENTS", jetstream.ConsumerConfig{Durable: "reports"}))(t)
	if m := must(ann.Conn().Request("$JS.API.CONSUMER.MSG.NEXT.EVENTS.reports", nil, poll.Timeout))(t); m.Header.Get("Status") != "409" {
		t.Errorf("the name's former user pulls: %v %q", m.Header, m.Data)
	}
}

// Consumers of earlier releases have no owner. They keep their position, and their first user keeps them.
func TestConsumersWithoutOwner(t *testing.T) {
	t.Parallel()
	dir, ctx := t.TempDir(), t.Context()
	s := startUsersServer(t, dir)
	old := must(s.service.CreateConsumer(ctx, "EVENTS", jetstream.ConsumerConfig{Durable: "pull"}))(t)
	must(0, must(old.Next())(t).DoubleAck(ctx))(t)
	must(s.service.CreatePushConsumer(ctx, "EVENTS", jetstream.ConsumerConfig{Durable: "push", DeliverSubject: "_INBOX.old"}))(t)

	must(s.connect("bob").Consumer(ctx, "EVENTS", "pull"))(t) // looking claims nothing
	ann := s.connect("ann").Conn()
	m := must(ann.Request("$JS.API.CONSUMER.MSG.NEXT.EVENTS.pull", nil, poll.Timeout))(t) // as a client that reconnects
	if string(m.Data) != "2" {
		t.Fatalf("pulled %q, want the second event", m.Data)
	}
	m = must(must(must(ann.JetStream())(t).SubscribeSync("", nats.Bind("EVENTS", "push")))(t).NextMsg(poll.Timeout))(t)
	wantMessage(t, m.Subject, m.Data, "1")
	must(0, m.AckSync())(t)

	s.Close()
	s = startUsersServer(t, dir)
	wantForbidden(t, "delete after a restart", s.connect("bob").DeleteConsumer(ctx, "EVENTS", "pull"))
	wantForbidden(t, "delete after a restart", s.connect("bob").DeleteConsumer(ctx, "EVENTS", "push"))
	must(s.connect("ann").CreateOrUpdateConsumer(ctx, "EVENTS", jetstream.ConsumerConfig{Durable: "pull"}))(t)
}

// Each way of reading that the client offers works through the gateway, also after JetStream has restarted.
func TestWaysOfReading(t *testing.T) {
	t.Parallel()
	s, ctx := startUsersServer(t, t.TempDir()), t.Context()
	ann := s.connect("ann")
	legacy := must(ann.Conn().JetStream(nats.MaxWait(poll.Timeout)))(t)
	for round := range 2 {
		must(ann.AccountInfo(ctx))(t)
		stored := must(must(ann.Stream(ctx, "EVENTS"))(t).GetMsg(ctx, 2))(t)
		wantMessage(t, stored.Subject, stored.Data, "2")
		pulled := must(must(ann.OrderedConsumer(ctx, "EVENTS", jetstream.OrderedConsumerConfig{}))(t).Next())(t)
		wantMessage(t, pulled.Subject(), pulled.Data(), "1")
		for _, option := range []nats.SubOpt{nats.OrderedConsumer(), nats.Durable(fmt.Sprint("push", round)), nats.DeliverAll()} {
			m := must(must(legacy.SubscribeSync("amends.events.*.PayoutPaid", option))(t).NextMsg(poll.Timeout))(t)
			wantMessage(t, m.Subject, m.Data, "1")
		}
		live := must(ann.Conn().SubscribeSync("amends.events.*.PayoutPaid"))(t)
		must(0, ann.Conn().Flush())(t)
		must(s.service.Publish(ctx, "amends.events.m1.PayoutPaid", []byte("live")))(t)
		m := must(live.NextMsg(poll.Timeout))(t)
		wantMessage(t, m.Subject, m.Data, "live")
		if _, err := ann.Consumer(ctx, "EVENTS", "missing"); !errors.Is(err, jetstream.ErrConsumerNotFound) {
			t.Errorf("a missing consumer: %v", err)
		}
		s.said.stuck.Store(true)
		must(0, s.writeAgain())(t)
	}
}

// A push consumer with flow control stalls unless its responses reach the server.
func TestFlowControl(t *testing.T) {
	t.Parallel()
	s := startUsersServer(t, t.TempDir())
	const large = 16 // 3 MB, more than the server's first window
	for range large {
		must(s.service.Publish(t.Context(), "amends.events.m1.PayoutPaid", make([]byte, 200<<10)))(t)
	}
	sub := must(must(s.connect("ann").Conn().JetStream())(t).SubscribeSync("amends.events.>", nats.OrderedConsumer()))(t)
	for range 3 + large {
		must(sub.NextMsg(poll.Timeout))(t)
	}
}
