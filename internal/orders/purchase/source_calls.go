package purchase

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/orders/shop"
)

const (
	// sourceTimeout limits one call of the order source: a person is waiting.
	sourceTimeout = 5 * time.Second
	// sourcePause is how long a source is not called after a timeout, so that a page or a batch
	// waits once and not for each lookup.
	sourcePause = 5 * time.Second
	// maxSourceCalls limits one merchant's concurrent calls. Each may hold a slot of the server's
	// gate, which all merchants share.
	maxSourceCalls = 64
)

var (
	errSourceBusy    = errors.New("too many lookups are waiting for it")
	errSourceTimeout = &shop.Error{Cause: "no response within " + sourceTimeout.String(), Temporary: true}
)

// sourceCalls confines the cost of a slow source to its merchant. The zero value is ready for use.
type sourceCalls struct {
	mu      sync.Mutex
	running map[string]int
	paused  map[string]time.Time // until
}

// do makes a call within the limits, and never queues.
func (c *sourceCalls) do(ctx context.Context, merchant string, call func(context.Context) error) (err error) {
	if err := c.enter(merchant); err != nil {
		return err
	}
	defer func() { c.leave(merchant, errors.Is(err, errSourceTimeout)) }()
	ctx, cancel := context.WithTimeoutCause(ctx, sourceTimeout, errSourceTimeout)
	defer cancel()
	if err = call(ctx); err != nil && ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}

func (c *sourceCalls) enter(merchant string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case time.Now().Before(c.paused[merchant]):
		return errSourceTimeout
	case c.running[merchant] >= maxSourceCalls:
		return errSourceBusy
	}
	if c.running == nil {
		c.running, c.paused = map[string]int{}, map[string]time.Time{}
	}
	delete(c.paused, merchant)
	c.running[merchant]++
	return nil
}

func (c *sourceCalls) leave(merchant string, timedOut bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.running[merchant]--; c.running[merchant] == 0 {
		delete(c.running, merchant)
	}
	if timedOut {
		c.paused[merchant] = time.Now().Add(sourcePause)
	}
}
