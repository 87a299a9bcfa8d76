package segment

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// workload is a sequence of steps that is the same for the same seed. It runs
// one step after the other, so that at any moment the log must hold a prefix of
// what was issued, and all that was acknowledged.
type workload struct {
	rand    *rand.Rand
	options Options
	ctx     context.Context

	mu     sync.RWMutex
	issued []eventstore.Recorded
	ends   map[int]bool // where in issued a write ends
	acked  int          // so many of issued

	heads  map[string]int64
	nextID uint64
}

// seededSalt may be used by several logs at once: the crashed one and its clones.
func seededSalt(seed uint64) func() uint64 {
	var mu sync.Mutex
	r := rand.New(rand.NewPCG(seed, 7))
	return func() uint64 {
		mu.Lock()
		defer mu.Unlock()
		return r.Uint64()
	}
}

func newWorkload(seed uint64, o Options) *workload {
	r := rand.New(rand.NewPCG(seed, 99))
	o.Dir, o.SealAfter, o.Random, o.frameBytes, o.probeEvery, o.packDelay = "log", -1, seededSalt(seed), 600, -1, -1
	if o.SegmentBytes == 0 {
		o.SegmentBytes = minSegmentBytes
	}
	if o.RingBytes == 0 {
		o.RingBytes = 32 << 10 // tens of thousands of logs that last for a moment
	}
	if o.ZeroAhead == 0 {
		o.Foreground = true
	}
	return &workload{
		rand: r, options: o, ctx: context.Background(),
		ends: map[int]bool{0: true}, heads: map[string]int64{},
	}
}

// next issues a write of some events.
func (w *workload) next(most int) eventstore.Write {
	w.mu.Lock()
	defer w.mu.Unlock()
	stream := fmt.Sprintf("s%d", w.rand.IntN(4))
	head, ok := w.heads[stream]
	if !ok {
		head = -1
	}
	out := eventstore.Write{Stream: stream, Expect: eventstore.At(head)}
	for range 1 + w.rand.IntN(most) {
		w.nextID++
		e := eventstore.Event{Type: "T", Version: 1, RecordedAt: time.Unix(0, int64(w.nextID)).UTC()}
		e.ID = uuid.UUID{0: 1, 14: byte(w.nextID >> 8), 15: byte(w.nextID)}
		size := w.rand.IntN(300)
		if w.rand.IntN(8) == 0 {
			size = 700 + w.rand.IntN(1500)
		}
		e.Data = make([]byte, size)
		for i := range e.Data {
			e.Data[i] = byte(w.nextID) + byte(i*i)
		}
		head++
		out.Events = append(out.Events, e)
		w.issued = append(w.issued, eventstore.Recorded{Event: e, Stream: stream, Revision: head, Position: eventstore.Position(len(w.issued) + 1)})
	}
	w.heads[stream] = head
	w.ends[len(w.issued)] = true
	return out
}

func (w *workload) ack() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.acked = len(w.issued)
}

func (w *workload) ackedNow() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.acked
}

// step does one thing with the log; it may return a new one.
func (w *workload) step(l *Log, fs *vfs.Mem) (*Log, error) {
	switch n := w.rand.IntN(12); {
	case n < 7:
		if _, err := l.Append(w.ctx, w.next(3)); err != nil {
			return l, err
		}
	case n < 9:
		var ws []eventstore.Write
		for range 2 + w.rand.IntN(3) {
			ws = append(ws, w.next(2))
		}
		for _, r := range l.AppendBatch(w.ctx, ws) {
			if r.Err != nil {
				return l, r.Err
			}
		}
	case n < 11:
		return l, l.Seal(w.ctx)
	default:
		if err := l.Close(); err != nil {
			return l, err
		}
		return w.open(fs)
	}
	w.ack()
	return l, nil
}

func (w *workload) open(fs *vfs.Mem) (*Log, error) {
	o := w.options
	o.FS = fs
	return Open(w.ctx, o)
}

// check compares what a log has with what it may have: a prefix of what was
// issued, whole writes, at least `least` events. It returns how many it has.
func (w *workload) check(l *Log, least int) (int, error) {
	n := 0
	w.mu.RLock()
	defer w.mu.RUnlock()
	for r, err := range l.ReadAll(w.ctx, 0, eventstore.Filter{}, 0) {
		if err != nil {
			return n, err
		}
		if r.Stream == afterCrash {
			continue
		}
		if n == len(w.issued) {
			return n, fmt.Errorf("there are more events than were ever issued")
		}
		want := w.issued[n]
		if r.ID != want.ID || r.Stream != want.Stream || r.Revision != want.Revision || string(r.Data) != string(want.Data) {
			return n, fmt.Errorf("event %d is not what was written", n)
		}
		n++
	}
	if n < least {
		return n, fmt.Errorf("LOST: %d events, %d were acknowledged or served", n, least)
	}
	if !w.ends[n] {
		return n, fmt.Errorf("PARTIAL: %d events, which is amid a write", n)
	}
	return n, nil
}

// afterCrash is the stream that is written between two crashes.
const afterCrash = "after"

// survive recovers fs, writes some more and takes the power away again, in the
// worst way: what was served or acknowledged after the first crash must still be
// there after the second.
func (w *workload) survive(fs *vfs.Mem, acked int) error {
	l, err := w.recovered(fs)
	if err != nil {
		return err
	}
	served, err := w.check(l, acked)
	const more = 2
	for n := 0; n < more && err == nil; n++ {
		e := someEvent(n + 1)
		e.Data = make([]byte, 1500)
		_, err = l.Append(w.ctx, eventstore.Write{Stream: afterCrash, Expect: eventstore.At(int64(n - 1)), Events: []eventstore.Event{e}})
	}
	again := fs.Crash(vfs.Crash{}) // nothing that is not synced is there
	if e := l.Close(); err == nil {
		err = e
	}
	if err != nil {
		return err
	}
	l, err = w.recovered(again)
	if err != nil {
		return fmt.Errorf("second crash: %w", err)
	}
	defer l.Close()
	if _, err = w.check(l, served); err != nil {
		return fmt.Errorf("second crash: %w", err)
	}
	if head, err := l.Head(w.ctx, afterCrash); err != nil || head != more-1 {
		return fmt.Errorf("second crash: LOST: %s is at %d, %v; %d were acknowledged after the first", afterCrash, head, err, more)
	}
	return nil
}

func (w *workload) recovered(fs *vfs.Mem) (*Log, error) {
	o := w.options
	o.FS, o.Foreground, o.ZeroAhead, o.Uncompressed = fs, true, -1, true
	l, err := Open(w.ctx, o)
	if err != nil {
		return nil, fmt.Errorf("FALSE REFUSAL: %w", err)
	}
	if o.Mirror != "" {
		for _, s := range l.segs {
			if string(fs.Bytes(s.path)) != string(fs.Bytes(l.pair.other(s.path))) {
				l.Close()
				return nil, fmt.Errorf("%s is not the same on both sides", s.name)
			}
		}
	}
	return l, nil
}
