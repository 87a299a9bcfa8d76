package runs

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

func write(t *testing.T, d dir, f Flushes) {
	t.Helper()
	w, err := d.create(f, 4)
	if err != nil {
		t.Fatal(err)
	}
	if err := w.write(fmt.Appendf(nil, "%d to %d", f.First, f.Last)); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(w.finish([]byte("head")), w.file.Close()); err != nil {
		t.Fatal(err)
	}
}

// load gives the oldest first, passes over what a merged run covers, and removes what
// nobody keeps; files of others it does not know.
func TestLoadFolder(t *testing.T) {
	mem := vfs.NewMem()
	d := dir{mem, "/runs", "x-"}
	if err := d.load(func(Flushes) (bool, error) { t.Error("a run in a new folder"); return false, nil }); err != nil {
		t.Fatal(err)
	}
	for _, f := range []Flushes{{1, 1}, {2, 2}, {3, 3}, {1, 3}, {4, 4}, {5, 5}} {
		write(t, d, f)
	}
	for _, name := range []string{"x-0000000006-0000000006.run.tmp", "x-7-7.run", "y-0000000001-0000000001.run", "notes"} {
		if _, err := mem.Create("/runs/" + name); err != nil {
			t.Fatal(err)
		}
	}
	broken := errors.New("the disk does not answer")
	if err := d.load(func(Flushes) (bool, error) { return false, broken }); !errors.Is(err, broken) {
		t.Errorf("an error of open became %v", err)
	}
	var got []Flushes
	if err := d.load(func(f Flushes) (bool, error) {
		got = append(got, f)
		return f.First != 4, nil
	}); err != nil {
		t.Fatal(err)
	}
	if want := []Flushes{{1, 3}, {4, 4}, {5, 5}}; !slices.Equal(got, want) {
		t.Errorf("opened %v, want %v", got, want)
	}
	left, err := mem.List("/runs")
	slices.Sort(left)
	if want := []string{"notes", "x-0000000001-0000000003.run", "x-0000000005-0000000005.run", "x-7-7.run", "y-0000000001-0000000001.run"}; err != nil || !slices.Equal(left, want) {
		t.Errorf("left are %v, %v; want %v", left, err, want)
	}
	if err := d.clear(); err != nil {
		t.Fatal(err)
	}
	if left, err := mem.List("/runs"); err != nil || len(left) != 2 {
		t.Errorf("left after Clear are %v, %v", left, err)
	}
}

// Whatever moment the power fails, a run is there as it was written, or not at all.
func TestCrashOfOneRun(t *testing.T) {
	const body = 3 * syncEvery / 2
	content := slices.Repeat([]byte("0123456789abcdef"), body/16)
	for seed := range uint64(40) {
		random := rand.New(rand.NewPCG(seed, 1))
		mem := vfs.NewCrashMem()
		d := dir{mem, "/runs", "x-"}
		if err := d.load(nil); err != nil {
			t.Fatal(err)
		}
		w, err := d.create(Flushes{1, 1}, 4)
		if err != nil {
			t.Fatal(err)
		}
		steps := []func() error{
			func() error { return w.write(content[:body/2]) },
			func() error { return w.write(content[body/2:]) },
			func() error { return w.finish([]byte("head")) },
		}
		done := random.IntN(len(steps) + 1)
		for _, step := range steps[:done] {
			if err := step(); err != nil {
				t.Fatal(err)
			}
		}
		d.FS = mem.CrashClone(random)
		runs := 0
		if err := d.load(func(f Flushes) (bool, error) {
			runs++
			file, err := d.Open(d.name(f))
			if err != nil {
				return false, err
			}
			got := make([]byte, 4+body)
			if _, err := file.ReadAt(got, 0); err != nil || string(got) != "head"+string(content) {
				t.Errorf("seed %d, after %d steps: the run is not what was written: %v", seed, done, err)
			}
			return true, file.Close()
		}); err != nil {
			t.Fatal(err)
		}
		if done == len(steps) != (runs == 1) {
			t.Errorf("seed %d: %d runs after %d steps", seed, runs, done)
		}
		if left, err := d.List(d.path); err != nil || len(left) != runs {
			t.Errorf("seed %d: left are %v, %v", seed, left, err)
		}
	}
}

// What an earlier try left is in nobody's way, and abandon leaves nothing.
func TestWriteAgain(t *testing.T) {
	mem := vfs.NewMem()
	d := dir{mem, "/runs", "x-"}
	if err := d.load(nil); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		w, err := d.create(Flushes{1, 1}, 4)
		if err != nil {
			t.Fatal(err)
		}
		if err := w.write([]byte("an unfinished one, longer than the next")); err != nil {
			t.Fatal(err)
		}
	}
	write(t, d, Flushes{1, 1})
	w, err := d.create(Flushes{2, 2}, 4)
	if err != nil {
		t.Fatal(err)
	}
	w.abandon()
	left, err := mem.List("/runs")
	if err != nil || !slices.Equal(left, []string{"x-0000000001-0000000001.run"}) {
		t.Errorf("left are %v, %v", left, err)
	}
	file, err := mem.Open(d.name(Flushes{1, 1}))
	if err != nil {
		t.Fatal(err)
	}
	if size, err := file.Size(); err != nil || size != int64(len("head1 to 1")) {
		t.Errorf("it has %d bytes, %v", size, err)
	}
}
