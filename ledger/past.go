package ledger

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sort"
	"strconv"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/vfs"
	"github.com/amends-ledger/amends/ledger/snapshot"
)

// Past tells how a stream stood at any of its events, also of merchants with millions of
// them. Every PastEvery events it keeps a point: the state's core and those records that
// the events behind it read or change, some 100 bytes an event. So any moment is at most
// PastEvery events away from a point.
//
// Points are derived from the log and made when they are asked for, and by Run while the
// ledger works. They are in a store of their own (of PastShape), which can be deleted.
// All methods may be called concurrently.
type Past struct {
	l     *Ledger // folds with the past's store; it has no loops
	fs    vfs.FS
	dir   string
	first sync.Once // somebody asks
	err   error     // why the store of points can't be opened

	drafting sync.Mutex
	turns    [64]sync.Mutex
	known    sync.Map // stream → the last revision that its points are for, once they were compared with the log
	every    int64    // PastEvery but in tests
}

const (
	// PastEvery is how many events are between two points: reading a point and folding them takes about a millisecond.
	PastEvery = 256
	// PastOpen bounds the open payouts that a point has besides those that its events
	// change, so that a merchant with very many of them has no copy of all every PastEvery events.
	PastOpen = 100
	// pastIdle bounds what making points needs of memory, some 10 MB a merchant.
	pastIdle = 16_384
	// pastMemory bounds the points that wait to be written.
	pastMemory = 4 << 20
	// pastVersion is raised when the form of a point changes.
	pastVersion = 1
)

// NewPast makes a Past of the events in store. Its files are in dir, which is the past's alone;
// nothing is opened or made there before somebody asks.
func NewPast(store eventstore.Store, fs vfs.FS, dir string) *Past {
	return &Past{
		every: PastEvery, fs: fs, dir: dir,
		l: &Ledger{o: Options{Store: store, Zones: time.LoadLocation, IdleRecords: pastIdle, SnapshotEvery: DefaultSnapshotEvery}},
	}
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
// revision of the point that m was made from, 0 where the stream was folded from its beginning.
type Step func(m *domain.Merchant, since int64, rec *eventstore.Recorded) error

// Visit folds the stream so that step sees the events at these revisions, each with the state
// before it. It sees others before them as well. Revisions must ascend.
func (p *Past) Visit(ctx context.Context, stream string, revisions []int64, step Step) error {
	if err := p.open(); err != nil {
		return err
	}
	var at place
	for _, rev := range revisions {
		if at.m == nil || rev > at.until || rev/p.every*p.every > at.m.Rev+1 {
			var err error
			if at, err = p.before(ctx, stream, rev); err != nil {
				return fmt.Errorf("state of %s before revision %d: %w", stream, rev, err)
			}
		}
		if err := p.fold(ctx, stream, &at, rev, time.Time{}, step); err != nil {
			return err
		}
		if at.m.Rev != rev {
			return fmt.Errorf("%s has no revision %d: %w", stream, rev, eventstore.ErrCorrupt)
		}
	}
	return nil
}

// At is the state of a stream after its last event whose business time is not after t: what
// the ledger would have answered then. Of the records, it has the open payouts, or
// PastOpen and more of them where there are very many (domain.Merchant.OpenPayouts
// tells how many there are).
func (p *Past) At(ctx context.Context, stream string, t time.Time) (*domain.Merchant, error) {
	if err := p.open(); err != nil {
		return nil, err
	}
	head, err := p.l.o.Store.Head(ctx, stream)
	if err != nil || head < 0 {
		return newState(stream).m, err
	}
	if err := p.reach(ctx, stream, head); err != nil {
		return nil, err
	}
	var failed error
	points := int(head / p.every)
	n := sort.Search(points, func(i int) bool { // the first point that is too late
		at, _, err := p.load(stream, int64(i+1)*p.every)
		if err != nil {
			failed = err
			return true
		}
		return at.m.At.After(t)
	})
	if failed != nil {
		return nil, fmt.Errorf("state of %s at %s: %w", stream, t.Format(time.RFC3339), failed)
	}
	at, err := p.before(ctx, stream, int64(n)*p.every)
	if err == nil {
		err = p.fold(ctx, stream, &at, head, t, nil)
	}
	return at.m, err
}

// place is a state on its way through the stream.
type place struct {
	m     *domain.Merchant
	since int64
	until int64 // the last revision that it has the records for
}

// before is the state at the last point at or before a revision.
func (p *Past) before(ctx context.Context, stream string, rev int64) (place, error) {
	since := rev / p.every * p.every
	if since == 0 {
		return place{m: newState(stream).m, until: 1<<63 - 1}, nil
	}
	if _, ok := p.known.Load(stream); !ok {
		if err := p.build(ctx, stream); err != nil {
			return place{}, err
		}
	}
	for range maxTries {
		at, ok, err := p.load(stream, since)
		if err == nil && ok && at.until >= rev {
			return at, nil
		}
		if err != nil && !errors.Is(err, snapshot.ErrDamaged) {
			return place{}, err
		}
		if err != nil { // made again
			p.known.Delete(stream)
			if err := p.l.o.Snapshots.Drop(stream); err != nil {
				return place{}, err
			}
		}
		if err := p.build(ctx, stream); err != nil {
			return place{}, err
		}
	}
	return place{}, fmt.Errorf("revision %d of %s: %w", rev, stream, eventstore.ErrCorrupt)
}

// fold goes on to a revision, or to the last event that is not after a time.
func (p *Past) fold(ctx context.Context, stream string, at *place, rev int64, t time.Time, step Step) error {
	f := folders.Get().(*folder)
	defer folders.Put(f)
	from := at.m.Rev + 1
	if from > rev {
		return nil
	}
	for rec, err := range p.l.o.Store.ReadStream(ctx, stream, from, eventstore.ReadOptions{Limit: int(rev - from + 1)}) {
		if err != nil {
			return err
		}
		if !t.IsZero() {
			meta, err := f.decoder.FoldMeta(rec.Meta)
			if err != nil || meta.EffectiveAt.After(t) {
				return err
			}
		}
		if step != nil {
			err = step(at.m, at.since, &rec)
		} else {
			err = f.apply(at.m, &rec)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func pointName(stream string, since int64) string { return stream + " " + strconv.FormatInt(since, 10) }

// load reads a point.
func (p *Past) load(stream string, since int64) (at place, ok bool, err error) {
	snap, _, ok, err := p.l.o.Snapshots.Load(pointName(stream, since))
	if err != nil || !ok {
		return place{}, false, err
	}
	n, size := binary.Uvarint(snap.Core)
	if size <= 0 || n > uint64(len(snap.Core)-size) {
		return place{}, false, snapshot.ErrDamaged
	}
	core, records := snap.Core[size:size+int(n)], snap.Core[size+int(n):]
	m, err := domain.UnpackPart(core, records)
	if err != nil || m.Rev != since-1 {
		return place{}, false, errors.Join(err, snapshot.ErrDamaged)
	}
	return place{m: m, since: since, until: snap.Revision}, true, nil
}

// reach sees to it that there are points for all events up to a revision.
func (p *Past) reach(ctx context.Context, stream string, rev int64) error {
	if known, ok := p.known.Load(stream); ok && known.(int64) >= rev || rev < p.every {
		return nil
	}
	return p.build(ctx, stream)
}

// Run makes points for the merchants that live has in memory as they grow, until ctx ends. It
// leaves a busy ledger alone, for as long as what it lacks is made quickly by whoever asks.
func (p *Past) Run(ctx context.Context, live *Ledger) error {
	failed := map[string]int64{} // who asks for their past is told; here they wait for more events
	heads := map[string]int64{}
	for {
		if err := clock.Sleep(ctx, pastPause); err != nil {
			return err
		}
		var streams []string
		live.calendars.Range(func(stream, _ any) bool {
			streams = append(streams, stream.(string))
			return true
		})
		slices.Sort(streams)
		grown, first := int64(0), len(heads) == 0
		for _, stream := range streams {
			head, err := p.l.o.Store.Head(ctx, stream)
			if err != nil {
				return err
			}
			if before, ok := heads[stream]; ok {
				grown += head - before
			}
			heads[stream] = head
		}
		if first {
			continue // how much there is does not tell how much comes
		}
		enough := int64(pastBehind)
		if grown > pastBusy*int64(pastPause/time.Second) {
			enough = pastMost
		}
		for _, stream := range streams {
			head := heads[stream]
			behind := head - failed[stream]
			if known, ok := p.known.Load(stream); ok {
				behind = min(behind, head-known.(int64))
			}
			if behind < enough {
				continue
			}
			err := p.open()
			if err == nil {
				err = p.build(ctx, stream)
			}
			if ctx.Err() != nil {
				return ctx.Err()
			}
			if err != nil {
				failed[stream] = head
			}
		}
	}
}

const (
	// pastPause is between two looks at what grew, and pastBehind how many events are worth
	// making points for: some 50 ms of work.
	pastPause  = 10 * time.Second
	pastBehind = 128 * PastEvery
	// pastBusy is how many events a second keep the processors busy, and pastMost how many of
	// a merchant may wait for a quiet time: some 3 seconds of work.
	pastBusy = 1_000
	pastMost = 1 << 20
)
