package embedded

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// A reader reads the one stream, and can neither write to it, nor delete it, nor see
// another one; whoever has no good token gets no connection.
func TestReaders(t *testing.T) {
	t.Parallel()
	s, err := Start(Options{
		Dir: t.TempDir(), Listen: "127.0.0.1:0", Stream: "EVENTS",
		Reader: func(_ context.Context, token string) (time.Time, error) {
			if token != "good" {
				return time.Time{}, errors.New("unknown")
			}
			return time.Now().Add(time.Hour), nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	own, err := s.Dial(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer own.Close()
	owner, err := jetstream.New(own)
	if err != nil {
		t.Fatal(err)
	}
	for stream, subject := range map[string]string{"EVENTS": "amends.events.>", "SECRETS": "secrets.>"} {
		if _, err := owner.CreateStream(t.Context(), jetstream.StreamConfig{Name: stream, Subjects: []string{subject}}); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := owner.Publish(t.Context(), "amends.events.m1.PayoutPaid", []byte("paid")); err != nil {
		t.Fatal(err)
	}

	for _, wrong := range []nats.Option{nats.Token("bad"), nats.Token(""), nats.UserInfo("good", "bad")} {
		if conn, err := nats.Connect(s.URL(), wrong); err == nil {
			conn.Close()
			t.Error("somebody without a good token was let in")
		}
	}
	conn, err := nats.Connect(s.URL(), nats.UserInfo("anybody", "good"), nats.Timeout(poll.Timeout), nats.ErrorHandler(func(*nats.Conn, *nats.Subscription, error) {}))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	reader, err := jetstream.New(conn, jetstream.WithDefaultTimeout(time.Second))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout) // the short default is for denied requests, which get no response
	defer cancel()
	c, err := reader.CreateOrUpdateConsumer(ctx, "EVENTS", jetstream.ConsumerConfig{Durable: "reports"})
	if err != nil {
		t.Fatal(err)
	}
	m, err := c.Next()
	if err != nil || string(m.Data()) != "paid" {
		t.Fatalf("%v, %v", m, err)
	}
	if err := m.DoubleAck(t.Context()); err != nil {
		t.Error(err)
	}
	for what, err := range map[string]error{
		"publish":              second(reader.Publish(t.Context(), "amends.events.m1.PayoutPaid", []byte("forged"), jetstream.WithRetryAttempts(0))),
		"delete the stream":    reader.DeleteStream(t.Context(), "EVENTS"),
		"look at another":      second(reader.Stream(t.Context(), "SECRETS")),
		"consume from another": second(reader.CreateOrUpdateConsumer(t.Context(), "SECRETS", jetstream.ConsumerConfig{Durable: "reports"})),
	} {
		if err == nil {
			t.Errorf("a reader can %s", what)
		}
	}
	stream, err := owner.Stream(t.Context(), "EVENTS")
	if err != nil {
		t.Fatal(err)
	}
	if n := stream.CachedInfo().State.Msgs; n != 1 {
		t.Errorf("%d messages", n)
	}
}

// A worker takes what is in the one stream and asks; it neither publishes events nor reads them,
// and a reader hears no answer of a worker's.
func TestWorkers(t *testing.T) {
	t.Parallel()
	token := func(want string) func(context.Context, string) (time.Time, error) {
		return func(_ context.Context, token string) (time.Time, error) {
			if token != want {
				return time.Time{}, errors.New("unknown")
			}
			return time.Now().Add(time.Hour), nil
		}
	}
	s, err := Start(Options{
		Dir: t.TempDir(), Listen: "127.0.0.1:0", Stream: "EVENTS", Reader: token("reader"),
		Work: Work{Stream: "JOBS", Ask: "amends.calls.", Inbox: "_WORKERS"}, Worker: token("worker"),
	})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	service, err := s.Dial(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer service.Close()
	owner, err := jetstream.New(service)
	if err != nil {
		t.Fatal(err)
	}
	for stream, subject := range map[string]string{"EVENTS": "amends.events.>", "JOBS": "amends.jobs.*"} {
		if _, err := owner.CreateStream(t.Context(), jetstream.StreamConfig{Name: stream, Subjects: []string{subject}}); err != nil {
			t.Fatal(err)
		}
		if _, err := owner.CreateConsumer(t.Context(), stream, jetstream.ConsumerConfig{Durable: "http"}); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := owner.Publish(t.Context(), "amends.jobs.http", []byte("P1")); err != nil {
		t.Fatal(err)
	}
	connect := func(token string) *nats.Conn {
		conn, err := nats.Connect(s.URL(), nats.Token(token), nats.Timeout(poll.Timeout), nats.CustomInboxPrefix("_WORKERS"), nats.ErrorHandler(func(*nats.Conn, *nats.Subscription, error) {}))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(conn.Close)
		return conn
	}
	worker, reader := connect("worker"), connect("reader")
	if _, err := service.Subscribe("amends.calls.http", func(m *nats.Msg) { _ = m.Respond([]byte("an account")) }); err != nil {
		t.Fatal(err)
	}
	if err := service.FlushTimeout(poll.Timeout); err != nil { // or the request below can overtake the subscription
		t.Fatal(err)
	}
	heard := make(chan *nats.Msg, 10)
	for conn, subjects := range map[*nats.Conn][]string{reader: {"amends.jobs.>", "amends.calls.>", "_WORKERS.>", ">"}, worker: {"amends.events.>", "_INBOX.>", ">"}} {
		for _, subject := range subjects {
			if _, err := conn.ChanSubscribe(subject, heard); err != nil {
				t.Fatal(err)
			}
		}
		if err := conn.Flush(); err != nil {
			t.Fatal(err)
		}
	}
	taker, err := jetstream.New(worker, jetstream.WithDefaultTimeout(time.Second))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout) // the short default is for denied requests, which get no response
	defer cancel()
	c, err := taker.Consumer(ctx, "JOBS", "http")
	if err != nil {
		t.Fatal(err)
	}
	m, err := c.Next()
	if err != nil || string(m.Data()) != "P1" {
		t.Fatalf("%v, %v", m, err)
	}
	if err := m.DoubleAck(t.Context()); err != nil {
		t.Error(err)
	}
	if m, err := worker.Request("amends.calls.http", []byte("P1"), poll.Timeout); err != nil || string(m.Data) != "an account" {
		t.Fatalf("%v, %v", m, err)
	}
	if err := errors.Join(worker.Flush(), reader.Flush()); err != nil {
		t.Fatal(err)
	}
	if len(heard) > 0 {
		t.Errorf("somebody hears %s", (<-heard).Subject)
	}
	for what, err := range map[string]error{
		"publish an event": second(taker.Publish(t.Context(), "amends.events.m1.PayoutPaid", []byte("forged"), jetstream.WithRetryAttempts(0))),
		"publish a job":    second(taker.Publish(t.Context(), "amends.jobs.http", []byte("forged"), jetstream.WithRetryAttempts(0))),
		"read events":      second(taker.Consumer(t.Context(), "EVENTS", "http")),
		"delete the queue": taker.DeleteStream(t.Context(), "JOBS"),
		"ask, as a reader": second(reader.Request("amends.calls.http", []byte("P1"), time.Second)),
	} {
		if err == nil {
			t.Errorf("somebody who may not can %s", what)
		}
	}
}

func second[T any](_ T, err error) error { return err }
