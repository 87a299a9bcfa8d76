package spool

import (
	"context"
	"iter"
	"sort"
	"sync"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

const (
	// pageEvents and pageBytes limit a page, which is what a reader holds in memory.
	pageEvents = 256
	pageBytes  = 256 << 10
	// minIdle is how long an unread file is kept, plus the time that its download took: the pauses
	// between two readings, as while a view is compared, grow with the log too.
	minIdle = 2 * time.Minute
)

// mark identifies an event. IDs derive from idempotency keys, so a restored log can repeat one.
type mark struct {
	position   eventstore.Position
	id         uuid.UUID
	recordedAt int64
}

func markOf(e eventstore.Recorded) mark { return mark{e.Position, e.ID, e.RecordedAt.UnixNano()} }

// download copies the log into a file, from its start up to a goal, one page for each request.
// It has its own goroutine, so a reader that gives up interrupts no other.
type download struct {
	store    eventstore.Store
	file     *file
	ctx      context.Context
	discard  context.CancelFunc
	requests chan *request
	used     chan struct{} // signals that a page was read

	// The open read of the store, or nil; only run uses it. A new read for each page would
	// download again what the store's adapter has buffered.
	next func() (eventstore.Recorded, error, bool)
	stop func()

	mu      sync.Mutex
	goal    mark
	end     eventstore.Position // of the last event in the file
	pages   []page
	pending *request
}

// request asks for the next page, on behalf of all readers that wait for it.
type request struct {
	done chan struct{}
	err  error // of the store, after the events that it did send
}

func newDownload(life *distant.Life, store eventstore.Store, f *file) *download {
	d := &download{store: store, file: f, requests: make(chan *request, 1), used: make(chan struct{}, 1)}
	d.ctx, d.discard = life.Bound(context.Background())
	return d
}

func (d *download) discarded() bool { return d.ctx.Err() != nil }

// fail discards a download whose file is unusable, which also frees a full disk.
func (d *download) fail(err error) {
	if !d.discarded() {
		warn(err)
	}
	d.discard()
}

func (d *download) extend(goal mark) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if goal.position > d.goal.position {
		d.goal = goal
	}
}

func (d *download) progress() (end eventstore.Position, goal mark) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.end, d.goal
}

// run serves requests until the download is discarded or idle, and then deletes the file.
func (d *download) run() {
	defer d.file.data.Close()
	defer d.closeRead()
	defer d.discard()
	idle := minIdle
	for {
		select {
		case r := <-d.requests:
			began := time.Now()
			r.err = d.fetch()
			idle += time.Since(began)
			d.mu.Lock()
			d.pending = nil
			d.mu.Unlock()
			close(r.done)
		case <-d.used:
		case <-time.After(idle):
			return
		case <-d.ctx.Done():
			return
		}
	}
}

// fetch adds a page to the file. After an error, the next call resumes where this one ended.
func (d *download) fetch() error {
	end, goal := d.progress()
	opened := d.next == nil
	if opened {
		d.next, d.stop = iter.Pull2(d.store.ReadAll(d.ctx, end, eventstore.Filter{}, 0))
	}
	var events []byte
	var failed error
	for n := 0; n < pageEvents && len(events) < pageBytes && end < goal.position; n++ {
		e, err, more := d.next()
		if err != nil || !more {
			failed = err
			d.closeRead()
			break
		}
		events, end = appendEvent(events, e), e.Position
	}
	if end >= goal.position {
		d.closeRead() // what it has buffered beyond the goal is not confirmed
	}
	if len(events) > 0 {
		d.add(events, end)
	} else if opened && failed == nil { // the log ends before the goal
		d.discard()
	}
	return failed
}

func (d *download) closeRead() {
	if d.next != nil {
		d.stop()
		d.next, d.stop = nil, nil
	}
}

func (d *download) add(events []byte, last eventstore.Position) {
	location, err := d.file.write(events)
	if err != nil {
		d.fail(err)
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.pages = append(d.pages, page{location, d.end, last})
	d.end = last
}

// page holds the events after one position, up to and including another.
type page struct {
	extent
	after, last eventstore.Position
}

// read yields the events after a position, up to the goal. It ends early without an error if the
// download is discarded, or if the position is not an event's: the store then takes over.
func (d *download) read(ctx context.Context, after eventstore.Position, yield func(eventstore.Recorded, error) bool) {
	for ctx.Err() == nil {
		p, err := d.await(ctx, after)
		if err != nil {
			yield(eventstore.Recorded{}, err)
		}
		if p == nil {
			return
		}
		events, err := d.file.read(p.extent)
		if err != nil {
			d.fail(err)
			return
		}
		found := p.after == after
		for _, e := range events {
			if found && !yield(e, nil) {
				return
			}
			found = found || e.Position == after
		}
		if !found {
			return
		}
		after = p.last
	}
}

// await returns the page with the first event after a position, or nil if there will be none.
func (d *download) await(ctx context.Context, after eventstore.Position) (*page, error) {
	select {
	case d.used <- struct{}{}:
	default:
	}
	for !d.discarded() {
		p, r := d.find(after)
		if r == nil {
			return p, nil
		}
		select {
		case <-r.done:
			end, _ := d.progress()
			if r.err != nil && end <= after && !d.discarded() {
				return nil, r.err
			}
		case <-d.ctx.Done():
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return nil, nil
}

// find returns the page with the first event after a position, or else the request for it. At the
// goal it returns neither.
func (d *download) find(after eventstore.Position) (*page, *request) {
	d.mu.Lock()
	defer d.mu.Unlock()
	switch {
	case after < d.end:
		i := sort.Search(len(d.pages), func(i int) bool { return d.pages[i].last > after })
		return &d.pages[i], nil
	case after >= d.goal.position:
		return nil, nil
	case d.pending == nil:
		d.pending = &request{done: make(chan struct{})}
		d.requests <- d.pending
	}
	return nil, d.pending
}
