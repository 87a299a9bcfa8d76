package ledger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
)

// state is a folded stream in a loop's cache.
type state struct {
	stream string
	m      *domain.Merchant
	kept   kept
	points recorder
	weight int // records in memory, as the loop counted them
	zone   *time.Location

	zoneName string // that zone was made from; the platform may move a merchant
	round    uint64 // number of the last round that wrote to it

	// Where other ledgers write to the store:
	looked, asked uint64              // of lp.looks: when it was compared with its stream
	born          eventstore.Position // its keys may have been refused before; 0: all of those are known
}

// state is the cached fold of stream, or a new one from snapshot and log. With errUnfinished, the
// stream is being loaded.
func (lp *loop) state(ctx context.Context, stream string) (*state, error) {
	if lp.loads[stream] != nil {
		return nil, errUnfinished
	}
	if err := lp.ascertain(ctx, stream); err != nil {
		return nil, err
	}
	if el, ok := lp.states[stream]; ok {
		lp.used.MoveToFront(el)
		st := el.Value.(*state)
		return st, lp.setZone(st)
	}
	if lp.away != nil {
		return nil, lp.away
	}
	st, err := lp.folded[stream], error(nil)
	if delete(lp.folded, stream); st == nil {
		st, err = lp.l.foldInline(ctx, stream)
	}
	if errors.Is(err, errUnfinished) {
		lp.startLoad(st)
	}
	if err != nil {
		return nil, lp.noteAway(err)
	}
	st.looked = lp.looks
	return st, lp.cache(st)
}

// cache gives the loop a state that it does not have.
func (lp *loop) cache(st *state) error {
	if err := lp.setZone(st); err != nil {
		return err
	}
	lp.states[st.stream] = lp.used.PushFront(st)
	lp.changed(st)
	return nil
}

// setZone resolves the calendar as soon as the merchant has one.
func (lp *loop) setZone(st *state) error {
	if !st.m.Registered {
		return nil
	}
	if st.zone != nil && st.zoneName == st.m.Profile.Zone {
		return nil
	}
	zone, err := lp.l.zone(st.m.Profile.Zone)
	if err != nil {
		return fmt.Errorf("calendar of %s: %w", st.stream, err)
	}
	st.zone, st.zoneName = zone, st.m.Profile.Zone
	lp.l.calendars.Store(st.stream, st.zoneName)
	return nil
}

// forget drops a state that may not be what is stored; the next use folds again.
func (lp *loop) forget(stream string) {
	if el, ok := lp.states[stream]; ok {
		st := el.Value.(*state)
		if st.kept.next != nil {
			st.kept.next.abandon()
		}
		lp.records -= st.weight
		lp.used.Remove(el)
		delete(lp.states, stream)
		lp.l.calendars.Delete(stream) // there are as many as states in memory
	}
}

// full says whether there is more in memory than there should be.
func (lp *loop) full() bool {
	return lp.used.Len() > lp.l.o.CachedMerchant || lp.records > lp.l.o.CachedRecords && lp.used.Len() > 1
}

// trim begins snapshots and bounds the cache. It runs when no decision is open. The state that
// was used last stays, however large it is.
func (lp *loop) trim() {
	lp.keepDue()
	for lp.full() {
		lp.leave(lp.used.Back().Value.(*state))
	}
}

// fold makes a stream's state from its snapshot and the events behind it, or from
// its first event if there is no snapshot that can be used.
func (l *Ledger) fold(ctx context.Context, stream string) (*state, error) {
	return l.foldFrom(ctx, stream, nil, foldOptions{})
}

type foldOptions struct {
	limit  int                  // of events, after which the error is errUnfinished; 0: none
	folded func(revision int64) // called after each event; may be nil
}

// errUnfinished means that a stream has too many events to fold on a loop.
var errUnfinished = errors.New("the stream is not folded to its end")

// readError is a failure of the store, which leaves the state intact.
type readError struct{ error }

func (e readError) Unwrap() error { return e.error }

// foldFrom is fold that continues with st, unless that is nil. If it returns a state with its error,
// another call can continue with that.
func (l *Ledger) foldFrom(ctx context.Context, stream string, st *state, o foldOptions) (_ *state, err error) {
	if st == nil {
		st, err = l.fromSnapshot(ctx, stream)
	}
	if err == nil {
		err = l.foldTail(ctx, st, o)
	}
	for try := 1; errors.Is(err, snapshot.ErrDamaged) && try < maxTries; try++ {
		if err = l.o.Snapshots.Drop(stream); err == nil {
			st = newState(stream)
			err = l.foldTail(ctx, st, o)
		}
	}
	_, interrupted := errors.AsType[readError](err)
	switch {
	case err == nil, interrupted, errors.Is(err, errUnfinished):
		return st, err
	case errors.Is(err, snapshot.ErrDamaged):
		return nil, fmt.Errorf("%w: %w", ErrBusy, err) // nothing was done
	}
	return nil, err
}

func newState(stream string) *state {
	id, _ := domain.MerchantOfStream(stream)
	return &state{stream: stream, m: domain.NewMerchant(id), kept: kept{revision: -1}}
}

// fromSnapshot is the state of the stream's snapshot; without one it is that
// before the first event.
func (l *Ledger) fromSnapshot(ctx context.Context, stream string) (*state, error) {
	snap, open, ok, err := l.o.Snapshots.Load(stream)
	if err != nil {
		return nil, err
	}
	st := newState(stream)
	if !ok {
		return st, nil
	}
	if st.m, err = domain.UnpackCore(snap.Core); err != nil {
		return nil, errors.Join(err, snapshot.ErrDamaged)
	}
	for _, r := range open {
		if err := st.m.Recall(domain.Cold{Kind: r.Kind, ID: r.ID, Data: r.Data}); err != nil {
			return nil, errors.Join(err, snapshot.ErrDamaged)
		}
	}
	st.kept = kept{
		revision: snap.Revision, generation: snap.Generation, place: snapshot.PlaceOf(stream, snap.Generation),
		open: snap.Open, rest: snap.Rest, core: len(snap.Core), event: snap.EventID, recordedAt: snap.RecordedAt,
	}
	return st, nil
}

// foldTail folds the events behind the state's revision. It begins with the one at
// that revision, if there is one: a snapshot is this log's only if the log has that
// very event there. ErrDamaged says that it is not, or that a record that an event
// changes can't be recalled.
func (l *Ledger) foldTail(ctx context.Context, st *state, o foldOptions) (err error) {
	f := folders.Get().(*folder)
	defer folders.Put(f)
	checked := st.m.Rev < 0
	keys := keyBatch{l: l}
	defer func() { err = cmp.Or(keys.end(0), err) }() // a fold that continues does not see these events again
	var read eventstore.ReadOptions
	if checked { // else the store itself must show the snapshot's event, and a limited read may come from a cache
		read.Limit = o.limit
	}
	start := st.m.Rev
	for rec, err := range l.o.Store.ReadStream(ctx, st.stream, max(start, 0), read) {
		if err == nil {
			err = ctx.Err()
		}
		if err != nil {
			return readError{err}
		}
		if !checked {
			if rec.ID != st.kept.event || !rec.RecordedAt.Equal(st.kept.recordedAt) {
				return fmt.Errorf("snapshot names event %s at revision %d, the log has %s: %w", st.kept.event, rec.Revision, rec.ID, snapshot.ErrDamaged)
			}
			checked = true
			if st.looked == 0 && st.m.Registered { // it comes from a snapshot: registered by then, or before
				st.born = rec.Position
			}
			continue
		}
		if err := l.foldEvent(f, st, &rec); err != nil {
			return err
		}
		if err := keys.add(&rec); err != nil {
			return err
		}
		if o.folded != nil {
			o.folded(rec.Revision)
		}
		if rec.Revision-start == int64(o.limit) {
			return errUnfinished
		}
	}
	if !checked {
		return fmt.Errorf("snapshot is at revision %d, past the end of the stream: %w", st.m.Rev, snapshot.ErrDamaged)
	}
	return nil
}

// foldEvent folds one event, with the records in memory that it changes.
func (l *Ledger) foldEvent(f *folder, st *state, rec *eventstore.Recorded) (err error) {
	defer func() { // an event that this code never wrote must not end everybody's requests
		if p := recover(); p != nil {
			err = fmt.Errorf("event %d (%s, %s revision %d) is inconsistent with earlier events: %v", rec.Position, rec.Type, rec.Stream, rec.Revision, p)
		}
	}()
	e, meta, err := f.decode(st.m, rec)
	if err != nil {
		return err
	}
	err = l.recallAll(st, func() []domain.ColdKey {
		f.keys = st.m.AppendAffected(f.keys[:0], e)
		return f.keys
	})
	if err != nil {
		return err
	}
	l.recordPoint(st, e)
	domain.Apply(st.m, e, meta, rec.Revision)
	if _, ok := e.(domain.MerchantRegistered); ok {
		st.born = rec.Position
	}
	st.change(e, rec.ID, rec.RecordedAt)
	if st.m.Marked() < min(keepFolding, max(l.o.SnapshotEvery, l.o.IdleRecords)) {
		return nil
	}
	// Another loop can fill the snapshot store after keep has found room. The next fold sees that, and goes on without.
	if err := l.keep(st); err != nil {
		return fmt.Errorf("%w: %w", ErrBusy, err)
	}
	return nil
}
