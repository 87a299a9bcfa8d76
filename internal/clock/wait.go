package clock

import (
	"context"
	"iter"
	"time"
)

// Sleep waits for d of real time, or until ctx ends. It returns the context's error.
func Sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
	return ctx.Err()
}

// Ticks yields 0, 1, 2 and so on, each after an interval of real time, until ctx ends. Like
// time.Ticker, it drops the ticks that a slow loop misses.
func Ticks(ctx context.Context, interval time.Duration) iter.Seq[int] {
	return func(yield func(int) bool) {
		ticker := time.NewTicker(interval)
		defer ticker.Stop()
		for n := 0; ; n++ {
			select {
			case <-ticker.C:
			case <-ctx.Done():
			}
			if ctx.Err() != nil || !yield(n) {
				return
			}
		}
	}
}
