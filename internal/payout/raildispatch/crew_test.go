package raildispatch

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestCrewStartsEveryTaskAtOnceAndEndsWhenIdle(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := make(crew)
		for _, tasks := range []int64{2, 5} { // the second round finds idle goroutines, but too few
			var running atomic.Int64
			release := make(chan struct{})
			for range tasks {
				c.start(t.Context(), func() {
					running.Add(1)
					<-release
				})
			}
			if synctest.Wait(); running.Load() != tasks {
				t.Errorf("%d of %d tasks run", running.Load(), tasks)
			}
			close(release)
			synctest.Wait()
		}
		time.Sleep(2 * crewIdle)
		select {
		case c <- func() {}:
			t.Error("a goroutine still waits for work")
		default:
		}
	})
}
