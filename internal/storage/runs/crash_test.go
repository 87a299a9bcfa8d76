package runs

import (
	"errors"
	"io/fs"
	"math/rand/v2"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// steps is the length of the workload.
func steps() int { return size(8, 18, 60) }

// step is how many entries come at once. The workload flushes every other time, and merges.
const step = 40

func small(fs vfs.FS) Options {
	o := options(fs, true)
	o.MemBytes = 70 * BytesOf(8)
	return o
}

func workload(t testing.TB, s *Store, seen func(n int)) {
	for n := 0; n < step*steps(); n += step {
		put(t, s, n, n+step)
		if n%(7*step) == 0 {
			_ = s.Flush() // may hit an injected fault; Err keeps it
		}
		seen(n + step)
	}
}

// TestCrashAtEveryCall takes the power away before every call of the workload, in
// several ways, and opens what is left: a beginning of what was put, as far as it says.
func TestCrashAtEveryCall(t *testing.T) {
	variants := size(2, 8, 30)
	mem := vfs.NewCrashMem()
	s := open(t, small(mem))
	r := rand.New(rand.NewPCG(7, 7))
	states, acked := 0, 0
	mem.Inject(func(op vfs.Op) error {
		for range variants {
			states++
			after, err := Open(small(mem.CrashClone(r)))
			if err != nil {
				t.Fatalf("open after a crash before %s %s: %v", op.Kind, op.Name, err)
			}
			if len(after.Dropped()) != 0 {
				t.Fatalf("crash before %s %s: dropped %v", op.Kind, op.Name, after.Dropped())
			}
			if after.Through() > uint64(acked+step) {
				t.Fatalf("through %d, but only %d were put", after.Through(), acked+step)
			}
			expect(t, after, int(after.Through()))
		}
		return nil
	})
	workload(t, s, func(n int) { acked = n })
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	mem.Inject(nil)
	s = open(t, small(mem))
	expect(t, s, step*steps())
	if s.runs[0].Last == 1 {
		t.Error("nothing was merged: the workload misses the crashes of a merge")
	}
	if states < size(50, 800, 10_000) {
		t.Errorf("only %d crash states", states)
	}
	t.Logf("%d crash states, nothing lost", states)
}

// TestFaultAtEveryCall fails each call of the workload in turn: no answer is ever
// wrong, and once the fault is over everything gets written, and no files are left.
func TestFaultAtEveryCall(t *testing.T) {
	for _, fault := range []error{syscall.EIO, syscall.ENOSPC} {
		calls := 0
		for k := 0; k <= calls; k++ {
			mem := vfs.NewCrashMem()
			s := open(t, small(mem))
			calls = 0
			mem.Inject(func(op vfs.Op) error {
				calls++
				if calls-1 == k {
					return fault
				}
				return nil
			})
			acked := 0
			workload(t, s, func(n int) { acked = n })
			mem.Inject(nil)
			expect(t, s, acked)
			if err := s.Close(); err != nil {
				t.Fatalf("fault %v at call %d: close: %v", fault, k, err)
			}
			// What a power cut leaves of it: a failed sync must not be counted on.
			s = open(t, small(mem.CrashClone(rand.New(rand.NewPCG(9, uint64(k))))))
			expect(t, s, int(s.Through()))
			s = open(t, small(mem))
			expect(t, s, acked)
			names, err := mem.List("runs")
			if err != nil || len(names) != len(s.runs) || slices.ContainsFunc(names, func(n string) bool { return strings.HasSuffix(n, tmpSuffix) }) {
				t.Errorf("fault %v at call %d: files %v of %d runs, %v", fault, k, names, len(s.runs), err)
			}
		}
		if calls < 50 {
			t.Fatalf("only %d calls", calls)
		}
		t.Logf("%v at each of %d calls: nothing lost", fault, calls)
	}
}

// TestResetIsDurable: a run of before must not come back beside a run of after.
func TestResetIsDurable(t *testing.T) {
	mem := vfs.NewCrashMem()
	s := open(t, options(mem, true))
	for _, n := range []int{0, 100} {
		put(t, s, n, n+100)
		flush(t, s)
	}
	if err := s.Reset(); err != nil {
		t.Fatal(err)
	}
	expect(t, s, 0)
	states := 0
	mem.Inject(func(op vfs.Op) error {
		for seed := range uint64(20) {
			states++
			after := open(t, options(mem.CrashClone(rand.New(rand.NewPCG(seed, 1))), true))
			if ok, err := has(t, after, 150); ok || err != nil {
				t.Fatalf("crash before %s: an entry of before the reset: %v, %v", op.Kind, ok, err)
			}
		}
		return nil
	})
	put(t, s, 200, 300)
	flush(t, s)
	if states < 80 {
		t.Errorf("only %d crash states", states)
	}
}

func TestDirectoryThatCantBeRead(t *testing.T) {
	mem := vfs.NewMem()
	mem.Inject(func(op vfs.Op) error {
		if op.Kind == vfs.OpMkdir {
			return fs.ErrPermission
		}
		return nil
	})
	if _, err := Open(options(mem, false)); !errors.Is(err, fs.ErrPermission) {
		t.Errorf("%v", err)
	}
}

// A key that was removed hides the older one until nothing older is left.
func TestRemovedKeysLeave(t *testing.T) {
	s := open(t, options(vfs.NewMem(), false))
	put(t, s, 0, 101)
	flush(t, s)
	if _, err := s.Put(0, func(table *Table) {
		for n := 1; n < 101; n++ {
			table.Put(key(n), nil, true)
		}
	}); err != nil {
		t.Fatal(err)
	}
	expect(t, s, 1)
	flush(t, s)
	expect(t, s, 1)
	if st := s.Stats(); st.Entries != 101+100 {
		t.Fatalf("%d entries", st.Entries)
	}
	put(t, s, 0, 1)
	flush(t, s)
	if err := s.mergeAll(); err != nil {
		t.Fatal(err)
	}
	expect(t, s, 1)
	if st := s.Stats(); st.Entries != 1 || st.Runs != 1 {
		t.Errorf("%d entries in %d runs are left", st.Entries, st.Runs)
	}
}
