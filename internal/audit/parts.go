package audit

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

const (
	// partEvents is how much of a log one part stands for: a quarter of a million payouts.
	partEvents = 1_000_000
	// maxParts limits the open files. Beyond it, parts grow.
	maxParts = 32
)

// parts divides the merchants of a long log. Their books remember every payout of the policy's
// windows, some 400 bytes each, and no book depends on another. So the first part is checked
// while the log is read, and the others afterwards, each from a spool. Reading their streams instead
// would decompress most of the log each time. One merchant is never divided.
type parts struct {
	count    int
	byStream map[string]int // of merchants
	spools   map[int]*spool // by part, from 1
}

func newParts(events uint64) parts {
	return parts{count: int(min(1+events/partEvents, maxParts)), byStream: map[string]int{}, spools: map[int]*spool{}}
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

// postpone keeps an event of a later part.
func (p *parts) postpone(part int, e *eventstore.Recorded) {
	if p.spools[part] == nil {
		p.spools[part] = newSpool()
	}
	p.spools[part].add(e)
}

func (p *parts) close() {
	for _, s := range p.spools {
		s.close()
	}
}

// finishBooks checks the parts after the first, which Consume has checked.
func (c *Checker) finishBooks(ctx context.Context, store eventstore.Store) error {
	c.closeBooks()
	for part := 1; part <= len(c.parts.spools); part++ {
		if err := c.foldPart(ctx, store, part); err != nil {
			return err
		}
		c.closeBooks()
	}
	return nil
}

// foldPart reads a part from its spool or, if there was no room for that, from the whole log.
func (c *Checker) foldPart(ctx context.Context, store eventstore.Store, part int) error {
	s := c.parts.spools[part]
	defer s.close()
	if s.complete() {
		return s.each(func(e *eventstore.Recorded) error {
			c.fold(e)
			return ctx.Err()
		})
	}
	for e, err := range store.ReadAll(ctx, 0, eventstore.Filter{}, int(c.found.Events)) {
		if err != nil {
			return err
		}
		if c.parts.byStream[e.Stream] == part {
			c.fold(&e)
		}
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
