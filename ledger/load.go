package ledger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/patience"
)

// A loop folds only a few events itself. If a stream has more, a load continues in the background,
// while the loop parks that stream's tasks and serves the others.
const (
	// inlineLocal and inlineRemote are how many events a loop folds itself: some tens of milliseconds.
	inlineLocal  = 16_384
	inlineRemote = 256
	// longLoad events take about a second to read from a remote store.
	longLoad = 5_000
	// loadsAtOnce limits memory and the load on the store. Long and short loads each have this many
	// slots, so that a short one never waits for a long one.
	loadsAtOnce = 8
	// loadSilence is how long a load waits for its next event. It outlasts an election, and the
	// restart of all servers.
	loadSilence = time.Minute
	// loadPause is the pause after a failed read.
	loadPause = 250 * time.Millisecond
)

// ErrLoading means that the caller could not wait while a merchant's events are being read. Nothing
// was done, the reading continues, and the same key is safe. Such an error also matches ErrBusy.
var ErrLoading = errors.New("the merchant's history is still being loaded")

// Load is the progress of reading a merchant's events.
type Load struct {
	Merchant      string
	Loaded, Total int64 // events
}

// Loads lists the merchants that are being loaded, by ID. It leaves out loads that take only a moment.
func (l *Ledger) Loads() (all []Load) {
	for key := range l.loader.running.Range {
		ld := key.(*load)
		noticeable := ld.long.Load() || time.Since(ld.began) >= loadWait
		if noticeable && ld.merchant != "" {
			all = append(all, ld.progress())
		}
	}
	slices.SortFunc(all, func(a, b Load) int { return cmp.Compare(a.Merchant, b.Merchant) })
	return all
}

// loader is what the loads of a ledger share.
type loader struct {
	ctx         context.Context // ends with the ledger
	stop        context.CancelFunc
	short, long chan struct{} // slots
	running     sync.Map      // the keys are *load
}

func newLoader() *loader {
	ctx, stop := context.WithCancel(context.Background())
	return &loader{ctx: ctx, stop: stop, short: make(chan struct{}, loadsAtOnce), long: make(chan struct{}, loadsAtOnce)}
}

// load is the fold of one stream in the background.
type load struct {
	stream   string
	merchant string // "" for other streams
	began    time.Time

	loaded, total atomic.Int64
	long          atomic.Bool

	done atomic.Bool // from then on, st and err are the loop's
	st   *state      // nil: start from the snapshot
	err  error

	parked []*parked // in order; only the loop uses it
}

func (ld *load) progress() Load {
	loaded := ld.loaded.Load()
	return Load{Merchant: ld.merchant, Loaded: loaded, Total: max(loaded, ld.total.Load())}
}

// foldInline is fold for a loop. With errUnfinished, the state needs a load.
func (l *Ledger) foldInline(ctx context.Context, stream string) (*state, error) {
	o := foldOptions{limit: inlineLocal}
	switch {
	case stream == domain.PlatformStream: // it has only policies, and no decision is made without them
		o.limit = 0
	case l.several != nil:
		o.limit = inlineRemote
	}
	return l.foldFrom(ctx, stream, nil, o)
}

// startLoad continues an unfinished fold in the background.
func (lp *loop) startLoad(st *state) {
	ld := &load{stream: st.stream, began: time.Now(), st: st}
	if merchant, ok := domain.MerchantOfStream(st.stream); ok {
		ld.merchant = merchant
	}
	ld.loaded.Store(st.m.Rev + 1)
	lp.loads[st.stream] = ld
	lp.l.loader.running.Store(ld, nil)
	go func() {
		ld.err = lp.l.runLoad(lp.l.loader.ctx, ld)
		if ld.err != nil && lp.l.loader.ctx.Err() != nil {
			ld.err = ErrClosed
		}
		lp.l.loader.running.Delete(ld)
		ld.done.Store(true)
		lp.queue.wake()
	}()
}

func (l *Ledger) runLoad(ctx context.Context, ld *load) error {
	err := ld.retry(ctx, func(ctx context.Context, _ func()) error {
		head, err := l.o.Store.Head(ctx, ld.stream)
		ld.total.Store(head + 1)
		return err
	})
	if err != nil {
		return err
	}
	slots := l.loader.short
	if ld.total.Load()-ld.loaded.Load() >= longLoad {
		slots = l.loader.long
		ld.long.Store(true)
	}
	slots <- struct{}{} // their holders end with ctx
	defer func() { <-slots }()
	return ld.retry(ctx, func(ctx context.Context, progressed func()) (err error) {
		ld.st, err = l.foldFrom(ctx, ld.stream, ld.st, foldOptions{folded: func(revision int64) {
			ld.loaded.Store(revision + 1)
			progressed()
		}})
		if ld.st == nil {
			return err
		}
		// With a snapshot, neither a failure, a restart nor a lost append costs another reading.
		if failed := l.saveProgress(ld.st); failed != nil {
			ld.st = nil
			return fmt.Errorf("%w: %w", ErrBusy, failed)
		}
		return err
	})
}

// retry repeats a read through outages, until it has not progressed for loadSilence.
func (ld *load) retry(ctx context.Context, read func(ctx context.Context, progressed func()) error) error {
	ctx, progressed, stop := patience.UntilStalled(ctx, loadSilence)
	defer stop()
	for busy := 0; ; {
		err := read(ctx, progressed)
		switch {
		case err == nil:
			return nil
		case errors.Is(err, ErrBusy) && busy < maxTries: // counted, because it reads events again
			busy++
		case errors.Is(err, eventstore.ErrUnavailable), errors.Is(err, context.DeadlineExceeded), ctx.Err() != nil:
		default:
			return err
		}
		if ctx.Err() != nil || clock.Sleep(ctx, loadPause) != nil {
			return fmt.Errorf("load %s: no event arrived for %v: %w: %w", ld.stream, loadSilence, eventstore.ErrUnavailable, err)
		}
	}
}

// saveProgress is keep for a state outside a loop, which can wait for room.
func (l *Ledger) saveProgress(st *state) error {
	if st.tail() == 0 {
		return nil
	}
	if l.o.Snapshots.Ready() != nil {
		_ = l.o.Snapshots.Flush() // without room, the state stays in memory
	}
	return l.keep(st)
}
