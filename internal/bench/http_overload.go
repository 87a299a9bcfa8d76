package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/internal/network/limit"
)

const (
	// The gate of the row. To fill that of amends serve ten times takes more
	// connections than many a machine lets one process have; what is shown is what a
	// full gate does, of whatever size.
	overloadInFlight = 64
	overloadWaiting  = 64
	// overloadTimes as many callers as the gate has places.
	overloadTimes = 10
	// overloadPause is how long a caller who was turned away stays away: half of what
	// Retry-After asks, as impatient programs do; some less and some more, since they
	// don't all come back at once. Callers share the processors with the server here,
	// and each who comes back takes half as much of them as one who is served.
	overloadPause = 500 * time.Millisecond
	// overloadRounds are so many times as long as others: until callers who were
	// turned away have come back some times.
	overloadRounds = 6
	// overloadP99 bounds the latency of what is accepted: as long as the gate lets
	// somebody wait, and as much again for the work and a busy machine.
	overloadP99 = 2 * limit.DefaultWait
)

// overload is what callers saw until the time was over.
type overload struct {
	accepted, shed int64
	elapsed        time.Duration
	latencies      Latencies // of what was accepted
}

// runOverload lets all connections ask until the time is over, and longer where
// nothing was accepted by then.
func runOverload(load *httpLoad, d time.Duration) (o overload, err error) {
	var (
		stop atomic.Bool
		mu   sync.Mutex
		all  sync.WaitGroup
		some atomic.Bool // was accepted
	)
	all.Go(func() {
		began := time.Now()
		time.Sleep(d)
		for !some.Load() && !stop.Load() && time.Since(began) < httpPatience {
			time.Sleep(time.Millisecond)
		}
		elapsed := time.Since(began)
		stop.Store(true)
		mu.Lock()
		defer mu.Unlock()
		o.elapsed = elapsed
	})
	for c := range load.conns {
		all.Go(func() {
			var mine overload
			for !stop.Load() {
				at := time.Now()
				status, answer, failed := load.ask(c)
				switch {
				case failed != nil:
				case stop.Load(): // the others may be gone already
					continue
				case status == http.StatusCreated:
					some.Store(true)
					mine.accepted++
					mine.latencies.add(time.Since(at))
					continue
				case status == http.StatusServiceUnavailable || status == http.StatusTooManyRequests:
					mine.shed++
					time.Sleep(overloadPause/2 + rand.N(overloadPause))
					continue
				default:
					failed = fmt.Errorf("request under overload returned HTTP %d: %.300s", status, answer)
				}
				stop.Store(true)
				mu.Lock()
				err = errors.Join(err, failed)
				mu.Unlock()
			}
			mu.Lock()
			defer mu.Unlock()
			o.accepted += mine.accepted
			o.shed += mine.shed
			o.latencies.merge(&mine.latencies)
		})
	}
	all.Wait()
	return o, err
}

func measureOverload(ctx context.Context, e *Env) (rows []Row, err error) {
	dir, err := e.Sub("ledger")
	if err != nil {
		return nil, err
	}
	rig, err := OpenHTTPRig(ctx, HTTPRigOptions{
		RigOptions: RigOptions{Dir: dir, Merchants: 1}, Gate: limit.NewGate(overloadInFlight, overloadWaiting, limit.DefaultWait),
	})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, rig.Close()) }()
	callers := e.Size.Of(2, overloadTimes, overloadTimes, overloadTimes) * (overloadInFlight + overloadWaiting)
	crowd, err := rig.load(callers)
	if err != nil {
		return nil, err
	}
	defer crowd.close()
	few, err := rig.load(httpConnections)
	if err != nil {
		return nil, err
	}
	defer few.close()
	size := fmt.Sprintf("%d connections, at most %d requests active and %d queued; rounds of %s", callers, overloadInFlight, overloadWaiting, overloadRounds*e.Size.RoundTime())
	var shed, accepted int64
	all, err := e.Rows(ctx, []Row{{
		Name: "http_overload", Unit: "acks/s", Goal: RatioAtLeast(goalOverload), Size: size,
		What:    "payout throughput with ten times as many clients as the concurrency limit; the excess is rejected with 503",
		Against: fmt.Sprintf("the same server with %d connections", httpConnections),
	}, {
		Name: "http_overload_p99_ms", Unit: "ms", Goal: AtMost(float64(overloadP99.Milliseconds())), Size: size,
		What: "p99 latency of accepted requests",
	}}, func(i int) ([]Round, error) {
		calm, err := Run(httpConnections, e.Size.RoundTime(), few.do)
		if err != nil {
			return nil, err
		}
		o, err := runOverload(crowd, overloadRounds*e.Size.RoundTime())
		shed, accepted = shed+o.shed, accepted+o.accepted
		return []Round{
			{Ours: float64(o.accepted) / o.elapsed.Seconds(), Ceiling: calm.PerSecond()},
			{Ours: float64(o.latencies.Quantile(0.99)) / float64(time.Millisecond)},
		}, err
	})
	if err != nil {
		return nil, err
	}
	all[0].Note = fmt.Sprintf("%d accepted and %d rejected; a rejected client pauses for %s", accepted, shed, overloadPause)
	return wanted(e, all), nil
}
