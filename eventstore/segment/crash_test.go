package segment

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// The tests make and forget a great many small logs: a collector that waits a
// little longer saves a third of the time.
func TestMain(m *testing.M) {
	debug.SetGCPercent(800)
	os.Exit(m.Run())
}

// scaled is how often a test does something: n times, under torture a hundred times
// as often (half an hour on two cores for all tests).
func scaled(n int) int {
	if raceDetector && torture.Share == 0 {
		return max(1, n/4) // it is ten times slower, and these tests are not about races
	}
	return torture.Of(n, 100*n)
}

// spread does n independent things, as many at a time as there are processors. After
// the first error it begins no more, and the test fails with it.
func spread(t *testing.T, n int, do func(i int) error) {
	t.Helper()
	var next atomic.Int64
	var mu sync.Mutex
	var failed error
	var workers sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for i := int(next.Add(1)) - 1; i < n; i = int(next.Add(1)) - 1 {
				if err := do(i); err != nil {
					next.Store(int64(n))
					mu.Lock()
					failed = errors.Join(failed, err)
					mu.Unlock()
				}
			}
		})
	}
	workers.Wait()
	if failed != nil {
		t.Fatal(failed)
	}
}

// TestCrashAtEveryCall loses power before every call to the file system, with
// samples of what of the unsynced sectors, sizes and names is there.
func TestCrashAtEveryCall(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	kinds := []Options{
		{},
		{SectorBytes: 4096, SegmentBytes: 64 << 10, Reserve: testReserve, Uncompressed: true},
		{ZeroAhead: 16 << 10, SegmentBytes: 8 << 10, Reserve: testReserve}, // with everything in the background
		{Mirror: "mirror"},
		{Mirror: "mirror", ZeroAhead: 16 << 10, SegmentBytes: 8 << 10},
	}
	rounds := torture.Of(1, 270) // of five kinds: thousands of states, or two millions
	var states atomic.Int64
	spread(t, rounds*len(kinds), func(i int) error {
		n, err := crashAtEveryCall(uint64(1000*(i%len(kinds))+i/len(kinds)), kinds[i%len(kinds)])
		states.Add(n)
		return err
	})
	t.Logf("%d states, each followed by a second crash: 0 lost, 0 partial, 0 false refusals", states.Load())
}

// crashAtEveryCall is one workload, with five crashes before each of its calls.
func crashAtEveryCall(seed uint64, o Options) (states int64, err error) {
	w := newWorkload(seed, o)
	fs := vfs.NewCrashMem()
	r := rand.New(rand.NewPCG(seed, 3))
	var mu sync.Mutex // calls may come from several goroutines
	var failed error
	calls := 0
	fs.Inject(func(op vfs.Op) error {
		mu.Lock()
		defer mu.Unlock()
		if op.Kind == vfs.OpRead || op.Kind == vfs.OpOpen || failed != nil {
			return nil
		}
		if calls++; raceDetector && calls%8 != 0 {
			return nil // one log after the other finds few races
		}
		acked := w.ackedNow() // before the clone: what is acknowledged later may be lost
		for range 4 {
			states++
			if err := w.survive(fs.CrashClone(r), acked); err != nil {
				failed = fmt.Errorf("seed %d, before %s of %s at %d: %w", seed, op.Kind, op.Name, op.Off, err)
			}
		}
		// The process is killed, and the power fails after the restart.
		states++
		if err := w.survive(fs.Clone(), acked); err != nil {
			failed = fmt.Errorf("seed %d, killed before %s of %s at %d: %w", seed, op.Kind, op.Name, op.Off, err)
		}
		return nil
	})
	l, err := w.open(fs)
	for step := 0; step < 30 && err == nil; step++ {
		l, err = w.step(l, fs)
	}
	if err == nil {
		err = l.Close()
	}
	mu.Lock()
	defer mu.Unlock()
	return states, errors.Join(failed, err)
}

// TestCrashEverySubset loses power before each sync, with every subset of the
// unsynced sectors on the disk and the others old, zero or garbage.
func TestCrashEverySubset(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	seeds, most := uint64(2), 6
	switch {
	case torture.Whole():
		seeds, most = 8, 12
	case raceDetector:
		most = 3
	}
	states, skipped := 0, 0
	for seed := range seeds {
		w := newWorkload(seed, Options{Uncompressed: true})
		fs := vfs.NewCrashMem()
		r := rand.New(rand.NewPCG(seed, 5))
		var failed error
		fs.Inject(func(op vfs.Op) error {
			if op.Kind != vfs.OpSync || failed != nil {
				return nil
			}
			sectors := fs.Unsynced()
			if len(sectors) > most {
				skipped++
				return nil
			}
			acked := w.ackedNow()
			for subset := range 1 << len(sectors) {
				for other := vfs.OldContent; other <= vfs.Garbage; other++ {
					if other == vfs.NewContent {
						continue
					}
					states++
					at := map[vfs.Sector]bool{}
					for i, s := range sectors {
						at[s] = subset&(1<<i) != 0
					}
					crashed := fs.Crash(vfs.Crash{
						Sector: func(s vfs.Sector) vfs.Fate {
							if at[s] {
								return vfs.NewContent
							}
							return other
						},
						Size:  func(_ string, disk, cache int64) int64 { return max(disk, cache) },
						Entry: func(string, string) bool { return subset&1 != 0 },
						Noise: func(p []byte) {
							for i := range p {
								p[i] = byte(r.Uint32())
							}
						},
					})
					if err := w.survive(crashed, acked); err != nil {
						failed = fmt.Errorf("seed %d, subset %b of %v, others %d: %w", seed, subset, sectors, other, err)
						return nil
					}
				}
			}
			return nil
		})
		l, err := w.open(fs)
		for step := 0; step < 25 && err == nil; step++ {
			l, err = w.step(l, fs)
		}
		if err != nil || failed != nil {
			t.Fatal(errors.Join(err, failed))
		}
		l.Close()
	}
	t.Logf("%d states: every subset of up to %d sectors (%d syncs had more); 0 lost, 0 partial, 0 false refusals", states, most, skipped)
	if states == 0 {
		t.Error("nothing was tried")
	}
}
