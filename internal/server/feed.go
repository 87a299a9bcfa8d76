package server

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"net"
	"path/filepath"
	"syscall"

	"github.com/nats-io/nats.go"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/bus/embedded"
	"github.com/amends-ledger/amends/internal/health/conditions"
	"github.com/amends-ledger/amends/internal/health/feedlag"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/rails/workers"
)

// feed starts what hands the events to other programs. Payouts need none of it: a server
// that stays away raises a condition. A feed that has stopped fails readiness. Without a feed, it returns nil.
func (o *Options) feed(s *Service, door *api.Server, metrics prometheus.Registerer) conditions.Feed {
	feed := bus.Options{
		Store: s.Store, Views: s.DB, Keeper: follow.File(filepath.Join(s.Home.Cursors(), "feed.cursor")), Moves: s.Home.Moves(s.Store), Log: slog.Default(),
		Keep: o.Config.Duration("nats.keep"), Bytes: int64(o.Config.Count("nats.megabytes")) << 20, Clock: s.Time,
	}
	var connect func(...nats.Option) (*nats.Conn, error)
	switch where := o.Config.Text("nats.url"); where {
	case settings.NATSOff:
		return nil
	case settings.NATSEmbedded:
		server, err := o.embedNATS(s, door)
		if err != nil {
			slog.Error("event feed disabled until restart", "error", err)
			s.feedStopped = func() error {
				return fmt.Errorf("the embedded NATS server did not start; fix the cause and restart: %w", err)
			}
			return nil
		}
		s.AtEnd("NATS", server.Close)
		s.Events, feed.Dial = server.URL(), server.Dial
		feed.Demand, feed.CaughtUp = server.Demand(), server.Release
		connect = server.Connect
	default:
		cluster := o.cluster()
		s.Events, feed.Dial, feed.Keeper = settings.NATSShown(where), cluster.Dial, s.Cursor(s.Home, "feed")
		f := bus.New(feed)
		s.joinNATS(cluster.Stay, f, metrics)
		s.feedStopped = f.Stopped
		s.FollowOne("feed", s.AfterRecovery(s.BackupGate.UnlessReplaced(f.Run)), f.Stats)
		return f
	}
	f := bus.New(feed)
	s.joinNATS(connect, f, metrics)
	s.feedStopped = f.Stopped
	s.Follow("feed", f.Run, func() follow.Stats {
		if f.Idle() { // nobody waits for the events, so it must not count as lag
			return follow.Stats{Position: math.MaxUint64}
		}
		return f.Stats()
	})
	return f
}

// feedReady is the readiness check of a feed that has stopped; otherwise there is none.
func (s *Service) feedReady() []types.Check {
	if s.feedStopped != nil {
		if err := s.feedStopped(); err != nil {
			return []types.Check{{Name: "feed", Detail: err.Error()}}
		}
	}
	return nil
}

// joinNATS lets workers make calls of real rails, and reports the lag of the feed's consumers.
func (s *Service) joinNATS(connect func(...nats.Option) (*nats.Conn, error), feed *bus.Feed, metrics prometheus.Registerer) {
	conn, err := connect()
	if err != nil {
		slog.Error("job queue disabled until restart", "error", err)
		return
	}
	s.AtEnd("calls of workers", func() error { conn.Close(); return nil })
	metrics.MustRegister(feedlag.Meter{Conn: conn, Feed: feed, Store: s.Unchecked, Now: s.Time.Now, Timeout: scrapeTimeout})
	queue, err := workers.OverNATS(conn, slog.Default())
	if err == nil {
		var rails []string
		if rails, err = s.Connected.ShareCalls(queue); len(rails) > 0 {
			go queue.Keep(rails) // until the connection is closed
		}
	}
	if err != nil {
		slog.Error("job queue disabled until restart", "error", err)
	}
}

// cluster is the server that the settings name.
func (o *Options) cluster() bus.Cluster {
	return bus.Cluster{URLs: o.Config.Text("nats.url"), Credentials: o.Config.Text("nats.credentials"), CA: o.Config.Text("nats.ca")}
}

// embedNATS starts a server of this process's own.
func (o *Options) embedNATS(s *Service, door *api.Server) (*embedded.Server, error) {
	e := embedded.Options{
		Dir: filepath.Join(string(s.Home), "nats"), Listen: o.Config.Text("nats.listen"), Reader: door.MayFollow, Stream: bus.Stream, Log: slog.Default(),
		User: door.TokenHolder, Worker: door.MayPay, Work: embedded.Work{Stream: workers.Jobs, Ask: workers.CallsPrefix, Inbox: workers.Inbox},
		OnDemand: true,
		Revoked: func(ctx context.Context, token string) bool {
			_, err := door.MayFollow(ctx, token)
			return identity.KindOf(err) == identity.Revoked
		},
	}
	// On this machine nobody can listen, and the certificate has another name than 127.0.0.1.
	if host, _, err := net.SplitHostPort(e.Listen); o.Cert != "" && err == nil && !isLoopback(host) {
		c := &renewedCert{cert: o.Cert, key: o.Key}
		if err := c.read(); err != nil {
			return nil, err
		}
		e.TLS = &tls.Config{MinVersion: tls.VersionTLS12, GetCertificate: c.get}
	}
	for range ports {
		server, err := embedded.Start(e)
		if err == nil || !errors.Is(err, syscall.EADDRINUSE) || o.Config.Source["nats.listen"] != "" {
			return server, err
		}
		if e.Listen, err = nextPort(e.Listen); err != nil {
			return nil, err
		}
	}
	e.Listen = "" // nobody but this process
	return embedded.Start(e)
}

// checkNATS is what is wrong with its settings, before anything is opened.
func (o *Options) checkNATS() error {
	switch o.Config.Text("nats.url") {
	case settings.NATSOff:
	case settings.NATSEmbedded:
		return o.overLoopback("--nats-listen", o.Config.Text("nats.listen"))
	default:
		if err := o.cluster().Check(); err != nil {
			return problem.Usage("--nats: %v", err)
		}
	}
	return nil
}
