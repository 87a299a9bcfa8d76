package conditions

import (
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/amends-ledger/amends/internal/feed/notices"
)

// Channels are the notification channels that this node sends to. It is safe for concurrent use.
type Channels struct {
	mu     sync.Mutex
	byName map[string]watchedChannel
}

type watchedChannel struct {
	*notices.Paced
	merchants []string
}

// Add watches a channel. merchants are those that it belongs to, if any.
func (c *Channels) Add(name string, merchants []string, channel *notices.Paced) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byName == nil {
		c.byName = map[string]watchedChannel{}
	}
	c.byName[name] = watchedChannel{channel, merchants}
}

// Works notes that a test message has arrived.
func (c *Channels) Works(name string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if channel, known := c.byName[name]; known {
		channel.Note(nil)
	}
}

func (s *Source) noticesFailing(context.Context) (all []Finding, _ error) {
	c := s.Channels
	if c == nil {
		return nil, nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, name := range slices.Sorted(maps.Keys(c.byName)) {
		if err := c.byName[name].Failure(); err != nil {
			all = append(all, Finding{
				Subject: name, Merchants: c.byName[name].merchants,
				Detail: "notification channel " + name + " rejected its latest messages: " + err.Error(),
			})
		}
	}
	return all, nil
}
