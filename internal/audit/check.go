package audit

import (
	"cmp"
	"context"
	"fmt"
	"hash/maphash"
	"slices"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// CheckOptions of a check. The zero value checks the log alone.
type CheckOptions struct {
	// Rail is compared with the log, unless it is nil.
	Rail *Rail
	// Keys is the index of the commands' ids, unless it is nil.
	Keys *KeyIndex
	// Expect is about how many events there are, to size what is kept of their
	// ids and to divide the merchants into parts; Check asks the store itself.
	Expect uint64
}

// Check reads the whole log of a store and tells whether the invariants hold at
// every prefix of it, with the exact place of the first violation of each. It calls
// none of the domain's rules. An error is a fault of reading; a violation is none.
//
// It reads the log once, and once more where a key may have been used twice or a rail's
// book differs. In memory it keeps, for the merchants of one part (see parts), the open
// payouts and what the limits' windows look back to (see limits), and 2 bytes for each
// event. The events of the other parts wait in temporary files.
func Check(ctx context.Context, store eventstore.Store, o CheckOptions) (Findings, error) {
	tail, err := store.Tail(ctx)
	if err != nil {
		return Findings{}, fmt.Errorf("check invariants: %w", err)
	}
	o.Expect = max(o.Expect, store.Caps().Between(0, tail))
	c := NewChecker(o)
	defer c.parts.close()
	if _, err := Scan(ctx, store, c.Consume); err != nil {
		return c.found, fmt.Errorf("check invariants: %w", err)
	}
	return c.Finish(ctx, store)
}

// Checker is Check in two steps, for who reads the log for other reasons too: it
// consumes the events in order, and Finish tells what was found. One goroutine at
// a time may use it.
type Checker struct {
	o        CheckOptions
	seed     maphash.Seed
	found    Findings
	commands commands
	rail     railCheck
	parts    parts
	books    map[string]*book // of the part that is being read, by stream

	// When and where the ledger reached everyStepLevel.
	everyStepSince *time.Time
	everyStepAfter eventstore.Position
}

// NewChecker is a checker that has seen nothing.
func NewChecker(o CheckOptions) *Checker {
	c := &Checker{o: o, seed: maphash.MakeSeed(), parts: newParts(o.Expect), books: map[string]*book{}}
	c.commands = commands{
		fail: c.fail, streams: map[string]*stream{}, used: newSketch(o.Expect), again: map[uuid.UUID]bool{},
	}
	c.rail.rail, c.rail.sums.seed = o.Rail, c.seed
	c.commands.index, c.commands.sums.seed = o.Keys, c.seed
	return c
}

// key stands for an id in memory; 0 is none.
func (c *Checker) key(id string) uint64 {
	if id == "" {
		return 0
	}
	return maphash.String(c.seed, id)
}

func (c *Checker) fail(e *eventstore.Recorded, i Invariant, format string, args ...any) {
	c.found.add(Violation{Invariant: i, Position: e.Position, Stream: e.Stream, Revision: e.Revision, What: fmt.Sprintf(format, args...)})
}

// Consume takes the next events; it is a Consumer.
func (c *Checker) Consume(events []eventstore.Recorded) error {
	for i := range events {
		c.add(&events[i])
	}
	return nil
}

func (c *Checker) add(e *eventstore.Recorded) {
	c.found.Events++
	c.commands.add(e)
	if e.Type == typeNewerRelease {
		c.noteLevel(e)
	}
	if part := c.parts.assign(e.Stream); part == 0 {
		c.fold(e)
	} else {
		c.parts.postpone(part, e)
	}
}

var typeNewerRelease = domain.TypeName(domain.NewerReleaseRequired{})

// noteLevel sees the events of all parts, since a level holds for all merchants.
func (c *Checker) noteLevel(e *eventstore.Recorded) {
	body, _ := domain.Decode(e.Type, e.Version, e.Data) // fold reports the error
	if raised, ok := body.(domain.NewerReleaseRequired); ok && raised.Level >= everyStepLevel && c.everyStepSince == nil {
		c.everyStepSince, c.everyStepAfter = new(e.RecordedAt), e.Position
	}
}

// fold checks an event against its merchant's book.
func (c *Checker) fold(e *eventstore.Recorded) {
	b := c.bookOf(e.Stream)
	if b != nil {
		b.countDown(e)
	}
	body, err := domain.Decode(e.Type, e.Version, e.Data)
	if err != nil {
		c.fail(e, Readable, "%v", err)
		return
	}
	if b == nil {
		return
	}
	s := step{e: e, fail: func(i Invariant, format string, args ...any) { c.fail(e, i, format, args...) }}
	if stamped(body) {
		if s.meta, _, err = domain.DecodeMeta(e.Meta); err != nil {
			c.fail(e, Readable, "%v", err)
			return
		}
	}
	b.take(c, &s, body)
	if len(b.chains.justPaid) > 0 && b.left == 0 {
		b.chains.endCommand(&s)
	}
}

// bookOf is nil for a stream that is no merchant's.
func (c *Checker) bookOf(stream string) *book {
	if b := c.books[stream]; b != nil {
		return b
	}
	merchant, ok := domain.MerchantOfStream(stream)
	if !ok {
		return nil
	}
	c.books[stream] = &book{merchant: merchant}
	c.found.Merchants++
	return c.books[stream]
}

// stamped tells whether it counts who did it, or when.
func stamped(body domain.Event) bool {
	switch body.(type) {
	case domain.TimeCorrected, domain.UnpaidClosed, domain.PaidElsewhereWithdrawn:
		return true
	case domain.PayoutRequested, domain.AgentAdded, domain.PhoneChanged, domain.PayoutApproved, domain.SMSCoverOpened, domain.PayoutClaimed, domain.ClaimLinkShown:
		return true
	}
	return false
}

// Finish reads again what could not be told at the first reading, and returns what
// was found. The store must be the one whose events were consumed.
func (c *Checker) Finish(ctx context.Context, store eventstore.Store) (Findings, error) {
	defer c.parts.close()
	if err := c.finishBooks(ctx, store); err != nil {
		return c.found, fmt.Errorf("check invariants: %w", err)
	}
	for name, s := range c.commands.end() {
		c.found.add(Violation{Invariant: I2, Stream: name, Revision: s.revision, What: fmt.Sprintf(
			"the stream ends with %d events of command %s missing", s.left, s.command)})
	}
	if err := c.finishKeys(ctx, store); err != nil {
		return c.found, fmt.Errorf("check invariants: %w", err)
	}
	if err := c.finishRail(ctx, store); err != nil {
		return c.found, fmt.Errorf("check invariants: %w", err)
	}
	c.found.Streams = len(c.commands.streams)
	slices.SortStableFunc(c.found.First, func(a, b Violation) int { return cmp.Compare(a.Position, b.Position) })
	return c.found, nil
}

// finishKeys reads the log again where an id may have been used twice, or the index
// of ids differs.
func (c *Checker) finishKeys(ctx context.Context, store eventstore.Store) error {
	differs, err := c.commands.differ()
	if err != nil || !differs && len(c.commands.again) == 0 {
		return err
	}
	r := repeats{ids: c.commands.again, seen: map[uuid.UUID]use{}}
	x := indexed{commands: &c.commands, keys: map[uuid.UUID]int64{}}
	if differs {
		if err := x.load(); err != nil {
			return err
		}
	}
	for e, err := range store.ReadAll(ctx, 0, eventstore.Filter{}, int(c.found.Events)) {
		if err != nil {
			return err
		}
		if !domain.FirstOfCommand(e.Meta) {
			continue
		}
		if wrong := r.add(&e); wrong != "" {
			c.fail(&e, I8, "%s", wrong)
		}
		if wrong := x.add(&e); wrong != "" {
			c.fail(&e, Keys, "%s", wrong)
		}
	}
	for _, wrong := range x.left() {
		c.found.add(Violation{Invariant: Keys, What: wrong})
	}
	return nil
}

func (c *Checker) finishRail(ctx context.Context, store eventstore.Store) error {
	if c.o.Rail == nil {
		return nil
	}
	if any, err := c.rail.differ(ctx); err != nil || !any {
		return err
	}
	look := closer{check: &c.rail, entries: map[string]*entry{}}
	filter := eventstore.Filter{StreamPrefix: domain.MerchantStream(""), Types: railTypes}
	for e, err := range store.ReadAll(ctx, 0, filter, 0) {
		if err == nil {
			err = look.add(&e)
		}
		if err != nil {
			return err
		}
	}
	if err := look.book(ctx); err != nil {
		return err
	}
	var wrong []Violation
	for reference, x := range look.entries {
		if what := look.wrong(reference, x); what != "" {
			wrong = append(wrong, Violation{Invariant: I3, Position: x.place.Position, Stream: x.place.Stream, Revision: x.place.Revision, What: what})
		}
	}
	slices.SortFunc(wrong, func(a, b Violation) int {
		return cmp.Or(cmp.Compare(a.Position, b.Position), cmp.Compare(a.What, b.What))
	})
	for _, v := range wrong {
		c.found.add(v)
	}
	return nil
}
