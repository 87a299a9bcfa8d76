package audit

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

const (
	// partEvents is how much of a log one part stands for: a quarter of a million payouts.
	partEvents = 1_000_000
	// maxParts keeps the time linear in the length of the log. Beyond it, parts grow.
	maxParts = 32
)

// parts divides the merchants of a long log. Their books remember every payout of the policy's
// windows, some 400 bytes each, and no book depends on another. So the log is read once for each
// part, and only that part's events are decoded. One merchant is never divided.
type parts struct {
	count    int
	byStream map[string]int // of merchants
}

func newParts(events uint64) parts {
	return parts{count: int(min(1+events/partEvents, maxParts)), byStream: map[string]int{}}
}

// assign returns a stream's part. Merchants are dealt out in the order of their first events, and
// all other streams are in the first part.
func (p *parts) assign(stream string) int {
	part, known := p.byStream[stream]
	if known {
		return part
	}
	if _, ok := domain.MerchantOfStream(stream); ok {
		part = len(p.byStream) % p.count
		p.byStream[stream] = part
	}
	return part
}

// finishBooks checks the parts after the first, which Consume has checked.
func (c *Checker) finishBooks(ctx context.Context, store eventstore.Store) error {
	c.closeBooks()
	for part := 1; part < min(c.parts.count, len(c.parts.byStream)); part++ {
		for e, err := range store.ReadAll(ctx, 0, eventstore.Filter{}, int(c.found.Events)) {
			if err != nil {
				return err
			}
			if c.parts.byStream[e.Stream] == part {
				c.fold(&e)
			}
		}
		c.closeBooks()
	}
	return nil
}

// closeBooks forgets a part, except for the payouts that are still at their rail.
func (c *Checker) closeBooks() {
	for _, b := range c.books {
		for no, p := range b.open {
			if p.phase >= submitted {
				c.rail.unsettled(p.rail, p.reference(no))
			}
		}
	}
	clear(c.books)
}

// countDown follows the command that an event belongs to.
func (b *book) countDown(e *eventstore.Recorded) {
	if of, first := eventsOf(e.Meta); first {
		b.left = of
	}
	b.left = max(b.left-1, 0)
}
