// Package limit keeps callers within what the service can take: how often each may
// ask (Limiter, Limits), and how much is done at once (Gate).
//
// It is arithmetic on the time that it is given. Limits are of one process and
// forgotten when it ends; what must never be exceeded is a rule of the domain.
package limit

import (
	"hash/maphash"
	"math"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Rate is so many requests in a time, on average, and so many at once after a
// pause. The zero Rate is no limit.
type Rate struct {
	Count int
	Per   time.Duration
	Burst int // at least 1
}

func (r Rate) none() bool { return r.Count <= 0 || r.Per <= 0 }

// interval is the time that one request takes away.
func (r Rate) interval() time.Duration { return max(r.Per/time.Duration(r.Count), 1) }

const (
	shards = 32
	// DefaultKeys bounds the keys of a Limiter: 112 bytes each and the map around
	// them, some 10 MB. Who fills it with made-up keys makes others' debts be
	// forgotten early, the smallest first, and nothing worse.
	DefaultKeys = 1 << 16
	// sampled is how many keys are looked at to find one to forget: enough that
	// one with a small debt is among them.
	sampled = 8
)

// Limiter limits requests per key at one rate, with a token bucket for each key.
// Its methods may be called concurrently.
type Limiter struct {
	rate  Rate
	seed  maphash.Seed
	most  int // keys in a shard
	shard [shards]shard
}

type shard struct {
	mu      sync.Mutex
	buckets map[uint64]*bucket // by hash of the key
}

type bucket struct {
	tokens *rate.Limiter
	latest time.Time // of all calls of take
}

// take removes n tokens, into debt if need be. A negative n returns tokens, which
// Reservation.Cancel does only until the reservation is due.
func (b *bucket) take(n int, now time.Time) {
	if now.After(b.latest) { // given an earlier time, rate.Limiter would credit the interval twice
		b.latest = now
	}
	for burst := b.tokens.Burst(); n != 0; n -= min(n, burst) { // it reserves at most a burst at once
		b.tokens.ReserveN(b.latest, min(n, burst))
	}
}

// NewLimiter makes a limiter of at most so many keys; 0 is DefaultKeys.
func NewLimiter(r Rate, keys int) *Limiter {
	if keys <= 0 {
		keys = DefaultKeys
	}
	if r.Burst < 1 {
		r.Burst = 1
	}
	return &Limiter{rate: r, seed: maphash.MakeSeed(), most: max(keys/shards, 1)}
}

// Allow takes cost requests from the key, all or nothing, and returns 0; or takes
// nothing and returns how long to wait. A cost over the burst is taken when nothing
// is owed, and paid off afterwards: a large batch passes, and then the key pauses.
//
// Times are compared by the monotonic clock where they have one, so setting the
// machine's clock gives nobody a pause or a present.
func (l *Limiter) Allow(key string, cost int, now time.Time) (wait time.Duration) {
	return l.look(key, cost, now, true)
}

// Wait is how long to wait before a request would be allowed. It takes nothing.
func (l *Limiter) Wait(key string, now time.Time) time.Duration {
	return l.look(key, 1, now, false)
}

func (l *Limiter) look(key string, cost int, now time.Time, take bool) time.Duration {
	if l.rate.none() || cost <= 0 {
		return 0
	}
	h, s := l.enter(key)
	defer s.mu.Unlock()
	b := s.buckets[h]
	if b != nil {
		missing := float64(min(cost, l.rate.Burst)) - b.tokens.TokensAt(now)
		// Rounding removes the floating-point error, so that a retry after exactly this wait passes.
		if wait := time.Duration(math.Round(missing * float64(l.rate.interval()))); wait > 0 {
			return wait + max(b.latest.Sub(now), 0)
		}
	}
	if !take {
		return 0
	}
	if b == nil {
		s.makeRoom(l.most, now)
		b = &bucket{tokens: rate.NewLimiter(rate.Every(l.rate.interval()), l.rate.Burst)}
		s.buckets[h] = b
	}
	b.take(cost, now)
	return 0
}

// giveBack undoes an Allow that came to nothing.
func (l *Limiter) giveBack(key string, cost int, now time.Time) {
	if l.rate.none() || cost <= 0 {
		return
	}
	h, s := l.enter(key)
	defer s.mu.Unlock()
	if b := s.buckets[h]; b != nil {
		b.take(-cost, now)
	}
}

// enter finds a key's shard and locks it.
func (l *Limiter) enter(key string) (h uint64, s *shard) {
	h = maphash.String(l.seed, key)
	s = &l.shard[h%shards]
	s.mu.Lock()
	if s.buckets == nil {
		s.buckets = map[uint64]*bucket{}
	}
	return h, s
}

// makeRoom evicts the fullest of a few buckets if the shard is full. Iteration over a
// map starts at a random entry.
func (s *shard) makeRoom(most int, now time.Time) {
	if len(s.buckets) < most {
		return
	}
	var fullest uint64
	highest, seen := math.Inf(-1), 0
	for h, b := range s.buckets {
		if tokens := b.tokens.TokensAt(now); tokens > highest {
			fullest, highest = h, tokens
		}
		if seen++; seen == sampled {
			break
		}
	}
	delete(s.buckets, fullest)
}

// Keys is how many keys are remembered, for metrics.
func (l *Limiter) Keys() (n int) {
	for i := range l.shard {
		s := &l.shard[i]
		s.mu.Lock()
		n += len(s.buckets)
		s.mu.Unlock()
	}
	return n
}
