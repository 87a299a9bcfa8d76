package runs

import (
	"errors"
	"fmt"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// threeRuns has the entries [0, 400) in run 1, [400, 500) in 2, [500, 520) in 3.
func threeRuns(t testing.TB) (mem *vfs.Mem, names []string) {
	t.Helper()
	mem = vfs.NewMem()
	s := open(t, options(mem, true))
	from := 0
	for _, to := range []int{400, 500, 520} {
		put(t, s, from, to)
		flush(t, s)
		from = to
		names = append(names, s.runs[len(s.runs)-1].name)
	}
	return mem, names
}

func resize(mem *vfs.Mem, name string, size int64) error {
	f, err := mem.Open(name)
	if err != nil {
		return err
	}
	return errors.Join(f.Truncate(size), f.Close())
}

// What is left after a run is bad is a beginning of what was put, and it goes on from
// there.
func TestBadRunsAreDropped(t *testing.T) {
	for name, x := range map[string]struct {
		spoil   func(mem *vfs.Mem, names []string) error
		left    int
		dropped int
	}{
		"the last is missing":   {func(mem *vfs.Mem, names []string) error { return mem.Remove(names[2]) }, 500, 0},
		"one between":           {func(mem *vfs.Mem, names []string) error { return mem.Remove(names[1]) }, 400, 1},
		"the first":             {func(mem *vfs.Mem, names []string) error { return mem.Remove(names[0]) }, 0, 2},
		"truncated":             {func(mem *vfs.Mem, names []string) error { return resize(mem, names[1], 5000) }, 400, 2},
		"empty":                 {func(mem *vfs.Mem, names []string) error { return resize(mem, names[1], 0) }, 400, 2},
		"longer":                {func(mem *vfs.Mem, names []string) error { return resize(mem, names[2], 1<<20) }, 500, 1},
		"a copy of another run": {func(mem *vfs.Mem, names []string) error { return mem.Rename(names[1], names[0]) }, 0, 2},
		"under another's name":  {func(mem *vfs.Mem, names []string) error { return mem.Rename(names[0], names[1]) }, 0, 2},
		"flipped": {func(mem *vfs.Mem, names []string) error {
			mem.Corrupt(names[0], 5000, 1, func(p []byte) { p[0]++ })
			return nil
		}, 0, 3},
		"an unreadable sector": {func(mem *vfs.Mem, names []string) error {
			mem.Inject(func(op vfs.Op) error {
				if op.Kind == vfs.OpRead && op.Name == names[2] && op.Off > 0 {
					return syscall.EIO
				}
				return nil
			})
			return nil
		}, 500, 1},
	} {
		t.Run(name, func(t *testing.T) {
			mem, names := threeRuns(t)
			if err := x.spoil(mem, names); err != nil {
				t.Fatal(err)
			}
			s := open(t, options(mem, true))
			mem.Inject(nil)
			if len(s.Dropped()) != x.dropped || s.Through() != uint64(x.left) {
				t.Errorf("through %d, want %d; dropped %v, want %d", s.Through(), x.left, s.Dropped(), x.dropped)
			}
			expect(t, s, x.left)
			put(t, s, x.left, 600)
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}
			if s = open(t, options(mem, true)); s.Dropped() != nil {
				t.Errorf("the second time: %v", s.Dropped())
			}
			expect(t, s, 600)
		})
	}
}

// Runs of another shape or form can't be read, and those of another filling of the
// directory, or of another source, are not ours, although their numbers fit.
func TestForeignRunsAreDropped(t *testing.T) {
	for name, change := range map[string]func(*Options){
		"shape": func(o *Options) { o.Shape++ },
		"form":  func(o *Options) { o.Form.Magic = "AMTEST\x02\x00" },
	} {
		mem, _ := threeRuns(t)
		o := options(mem, false)
		change(&o)
		s := open(t, o)
		if len(s.Dropped()) != 3 {
			t.Errorf("another %s: dropped %v", name, s.Dropped())
		}
		expect(t, s, 0)
		if left, err := mem.List("runs"); err != nil || len(left) != 0 {
			t.Errorf("another %s: left are %v, %v", name, left, err)
		}
	}
	for _, other := range []struct {
		filling  uint64
		from, to int
	}{{6, 400, 500}, {5, 300, 500}} {
		mem, names := threeRuns(t)
		from := vfs.NewMem()
		o := options(from, false)
		o.Filling = other.filling
		s := open(t, o)
		put(t, s, 0, other.from)
		flush(t, s)
		put(t, s, other.from, other.to)
		flush(t, s)
		foreign := from.Bytes(names[1])
		f, err := mem.Open(names[1])
		if err != nil {
			t.Fatal(err)
		}
		if _, err := f.WriteAt(foreign, 0); err != nil {
			t.Fatal(err)
		}
		if err := f.Truncate(int64(len(foreign))); err != nil {
			t.Fatal(err)
		}
		if s = open(t, options(mem, false)); len(s.Dropped()) != 2 {
			t.Errorf("dropped %v, want the foreign run and the one behind it", s.Dropped())
		}
		expect(t, s, 400)
	}
}

// Damage that is met while the store is in use: who needs the block is told, others go
// on, nothing of it is carried into a merged run, and runs stay few. The next Open has
// what was put before the damaged run.
func TestDamageWhileOpen(t *testing.T) {
	for _, whole := range []bool{true, false} {
		t.Run(fmt.Sprint("whole: ", whole), func(t *testing.T) {
			mem, names := threeRuns(t)
			s := open(t, options(mem, whole))
			mem.Corrupt(names[1], HeaderSize+50, 1, func(p []byte) { p[0] ^= 4 })
			count := func() (refused int) {
				for n := range 520 {
					ok, err := has(t, s, n)
					if errors.Is(err, errDamaged) {
						refused++
					} else if err != nil || !ok {
						t.Fatalf("entry %d: %v, %v", n, ok, err)
					}
				}
				return refused
			}
			refused := count()
			if refused == 0 || refused > 100 {
				t.Fatalf("%d look-ups were refused", refused)
			}
			for n := 520; n < 1500; n += 20 {
				put(t, s, n, n+20)
				if err := s.flush(); err != nil {
					t.Fatal(err)
				}
				if err := s.mergeAll(); err != nil {
					t.Fatal(err)
				}
			}
			if again := count(); again != refused || len(s.runs) > 10 {
				t.Errorf("%d look-ups are refused, before %d; %d runs", again, refused, len(s.runs))
			}
			if told := errors.Is(s.Err(), errDamaged); told != whole {
				t.Errorf("Err: %v", s.Err())
			}
			if _, err := s.Verify(); !errors.Is(err, errDamaged) {
				t.Errorf("Verify: %v", err)
			}
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}
			s = open(t, options(mem, whole))
			if expect(t, s, 400); len(s.Dropped()) == 0 {
				t.Error("nothing was dropped")
			}
		})
	}
}
