package embedded

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// While the backlog is copied, a consumer of all messages reads, and those who ask for the end of
// the stream wait for it.
func TestRequestsWaitForBacklog(t *testing.T) {
	t.Parallel()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	anybody := func(context.Context, string) (time.Time, error) { return time.Now().Add(time.Hour), nil }
	s, err := Start(Options{Dir: t.TempDir(), Listen: "127.0.0.1:0", Stream: "EVENTS", Reader: anybody, OnDemand: true})
	must(err)
	defer s.Close()
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
	defer cancel()
	own, err := s.Dial(ctx)
	must(err)
	defer own.Close()
	feed, err := jetstream.New(own)
	must(err)
	const subject = "amends.events.m1.PayoutPaid"
	_, err = feed.CreateStream(ctx, jetstream.StreamConfig{Name: "EVENTS", Subjects: []string{subject}, AllowDirect: true})
	must(err)
	publish := func(body string) { must(second(feed.Publish(ctx, subject, []byte(body)))) }
	publish("oldest")

	conn, err := nats.Connect(s.URL(), nats.Token("t"), nats.Name(ownName), nats.Timeout(poll.Timeout))
	must(err)
	defer conn.Close()
	select {
	case <-s.Demand():
		t.Fatal("a connection of the service or of a worker counts as a consumer")
	default:
	}
	js, err := jetstream.New(conn)
	must(err)
	stream, err := js.Stream(ctx, "EVENTS")
	must(err)
	first := func(policy jetstream.DeliverPolicy, created func()) string {
		c, err := stream.CreateConsumer(ctx, jetstream.ConsumerConfig{Durable: fmt.Sprint("policy", int(policy)), DeliverPolicy: policy})
		if created(); err != nil {
			return err.Error()
		}
		m, err := c.Next(jetstream.FetchMaxWait(poll.Timeout))
		if err != nil {
			return err.Error()
		}
		return string(m.Data())
	}
	if got := first(jetstream.DeliverAllPolicy, func() {}); got != "oldest" {
		t.Errorf("a consumer of all messages starts with %q", got)
	}
	<-s.Demand()

	newOnly, last, direct, created := make(chan string, 1), make(chan string, 1), make(chan string, 1), make(chan struct{})
	go func() { newOnly <- first(jetstream.DeliverNewPolicy, func() { close(created) }) }()
	go func() { last <- first(jetstream.DeliverLastPolicy, func() {}) }()
	go func() {
		if m, err := stream.GetLastMsgForSubject(ctx, subject); err != nil {
			direct <- err.Error()
		} else {
			direct <- string(m.Data)
		}
	}()
	poll.Until(t, "three requests are held", func() bool {
		s.demand.mu.Lock()
		defer s.demand.mu.Unlock()
		return len(s.demand.held) == 3
	})
	publish("latest")
	s.Release()
	if last, direct := <-last, <-direct; last != "latest" || direct != "latest" {
		t.Errorf("the last message is %q for a consumer and %q for a direct get", last, direct)
	}
	<-created
	publish("new")
	if got := <-newOnly; got != "new" {
		t.Errorf("a consumer of new messages starts with %q", got)
	}
}
