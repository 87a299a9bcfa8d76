package node

import (
	"cmp"
	"errors"
	"fmt"
	"time"
)

// closeTimeout bounds the end of each part: a dispatcher lets work under way
// finish for five seconds.
const closeTimeout = 30 * time.Second

// Closers end parts in the opposite order of their start.
type Closers struct {
	parts    []closer
	patience time.Duration // with each; 0: closeTimeout
}

type closer struct {
	name string
	fn   func() error
}

// Add notes how a part ends that has started.
func (c *Closers) Add(name string, fn func() error) { c.parts = append(c.parts, closer{name, fn}) }

// Close ends all parts. Should one hang, those that it stands on are left open, since it
// still works with them: what they have not written is what a kill would lose, and that is
// nothing that was acknowledged.
func (c *Closers) Close() error {
	var all error
	patience := cmp.Or(c.patience, closeTimeout)
	for len(c.parts) > 0 {
		p, ended := c.parts[len(c.parts)-1], make(chan error, 1)
		c.parts = c.parts[:len(c.parts)-1]
		go func() { ended <- p.fn() }()
		timer := time.NewTimer(patience)
		select {
		case err := <-ended:
			timer.Stop()
			if err != nil {
				all = errors.Join(all, fmt.Errorf("close %s: %w", p.name, err))
			}
		case <-timer.C:
			c.parts = nil
			return errors.Join(all, fmt.Errorf("close %s: timed out after %v", p.name, patience))
		}
	}
	return all
}
