package ledger

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"sort"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Past tells how a stream stood at any of its events, also of merchants with millions of
// them. It starts at the last point before the event, at most 4,096 events away.
//
// It uses the points that a ledger stores with its snapshots: see Follow. Without a ledger, or if a
// point is damaged, it folds the stream once into a store of its own, which can be deleted.
// All methods may be called concurrently.
type Past struct {
	live  atomic.Pointer[Ledger]
	l     *Ledger // folds with the past's store; it has no loops
	fs    vfs.FS
	dir   string
	first sync.Once // somebody asks
	err   error     // why the store of points can't be opened

	drafting sync.Mutex
	turns    [64]sync.Mutex
	known    sync.Map // stream → its *points in the past's store
}

const (
	// PastEvery aligns what a Step sees: the events since the last multiple of it.
	PastEvery = 256
	// PastOpen bounds the open payouts that a point has besides those that its events
	// change, so that a merchant with very many of them has no copy of all in each point.
	PastOpen = 100
	// pastIdle bounds what making points needs of memory, some 10 MB a merchant.
	pastIdle = 16_384
	// pastMemory bounds the points that wait to be written.
	pastMemory = 4 << 20
	// pastVersion is raised when the form of the past's store changes.
	pastVersion = 2
)

// NewPast makes a Past of the events in store. Its files are in dir, which is the past's alone;
// nothing is opened or made there before somebody asks.
func NewPast(store eventstore.Store, fs vfs.FS, dir string) *Past {
	if fs == nil {
		fs = vfs.OS
	}
	return &Past{fs: fs, dir: dir, l: newFolding(store, nil)}
}

// Follow makes the past use the points of live, which must be a ledger of the same store.
func (p *Past) Follow(live *Ledger) {
	p.live.Store(live)
	if files, _ := p.fs.List(filepath.Join(p.dir, "points")); len(files) > 0 {
		_ = p.open() // deletes those of earlier releases; a failure is reported to whoever needs the store
	}
}

// Run follows live until ctx ends.
func (p *Past) Run(ctx context.Context, live *Ledger) error {
	p.Follow(live)
	<-ctx.Done()
	p.live.Store(nil)
	return ctx.Err()
}

// open opens the points, once.
func (p *Past) open() error {
	p.first.Do(func() {
		p.l.o.Snapshots, p.err = snapshot.Open(snapshot.Options{
			FS: p.fs, Dir: filepath.Join(p.dir, "points"), Shape: domain.Shape() + pastVersion, MemBytes: pastMemory,
		})
	})
	return p.err
}

// Close ends the past; nobody may ask any more.
func (p *Past) Close() error {
	p.first.Do(func() { p.err = ErrClosed })
	if p.l.o.Snapshots == nil {
		return nil
	}
	return p.l.o.Snapshots.Close()
}

// Step is called for each event that is folded; it has to apply it to m. since is the
// revision from which it has seen every event.
type Step func(m *domain.Merchant, since int64, rec *eventstore.Recorded) error

// Visit folds the stream so that step sees the events at these revisions, each with the state
// before it. It sees others before them as well. Revisions must ascend.
func (p *Past) Visit(ctx context.Context, stream string, revisions []int64, step Step) error {
	f := folders.Get().(*folder)
	defer folders.Put(f)
	var at *point
	for _, rev := range revisions {
		if at == nil || rev > at.last {
			var err error
			if at, err = p.pointFor(ctx, stream, rev); err != nil {
				return fmt.Errorf("state of %s before revision %d: %w", stream, rev, err)
			}
		}
		since := max(rev/PastEvery*PastEvery, at.first)
		err := at.fold(ctx, p.l.o.Store, rev, func(rec *eventstore.Recorded) error {
			if rec.Revision < since || step == nil {
				return f.apply(at.m, rec)
			}
			return step(at.m, since, rec)
		})
		if err != nil {
			return err
		}
		if at.m.Rev != rev {
			return fmt.Errorf("%s has no revision %d: %w", stream, rev, eventstore.ErrCorrupt)
		}
	}
	return nil
}

var errLater = errors.New("the event is after the requested time")

// At is the state of a stream after its last event whose business time is not after t: what
// the ledger would have answered then. Of the records, it has the open payouts, or
// some of them where there are more than PastOpen (domain.Merchant.OpenPayouts
// tells how many there are).
func (p *Past) At(ctx context.Context, stream string, t time.Time) (*domain.Merchant, error) {
	head, err := p.l.o.Store.Head(ctx, stream)
	if err != nil || head < 0 {
		return newState(stream).m, err
	}
	corrected, err := p.correctedBefore(ctx, stream, t)
	if err != nil {
		return nil, err
	}
	var at *point
	err = p.withPoints(ctx, stream, head, func(ps *points) (failed error) {
		every := ps.l.pointEvery()
		n := sort.Search(int(head/every), func(i int) bool { // the first point that is too late
			next, err := ps.load(int64(i+1) * every)
			failed = errors.Join(failed, err)
			return err != nil || next.m.At.After(t) && next.m.Rev > corrected
		})
		if failed == nil {
			at, failed = ps.load(int64(n) * every)
		}
		return failed
	})
	if err != nil {
		return nil, fmt.Errorf("state of %s at %s: %w", stream, t.Format(time.RFC3339), err)
	}
	f := folders.Get().(*folder)
	defer folders.Put(f)
	err = at.fold(ctx, p.l.o.Store, min(head, at.last), func(rec *eventstore.Recorded) error {
		if meta, err := f.decoder.FoldMeta(rec.Meta); err == nil && meta.EffectiveAt.After(t) && rec.Revision > corrected {
			return errLater
		}
		return f.apply(at.m, rec)
	})
	if errors.Is(err, errLater) {
		err = nil
	}
	return at.m, err
}

// pointFor loads the last point at or before a revision.
func (p *Past) pointFor(ctx context.Context, stream string, rev int64) (at *point, err error) {
	err = p.withPoints(ctx, stream, rev, func(ps *points) (err error) {
		at, err = ps.load(rev - rev%ps.l.pointEvery())
		return err
	})
	return at, err
}

// withPoints calls use with points that reach up to a revision, and again with others as long as it
// finds them damaged.
func (p *Past) withPoints(ctx context.Context, stream string, rev int64, use func(*points) error) error {
	if rev < p.l.pointEvery() {
		return use(&points{l: p.l, stream: stream})
	}
	if live := p.live.Load(); live != nil {
		ps, err := live.currentPoints(ctx, stream)
		if err != nil {
			return err
		}
		if ps.last >= rev {
			if err := use(ps); !errors.Is(err, snapshot.ErrDamaged) {
				return err
			}
		}
	}
	if err := p.open(); err != nil {
		return err
	}
	turn := &p.turns[shardOf(stream)%uint32(len(p.turns))]
	turn.Lock()
	defer turn.Unlock()
	for try := 1; ; try++ {
		ps, err := p.ownPoints(ctx, stream, rev)
		if err == nil {
			err = use(ps)
		}
		if !errors.Is(err, snapshot.ErrDamaged) || try == maxTries {
			return err
		}
		p.known.Delete(stream)
		if err := p.l.o.Snapshots.Drop(stream); err != nil {
			return err
		}
	}
}

// ownPoints extends the points in the past's store up to a revision.
func (p *Past) ownPoints(ctx context.Context, stream string, rev int64) (*points, error) {
	if known, ok := p.known.Load(stream); ok && known.(*points).last >= rev {
		return known.(*points), nil
	}
	st, err := p.l.snapshotOf(ctx, stream)
	if err != nil {
		return nil, err
	}
	if st.m.Rev < rev {
		return nil, fmt.Errorf("%s has no revision %d: %w", stream, rev, eventstore.ErrCorrupt)
	}
	ps := p.l.pointsOf(st)
	p.known.Store(stream, ps)
	return ps, nil
}
