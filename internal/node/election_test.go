package node

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/projections"
)

func TestStatusOutlastsAnElection(t *testing.T) {
	silent := context.DeadlineExceeded
	for name, c := range map[string]struct {
		failure         error
		healthy, outage time.Duration
		known           bool
	}{
		"frozen leader":     {silent, time.Hour, 13 * time.Second, true},
		"no leader":         {eventstore.ErrUnavailable, time.Hour, 13 * time.Second, true},
		"lasting outage":    {silent, time.Hour, 15 * time.Second, false},
		"never reached":     {silent, 0, time.Second, false},
		"log behind":        {errors.Join(lossguard.ErrLogBehind, eventstore.ErrUnavailable), time.Hour, 0, false},
		"permission denied": {eventstore.ErrDenied, time.Hour, 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				failsAt := time.Now().Add(c.healthy)
				source := func(ctx context.Context) ([]projections.Status, error) {
					if time.Now().Before(failsAt) {
						return []projections.Status{{State: projections.Stopped}}, nil
					}
					if errors.Is(c.failure, silent) {
						<-ctx.Done()
					}
					return nil, c.failure
				}
				var status recentStatus
				status.last.Store(&datedStatus{})
				go func() { _ = status.refresh(t.Context(), source) }()
				time.Sleep(c.healthy + c.outage)

				probe, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				views, err := status.read(probe, source)
				switch {
				case !c.known:
					if !errors.Is(err, c.failure) {
						t.Errorf("got %v, want %v", err, c.failure)
					}
				case err != nil || len(views) != 1 || views[0].State != projections.Stopped:
					t.Errorf("got %+v, %v, want the last status", views, err)
				case probe.Err() != nil:
					t.Error("the probe timed out")
				}
			})
		})
	}
}
