package identity

import (
	"bytes"
	"context"
	"slices"
	"sync"
	"time"
)

const (
	// RefreshAfter is how old keys get before they are asked for again, while the
	// old ones go on counting. A key that a provider withdrew counts that long.
	RefreshAfter = 30 * time.Minute
	// RefreshLimit is the least time between two attempts, whatever comes in: a
	// flood of tokens with made-up kids must not become a flood at the provider.
	// A token with a key that was published a moment ago waits for it at most.
	RefreshLimit = 30 * time.Second
	// MaxKeyAge is how long keys count when the provider can't be reached. A day
	// bridges its outage; it is also how long a withdrawn key counts at most for
	// somebody who can cut us off from the provider.
	MaxKeyAge = 24 * time.Hour
	// maxWaiting bounds the requests that wait for keys; the others are told to
	// come back. They hold memory each, and an attacker makes them for nothing.
	maxWaiting = 256
)

// keySet is the keys of a provider: what was got last, and when. jwkfetch.Cache cannot replace
// it: its Refresh ignores the minimum interval, and its Lookup returns keys of any age.
type keySet struct {
	fetch   func(context.Context) (map[string]*publicKey, error)
	timeout time.Duration // of one attempt

	mu      sync.Mutex
	keys    map[string]*publicKey
	got     time.Time // when keys was asked for, zero if never
	tried   time.Time // when the last attempt began
	err     error     // of the last attempt
	trying  chan struct{}
	waiting int
}

// find is the key with this kid. An unknown one is worth an attempt to get the
// keys again, if the last one is long enough ago: providers change their keys. The
// same pointer means the same key, also after a refresh.
func (s *keySet) find(ctx context.Context, now time.Time, kid string) (*publicKey, *Refusal) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if k := s.keys[kid]; k != nil && s.usable(now) {
		if s.due(now) {
			s.try(now) // behind everybody's back
		}
		return k, nil
	}
	if s.usable(now) && kid == "" {
		return nil, refuse(UnknownKey, "no kid")
	}
	s.try(now)
	if no := s.wait(ctx); no != nil {
		return nil, no
	}
	switch k := s.keys[kid]; {
	case !s.usable(now):
		return nil, &Refusal{Kind: Unavailable, Detail: "cannot fetch the provider's keys", Err: s.err}
	case k == nil:
		return nil, refuse(UnknownKey, "key %s", shown(kid))
	default:
		return k, nil
	}
}

// usable: there are keys, and they are not too old. Keys from the future are what a
// clock leaves that was set back: their age is not known.
func (s *keySet) usable(now time.Time) bool {
	age := now.Sub(s.got)
	return !s.got.IsZero() && age > -RefreshAfter && age < MaxKeyAge
}

func (s *keySet) due(now time.Time) bool {
	age := now.Sub(s.got)
	return age >= RefreshAfter || age < 0
}

// try begins an attempt to get the keys, unless one is under way or the last one
// began a moment ago. It needs the lock.
func (s *keySet) try(now time.Time) {
	if since := now.Sub(s.tried); s.trying != nil || !s.tried.IsZero() && since >= 0 && since < RefreshLimit {
		return
	}
	s.tried, s.trying = now, make(chan struct{})
	go func() {
		ctx, cancel := context.WithTimeout(context.Background(), s.timeout) // of no single caller
		defer cancel()
		keys, err := s.fetch(ctx)
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.err = err; err == nil {
			s.take(keys, now)
		}
		close(s.trying)
		s.trying = nil
	}()
}

// take replaces the keys. One that is the same keeps its place in memory, so that
// tokens verified with it need not be verified again. Their age counts from when
// they were asked for.
func (s *keySet) take(keys map[string]*publicKey, asked time.Time) {
	for kid, k := range keys {
		if old := s.keys[kid]; old != nil && bytes.Equal(old.thumbprint, k.thumbprint) && slices.Equal(old.algs, k.algs) {
			keys[kid] = old
		}
	}
	s.keys, s.got = keys, asked
}

// wait waits for the attempt under way, if there is one. It needs the lock, which it
// gives up meanwhile.
func (s *keySet) wait(ctx context.Context) *Refusal {
	attempt := s.trying
	if attempt == nil {
		return nil
	}
	if s.waiting >= maxWaiting {
		return refuse(Unavailable, "%d requests are waiting for the provider's keys", s.waiting)
	}
	s.waiting++
	s.mu.Unlock()
	var err error
	select {
	case <-attempt:
	case <-ctx.Done():
		err = ctx.Err()
	}
	s.mu.Lock()
	s.waiting--
	if err != nil {
		return &Refusal{Kind: Unavailable, Detail: "waiting for the provider's keys", Err: err}
	}
	return nil
}
