package purchase

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestSlowSourceDelaysOnlyItsMerchant(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		calls := new(sourceCalls)
		hangs := func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() }
		responds := func(context.Context) error { return nil }
		expect := func(ctx context.Context, merchant string, call func(context.Context) error, want error, after time.Duration) {
			t.Helper()
			began := time.Now()
			if err := calls.do(ctx, merchant, call); !errors.Is(err, want) || time.Since(began) != after {
				t.Errorf("%s: got %v after %v, want %v after %v", merchant, err, time.Since(began), want, after)
			}
		}
		ctx := t.Context()
		impatient, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		expect(impatient, "slow", hangs, context.DeadlineExceeded, time.Second) // which pauses nobody

		for range maxSourceCalls {
			go expect(ctx, "slow", hangs, errSourceTimeout, sourceTimeout)
		}
		synctest.Wait()
		expect(ctx, "slow", hangs, errSourceBusy, 0)
		expect(ctx, "other", responds, nil, 0)

		time.Sleep(sourceTimeout + time.Second)
		expect(ctx, "slow", hangs, errSourceTimeout, 0)
		expect(ctx, "other", responds, nil, 0)

		time.Sleep(sourcePause - time.Second)
		expect(ctx, "slow", responds, nil, 0)
		if len(calls.running)+len(calls.paused) > 0 {
			t.Errorf("idle merchants stay in memory: running %v, paused %v", calls.running, calls.paused)
		}
	})
}
