package projections

import (
	"context"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/eventstore"
)

// byPosition groups views that are equally far. An upgrade empties most views at once; together
// they decode each event once, and hold one batch in memory.
func byPosition(tracks []*track) map[eventstore.Position][]*track {
	groups := map[eventstore.Position][]*track{}
	for _, t := range tracks {
		groups[t.generation.position] = append(groups[t.generation.position], t)
	}
	return groups
}

// catchUp brings views that are equally far behind to where the tail is, beside the tail, and
// joins them there. The last few events are applied while the tail holds still, so
// that it goes on with the views included and none is missed.
func (r *Runner) catchUp(ctx context.Context, group []*track) error {
	for len(group) > 0 {
		r.applying.Lock()
		end := r.end
		r.applying.Unlock()
		batch, err := r.readBatch(ctx, end.position, r.o.Batch, group...)
		if err != nil {
			return err
		}
		if len(batch) == r.o.Batch {
			r.applying.Lock()
			err = r.applyBatch(ctx, group, batch, markOf(&batch[len(batch)-1]))
			r.applying.Unlock()
			if err != nil {
				return err
			}
		} else if joined, err := r.join(ctx, group); joined || err != nil {
			return err
		}
		group = slices.DeleteFunc(group, func(t *track) bool { return r.stopped(t) != "" })
	}
	return nil
}

// join applies what is between the views and the tail, if that is one batch at
// most, and adds the views to the tail.
func (r *Runner) join(ctx context.Context, group []*track) (bool, error) {
	r.applying.Lock()
	defer r.applying.Unlock()
	batch, err := r.readBatch(ctx, r.end.position, r.o.Batch, group...)
	if err != nil || len(batch) == r.o.Batch {
		return false, err // the tail has moved on by a whole batch meanwhile
	}
	if err := r.applyBatch(ctx, group, batch, r.end); err != nil {
		return false, err
	}
	for _, t := range group {
		t.release()
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.joined = append(r.joined, group...)
	return true, nil
}

// readBatch reads events behind the mark that the views share up to a position, so many at most.
// They are good until the next batch of the first view is read.
func (r *Runner) readBatch(ctx context.Context, to eventstore.Position, limit int, group ...*track) ([]Event, error) {
	first := group[0]
	r.mu.Lock()
	after := first.generation.position
	r.mu.Unlock()
	clear(first.read) // the bodies of the last batch can go while this one is read
	batch := first.read[:0]
	if after >= to {
		return nil, nil
	}
	for e, err := range r.store.ReadAll(ctx, after, eventstore.Filter{}, limit) {
		if err != nil {
			return nil, fmt.Errorf("read after position %d: %w", after, err)
		}
		if e.Position > to {
			break
		}
		kind := r.kinds[e.Type]
		wanted := slices.ContainsFunc(group, func(t *track) bool { return t.reads[kind] })
		batch = append(batch, decodeKind(e, kind, wanted))
	}
	first.read = batch
	return batch, nil
}

func (r *Runner) stopped(t *track) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return t.generation.stopped
}
