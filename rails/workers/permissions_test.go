package workers_test

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/workers"
)

// The permissions that docs/events.md names are all that service and workers need at a NATS server
// of somebody else's.
func TestDocumentedPermissions(t *testing.T) {
	t.Parallel()
	user := func(name, publish, subscribe string) *server.User {
		return &server.User{Username: name, Password: "right", Permissions: &server.Permissions{
			Publish: &server.SubjectPermission{Allow: strings.Fields(publish)}, Subscribe: &server.SubjectPermission{Allow: strings.Fields(subscribe)},
		}}
	}
	s, err := server.NewServer(&server.Options{
		Host: "127.0.0.1", Port: server.RANDOM_PORT, JetStream: true, StoreDir: t.TempDir(), NoLog: true, NoSigs: true, Users: []*server.User{
			user("service", "amends.> $JS.API.> _AMENDS_WORKERS.>", "_INBOX.> amends.calls.>"),
			user("worker", "amends.calls.> $JS.API.CONSUMER.INFO.AMENDS_JOBS.* $JS.API.CONSUMER.MSG.NEXT.AMENDS_JOBS.* $JS.ACK.AMENDS_JOBS.>", "_AMENDS_WORKERS.>"),
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	s.Start()
	t.Cleanup(func() { s.Shutdown(); s.WaitForShutdown() })
	if !s.ReadyForConnections(time.Minute) {
		t.Fatal("NATS takes no connections")
	}
	log := slog.New(slog.DiscardHandler)
	end := func(name string, options ...nats.Option) *workers.NATS {
		conn, err := bus.Cluster{URLs: s.ClientURL()}.Stay(append(options, nats.UserInfo(name, "right"), nats.ErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) {
			t.Errorf("%s: %v", name, err)
		}))...)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(conn.Close)
		q, err := workers.OverNATS(conn, log)
		if err != nil {
			t.Fatal(err)
		}
		return q
	}
	provider, queue := bank(t), end("service")
	here := &counted{Rail: provider, hold: make(chan struct{})}
	shared := workers.Share(here, workers.Limits{AtOnce: 1})
	if err := shared.With(queue); err != nil {
		t.Fatal(err)
	}
	go queue.Keep([]string{provider.Name()})
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	there := &counted{Rail: provider}
	go func() {
		defer close(ended)
		workers.Work(ctx, end("worker", nats.CustomInboxPrefix(workers.Inbox)), there, workers.Limits{}, log)
	}()
	first := make(chan error, 1)
	go func() { _, err := shared.Pay(context.Background(), payment("P1")); first <- err }()
	poll.Until(t, "the place is taken", func() bool { return here.calls.Load() > 0 })
	poll.Until(t, "a worker pays", func() bool {
		limited, cancel := context.WithTimeout(ctx, 2*time.Second)
		defer cancel()
		got, err := shared.Pay(limited, payment("P2"))
		return err == nil && got.State == rails.Paid
	})
	if there.calls.Load() == 0 {
		t.Error("no worker had the call")
	}
	poll.Until(t, "its heartbeat", func() bool { return len(shared.Workers()) == 1 })
	close(here.hold)
	if err := <-first; err != nil {
		t.Error(err)
	}
	cancel()
	<-ended
}
