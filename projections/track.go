package projections

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

// track is a view at work: its writer and how far its rows are.
type track struct {
	view       *View
	writer     Writer
	reads      []bool // by the runner's number of a type
	generation *generation
	events     []Event // memory for those of a batch
	read       []Event // and for a batch of its own, while it catches up

	// history is the end of what the log had when the runner found the view behind it, 0 if
	// it did not. When the view gets there, it gets the indexes that only queries need.
	history eventstore.Position
}

func newTrack(v *View, g *generation, kinds map[string]int) *track {
	t := &track{view: v, writer: v.New(), generation: g, reads: make([]bool, len(kinds)+1)}
	for _, typ := range v.Types {
		t.reads[kinds[typ]] = true
	}
	return t
}

func (t *track) reset() {
	for _, c := range t.writer.Caches() {
		c.Reset()
	}
}

// release frees what history's large batches have left in memory. All rows must be written.
func (t *track) release() {
	t.events, t.read = nil, nil
	t.reset()
}

// step is where a track comes to with a batch.
type step struct {
	to      mark
	stopped string
	indexed bool
}

// fold applies the events of the batch that the view reads, writes its rows and
// moves its mark, all in tx. A poison event is where the view stops: everything
// before it is applied, it and what follows is not.
func (t *track) fold(tx *Tx, d dialect, batch []Event, end mark) (step, error) {
	tx = tx.of(t.generation.number)
	if tx.careful { // a row was there already, perhaps because another process has applied the batch
		if err := tx.advance(t.generation, t.generation.mark, ""); err != nil {
			return step{}, err
		}
	}
	events := t.events[:0]
	defer func() { // bodies are not kept, their place is
		clear(events)
		t.events = events[:0]
	}()
	var poison *Event
	for i := range batch {
		e := &batch[i]
		if e.Position <= t.generation.position || !t.reads[e.kind] {
			continue
		}
		if e.fault != nil {
			poison = e
			break
		}
		events = append(events, *e)
	}
	reason := error(nil)
	if poison != nil {
		reason = poison.fault
	}
	for done := 0; done < len(events); {
		good, err := t.apply(tx, t.untilBarrier(events[done:]))
		done += good
		if err != nil {
			if fault := tx.failed(); fault != nil {
				return step{}, fault
			}
			poison, reason = &events[done], err
			events = events[:done]
		}
		for _, c := range t.writer.Caches() {
			if err := c.Flush(tx); err != nil {
				return step{}, err
			}
		}
	}
	s := step{to: end}
	if poison != nil {
		s.to = t.generation.mark
		if n := len(events); n > 0 {
			s.to = markOf(&events[n-1])
		}
		s.stopped = fmt.Sprintf("event %d (%s, %s revision %d): %v", poison.Position, poison.Type, poison.Stream, poison.Revision, reason)
	}
	if s.indexed = t.history > 0 && (s.to.position >= t.history || s.stopped != ""); s.indexed {
		if err := tx.index(t.view, t.generation.number, d); err != nil {
			return step{}, err
		}
	}
	return s, tx.advance(t.generation, s.to, s.stopped)
}

// untilBarrier returns the first event and those that follow it before the next barrier.
func (t *track) untilBarrier(events []Event) []Event {
	for i := 1; i < len(events); i++ {
		if slices.Contains(t.view.Barriers, events[i].Type) {
			return events[:i]
		}
	}
	return events
}

// apply lets the writer fold events. If one can't be applied, the rows in memory
// are those of the good events before it, whose number is returned.
func (t *track) apply(tx *Tx, events []Event) (good int, err error) {
	if len(events) == 0 {
		return 0, nil
	}
	if err = t.try(tx, events); err == nil || tx.failed() != nil {
		return len(events), err
	}
	t.reset()
	for good = range events { // one by one: which is it?
		if err = t.try(tx, events[good:good+1]); err != nil {
			break
		}
	}
	if err == nil {
		return len(events), nil
	}
	t.reset() // what the bad event did before it failed
	if good > 0 {
		if again := t.try(tx, events[:good]); again != nil {
			t.reset()
			return 0, again
		}
	}
	return good, err
}

// try calls the writer. A panic is the writer's bug; it must not take the others
// down with it, so it stops the view like any event that can't be applied.
func (t *track) try(tx *Tx, events []Event) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("panic: %v", p)
		}
	}()
	return t.writer.Apply(tx, events)
}

// applyBatch applies a batch to the tracks and commits rows and marks at once.
// end is the mark of the batch's end. Nobody else may move these tracks
// meanwhile: those that the tail feeds are moved under r.applying alone.
func (r *Runner) applyBatch(ctx context.Context, tracks []*track, batch []Event, end mark) error {
	var at []*track
	for _, t := range tracks {
		if t.generation.stopped == "" && t.generation.position < end.position {
			at = append(at, t)
		}
	}
	if len(at) == 0 {
		return nil
	}
	steps, err := r.foldAll(ctx, at, batch, end, false)
	if err != nil && r.db.taken(err) {
		steps, err = r.foldAll(ctx, at, batch, end, true)
	}
	if err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for i, t := range at {
		t.generation.mark, t.generation.stopped = steps[i].to, steps[i].stopped
		if steps[i].indexed {
			t.history = 0
		}
		r.logRefilled(t)
		if steps[i].stopped != "" {
			r.o.Log.Error("view stopped", "view", t.view.Name, "position", uint64(steps[i].to.position), "reason", steps[i].stopped)
		}
	}
	r.rate.add(len(batch), time.Now())
	r.broadcast()
	return nil
}

// togetherFrom is from how many events on a batch is folded into the views at the same
// time: one writes its rows while others compute theirs, which takes a third off a
// rebuild. Fewer events are over before that pays.
const togetherFrom = 256

// foldAll folds the batch into all tracks in one transaction. After an error none
// of it is there.
func (r *Runner) foldAll(ctx context.Context, at []*track, batch []Event, end mark, careful bool) ([]step, error) {
	steps, origin := make([]step, len(at)), ""
	if !r.claimed.Load() { // the log was empty when the runner began
		var err error
		if origin, err = owner(ctx, r.store); err != nil {
			return nil, err
		}
	}
	err := r.db.write(ctx, func(tx *Tx) error {
		tx.careful = careful
		if sqlite, ok := tx.engine.(*sqliteEngine); ok {
			sqlite.awaited = r.expectsReaders() && len(batch) < r.o.Batch
		}
		if origin != "" {
			if err := tx.claim(origin, r.db.dialect); err != nil {
				return err
			}
		}
		errs := make([]error, len(at))
		fold := func(i int) {
			if steps[i], errs[i] = at[i].fold(tx, r.db.dialect, batch, end); errs[i] != nil {
				errs[i] = fmt.Errorf("apply events up to position %d to view %s: %w", end.position, at[i].view.Name, errs[i])
			}
		}
		var together sync.WaitGroup
		for i := range at {
			if len(batch) >= togetherFrom {
				together.Go(func() { fold(i) })
			} else if fold(i); errs[i] != nil {
				break
			}
		}
		together.Wait()
		return cmp.Or(errs...)
	})
	if err != nil {
		for _, t := range at {
			t.reset()
		}
		return nil, err
	}
	r.claimed.Store(true)
	return steps, nil
}

// fits tells whether the log has the mark's event where the mark says.
func fits(ctx context.Context, store eventstore.Store, m mark) (bool, error) {
	if m.stream == "" {
		return m.position == 0, nil
	}
	for e, err := range store.ReadStream(ctx, m.stream, m.revision, eventstore.ReadOptions{Limit: 1}) {
		if err != nil {
			return false, err
		}
		return e.ID == m.id && e.Position == m.position && e.Revision == m.revision, nil
	}
	return false, nil
}
