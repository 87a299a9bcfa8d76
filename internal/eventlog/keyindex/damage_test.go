package keyindex

import (
	"bytes"
	"os"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// threeRuns has keys [0, 400) in run 1, [400, 500) in 2, [500, 520) in 3.
func threeRuns(t *testing.T) (*vfs.Mem, []string) {
	t.Helper()
	mem := vfs.NewMem()
	x := open(t, mem, 10_000)
	for _, to := range []int{400, 500, 520} {
		put(t, x, int(x.Position()), to)
		if err := x.Flush(); err != nil {
			t.Fatal(err)
		}
	}
	names, err := mem.List("keys")
	if err != nil || len(names) != 3 {
		t.Fatalf("%v, %v; want three runs", names, err)
	}
	return mem, names
}

// TestEveryFlippedBitIsNoticed: the runs before the damage stay, nothing is
// answered wrongly, and the ledger is told from where to read again.
func TestEveryFlippedBitIsNoticed(t *testing.T) {
	mem, names := threeRuns(t)
	file := "keys/" + names[1]
	length := int64(len(mem.Bytes(file)))
	tried := 0
	for off := int64(0); off < length; off += int64(size(61, 1, 1)) {
		tried++
		bit := byte(1) << (off % 8)
		damaged := mem.Clone()
		damaged.Corrupt(file, off, 1, func(p []byte) { p[0] ^= bit })
		x := open(t, damaged, 10_000)
		if x.Position() != 400 || len(x.Dropped()) != 2 {
			t.Fatalf("byte %d: position %d, dropped %v; want 400, and two runs dropped", off, x.Position(), x.Dropped())
		}
		for _, n := range []int{399, 400, 519} {
			_, ok, err := x.Get(key(n))
			if want := n < 400; ok != want || err != nil {
				t.Fatalf("byte %d: key %d: %v, %v", off, n, ok, err)
			}
		}
	}
	t.Logf("%d of %d bytes of a run damaged in turn, all noticed", tried, length)
}

// A run between others may cover no position of its own, since an append was open
// all the while; the position after it counts on its keys all the same.
func TestMissingRunWithoutPosition(t *testing.T) {
	mem := vfs.NewMem()
	x := open(t, mem, 10_000)
	put(t, x, 0, 100)
	late := x.Begin()
	for _, to := range []int{200, 300} {
		put(t, x, to-100, to)
		if err := x.Flush(); err != nil {
			t.Fatal(err)
		}
	}
	if err := x.End(late, nil, 0); err != nil {
		t.Fatal(err)
	}
	if err := x.Close(); err != nil {
		t.Fatal(err)
	}
	names, err := mem.List("keys")
	if err != nil || len(names) != 3 {
		t.Fatalf("%v, %v; want three runs", names, err)
	}
	if err := mem.Remove("keys/" + names[1]); err != nil {
		t.Fatal(err)
	}
	if x = open(t, mem, 10_000); x.Position() != 100 {
		t.Errorf("position %d, want 100, where the open append began", x.Position())
	}
}

// TestReleasedFiles opens the index of the first release: nothing of it is read from the
// log again, and it goes on from there.
func TestReleasedFiles(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/released")); err != nil {
		t.Fatal(err)
	}
	again := func() *Index {
		t.Helper()
		x, err := Open(Options{FS: vfs.OS, Dir: dir, Inline: true})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { x.Close() })
		return x
	}
	x := again()
	if x.Position() != 250 || x.Dropped() != nil || x.Stats().Runs != 2 {
		t.Errorf("position %d, dropped %v, %+v; want 250, nothing, and two runs", x.Position(), x.Dropped(), x.Stats())
	}
	expect(t, x, 250)
	put(t, x, 250, 1000)
	if err := x.Close(); err != nil {
		t.Fatal(err)
	}
	expect(t, again(), 1000)
}

// A run is written as it was, so that an earlier release goes on with it too.
func TestFilesAreAsReleased(t *testing.T) {
	const name = "keys-0000000001-0000000001.run"
	released, err := os.ReadFile("testdata/released/" + name)
	if err != nil {
		t.Fatal(err)
	}
	fs := vfs.NewMem()
	x := open(t, fs, 10_000)
	put(t, x, 0, 200)
	if err := x.Flush(); err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(fs.Bytes("keys/"+name), released) {
		t.Error("the run is not what the release wrote")
	}
}

// size picks how much a test tries: little beside the race detector, which is there
// for the concurrent tests, and much under torture.
func size(short, normal, most int) int {
	switch {
	case torture.Whole():
		return most
	case testing.Short():
		return short
	}
	return normal
}
