// Package backoff computes the delays between retries: they double from a first one up to a limit.
package backoff

import (
	"hash/fnv"
	"math/rand/v2"
	"time"
)

// Delay returns the delay after a failed attempt, counted from 0.
func Delay(attempt int, first, limit time.Duration) time.Duration {
	if first <= 0 || first > limit>>attempt { // shifting first could overflow
		return limit
	}
	return first << attempt
}

// Next is Delay for a caller that remembers the previous delay, which is 0 at first.
func Next(previous, first, limit time.Duration) time.Duration {
	return min(max(2*previous, first), limit)
}

// Jitter returns between half and all of d, so that callers who collided do not collide again.
func Jitter(d time.Duration) time.Duration { return d/2 + rand.N(d/2) }

// Keyed is Delay with jitter that depends only on key and attempt, so that a simulation repeats.
func Keyed(key string, attempt int, first, limit time.Duration) time.Duration {
	half := Delay(attempt, first, limit) / 2
	h := fnv.New32a()
	h.Write([]byte(key))
	h.Write([]byte{byte(attempt)})
	return half + time.Duration(uint64(half)*uint64(h.Sum32()%1_000)/1_000)
}
