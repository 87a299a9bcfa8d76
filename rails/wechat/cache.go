package wechat

import (
	"cmp"
	"sync"
)

// transferCache holds a string for each recent transfer.
type transferCache struct {
	mu         sync.Mutex
	young, old map[string]string
}

// minCached is how many are kept at least: more than a day's that wait for their payees.
const minCached = 10_000

func (c *transferCache) put(key, value string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.young == nil || len(c.young) >= minCached {
		c.young, c.old = map[string]string{}, c.young
	}
	c.young[key] = value
}

// get is "" for a transfer that is not cached.
func (c *transferCache) get(key string) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return cmp.Or(c.young[key], c.old[key])
}

func (c *transferCache) remove(key string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.young, key)
	delete(c.old, key)
}
