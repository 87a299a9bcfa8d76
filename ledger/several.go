package ledger

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
)

// Several ledgers may work on one store, if its Caps say that it is Shared. Nothing
// that a ledger has in memory is then the whole truth:
//
//   - A state may be late. What is decided on it is appended at its revision or not at
//     all, and decided again. An answer that appends nothing has no such proof: before it
//     is given, the state is compared with the end of its stream (confirm).
//   - Others use keys. Whoever decides at a revision has folded all events before it, so
//     the keys of folded events are indexed with them. What no fold meets is read behind
//     the others' backs (keyReader), so that a restart need not.
//   - Others publish policies: see policiesFor.
//   - Others register merchants whose names were refused here: see unrouted.
type several struct {
	through atomic.Uint64 // position up to which the keys of all events are indexed

	policies  sync.Mutex   // held by who asks for them
	asked     atomic.Int64 // when they were asked for last, since the ledger began
	published int64        // revision of the platform's stream that they are from

	unrouted sync.Mutex
	next     int64 // revision of the unrouted stream whose key is not indexed yet

	began time.Time
	stop  context.CancelFunc
}

const (
	// policiesFor is how long policies are decided by before the platform's stream is looked
	// at again. Whoever publishes one waits as long for the answer: then all go by it.
	policiesFor = 250 * time.Millisecond
	// readKeysEvery bounds what a restart has to read again.
	readKeysEvery = 10 * time.Second
	// keysAtOnce is how many keys are put into the index together.
	keysAtOnce = 4_096
	// inlineCatchUp is how many events of other ledgers a loop adds to a cached state itself. It is more
	// than a busy merchant gains while a load ends, so that one load does not lead to the next.
	inlineCatchUp = 1_024
)

// highest is the position that the key index may take for read: appends of others lie between
// those of this ledger.
func (l *Ledger) highest(p eventstore.Position) eventstore.Position {
	if l.several != nil {
		return 0
	}
	return p
}

// keyOf is the id under which a command's place is indexed. Where several ledgers work on a
// store, a key may have been refused in the unrouted stream and then be decided in its
// merchant's: both places are kept apart.
func (l *Ledger) keyOf(stream string, id uuid.UUID) uuid.UUID {
	if l.several != nil && stream == domain.UnroutedStream {
		id[6] ^= 0xf0 // no other id has that version
	}
	return id
}

// keyBatch collects the keys of events that are read.
type keyBatch struct {
	l       *Ledger
	entries []keyindex.Entry
}

// add notes an event that the index may not know.
func (b *keyBatch) add(rec *eventstore.Recorded) error {
	if b.l.several == nil || uint64(rec.Position) <= b.l.several.through.Load() || !domain.FirstOfCommand(rec.Meta) {
		return nil
	}
	b.entries = append(b.entries, keyindex.Entry{ID: b.l.keyOf(rec.Stream, rec.ID), Revision: rec.Revision})
	if len(b.entries) < keysAtOnce {
		return nil
	}
	return b.end(0)
}

// end hands the keys over, and how far the whole log was read for them.
func (b *keyBatch) end(through eventstore.Position) error {
	if len(b.entries) == 0 && through == 0 {
		return nil
	}
	err := b.l.o.Keys.End(b.l.o.Keys.Begin(), b.entries, through)
	b.entries = b.entries[:0]
	return err
}

// keyReader reads what others append for its keys, until ctx ends. Nothing waits for it.
func (l *Ledger) keyReader(ctx context.Context) {
	for range clock.Ticks(ctx, readKeysEvery) {
		_ = l.readKeys(ctx) // the store is away: the next look reads on
	}
}

func (l *Ledger) readKeys(ctx context.Context) error {
	keys, read := keyBatch{l: l}, eventstore.Position(0)
	pass := func() error {
		if err := keys.end(read); err != nil {
			return err
		}
		l.several.through.Store(uint64(read))
		return nil
	}
	n := 0
	for rec, err := range l.o.Store.ReadAll(ctx, eventstore.Position(l.several.through.Load()), eventstore.Filter{}, 0) {
		if err == nil {
			err = keys.add(&rec)
		}
		if err != nil {
			return err
		}
		if rec.Stream == domain.RecoveryStream {
			l.recovery.stale.Store(true)
		}
		read = rec.Position
		if n++; n%keysAtOnce == 0 {
			if err := pass(); err != nil {
				return err
			}
		}
	}
	if read == 0 {
		return nil
	}
	return pass()
}

// confirm makes sure that a state, all of which is durable, has what others wrote to its stream
// before the loop took its present tasks. moved says that it had not. A state that is far behind
// leaves the cache instead, to be loaded.
func (lp *loop) confirm(ctx context.Context, st *state) (moved bool, err error) {
	if lp.l.several == nil || st.looked == lp.looks {
		return false, nil
	}
	if lp.away != nil {
		return false, lp.away
	}
	head, err := lp.l.o.Store.Head(ctx, st.stream)
	if err == nil && head-st.m.Rev > inlineCatchUp {
		lp.leave(st)
		return true, nil
	}
	if err == nil && head != st.m.Rev {
		if moved = true; head > st.m.Rev {
			err = lp.l.foldTail(ctx, st, foldOptions{})
		} else {
			err = fmt.Errorf("%s ends at revision %d, before the revision already read: %w", st.stream, head, eventstore.ErrUnavailable)
		}
	}
	if err != nil {
		lp.forget(st.stream)
		return moved, lp.noteAway(err)
	}
	st.looked = lp.looks
	if moved {
		err = lp.setZone(st)
		st.kept.followed = true
		lp.changed(st)
	}
	return moved, err
}

// noteAway sees to it that the tasks that are decided together don't wait one after the other for
// a store that is away.
func (lp *loop) noteAway(err error) error {
	if lp.l.several != nil && errors.Is(err, eventstore.ErrUnavailable) {
		lp.away = err
	}
	return err
}

// confirmAll compares the states that these tasks look at, all at once: one by one each would
// wait for the store.
func (lp *loop) confirmAll(ctx context.Context, batch []*task) {
	if lp.l.several == nil {
		return
	}
	lp.looks++
	lp.away = nil
	var ask []*state
	for _, t := range batch {
		if t == nil || t.command != nil && !t.dry {
			continue
		}
		if el, ok := lp.states[t.stream]; ok {
			if st := el.Value.(*state); st.asked != lp.looks && !lp.ahead(st) {
				st.asked = lp.looks
				ask = append(ask, st)
			}
		}
	}
	if len(ask) < 2 {
		return
	}
	var asking sync.WaitGroup
	free := make(chan struct{}, headsAtOnce)
	for _, st := range ask {
		free <- struct{}{}
		asking.Go(func() {
			defer func() { <-free }()
			if head, err := lp.l.o.Store.Head(ctx, st.stream); err == nil && head == st.m.Rev {
				st.looked = lp.looks
			}
		})
	}
	asking.Wait()
}

// foldAhead makes the states that these tasks need and that are not in memory, all at once: one by
// one each would wait for the store. After another node has gone there are many.
func (lp *loop) foldAhead(ctx context.Context, batch []*task) {
	if lp.l.several == nil {
		return
	}
	clear(lp.folded)
	for _, t := range batch {
		if t != nil && lp.states[t.stream] == nil && lp.doubts[t.stream] == nil && lp.loads[t.stream] == nil {
			lp.folded[t.stream] = nil
		}
	}
	if len(lp.folded) < 2 {
		return
	}
	var folding sync.WaitGroup
	var mu sync.Mutex
	free := make(chan struct{}, foldsAtOnce)
	for _, stream := range slices.Sorted(maps.Keys(lp.folded)) {
		free <- struct{}{}
		folding.Go(func() {
			defer func() { <-free }()
			st, err := lp.l.foldInline(ctx, stream)
			mu.Lock()
			defer mu.Unlock()
			switch { // after another error, whoever needs the state tries again
			case err == nil:
				lp.folded[stream] = st
			case errors.Is(err, errUnfinished):
				lp.startLoad(st)
			}
		})
	}
	folding.Wait()
}

// takeOut takes those tasks out of a round that was decided on top of a failed one whose states
// others have moved on. It returns them; the rest can be stored.
func (lp *loop) takeOut(r *round) (again []*task) {
	n := 0
	for i, t := range r.tasks {
		if lp.has(t.decided.st) {
			r.tasks[n], r.writes[n] = t, r.writes[i]
			n++
			continue
		}
		delete(r.pending, t.meta.ID)
		again = append(again, t)
	}
	clear(r.tasks[n:])
	r.tasks, r.writes = r.tasks[:n], r.writes[:n]
	return again
}

// foldsAtOnce bounds the states that a loop makes at the same time.
const foldsAtOnce = 32

// headsAtOnce bounds the questions that a loop has under way.
const headsAtOnce = 64

// freshPolicies sees to it that the policies are not older than policiesFor.
func (l *Ledger) freshPolicies(ctx context.Context) error {
	s := l.several
	if s == nil || time.Since(s.began)-time.Duration(s.asked.Load()) < policiesFor {
		return nil
	}
	s.policies.Lock()
	defer s.policies.Unlock()
	now := time.Since(s.began)
	if now-time.Duration(s.asked.Load()) < policiesFor { // another loop was first
		return nil
	}
	head, err := l.o.Store.Head(ctx, domain.PlatformStream)
	if err != nil {
		return fmt.Errorf("find policies: %w", err)
	}
	if head != s.published {
		platform, err := l.fold(ctx, domain.PlatformStream)
		if err != nil {
			return fmt.Errorf("read policies: %w", err)
		}
		l.adopt(platform.m)
		s.published = platform.m.Rev
	}
	s.asked.Store(int64(now))
	return nil
}

// awaitPolicy waits until all ledgers go by a policy that was published.
func (l *Ledger) awaitPolicy(ctx context.Context, t *task, res Result) {
	if c, ok := t.command.(domain.PublishPolicy); !ok || l.several == nil || res.Err != nil || len(res.Receipt.Events) == 0 && !c.IfAbsent {
		return
	}
	_ = clock.Sleep(ctx, policiesFor) // the policy is stored, even if the caller has left
}
