package bench

import (
	"fmt"
	"time"
)

// Paced is Run with a bounded rate: all callers together make so many calls a second,
// each at its own times. A call that is late because the caller's last one took too
// long counts from when it should have begun, so that a pause is seen by all the calls
// that it delays. One that is late because the timer was does not: that is the
// measuring program's.
func Paced(callers int, perSecond float64, d time.Duration, do func(caller, call int) error) (Result, error) {
	if perSecond <= 0 {
		return Result{}, fmt.Errorf("rate of %.1f calls per second must be positive", perSecond)
	}
	every := time.Duration(float64(callers) / perSecond * float64(time.Second))
	begin := time.Now()
	next := make([]time.Time, callers)
	for i := range next { // spread out
		next[i] = begin.Add(every * time.Duration(i) / time.Duration(callers))
	}
	return run(callers, d, func(c, _ int) time.Time {
		due := next[c]
		next[c] = due.Add(every)
		now := time.Now()
		if wait := due.Sub(now); wait > 0 {
			time.Sleep(wait)
			return time.Now()
		}
		return due
	}, do)
}
