package identity

import (
	"crypto/sha256"
	"sync"
)

// Checking a signature takes some 50 microseconds, more than all else that a
// request needs of a processor. A caller sends the same token again and again, so
// what was found of it is kept: under the token's hash, so that a dump of memory
// holds no tokens. What can change is looked at every time: the time, the key, and
// what was revoked.

const (
	cacheShards = 16
	// cacheEntries bounds each half of a shard: 2 × 16 × 512 tokens, some 8 MB.
	cacheEntries = 512
)

// verified is a token whose signature and claims were found right.
type verified struct {
	by        issuer
	key       *publicKey
	lifetime  lifetime
	principal Principal
}

type tokenHash [sha256.Size]byte

// hashBuffers are where tokens are hashed from: a copy of each would be half a
// kilobyte of garbage a request. What is in them is overwritten before they go back,
// for the same reason that tokens are not kept.
var hashBuffers = sync.Pool{New: func() any { return new([]byte) }}

func hashOf(token string) tokenHash {
	buf := hashBuffers.Get().(*[]byte)
	*buf = append((*buf)[:0], token...)
	sum := sha256.Sum256(*buf)
	clear(*buf)
	hashBuffers.Put(buf)
	return sum
}

// cache forgets what was not used lately: when the young half of a shard is full it
// becomes the old one, and what the old one held and nobody asked for is gone.
type cache struct {
	shards [cacheShards]struct {
		mu         sync.Mutex
		young, old map[tokenHash]*verified
	}
}

func (c *cache) get(h tokenHash) *verified {
	s := &c.shards[h[0]%cacheShards]
	s.mu.Lock()
	defer s.mu.Unlock()
	if v := s.young[h]; v != nil {
		return v
	}
	v := s.old[h]
	if v != nil {
		c.keep(h, v)
	}
	return v
}

func (c *cache) put(h tokenHash, v *verified) {
	s := &c.shards[h[0]%cacheShards]
	s.mu.Lock()
	defer s.mu.Unlock()
	c.keep(h, v)
}

// keep needs the shard's lock.
func (c *cache) keep(h tokenHash, v *verified) {
	s := &c.shards[h[0]%cacheShards]
	if s.young == nil || len(s.young) >= cacheEntries {
		s.old, s.young = s.young, make(map[tokenHash]*verified, cacheEntries)
	}
	s.young[h] = v
}

func (c *cache) remove(h tokenHash) {
	s := &c.shards[h[0]%cacheShards]
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.young, h)
	delete(s.old, h)
}
