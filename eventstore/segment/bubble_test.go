package segment

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"path"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// TestLogsLiveInBubbles runs logs in the simulated time of testing/synctest, one
// bubble after the other, on a disk that takes its time: nothing of one log may
// be left for the next, the clock must go on whatever waits for what, and with
// everything in the foreground the same run must write the same bytes.
func TestLogsLiveInBubbles(t *testing.T) {
	for name, o := range map[string]Options{
		"foreground": {SegmentBytes: minSegmentBytes, Foreground: true},
		"background": {SegmentBytes: 16 << 10, ZeroAhead: 8 << 10},
	} {
		var first uint32
		for round := range 3 {
			var sum uint32
			synctest.Test(t, func(t *testing.T) { sum = bubble(t, o) })
			if round == 0 {
				first = sum
			} else if sum != first && o.Foreground {
				t.Errorf("%s, run %d wrote other bytes than the first", name, round)
			}
		}
	}
}

// A caller who waits for each of its events before it writes the next waits for no timer:
// simulated time, which moves only when every goroutine is blocked, stands still.
func TestLoneSubscriberWaitsForNoTimer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, err := Open(t.Context(), Options{Dir: "log", FS: vfs.NewMem()})
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		const events = 20
		delivered := make(chan eventstore.Position, events)
		go func() {
			_ = l.Subscribe(t.Context(), 0, eventstore.Filter{}, func(_ context.Context, n eventstore.Notice) error { // it ends with the log
				if n.Kind == eventstore.EventNotice {
					delivered <- n.Position
				}
				return nil
			})
		}()
		began := time.Now()
		for n := range events {
			synctest.Wait() // the subscription is idle, so the commit has to wake it
			if _, err := l.Append(t.Context(), oneWrite("s", int64(n), n+1)); err != nil {
				t.Fatal(err)
			}
			if got, waited := <-delivered, time.Since(began); got != eventstore.Position(n+1) || waited != 0 {
				t.Fatalf("event %d: position %d was delivered after %v", n+1, got, waited)
			}
		}
	})
}

// bubble runs a log for some simulated seconds and returns a sum over its files.
func bubble(t *testing.T, o Options) uint32 {
	ctx, cancel := context.WithCancel(t.Context())
	fs := vfs.NewCrashMem()
	fs.Inject(func(op vfs.Op) error {
		if op.Kind != vfs.OpRead {
			time.Sleep(time.Millisecond)
		}
		return nil
	})
	o.Dir, o.FS, o.Random = "log", fs, seededSalt(5)
	begin := time.Now()
	l, err := Open(ctx, o)
	if err != nil {
		t.Fatal(err)
	}
	const events = 300
	seen := make(chan error, 1)
	go func() {
		seen <- l.Subscribe(ctx, 0, eventstore.Filter{}, func(_ context.Context, n eventstore.Notice) error {
			if n.Position == events {
				cancel()
			}
			return nil
		})
	}()
	for n := range events {
		if _, err := l.Append(t.Context(), oneWrite(fmt.Sprintf("s%d", n%7), int64(n/7), n+1)); err != nil {
			t.Fatal(err)
		}
		if n%100 == 0 {
			time.Sleep(time.Second) // the log falls idle, and seals itself
		}
	}
	if err := <-seen; !errors.Is(err, context.Canceled) {
		t.Error(err)
	}
	synctest.Wait()
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	if took := time.Since(begin); took < 3*time.Second+events*time.Millisecond {
		t.Errorf("%v of simulated time: the disk did not take its time", took)
	}
	names, err := fs.List("log")
	if err != nil {
		t.Fatal(err)
	}
	sum := crc32.NewIEEE()
	for _, name := range names {
		fmt.Fprint(sum, name)
		sum.Write(fs.Bytes(path.Join("log", name)))
	}
	return sum.Sum32()
}
