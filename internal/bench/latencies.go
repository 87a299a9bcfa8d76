package bench

import (
	"math/bits"
	"time"
)

const (
	// A power of two has 2^stepBits steps, so a percentile is at most an eighth off.
	stepBits = 3
	steps    = 64 << stepBits
	// stalled is what nobody who is served takes: a call that lasts longer stood still.
	stalled = 50 * time.Millisecond
)

// Latencies counts durations in steps of an eighth of a power of two. The zero value
// is empty.
type Latencies struct {
	counts [steps]int64
	n      int64
	stalls int64
	max    time.Duration
}

func step(d time.Duration) int {
	u := uint64(max(d, 0))
	if u < 1<<stepBits {
		return int(u)
	}
	shift := bits.Len64(u) - 1 - stepBits
	return (shift+1)<<stepBits + int(u>>shift)&(1<<stepBits-1)
}

// below is the smallest duration of the step behind i.
func below(i int) time.Duration {
	i++
	if i < 1<<stepBits {
		return time.Duration(i)
	}
	shift := i>>stepBits - 1
	return time.Duration(1<<stepBits+i&(1<<stepBits-1)) << shift
}

func (l *Latencies) add(d time.Duration) {
	l.counts[step(d)]++
	l.n++
	l.max = max(l.max, d)
	if d > stalled {
		l.stalls++
	}
}

func (l *Latencies) merge(o *Latencies) {
	for i, n := range o.counts {
		l.counts[i] += n
	}
	l.n += o.n
	l.stalls += o.stalls
	l.max = max(l.max, o.max)
}

// Quantile is the latency that the share q of all calls did not exceed, rounded up
// by an eighth at most; 0 without calls.
func (l *Latencies) Quantile(q float64) time.Duration {
	rank := int64(q * float64(l.n))
	for i, n := range l.counts {
		if rank -= n; rank < 0 {
			return min(below(i), l.max)
		}
	}
	return l.max
}

// Max is the longest call.
func (l *Latencies) Max() time.Duration { return l.max }

// Stalls is how many calls took more than 50 ms.
func (l *Latencies) Stalls() int64 { return l.stalls }
