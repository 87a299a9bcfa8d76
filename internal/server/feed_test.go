package server

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/bus/embedded"
	"github.com/amends-ledger/amends/ledger"
)

func TestStoppedFeedFailsReadiness(t *testing.T) {
	h := datadir.Home(t.TempDir())
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	// The embedded server's stream ends with a message that is not of this ledger.
	nats, err := embedded.Start(embedded.Options{Dir: string(h) + "/nats", Stream: bus.Stream})
	must(err)
	conn, err := nats.Dial(t.Context())
	must(err)
	js, err := jetstream.New(conn)
	must(err)
	_, err = js.CreateStream(t.Context(), jetstream.StreamConfig{Name: bus.Stream, Subjects: []string{"amends.platform.*"}})
	must(err)
	_, err = js.Publish(t.Context(), "amends.platform.Other", []byte("{}"))
	conn.Close()
	must(errors.Join(err, nats.Close()))

	cfg := map[string]string{"AMENDS_NATS_LISTEN": "127.0.0.1:0"}
	conf, err := settings.New(settings.File{}, func(name string) string { return cfg[name] }, func(string) (string, bool) { return "", false })
	must(err)
	checked := errors.New("checked")
	err = Run(t.Context(), Options{
		Home: h, Config: conf, Listen: "127.0.0.1:0", Out: io.Discard, Log: io.Discard,
		Tell: func(ctx context.Context, s *Service) error {
			c, err := client.New(s.Address, client.Options{})
			must(err)
			poll.Until(t, "/readyz reports the feed", func() bool {
				ready, _ := c.Ready(ctx) // an error has no checks
				return !ready.Ready && slices.ContainsFunc(ready.Checks, func(c types.Check) bool { return c.Name == "feed" })
			})
			return checked
		},
	})
	if !errors.Is(err, checked) {
		t.Error(err)
	}
}

// Without a consumer the feed publishes nothing, and neither readiness nor the lag metric minds.
func TestFeedIsIdleWithoutConsumer(t *testing.T) {
	h := datadir.Home(t.TempDir())
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	cfg := map[string]string{"AMENDS_NATS_LISTEN": "127.0.0.1:0"}
	conf, err := settings.New(settings.File{}, func(name string) string { return cfg[name] }, func(string) (string, bool) { return "", false })
	must(err)
	checked := errors.New("checked")
	err = Run(t.Context(), Options{
		Home: h, Config: conf, Listen: "127.0.0.1:0", Out: io.Discard, Log: io.Discard,
		Tell: func(ctx context.Context, s *Service) error {
			_, err := s.Ledger.Do(ctx, ledger.Request{
				Key: "policy", Actor: domain.Actor{Role: domain.RolePlatform}, Command: domain.PublishPolicy{Name: "standard", Policy: testpolicy.Plain("CNY")},
			})
			must(err)
			ring, err := s.OpenRing(ctx, h, clock.Real{})
			must(err)
			token, _, err := ring.Issue(ctx, identity.Grant{Subject: "reports", Role: domain.RolePlatform})
			must(err)
			// The connection of a payout worker, whose token may also read the stream.
			worker, err := bus.Cluster{URLs: s.Events}.Stay(nats.Token(token))
			must(err)
			defer worker.Close()
			js, err := jetstream.New(worker)
			must(err)
			published := func() (uint64, error) {
				stream, err := js.Stream(ctx, bus.Stream)
				if err != nil {
					return 0, err
				}
				return stream.CachedInfo().State.Msgs, nil
			}
			c, err := client.New(s.Address, client.Options{})
			must(err)
			poll.Until(t, "the service is ready and has its stream", func() bool {
				ready, _ := c.Ready(ctx) // an error is not ready
				_, err := published()
				return ready.Ready && err == nil
			})
			res, err := http.Get(s.Address + "/metrics")
			must(err)
			defer res.Body.Close()
			metrics, err := io.ReadAll(res.Body)
			must(err)
			if !strings.Contains(string(metrics), "\namends_dispatcher_lag_events{dispatcher=\"feed\"} 0\n") {
				t.Errorf("the idle feed reports lag:\n%s", metrics)
			}
			if count, err := published(); count != 0 || err != nil {
				t.Errorf("%d events were published without a consumer: %v", count, err)
			}

			consumer, err := nats.Connect(s.Events, nats.Token(token), nats.Timeout(poll.Timeout))
			must(err)
			defer consumer.Close()
			tail, err := s.Store.Tail(ctx)
			must(err)
			poll.Until(t, "the stream has the log", func() bool {
				count, _ := published() // an error counts none
				return count >= uint64(tail)
			})
			return checked
		},
	})
	if !errors.Is(err, checked) {
		t.Error(err)
	}
}
