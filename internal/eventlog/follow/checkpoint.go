package follow

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
)

// checkpoint is what a Keeper keeps: the fold at a position.
type checkpoint struct {
	Version    int                 `json:"version"`
	Subscriber string              `json:"subscriber"`
	Position   eventstore.Position `json:"position"`
	Last       lastEvent           `json:"last"`
	Open       []pointer           `json:"open"`
}

const checkpointVersion = 1

// restore takes up the kept checkpoint. One that is damaged, of another release's
// shape, of another subscriber or of another log is left alone: folding the log
// from its beginning gives the same open work.
func (f *Follower) restore(ctx context.Context) error {
	var c checkpoint
	found, err := f.cursor.Load(&c)
	if !found && !errors.Is(err, ErrDamaged) {
		return err
	}
	if found {
		err = f.fits(ctx, c)
	}
	if errors.Is(err, eventstore.ErrUnavailable) || ctx.Err() != nil {
		return errors.Join(err, ctx.Err())
	}
	if err != nil {
		f.o.Log.Warn("subscriber: checkpoint discarded; reading the log from the start", "subscriber", f.o.Name, "reason", err)
		return nil
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.set, f.position, f.last = newOpenSet(c.Open), c.Position, c.Last
	return nil
}

// fits tells whether c is this subscriber's and was made from this log.
func (f *Follower) fits(ctx context.Context, c checkpoint) error {
	if c.Version != checkpointVersion || c.Subscriber != f.o.Name {
		return fmt.Errorf("checkpoint has version %d and belongs to subscriber %q", c.Version, c.Subscriber)
	}
	tail, err := f.o.Store.Tail(ctx)
	if err != nil {
		return err
	}
	if c.Position > tail {
		return fmt.Errorf("checkpoint is at position %d, but the log ends at %d", c.Position, tail)
	}
	if err := eventstore.CheckPosition(ctx, f.o.Store, c.Position); err != nil {
		return err
	}
	if c.Last.Stream == "" {
		return nil // no event had matched yet
	}
	_, _, err = f.cursor.Locate(ctx, moves.Bookmark{Stream: c.Last.Stream, Revision: c.Last.Revision, ID: c.Last.ID}, nil)
	return err
}

// touch says that there is something to save. It needs the lock.
func (f *Follower) touch() {
	select {
	case f.dirty <- struct{}{}:
	default:
	}
}

// saveShare bounds the time that saving takes, where a lot is open: a part in so many.
const saveShare = 20

// saveLoop saves some time after a change, until stop is closed. A checkpoint
// that can't be saved stops nothing: an older one is as right.
func (f *Follower) saveLoop(stop <-chan struct{}) {
	pause := f.o.SaveEvery
	timer := time.NewTimer(pause)
	timer.Stop()
	defer timer.Stop()
	for {
		select {
		case <-f.dirty:
		case <-stop:
			return
		}
		timer.Reset(pause)
		select {
		case <-timer.C:
		case <-stop:
			return
		}
		select {
		case <-f.dirty: // what came meanwhile is saved as well
		default:
		}
		began := time.Now()
		if err := f.save(); err != nil {
			f.o.Log.Warn("subscriber: cannot save the checkpoint", "subscriber", f.o.Name, "error", err)
		}
		pause = max(f.o.SaveEvery, saveShare*time.Since(began))
	}
}

func (f *Follower) save() error {
	f.mu.Lock()
	c := checkpoint{checkpointVersion, f.o.Name, f.position, f.last, f.set.pointers()}
	f.mu.Unlock()
	slices.SortFunc(c.Open, func(a, b pointer) int { return cmp.Compare(a.Key, b.Key) }) // the same work, the same bytes
	return f.cursor.Save(c)
}
