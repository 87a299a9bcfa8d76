// Package limit keeps callers within what the service can take: how often each may
// ask (Limiter, Limits), and how much is done at once (Gate).
//
// It is arithmetic on the time that it is given. Limits are of one process and
// forgotten when it ends; what must never be exceeded is a rule of the domain.
package limit

import (
	"hash/maphash"
	"sync"
	"time"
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
	// DefaultKeys bounds the keys of a Limiter: 16 bytes each and the map around
	// them, some 4 MB. Who fills it with made-up keys makes others' debts be
	// forgotten early, the smallest first, and nothing worse.
	DefaultKeys = 1 << 16
	// sampled is how many keys are looked at to find one to forget: enough that
	// one with a small debt is among them.
	sampled = 8
)

// Limiter bounds requests per key at one rate, by the generic cell rate algorithm
// (ITU-T I.371): all that is kept of a key is the instant at which it has paid for
// everything that it was given. Its methods may be called concurrently.
//
// Package x/time/rate would save no code: it credits time twice when calls arrive out of order,
// refuses a cost over the burst, and has no keys to evict.
type Limiter struct {
	rate  Rate
	seed  maphash.Seed
	most  int // keys in a shard
	start sync.Once
	epoch time.Time
	shard [shards]shard
}

type shard struct {
	mu   sync.Mutex
	paid map[uint64]time.Duration // by hash of the key, since epoch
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
	at, h, s := l.enter(key, now)
	defer s.mu.Unlock()
	interval := l.rate.interval()
	paid, known := s.paid[h]
	if !known || paid < at {
		paid = at
	}
	// What is owed, with this request but no more than a burst of it, must fit
	// into a burst.
	owed := paid - at + interval*time.Duration(min(cost, l.rate.Burst))
	if wait := owed - interval*time.Duration(l.rate.Burst); wait > 0 {
		return wait
	}
	if take {
		if !known {
			s.makeRoom(l.most, at)
		}
		s.paid[h] = paid + interval*time.Duration(cost)
	}
	return 0
}

// giveBack undoes an Allow that came to nothing.
func (l *Limiter) giveBack(key string, cost int, now time.Time) {
	if l.rate.none() || cost <= 0 {
		return
	}
	_, h, s := l.enter(key, now)
	defer s.mu.Unlock()
	if paid, known := s.paid[h]; known {
		s.paid[h] = paid - l.rate.interval()*time.Duration(cost)
	}
}

// enter finds a key's place and locks it.
func (l *Limiter) enter(key string, now time.Time) (at time.Duration, h uint64, s *shard) {
	l.start.Do(func() { l.epoch = now })
	h = maphash.String(l.seed, key)
	s = &l.shard[h%shards]
	s.mu.Lock()
	if s.paid == nil {
		s.paid = map[uint64]time.Duration{}
	}
	return now.Sub(l.epoch), h, s
}

// makeRoom forgets one of a few keys if the shard is full: one that owes nothing,
// else the one that owes the least. Go's maps are walked from a random place.
func (s *shard) makeRoom(most int, at time.Duration) {
	if len(s.paid) < most {
		return
	}
	var least uint64
	smallest, seen := time.Duration(0), 0
	for h, paid := range s.paid {
		if seen == 0 || paid < smallest {
			least, smallest = h, paid
		}
		if seen++; seen == sampled || paid <= at {
			break
		}
	}
	delete(s.paid, least)
}

// Keys is how many keys are remembered, for metrics.
func (l *Limiter) Keys() (n int) {
	for i := range l.shard {
		s := &l.shard[i]
		s.mu.Lock()
		n += len(s.paid)
		s.mu.Unlock()
	}
	return n
}
