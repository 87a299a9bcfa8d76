package segment

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

const testReserve = 6 << 10

// reserveWorkloads keep a reserve, in the foreground and in the background, in
// files that are smaller and larger than it.
var reserveWorkloads = []Options{
	{Reserve: testReserve},
	{Reserve: testReserve, SegmentBytes: 32 << 10},
	{Reserve: testReserve, SegmentBytes: 32 << 10, ZeroAhead: 8 << 10},
	{Reserve: testReserve, SegmentBytes: 8 << 10, ZeroAhead: 8 << 10},
	{Reserve: testReserve, SegmentBytes: 16 << 10, Mirror: "mirror"},
}

// crowd is a disk with a neighbour who takes all room at the k-th call, and
// whatever is given back later.
type crowd struct {
	fs *vfs.Mem

	mu   sync.Mutex
	n, k int
	full bool
}

func (c *crowd) hook(op vfs.Op) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if op.Kind == vfs.OpRead {
		return nil
	}
	c.n++
	c.full = c.full || c.n == c.k
	if c.full {
		c.fs.SetCapacity(c.fs.Used())
	}
	return nil
}

func (c *crowd) leave() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.full, c.k = false, 0
	c.fs.SetCapacity(0)
}

func (c *crowd) isFull() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.full
}

// TestFullDiskFromEveryCall lets the disk become full at each call and stay so.
// Ordinary writes are refused, and no crash brings them back; reserved ones are
// taken for as long as the reserve must last; and when there is room again, all
// are, without another Open.
func TestFullDiskFromEveryCall(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	var total struct{ states, refused, taken, resumed int }
	for i := range scaled(1) {
		for kind, o := range reserveWorkloads {
			for k := 1; ; k++ {
				seed := uint64(100*kind + i)
				w, fs := newWorkload(seed, o), vfs.NewCrashMem()
				c := &crowd{fs: fs}
				fs.Inject(c.hook)
				l, err := w.open(fs)
				if err != nil {
					t.Fatal(err)
				}
				if err := w.settle(l); err != nil { // the reserve is there
					t.Fatal(err)
				}
				c.mu.Lock()
				c.k = c.n + k
				c.mu.Unlock()
				refused, taken, err := w.crowded(l, c)
				if err != nil {
					t.Fatalf("seed %d, full from call %d: %v", seed, k, err)
				}
				l.Close()
				if refused == 0 {
					break
				}
				total.states++
				total.refused += refused
				total.taken += taken
				total.resumed++
			}
		}
	}
	t.Logf("%d moments at which the disk became full: %d writes refused, %d reserved ones taken, %d times resumed; 0 lost", total.states, total.refused, total.taken, total.resumed)
	if total.refused == 0 || total.taken == 0 {
		t.Error("the disk was never full")
	}
}

// settle writes something and waits for the reserve.
func (w *workload) settle(l *Log) error {
	if _, err := l.Append(w.ctx, w.next(1)); err != nil {
		return err
	}
	w.ack()
	for end := time.Now().Add(time.Minute); !l.room.whole(); time.Sleep(100 * time.Microsecond) {
		if time.Now().After(end) {
			return errors.New("the reserve is not there after a minute")
		}
	}
	return nil
}

// crowded writes both kinds while the disk gets full, and both when it is not any
// more.
func (w *workload) crowded(l *Log, c *crowd) (refused, taken int, err error) {
	for range 12 {
		if err := w.refusable(l, c, &refused); err != nil {
			return refused, taken, err
		}
	}
	if !c.isFull() {
		return 0, 0, nil
	}
	// What is reserved goes on for as long as the reserve lasts.
	for used := 0; ; taken++ {
		wr := w.next(1)
		wr.Reserve = true
		if used += writeBytes(&wr) + frameHeaderBytes + minSectorBytes; used > testReserve {
			w.undo(wr)
			break
		}
		if _, err := l.Append(w.ctx, wr); err != nil {
			return refused, taken, fmt.Errorf("reserved write %d, %d bytes: %w", taken, used, err)
		}
		w.ack()
		if err := w.refusable(l, c, &refused); err != nil {
			return refused, taken, err
		}
	}
	if err := w.survive(c.fs.Crash(vfs.Crash{}), w.ackedNow()); err != nil {
		return refused, taken, err
	}
	if err := l.Err(); err != nil {
		return refused, taken, err
	}
	c.leave()
	before := refused
	for end := time.Now().Add(time.Minute); ; {
		if err := w.refusable(l, c, &refused); err != nil {
			return refused, taken, err
		}
		if refused == before && l.room.whole() && !l.room.full.Load() {
			break // taken again, and the reserve is back
		}
		before = refused
		if time.Now().After(end) {
			return refused, taken, errors.New("writes are refused a minute after there is room again")
		}
		time.Sleep(100 * time.Microsecond)
	}
	_, err = w.check(l, w.ackedNow())
	return refused, taken, err
}

// refusable makes an ordinary write. It may be refused; then no crash brings it
// back.
func (w *workload) refusable(l *Log, c *crowd, refused *int) error {
	wr := w.next(2)
	_, err := l.Append(w.ctx, wr)
	if err == nil {
		w.ack()
		return nil
	}
	if !errors.Is(err, eventstore.ErrFull) || !errors.Is(err, eventstore.ErrUnavailable) {
		return fmt.Errorf("an ordinary write on a full disk: %w, want ErrFull", err)
	}
	*refused++
	w.undo(wr)
	return w.survive(c.fs.CrashClone(w.rand), w.ackedNow())
}

// undo takes back a write that was refused.
func (w *workload) undo(wr eventstore.Write) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.ends, len(w.issued))
	w.issued = w.issued[:len(w.issued)-len(wr.Events)]
	w.heads[wr.Stream] -= int64(len(wr.Events))
}

// TestReserveLasts fills a disk up with ordinary writes and then counts how many
// reserved ones are taken; again after the log was closed and opened on the full
// disk, and again after room came back.
func TestReserveLasts(t *testing.T) {
	for _, o := range reserveWorkloads {
		t.Run(fmt.Sprintf("files of %d, ahead %d", o.SegmentBytes, o.ZeroAhead), func(t *testing.T) {
			w, fs := newWorkload(3, o), vfs.NewCrashMem()
			l, err := w.open(fs)
			if err != nil {
				t.Fatal(err)
			}
			defer func() { l.Close() }()
			c := &crowd{fs: fs}
			fs.Inject(c.hook)
			n := 0
			add := func(reserved bool) error {
				wr := oneWrite("s", int64(n), n+1)
				wr.Reserve = reserved
				_, err := l.Append(context.Background(), wr)
				if err == nil {
					n++
				}
				return err
			}
			for round := range 4 {
				if err := add(false); err != nil {
					t.Fatal(err)
				}
				poll.Until(t, "the reserve", l.room.whole)
				c.mu.Lock()
				c.full = true
				c.mu.Unlock()
				for err = add(false); err == nil; err = add(false) {
				}
				if !errors.Is(err, eventstore.ErrFull) {
					t.Fatalf("round %d: %v, want ErrFull", round, err)
				}
				// Each takes a sector or two; so many are sure to fit.
				const sure = testReserve / (2 * minSectorBytes)
				taken := 0
				for err = add(true); err == nil; err = add(true) {
					if taken++; taken == sure/2 && round%2 == 1 {
						if err := l.Close(); err != nil {
							t.Fatal(err)
						}
						if l, err = w.open(fs); err != nil {
							t.Fatalf("open on a full disk: %v", err)
						}
						if err := add(false); !errors.Is(err, eventstore.ErrFull) {
							t.Fatalf("an ordinary write after open on a full disk: %v, want ErrFull", err)
						}
					}
				}
				if !errors.Is(err, eventstore.ErrFull) || taken < sure {
					t.Fatalf("round %d: %d reserved writes taken, then %v; want %d or more, then ErrFull", round, taken, err, sure)
				}
				t.Logf("round %d: %d reserved writes taken", round, taken)
				c.leave()
				for end := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Microsecond) {
					if err := add(false); err == nil && l.room.whole() {
						break
					} else if err != nil && !errors.Is(err, eventstore.ErrFull) || time.Now().After(end) {
						t.Fatalf("round %d: with room again: %v", round, err)
					}
				}
			}
			if got := testCount(t, fs, w); got != n {
				t.Errorf("%d events after a crash, want %d", got, n)
			}
		})
	}
}

// testCount counts what survives a crash.
func testCount(t *testing.T, fs *vfs.Mem, w *workload) int {
	l, err := w.recovered(fs.CrashClone(rand.New(rand.NewPCG(1, 1))))
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	head, err := l.Head(context.Background(), "s")
	if err != nil {
		t.Fatal(err)
	}
	return int(head + 1)
}

// TestFullDiskIsAskedSeldom counts the calls that refused writes cost.
func TestFullDiskIsAskedSeldom(t *testing.T) {
	for _, reserve := range []int64{-1, testReserve} {
		w, fs := newWorkload(1, Options{Reserve: reserve}), vfs.NewCrashMem()
		w.options.probeEvery = time.Hour
		l, err := w.open(fs)
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		n := 0
		add := func() error {
			_, err := l.Append(w.ctx, oneWrite("s", int64(n), n+1))
			if err == nil {
				n++
			}
			return err
		}
		c := &crowd{fs: fs, full: true}
		fs.Inject(c.hook)
		for err = add(); err == nil; err = add() {
		}
		calls := c.n
		for range 100 {
			if err := add(); !errors.Is(err, eventstore.ErrFull) {
				t.Fatalf("got %v, want ErrFull", err)
			}
		}
		if c.n != calls {
			t.Errorf("reserve %d: %d calls for 100 refused writes within a probe's time, want 0", reserve, c.n-calls)
		}
	}
}
