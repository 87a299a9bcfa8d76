package clock_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
)

func TestSleepEndsWithDelayOrContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		start := time.Now()
		if err := clock.Sleep(ctx, time.Second); err != nil || time.Since(start) != time.Second {
			t.Errorf("after %v: %v", time.Since(start), err)
		}
		if err := clock.Sleep(ctx, time.Hour); !errors.Is(err, context.DeadlineExceeded) || time.Since(start) != time.Minute {
			t.Errorf("after %v: %v", time.Since(start), err)
		}
	})
}

func TestTicksEndWithBreakOrContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 4500*time.Millisecond)
		defer cancel()
		for range clock.Ticks(ctx, time.Second) {
			break
		}
		if got := slices.Collect(clock.Ticks(ctx, time.Second)); !slices.Equal(got, []int{0, 1, 2}) {
			t.Errorf("ticks %v", got)
		}
	})
}
