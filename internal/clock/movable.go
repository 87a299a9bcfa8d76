package clock

import (
	"context"
	"time"
)

// Movable is a clock that a test supplies. It may stand still or jump forward without notice, so
// code that waits for it has to poll it. No other clock is polled.
type Movable func() time.Time

// Now implements Clock.
func (m Movable) Now() time.Time { return m() }

// pollInterval is how soon a jump of a Movable is noticed.
const pollInterval = 50 * time.Millisecond

// Recheck returns how long to sleep before reading c again, when something is due in d.
func Recheck(c Clock, d time.Duration) time.Duration {
	if _, movable := c.(Movable); movable {
		return min(d, pollInterval)
	}
	return d
}

// MovedTo reports whether c is a Movable that has reached t. A jump of the machine's clock is a
// fault (see Guard), and must not end a wait.
func MovedTo(c Clock, t time.Time) bool {
	_, movable := c.(Movable)
	return movable && !c.Now().Before(t)
}

// Pause is Sleep between two runs of a job. It also ends once c has moved to d after began. Read
// began from c before the run, so that a jump during the run counts.
func Pause(ctx context.Context, c Clock, began time.Time, d time.Duration) error {
	end := time.Now().Add(d)
	for time.Now().Before(end) && !MovedTo(c, began.Add(d)) {
		if err := Sleep(ctx, Recheck(c, time.Until(end))); err != nil {
			return err
		}
	}
	return ctx.Err()
}

// PauseOrWake is Pause that also ends at a signal, and reports whether it did. wake may be nil.
func PauseOrWake(ctx context.Context, c Clock, began time.Time, d time.Duration, wake <-chan struct{}) (woken bool, _ error) {
	pausing, stop := context.WithCancel(ctx)
	defer stop()
	over := make(chan struct{})
	go func() {
		defer close(over)
		_ = Pause(pausing, c, began, d) // ctx has the error
	}()
	select {
	case <-wake:
		woken = true
	case <-over:
	}
	return woken, ctx.Err()
}
