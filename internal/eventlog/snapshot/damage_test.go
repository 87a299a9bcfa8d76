package snapshot

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"testing"

	"github.com/amends-ledger/amends/internal/storage/runs"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// threeRuns has snapshots of "a" and "b" at 0, 1 and 2, each in a run of its own.
func threeRuns(t *testing.T) (*vfs.Mem, []string) {
	t.Helper()
	mem := vfs.NewMem()
	s := open(t, options(mem, 1<<20))
	for revision := range int64(3) {
		put(t, s, "a", revision, 40)
		put(t, s, "b", revision, 40)
		if err := s.Flush(); err != nil {
			t.Fatal(err)
		}
	}
	names, err := mem.List("/snap")
	if err != nil || len(names) != 3 {
		t.Fatalf("%v, %v; want three runs", names, err)
	}
	return mem, names
}

// Whatever bit flips, a stream is read as it was put last or (when the run was
// dropped) at a moment before, or ErrDamaged says that it can't be read.
func TestEveryFlippedBitIsNoticed(t *testing.T) {
	mem, names := threeRuns(t)
	file := "/snap/" + names[1]
	length := int64(len(mem.Bytes(file)))
	outcomes := map[string]int{}
	for off := int64(0); off < length; off += 37 {
		damaged := mem.Clone()
		damaged.Corrupt(file, off, 1, func(p []byte) { p[0] ^= 1 << (off % 8) })
		s := open(t, options(damaged, 1<<20))
		outcomes[outcome(t, s)]++
		s.Close()
	}
	t.Logf("%d bytes damaged in turn: %v", (length+36)/37, outcomes)
	if outcomes["refused"] == 0 || outcomes["older"] == 0 {
		t.Errorf("not both outcomes were seen: %v", outcomes)
	}
}

// outcome reads everything of "a" and says what came of it; a wrong answer fails.
func outcome(t *testing.T, s *Store) string {
	t.Helper()
	snap, records, ok, err := s.Load("a")
	if errors.Is(err, ErrDamaged) {
		return "refused"
	}
	if err != nil || !ok || len(records) != 40 {
		t.Fatalf("%d records, %v, %v", len(records), ok, err)
	}
	for _, r := range records {
		var i int64
		fmt.Sscanf(r.ID, "open%d", &i)
		if want := fmt.Sprint(snap.Revision, i); string(r.Data) != want {
			t.Fatalf("at %d %s is %q, want %q", snap.Revision, r.ID, r.Data, want)
		}
	}
	for revision := range int64(3) {
		for i := range 40 {
			data, ok, err := s.Get(PlaceOf("a", 1), "payout", fmt.Sprint(revision, "-", i))
			if errors.Is(err, ErrDamaged) {
				return "refused"
			}
			want := revision <= snap.Revision
			if err != nil || ok != want || ok && string(data) != fmt.Sprint(i) {
				t.Fatalf("at %d record %d of %d: %q, %v, %v", snap.Revision, i, revision, data, ok, err)
			}
		}
	}
	if snap.Revision == 2 {
		return "intact"
	}
	return "older"
}

// A stream that is folded again does not meet the damage a second time, although the
// filter of the damaged run now and then claims to have records that it never had.
func TestDamageIsNotMetAgain(t *testing.T) {
	mem, names := threeRuns(t)
	s := open(t, options(mem, 1<<20))
	for _, name := range names {
		mem.Corrupt("/snap/"+name, runs.HeaderSize, 1, func(p []byte) { p[0] ^= 1 })
	}
	generation, place := s.NewGeneration("a")
	met := 0
	for i := range 5_000 {
		if _, ok, err := s.Get(place, "payout", fmt.Sprint("9-", i)); ok || err != nil {
			t.Fatalf("a record that was never put: %v, %v", ok, err)
		}
		if _, _, err := s.Get(PlaceOf("a", generation), "payout", fmt.Sprint("9-", i)); errors.Is(err, ErrDamaged) {
			met++ // by who does not know when the generation began
		}
	}
	if met == 0 {
		t.Error("no filter was ever wrong: the test shows nothing")
	}
}

// TestReleasedFiles opens the snapshots of the first release: nothing is folded again, and
// they go on from there.
func TestReleasedFiles(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/released")); err != nil {
		t.Fatal(err)
	}
	o := options(vfs.OS, 1<<20)
	o.Dir = dir
	s := open(t, o)
	if s.Dropped() != nil || s.Stats().Runs != 4 {
		t.Errorf("dropped %v, %+v; want nothing, and four runs", s.Dropped(), s.Stats())
	}
	expect(t, s, "a", 10, 40)
	expect(t, s, "b", 10, 3)
	put(t, s, "a", 11, 40)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	s = open(t, o)
	expect(t, s, "a", 11, 40)
	expect(t, s, "b", 10, 3)
}

// A run is written as it was, so that an earlier release goes on with it too.
func TestFilesAreAsReleased(t *testing.T) {
	const name = "snap-0000000001-0000000008.run"
	released, err := os.ReadFile("testdata/released/" + name)
	if err != nil {
		t.Fatal(err)
	}
	fs := vfs.NewMem()
	s := open(t, options(fs, 1<<20))
	for revision := range int64(fanIn) {
		put(t, s, "a", revision, 40)
		put(t, s, "b", revision, 3)
		if err := s.Flush(); err != nil {
			t.Fatal(err)
		}
	}
	s.store.Work()
	if !bytes.Equal(fs.Bytes("/snap/"+name), released) {
		t.Error("the run is not what the release wrote")
	}
}
