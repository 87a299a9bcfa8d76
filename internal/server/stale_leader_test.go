package server

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/network/port"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
)

func TestHowLongAStartWaitsForTheLog(t *testing.T) {
	t.Parallel()
	const never = time.Hour
	for name, c := range map[string]struct {
		failure, unknown, want error
		lasts, takes           time.Duration
		several                bool
	}{
		"the leader steps down":      {failure: lossguard.ErrLogBehind, lasts: 29 * time.Second, several: true, takes: 29 * time.Second},
		"the events were signed":     {failure: audit.ErrMismatch, lasts: 5 * time.Second, several: true, takes: 5 * time.Second},
		"the events are lost":        {failure: lossguard.ErrLogBehind, lasts: never, several: true, takes: 30 * time.Second, want: lossguard.ErrLogBehind},
		"one server":                 {failure: lossguard.ErrLogBehind, lasts: never, want: lossguard.ErrLogBehind},
		"the database is older":      {failure: lossguard.ErrDatabaseBehind, lasts: never, several: true, want: lossguard.ErrDatabaseBehind},
		"the servers have no leader": {failure: lossguard.ErrLogBehind, lasts: never, unknown: eventstore.ErrUnavailable, want: eventstore.ErrUnavailable},
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			open := func(context.Context) (*node.Node, error) {
				if time.Since(began) < c.lasts {
					return nil, c.failure
				}
				return new(node.Node), nil
			}
			_, err := openCurrent(t.Context(), open, func(context.Context) (bool, error) { return c.several, c.unknown })
			if took := time.Since(began); !errors.Is(err, c.want) || took != c.takes {
				t.Errorf("%s: %v after %v, want %v after %v", name, err, took, c.want, c.takes)
			}
		})
	}
}

// warning is a log that signals that the service waits for another leader.
type warning chan struct{}

func (w warning) Write(line []byte) (int, error) {
	if strings.Contains(string(line), "former leader") {
		close(w)
	}
	return len(line), nil
}

// behindItsNode returns the options of a service that has seen more than its store has now, and the newest log.
func behindItsNode(t *testing.T, fake *kurrenttest.Fake) (Options, kurrenttest.Copy) {
	w := (&outside{}).node(t, map[string]string{"AMENDS_NATS": settings.NATSOff})
	w.options.Open.Store = datadir.Engine{Address: fake.URL()}
	w.start()
	w.registerShop()
	older := fake.Copy()
	valueOf(w.m1.Credit(t.Context(), types.Movement{Money: yuan("1.00"), Reference: "bank-2"}))
	w.stop()
	newest := fake.Copy()
	fake.Restore(older)
	config := valueOf(settings.New(w.file, func(name string) string { return w.env[name] }, func(string) (string, bool) { return "", false }))
	return Options{Home: w.home, Config: config, Listen: fmt.Sprint("127.0.0.1:", port.Of(t).Port), Log: io.Discard}, newest
}

func TestStartOutlastsAStaleLeader(t *testing.T) {
	fake := kurrenttest.NewWithoutTLS(t, 3)
	o, newest := behindItsNode(t, fake)
	waiting, served, ended := make(warning), errors.New("served"), make(chan error, 1)
	o.Log, o.Tell = waiting, func(context.Context, *Service) error { return served }
	appends := fake.Counts().Appends
	go func() { ended <- Run(t.Context(), o) }()
	select {
	case <-waiting:
	case err := <-ended:
		t.Fatal(err)
	}
	ready := valueOf(http.Get("http://" + o.Listen + "/readyz"))
	ready.Body.Close()
	if written := fake.Counts().Appends - appends; ready.StatusCode != http.StatusServiceUnavailable || written > 0 {
		t.Errorf("with the older log, /readyz is %d, and %d appends were sent", ready.StatusCode, written)
	}
	fake.Restore(newest)
	if err := <-ended; !errors.Is(err, served) {
		t.Errorf("with the newest log: %v", err)
	}
}

func TestStopWhileWaitingForTheLeaderIsNoFailure(t *testing.T) {
	o, _ := behindItsNode(t, kurrenttest.NewWithoutTLS(t, 3))
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	waiting := make(warning)
	o.Log = waiting
	go func() {
		<-waiting
		stop()
	}()
	if err := Run(ctx, o); err != nil {
		t.Error(err)
	}
}

func TestStartOnOneServerDoesNotWait(t *testing.T) {
	o, _ := behindItsNode(t, kurrenttest.NewWithoutTLS(t, 1))
	waiting := make(warning)
	o.Log = waiting
	if err := Run(t.Context(), o); problem.Of(err).Exit != problem.ExitIntegrity {
		t.Errorf("got %v, want a loss", err)
	}
	select {
	case <-waiting:
		t.Error("the service waited for another leader")
	default:
	}
	if several, err := datadir.Home(t.TempDir()).HasSeveralServers(t.Context(), datadir.Engine{}); several || err != nil {
		t.Errorf("the embedded log has several servers: %t, %v", several, err)
	}
}
