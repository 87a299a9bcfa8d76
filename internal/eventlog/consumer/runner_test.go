package consumer_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock/backoff"
	"github.com/amends-ledger/amends/internal/eventlog/consumer"
)

var errSession = errors.New("session failed")

func TestRunnerBacksOffUntilTheLogCloses(t *testing.T) {
	sessions := []time.Duration{0, 0, 0, time.Hour, 0} // how long each lasts before it fails
	for resetAfter, attempts := range map[time.Duration][]int{0: {0, 1, 2, 3, 4}, time.Minute: {0, 1, 2, 0, 1}} {
		synctest.Test(t, func(t *testing.T) {
			var failedAt time.Time
			var got, want []time.Duration
			r := consumer.Runner{Name: "test", First: time.Second, Max: 4 * time.Second, ResetAfter: resetAfter, Failed: func(err error) {
				if failedAt = time.Now(); !errors.Is(err, errSession) {
					t.Errorf("reported %v", err)
				}
			}}
			err := r.Run(t.Context(), func(context.Context) error {
				if !failedAt.IsZero() {
					got = append(got, time.Since(failedAt))
				}
				if len(got) == len(sessions) {
					return fmt.Errorf("subscribe: %w", eventstore.ErrUnavailable)
				}
				<-time.After(sessions[len(got)])
				return errSession
			})
			if !errors.Is(err, eventstore.ErrUnavailable) {
				t.Errorf("Run returned %v", err)
			}
			for _, attempt := range attempts {
				want = append(want, backoff.Keyed(r.Name, attempt, r.First, r.Max))
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("delays with ResetAfter %v (-want +got):\n%s", resetAfter, diff)
			}
		})
	}
}

func TestRunnerStopsWithContext(t *testing.T) {
	for _, inSession := range []bool{true, false} {
		ctx, cancel := context.WithCancel(t.Context())
		sessions, reported := 0, false
		err := consumer.Runner{First: time.Hour, Max: time.Hour, Failed: func(error) {
			reported = true
			cancel()
		}}.Run(ctx, func(context.Context) error {
			if sessions++; inSession {
				cancel()
			}
			return errSession
		})
		cancel()
		if !errors.Is(err, context.Canceled) || sessions != 1 || reported == inSession {
			t.Errorf("cancelled in the session: %v; %d sessions, reported: %v, error %v", inSession, sessions, reported, err)
		}
	}
}
