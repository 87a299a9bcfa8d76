package bench

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/payout/timers"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
)

// scale is how many times the usual size a test has: AMENDS_SCALE.
func scale() int {
	if n, err := strconv.Atoi(os.Getenv("AMENDS_SCALE")); err == nil && n > 0 {
		return n
	}
	return 1
}

// The bounds are generous: what is kept in memory of a payout must not grow unseen.
func TestMemoryPerOpenPayout(t *testing.T) {
	if testing.Short() {
		t.Skip("long: large input")
	}
	// Buffers vary by several megabytes between runs, which must be spread over enough payouts.
	bytes, err := memoryPerOpenPayout(context.Background(), t.TempDir(), 20_000*scale())
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%.0f bytes", bytes)
	if bytes < 200 || bytes > 3_000 {
		t.Errorf("an open payout takes %.0f bytes of memory, want 3,000 at most", bytes)
	}
}

func TestMemoryPerStream(t *testing.T) {
	bytes, err := memoryPerStream(context.Background(), t.TempDir(), 10_000*scale())
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%.0f bytes", bytes)
	if bytes < 20 || bytes > 300 {
		t.Errorf("a stream takes %.0f bytes of memory, want 150 at most", bytes)
	}
}

const (
	// heapRounds bounds how often heap collects; what finalizers and pools let go is
	// gone after two, what a goroutine that ends had when that has ended.
	heapRounds = 8
	// heapSlack is a change that is none.
	heapSlack = 16 << 10
	heapPause = 5 * time.Millisecond
)

// heap is what is reachable.
func heap() int64 {
	last := int64(math.MaxInt64)
	for i := range heapRounds {
		runtime.GC()
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		now := int64(m.HeapAlloc)
		if i >= 2 && now > last-heapSlack {
			return now
		}
		last = now
		time.Sleep(heapPause)
	}
	return last
}

// memoryPerOpenPayout asks for so many payouts of one merchant, in an empty directory,
// and says what each takes of memory while it is open: the ledger's state, what the
// dispatcher of timers keeps of it, and a share of everything else that grows.
func memoryPerOpenPayout(ctx context.Context, dir string, payouts int) (bytes float64, err error) {
	r, err := OpenRig(ctx, RigOptions{Dir: dir, Merchants: 1})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, r.Close()) }()
	d := timers.New(timers.Options{
		Ledger: r.Ledger, Store: r.Store, Keeper: follow.File(filepath.Join(dir, "timers.cursor")), Clock: clock.Real{},
	})
	running, stop := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- d.Run(running) }()
	defer func() {
		stop()
		<-ended
	}()
	// As many come before, so that what has a fixed size has it.
	p := NewPayouts(r, 1, 1)
	if err = p.askOnly(ctx, payouts); err == nil {
		err = settleMemory(ctx, r, d, payouts)
	}
	before := heap()
	if err == nil {
		err = p.askOnly(ctx, payouts)
	}
	if err == nil {
		err = settleMemory(ctx, r, d, 2*payouts)
	}
	if err != nil {
		return 0, fmt.Errorf("measure memory: %w", err)
	}
	return float64(heap()-before) / float64(payouts), nil
}

// askOnly asks for payouts, and nobody pays them.
func (p *Payouts) askOnly(ctx context.Context, payouts int) error {
	rs := make([]ledger.Request, 0, fillBatch)
	for left := payouts; left > 0; left -= len(rs) {
		rs = rs[:0]
		for range min(left, fillBatch) {
			rs = append(rs, p.Next(0))
		}
		if err := accept(ctx, p.rig.Ledger, rs); err != nil {
			return err
		}
	}
	return nil
}

// settleMemory waits until the dispatcher has seen all payouts and what the snapshots
// and the key index have in memory is written.
func settleMemory(ctx context.Context, r *Rig, d *timers.Dispatcher, payouts int) error {
	for d.Stats().Active < payouts {
		select {
		case <-ctx.Done():
			return fmt.Errorf("%d of %d payouts have a timer: %w", d.Stats().Active, payouts, ctx.Err())
		case <-time.After(10 * time.Millisecond):
		}
	}
	return errors.Join(r.snapshots.Flush(), r.keys.Flush())
}

// streamSegment is the size of the log's files while streams are counted: small, so
// that nearly all streams have their events in full files, as nearly all streams of a
// large log have. One with an event in the file that is being written takes some 60
// bytes more until that is full.
const streamSegment = 1 << 20

// memoryPerStream makes so many streams in an empty directory, starts the ledger
// again, and says what each of them takes of memory while nobody asks for it.
func memoryPerStream(ctx context.Context, dir string, streams int) (float64, error) {
	r, err := OpenRig(ctx, RigOptions{Dir: dir, Merchants: 1, SegmentBytes: streamSegment})
	if err != nil {
		return 0, err
	}
	err = r.registerMany(ctx, streams)
	if err = errors.Join(err, r.Close()); err != nil {
		return 0, err
	}
	*r = Rig{}
	before := heap()
	if err := r.open(ctx, RigOptions{Dir: dir, FS: vfs.OS}); err != nil {
		return 0, errors.Join(err, r.Close())
	}
	after := heap()
	return float64(after-before) / float64(streams), r.Close()
}

func (r *Rig) registerMany(ctx context.Context, merchants int) error {
	rs := make([]ledger.Request, 0, setupBatch)
	for i := range merchants {
		rs = append(rs, ledger.Request{
			Merchant: fmt.Sprint("merchant-number-", i), Key: "register", Actor: platform,
			Command: domain.RegisterMerchant{
				Profile: domain.Profile{Zone: "Asia/Shanghai", Currency: currency, Policy: "measured"},
				Owner:   domain.Operator{ID: owner.ID, Phone: domain.Subject{Pseudonym: "ph_0123456789ABCDEF"}},
			},
		})
		if len(rs) == setupBatch || i == merchants-1 {
			if err := accept(ctx, r.Ledger, rs); err != nil {
				return fmt.Errorf("create streams: %w", err)
			}
			rs = rs[:0]
		}
	}
	return nil
}
