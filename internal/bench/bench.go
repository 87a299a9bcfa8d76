package bench

import (
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

// Result is what callers got done.
type Result struct {
	Acks      int64
	Elapsed   time.Duration
	CPU       time.Duration // of the whole process, user and system
	Allocs    uint64        // of the whole process: objects
	Bytes     uint64        // allocated
	Latencies Latencies
}

// PerSecond is acknowledged calls per second.
func (r Result) PerSecond() float64 {
	if r.Elapsed <= 0 {
		return 0
	}
	return float64(r.Acks) / r.Elapsed.Seconds()
}

// CPUPerAck is processor time per call, of callers and everything else. It moves
// less than PerSecond does when others use the machine.
func (r Result) CPUPerAck() time.Duration {
	if r.Acks == 0 {
		return 0
	}
	return r.CPU / time.Duration(r.Acks)
}

// Run lets so many callers call do, each one call at a time, until the time is over.
// do is given the caller's number from 0 and the number of its call from 0; an error
// ends the run. A call that is under way at the end is waited for and counts, and each
// caller makes one at least: a busy machine may let nobody begin in time.
func Run(callers int, d time.Duration, do func(caller, call int) error) (Result, error) {
	return run(callers, d, nil, do)
}

// run is Run. wait, if not nil, is called before each call and says when the call
// begins; else it begins when the caller's last one ended.
func run(callers int, d time.Duration, wait func(caller, call int) time.Time, do func(caller, call int) error) (Result, error) {
	if callers < 1 || d <= 0 {
		return Result{}, fmt.Errorf("run %d callers for %s: both must be positive", callers, d)
	}
	var (
		stop  atomic.Bool
		mu    sync.Mutex
		total Result
		errs  error
		wg    sync.WaitGroup
	)
	before, cpu, begin := memory(), CPUTime(), time.Now()
	timer := time.AfterFunc(d, func() { stop.Store(true) })
	defer timer.Stop()
	for c := range callers {
		wg.Go(func() {
			var mine Latencies
			var acks int64
			var err error
			for at := time.Now(); acks == 0 || !stop.Load(); {
				if wait != nil {
					at = wait(c, int(acks))
				}
				if err = do(c, int(acks)); err != nil {
					stop.Store(true)
					break
				}
				now := time.Now()
				mine.add(now.Sub(at))
				at = now
				acks++
			}
			mu.Lock()
			defer mu.Unlock()
			total.Acks += acks
			total.Latencies.merge(&mine)
			if errs == nil { // the others' are most likely the same
				errs = err
			}
		})
	}
	wg.Wait()
	total.Elapsed, total.CPU = time.Since(begin), CPUTime()-cpu
	after := memory()
	total.Allocs, total.Bytes = after.Mallocs-before.Mallocs, after.TotalAlloc-before.TotalAlloc
	if errs != nil {
		return total, fmt.Errorf("run %d callers: %w", callers, errs)
	}
	return total, nil
}

func memory() (m runtime.MemStats) {
	runtime.ReadMemStats(&m)
	return m
}
