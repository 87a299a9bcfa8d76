package ledger

import (
	"errors"
	"fmt"
	"runtime"
	"sync"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
)

// A snapshot is taken of a state when many events have been folded into it since the
// last one, when too much of it could leave memory, when it leaves the cache, and when
// the ledger closes. It costs what changed, not what there is: the core, and the records
// that the events since then changed, each once, however often they changed. The loop
// goes on while the records are written down, and nothing waits for the disk.
const (
	// DefaultSnapshotEvery is how many events are worth a snapshot: folding them after
	// a crash takes the first command of a merchant some 50 ms, most payouts begin and
	// end within so many, and what they change is half of what the snapshots may have in
	// memory.
	DefaultSnapshotEvery = 32_768
	// keepBytes of a core count as an event: a large one is written less often.
	keepBytes = 64
	// keepTail is how many events are worth a snapshot where a state leaves
	// memory: fewer are folded as fast as a snapshot is read.
	keepTail = 64
	// followedSnapshotEvery is for a stream that another ledger writes. Taking it over often begins with a lost
	// race, which drops the state, and all events since the snapshot must then come from the remote store again.
	followedSnapshotEvery = 200
	// keepFolding is how many changed records a long fold collects before it
	// takes a snapshot on the way, so that it needs no more memory than a state
	// in use. It is at most the idle records that a merchant may have.
	keepFolding = 65_536
	// retireAtOnce is how many records leave memory beside a command: more than one
	// command makes idle, and no more than a microsecond of work.
	retireAtOnce = 8
	// stepAside is how many records are written down at a time: some 50 µs, so that
	// nobody waits long for a processor.
	stepAside = 64
)

// kept is what a state knows of its snapshot.
type kept struct {
	revision   int64  // -1: there is none
	generation uint64 // 0: there is none, so no record can have left memory
	place      snapshot.Place
	open       int  // open records in it
	rest       bool // there are records beside it
	core       int  // bytes
	retire     int  // idle records beyond the bound when it was taken

	next     *keeping // that is being written; nil: none
	followed bool     // its latest events were another ledger's

	due bool // among those that a snapshot is taken of

	event      uuid.UUID // at the state's revision
	recordedAt time.Time
}

// change notes an event that was folded into the state.
func (st *state) change(e domain.Event, id uuid.UUID, recordedAt time.Time) {
	st.kept.event, st.kept.recordedAt = id, recordedAt
	st.m.Mark(e)
}

func (st *state) tail() int64 { return st.m.Rev - st.kept.revision }

// isDue tells whether a snapshot is worth the while.
func (st *state) isDue(l *Ledger) bool {
	every := l.o.SnapshotEvery
	if st.kept.followed {
		every = min(every, followedSnapshotEvery)
	}
	return st.tail() >= int64(every+st.kept.core/keepBytes) ||
		st.m.Idle() > l.o.IdleRecords+l.o.IdleRecords/8 && st.m.Marked() > l.o.IdleRecords/8
}

// keeping is a snapshot that is being written.
type keeping struct {
	stream  string
	snap    snapshot.Snapshot
	changed *domain.Keeping
	points  []snapshot.Record
	rest    bool

	mu   sync.Mutex // while it is put into the store
	gone bool       // nobody wants it any more
	err  error      // final when done is closed
	done chan struct{}
}

// beginKeep begins a snapshot of a state, all of which is durable in the log. nil:
// there is no room for snapshots, and the next try has more to write.
func (l *Ledger) beginKeep(st *state) *keeping {
	if l.o.Snapshots.Ready() != nil {
		return nil
	}
	k := &st.kept
	if k.generation == 0 {
		k.generation, k.place = l.o.Snapshots.NewGeneration(st.stream)
	}
	st.points.endPart(st.m.Rev)
	k.next = &keeping{
		stream: st.stream, changed: st.m.Keep(), points: st.points.ended, rest: k.rest, done: make(chan struct{}),
		snap: snapshot.Snapshot{
			Generation: k.generation, Revision: st.m.Rev, EventID: k.event, RecordedAt: k.recordedAt,
			Open: k.open, Core: st.m.AppendCore(make([]byte, 0, k.core+k.core/4+512)),
		},
	}
	return k.next
}

// write writes down what changed and puts all of it into the store. The state goes on
// meanwhile.
func (k *keeping) write(s *snapshot.Store) {
	defer close(k.done)
	batch, n := snapshot.NewBatch(k.stream, k.snap.Generation, k.changed.Records()), 0
	for r := range k.changed.All() {
		if n++; n%stepAside == 0 {
			runtime.Gosched()
		}
		k.rest = k.rest || !r.Open
		if r.Open && !r.WasOpen {
			k.snap.Open++
		} else if r.WasOpen && !r.Open {
			k.snap.Open--
		}
		batch.Add(&snapshot.Record{Kind: r.Kind, ID: r.ID, Data: r.Data, Open: r.Open, WasOpen: r.WasOpen})
	}
	for i := range k.points {
		batch.Add(&k.points[i])
	}
	k.snap.Rest = k.rest
	k.mu.Lock()
	defer k.mu.Unlock()
	if !k.gone {
		k.err = s.PutBatch(k.stream, k.snap, batch)
	}
}

// over says whether write is done.
func (k *keeping) over() bool {
	select {
	case <-k.done:
		return true
	default:
		return false
	}
}

// abandon sees to it that the snapshot is in the store now or never: the next one of
// the stream is taken of another state, and must not be followed by this.
func (k *keeping) abandon() {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.gone = true
}

// endKeep waits until the snapshot is written. After an error the caller must forget
// the state.
func (l *Ledger) endKeep(st *state) error {
	next := st.kept.next
	if next == nil {
		return nil
	}
	<-next.done
	if next.err != nil {
		return next.err
	}
	st.m.EndKeep()
	st.points.ended = append([]snapshot.Record(nil), st.points.ended[len(next.points):]...)
	k := &st.kept
	k.next, k.revision, k.open, k.rest, k.core = nil, next.snap.Revision, next.snap.Open, next.rest, len(next.snap.Core)
	k.retire = st.m.Idle() - l.o.IdleRecords
	return nil
}

// keep takes a snapshot of a state, all of which is durable in the log, and lets
// the records go that it need not hold. Where there is no room for snapshots, it
// does nothing. After an error the caller must forget the state.
func (l *Ledger) keep(st *state) error {
	if err := l.endKeep(st); err != nil {
		return err
	}
	next := l.beginKeep(st)
	if next == nil {
		return nil
	}
	next.write(l.o.Snapshots)
	if err := l.endKeep(st); err != nil {
		return err
	}
	for st.kept.retire > 0 {
		st.m.Retire(st.kept.retire) // those that were used since get a second turn
		st.kept.retire = st.m.Idle() - l.o.IdleRecords
	}
	return nil
}

// recall brings back what memory does not have of some records. Leaving memory is
// caching only: no limit ever forgets.
func (l *Ledger) recall(st *state, keys []domain.ColdKey) error {
	if !st.kept.rest {
		return nil
	}
	for _, key := range keys {
		if st.m.Holds(key) {
			continue
		}
		if err := l.load(st, key); err != nil {
			return err
		}
	}
	return nil
}

// load brings a record into memory, if it exists.
func (l *Ledger) load(st *state, key domain.ColdKey) error {
	data, ok, err := l.o.Snapshots.Get(st.kept.place, key.Kind, key.ID)
	if err == nil && ok {
		err = st.m.Recall(domain.Cold{Kind: key.Kind, ID: key.ID, Data: data})
		if err != nil {
			err = errors.Join(err, snapshot.ErrDamaged)
		}
	}
	if err != nil {
		return fmt.Errorf("load %s %s of %s: %w", key.Kind, key.ID, st.stream, err)
	}
	return nil
}

// recall brings back what a command is likely to read.
func (lp *loop) recall(st *state, c domain.Command) error {
	if !st.kept.rest {
		return nil
	}
	return lp.dropIfDamaged(st, lp.l.recallFor(st, c))
}

// recallFor brings back the records that a command's needs name.
func (l *Ledger) recallFor(st *state, c domain.Command) error {
	if err := l.recall(st, domain.Needs(c)); err != nil {
		return err
	}
	return l.recallAll(st, func() []domain.ColdKey { return st.m.NeedsMore(c) })
}

// recallAll brings back the records that keys names, and asks again as long as those lead to further ones.
func (l *Ledger) recallAll(st *state, keys func() []domain.ColdKey) error {
	for held := -1; st.kept.rest && held < st.m.Records(); {
		held = st.m.Records()
		if err := l.recall(st, keys()); err != nil {
			return err
		}
	}
	return nil
}

// withRecords is domain.Merchant.WithRecords on the records of the state's snapshot.
func (lp *loop) withRecords(st *state, c domain.Command, decide func()) error {
	if !st.kept.rest {
		decide()
		return nil
	}
	load := func(key domain.ColdKey) error { return lp.l.load(st, key) }
	return lp.dropIfDamaged(st, st.m.WithRecords(c, load, decide))
}

// dropIfDamaged takes the error of loading a record. If the record is corrupt, the next command folds
// the state again from its first event.
func (lp *loop) dropIfDamaged(st *state, err error) error {
	if !errors.Is(err, snapshot.ErrDamaged) {
		return err
	}
	lp.forget(st.stream)
	if drop := lp.l.o.Snapshots.Drop(st.stream); drop != nil {
		return errors.Join(err, drop)
	}
	return fmt.Errorf("%w: %w", ErrBusy, err) // nothing was done
}

// changed looks at a state after events were folded into it, or all of it was: if a
// snapshot is due, or there is too much in memory, that waits for a moment in which all
// of it is durable.
func (lp *loop) changed(st *state) {
	k := &st.kept
	failed := false
	if k.next != nil && k.next.over() {
		failed = lp.l.endKeep(st) != nil
	}
	if k.retire > 0 {
		k.retire -= retireAtOnce
		st.m.Retire(retireAtOnce)
	}
	lp.weigh(st)
	if !k.due && (failed || k.next == nil && st.isDue(lp.l) && lp.l.o.Snapshots.Ready() == nil) {
		k.due, lp.calm = true, true
		lp.due = append(lp.due, st)
	}
	lp.calm = lp.calm || lp.full()
}

// weigh counts a state's records anew.
func (lp *loop) weigh(st *state) {
	if lp.has(st) {
		n := st.m.Records()
		lp.records += n - st.weight
		st.weight = n
	}
}

// keepDue begins the snapshots that are due. It runs when what is folded into the
// states is durable.
func (lp *loop) keepDue() {
	for i, st := range lp.due {
		lp.due[i], st.kept.due = nil, false
		if !lp.has(st) {
			continue
		}
		if st.kept.next != nil { // it could not be kept
			lp.forget(st.stream)
			continue
		}
		next := lp.l.beginKeep(st)
		switch {
		case next == nil:
		case lp.l.o.Snapshots.Inline():
			next.write(lp.l.o.Snapshots)
		default:
			lp.l.drained.Go(func() {
				lp.l.writing.Lock() // one at a time: each has a processor to itself
				defer lp.l.writing.Unlock()
				if lp.l.o.Snapshots.Ready() != nil {
					_ = lp.l.o.Snapshots.Flush() // or it can't be kept
				}
				next.write(lp.l.o.Snapshots)
			})
			if lp.l.o.Yield != nil {
				lp.l.o.Yield()
			}
		}
	}
	lp.due = lp.due[:0]
}

// has tells whether st is in use, and not one that was forgotten.
func (lp *loop) has(st *state) bool {
	el, ok := lp.states[st.stream]
	return ok && el.Value.(*state) == st
}

// leave takes a snapshot of a state that leaves memory, if it is worth one. Should
// that fail, the next use folds more.
func (lp *loop) leave(st *state) {
	if st.tail() >= int64(min(keepTail, lp.l.o.SnapshotEvery)) {
		_ = lp.l.keep(st)
	}
	lp.forget(st.stream)
}

// leaveAll ends the loop.
func (lp *loop) leaveAll() {
	for el := lp.used.Back(); el != nil; el = lp.used.Back() {
		lp.leave(el.Value.(*state))
	}
}
