package ledger

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// decide takes each task against the state in memory, as if all before it were
// already stored. Where a task is answered at once or parked, batch is nil afterwards.
func (lp *loop) decide(r *round, batch []*task) {
	ctx, cancel := context.WithTimeout(lp.l.work, appendTimeout)
	defer cancel()
	r.ready = errors.Join(lp.l.o.Keys.Ready(), lp.l.o.Snapshots.Ready())
	lp.confirmAll(ctx, batch)
	lp.foldAhead(ctx, batch)
	for i, t := range batch {
		if t != nil && lp.decideOne(ctx, r, t) {
			batch[i] = nil
		}
	}
}

// decideOne answers t, parks it, or puts it on one of the round's lists.
func (lp *loop) decideOne(ctx context.Context, r *round, t *task) (answered bool) {
	if t.told != nil {
		t.times.DecideBegan = time.Now()
	}
	if (!t.dry || t.recall) && lp.storing(r, t) {
		r.again = append(r.again, t)
		return false
	}
	st, err := lp.state(ctx, t.stream)
	if errors.Is(err, errUnfinished) {
		lp.park(t)
		return true
	}
	if err != nil {
		t.finish(Result{Err: notDone(ctx, err)})
		return true
	}
	t.decided = decision{st: st}
	if t.command == nil && !t.recall {
		return lp.look(ctx, r, t)
	}
	if !t.dry || t.recall {
		if again, err := lp.settleKeys(ctx, st); err != nil || again {
			return lp.putOff(r, t, notDone(ctx, err))
		}
		done, err := lp.l.repeat(ctx, t)
		if done {
			return true
		}
		if err != nil {
			return lp.decline(ctx, r, t, notDone(ctx, err))
		}
		if t.recall {
			return lp.decline(ctx, r, t, nil)
		}
		if !st.m.Registered && !t.unrouted && t.merchant != "" && !domain.OpensStream(t.command) {
			return lp.decline(ctx, r, t, errUnknownMerchant)
		}
	}
	if err := lp.decideNew(ctx, r, t); err != nil {
		return lp.decline(ctx, r, t, err)
	}
	if t.told != nil {
		t.times.DecideEnded = time.Now()
	}
	d := &t.decided
	if t.dry || len(d.events) == 0 {
		return lp.decline(ctx, r, t, nil)
	}
	if err := r.add(lp.l, t); err != nil {
		return lp.decline(ctx, r, t, err)
	}
	st.kept.followed = false
	lp.changed(st)
	if t.stream == domain.PlatformStream {
		r.policies, lp.calm = true, true
	}
	return false
}

// notDone says of an error that came because the loop's time was over, as behind a
// disk that hangs, that nothing was done.
func notDone(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return fmt.Errorf("%w: %w", eventstore.ErrUnavailable, err)
	}
	return err
}

// look shows a state, once all that it holds is durable.
func (lp *loop) look(ctx context.Context, r *round, t *task) (answered bool) {
	st := t.decided.st
	if lp.ahead(st) {
		if t.needed == nil {
			return lp.putOff(r, t, nil)
		}
		err := lp.recallReads(st, t) // an error comes again below, in its turn
		if err != nil || t.needed(st.m) {
			return lp.putOff(r, t, nil)
		}
		t.answer(0)
		return true
	}
	moved, err := lp.confirm(ctx, st)
	if err != nil {
		return lp.putOff(r, t, notDone(ctx, err))
	}
	if moved {
		return lp.decideOne(ctx, r, t)
	}
	if err := lp.recallReads(st, t); err != nil {
		t.finish(Result{Err: err})
		return true
	}
	t.look(st.m)
	t.answer(0)
	return true
}

func (lp *loop) recallReads(st *state, t *task) error {
	for _, c := range t.reads {
		if err := lp.recall(st, c); err != nil {
			return err
		}
	}
	return lp.dropIfDamaged(st, lp.l.recall(st, t.records))
}

// storing says whether the command with t's id is in this round or in the one that
// is being stored: the same key, asked twice at once.
func (lp *loop) storing(r *round, t *task) bool {
	has := func(r *round) bool {
		_, ok := r.pending[t.meta.ID]
		if !ok && lp.l.hasTwins() {
			_, ok = r.pending[twin(t.meta.ID)]
		}
		return ok
	}
	return has(r) || lp.flying != nil && lp.flying.number > lp.durable.Load() && has(lp.flying)
}

// ahead says whether the state holds something that is not durable yet.
func (lp *loop) ahead(st *state) bool { return st.round > lp.durable.Load() }

// decline deals with a task that writes nothing: it is answered when all that it was
// decided on is durable, which it often is at once.
func (lp *loop) decline(ctx context.Context, r *round, t *task, err error) (answered bool) {
	t.decided.err = err
	// Others may have written. If this round writes to the state too, its append tells.
	if st := t.decided.st; lp.l.several != nil && st.looked != lp.looks && st.round != r.number {
		if lp.ahead(st) {
			return lp.putOff(r, t, nil)
		}
		moved, err := lp.confirm(ctx, st)
		if err != nil {
			return lp.putOff(r, t, notDone(ctx, err))
		}
		if moved {
			return lp.decideOne(ctx, r, t)
		}
	}
	if lp.ahead(t.decided.st) {
		r.idle = append(r.idle, t)
		return false
	}
	t.answer(0)
	return true
}

// putOff has a task decided once more when all that is decided is durable, or answers it with an
// error.
func (lp *loop) putOff(r *round, t *task, err error) (answered bool) {
	if err != nil {
		t.finish(Result{Err: err})
		return true
	}
	lp.calm = true
	r.again = append(r.again, t)
	return false
}

// errUnknownMerchant sends a command to the unrouted stream.
var errUnknownMerchant = errors.New("merchant is not registered")

// decideNew asks the domain. What it decides is in t.decided.
func (lp *loop) decideNew(ctx context.Context, r *round, t *task) error {
	if r.ready != nil && !t.dry {
		if _, ok := t.command.(domain.RequestPayout); ok {
			return fmt.Errorf("%w: %w", ErrBusy, r.ready) // outcomes are still recorded
		}
	}
	st := t.decided.st
	m := st.m
	if t.unrouted { // decide on a merchant that is not there, under the name that was given
		m = domain.NewMerchant(t.merchant)
		m.Rev, m.At = st.m.Rev, st.m.At
	}
	if err := lp.l.freshPolicies(ctx); err != nil {
		return err
	}
	if err := lp.l.checkLevel(); err != nil {
		return err
	}
	t.meta.Zone = st.zone
	var (
		events []domain.Event
		meta   domain.Meta
		err    error
	)
	decide := func() { events, meta, err = lp.l.decide(m, t.command, t.meta) }
	if loadErr := lp.withRecords(st, t.command, decide); loadErr != nil {
		return loadErr
	}
	if err != nil {
		if isInvalid(err) {
			return err
		}
		return fmt.Errorf("decide %s: %w", t.name(), err)
	}
	if !t.dry {
		if err := lp.l.permit(ctx, events); err != nil {
			return err
		}
	}
	t.decided = decision{st: st, meta: meta, events: events, first: st.m.Rev + 1}
	t.booked = false
	if len(events) == 0 && !t.dry {
		t.earlier, t.booked = m.Booked(t.command)
		if t.bindKey && !t.booked { // a booked reference has its answer for ever
			marker := []domain.Event{domain.NothingChanged{Command: domain.CommandName(t.command)}}
			if err = lp.l.permit(ctx, marker); err == nil {
				t.decided.events = marker
			} else if !errors.Is(err, ErrUpgradePending) { // else the key stays unbound, as on the older nodes
				return err
			}
		}
	}
	return nil
}
