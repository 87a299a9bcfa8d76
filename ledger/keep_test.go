package ledger

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// TestSnapshotAndTailAreTheWholeFold: whatever was folded, kept, retired, recalled,
// flushed, lost or restarted, the state is that of the events.
func TestSnapshotAndTailAreTheWholeFold(t *testing.T) {
	for seed := range uint64(torture.Of(2, 6)) {
		tr := newTrafficWith(t, seed, []int{4 << 10, 0}[seed%2])
		snapshots := 0
		for round := range 12 {
			tr.give(20 + tr.rng.IntN(120))
			if tr.rng.IntN(2) == 0 {
				tr.restart(tr.rng.IntN(2) == 0)
			}
			snapshots += tr.check(fmt.Sprintf("seed %d, round %d", seed, round))
		}
		if snapshots < 12 {
			t.Errorf("seed %d: only %d states came from a snapshot", seed, snapshots)
		}
		tr.shut()
	}
}

// Snapshots that are damaged on the disk cost time, and nothing else.
func TestDamagedSnapshotsAreNotBelieved(t *testing.T) {
	tr := newTraffic(t, 77)
	defer tr.shut()
	for round := range torture.Of(5, 15) {
		tr.give(150)
		tr.shut()
		names, err := tr.fs.List("/snapshots")
		if err != nil || len(names) == 0 {
			t.Fatal(names, err)
		}
		name := "/snapshots/" + names[tr.rng.IntN(len(names))]
		off := tr.rng.Int64N(int64(len(tr.fs.Bytes(name))))
		tr.fs.Corrupt(name, off, 1, func(p []byte) { p[0] ^= 1 << tr.rng.IntN(8) })
		tr.open()
		tr.check(fmt.Sprintf("round %d, byte %d of %s", round, off, name))
	}
}

// A record that can't be read while a command needs it: the command is to be given
// again, and the state is made anew from the events by then.
func TestRecordIsDamagedUnderWay(t *testing.T) {
	tr := newTraffic(t, 3)
	defer tr.shut()
	tr.give(600)
	tr.reopen()
	for range 40 {
		names, err := tr.fs.List("/snapshots")
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range names { // all data blocks are bad; headers and indexes are in memory
			tr.fs.CorruptIfThere("/snapshots/"+name, 4096, 64, func(p []byte) { clear(p) })
		}
		tr.give(10)
	}
	if tr.busy == 0 {
		t.Error("no command met a damaged record")
	}
	tr.check("at the end")
}

func TestFoldThatLosesItsRoomForASnapshotCanBeRetried(t *testing.T) {
	tr := newTraffic(t, 3)
	tr.give(200)
	var fill func()
	tr.generations = func() uint64 { // a fold draws one between finding room and using it
		if fill != nil {
			fill()
		}
		return rand.Uint64() | 1
	}
	tr.reopen()
	defer tr.shut()
	stream := domain.MerchantStream("c")
	if err := tr.snaps.Drop(stream); err != nil {
		t.Fatal(err)
	}
	fill = func() {
		tr.fs.Inject(func(op vfs.Op) error {
			if op.Kind == vfs.OpCreate {
				return errors.New("the disk is slow")
			}
			return nil
		})
		if err := tr.snaps.Put("other", snapshot.Snapshot{Generation: 1, Core: make([]byte, 8*tr.snapBytes)}, nil); err != nil {
			t.Error(err)
		}
	}
	defer tr.fs.Inject(func(vfs.Op) error { return nil })
	if _, err := tr.fold(t.Context(), stream); !errors.Is(err, ErrBusy) {
		t.Errorf("the first fold returned %v, want ErrBusy", err)
	}
	if _, err := tr.fold(t.Context(), stream); err != nil {
		t.Errorf("the second fold returned %v", err)
	}
}

// A snapshot of another log, or of one that was longer, names an event that this
// log does not have.
func TestForeignSnapshotsAreNotUsed(t *testing.T) {
	tr := newTraffic(t, 9)
	tr.give(300)
	tr.shut()
	early := tr.fs.Clone()
	tr.open()
	tr.give(300)
	tr.shut()
	late := tr.fs.Clone()

	// The log as it was, with snapshots of later.
	tr.fs = early
	copyDir(t, late, tr.fs, "/snapshots")
	tr.open()
	if n := tr.check("rolled back"); n > 1 { // the platform's may be as it was
		t.Errorf("%d states came from a snapshot of the future", n)
	}
	// It goes on otherwise from there, up to where it was and beyond. The snapshots
	// of the future are put back: they fit by their revisions alone.
	tr.rng = rand.New(rand.NewPCG(1_000, 1_000))
	tr.given += 1_000
	tr.give(500)
	tr.shut()
	copyDir(t, late, tr.fs, "/snapshots")
	tr.open()
	if n := tr.check("rolled back and gone on"); n > 1 {
		t.Errorf("%d states came from a snapshot of another history", n)
	}
	tr.give(200)
	tr.check("and on")
	tr.shut()
}

func copyDir(t *testing.T, from, to *vfs.Mem, dir string) {
	t.Helper()
	old, err := to.List(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range old {
		if err := to.Remove(dir + "/" + name); err != nil {
			t.Fatal(err)
		}
	}
	names, err := from.List(dir)
	if err != nil || len(names) == 0 {
		t.Fatal(names, err)
	}
	for _, name := range names {
		f, err := to.Create(dir + "/" + name)
		if err == nil {
			_, err = f.WriteAt(from.Bytes(dir+"/"+name), 0)
		}
		if err = errors.Join(err, f.Sync(), f.Close(), to.SyncDir(dir)); err != nil {
			t.Fatal(err)
		}
	}
}

// States of another release are not read; the next ones are written beside nothing.
func TestSnapshotsOfAnotherReleaseAreNotRead(t *testing.T) {
	tr := newTraffic(t, 4)
	tr.give(300)
	tr.shut()
	s, err := snapshot.Open(snapshot.Options{FS: tr.fs, Dir: "/snapshots", Shape: domain.Shape() + 1})
	if err != nil {
		t.Fatal(err)
	}
	if len(s.Dropped()) == 0 {
		t.Error("another shape was taken")
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	tr.open()
	defer tr.shut()
	if n := tr.check("another release"); n != 0 {
		t.Errorf("%d states came from a snapshot", n)
	}
}

// A long stream is folded in bounded memory, and its snapshots on the way count.
func TestLongFoldIsBounded(t *testing.T) {
	tr := newTraffic(t, 6)
	tr.give(1_500)
	tr.shut()
	names, err := tr.fs.List("/snapshots")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		if err := tr.fs.Remove("/snapshots/" + name); err != nil {
			t.Fatal(err)
		}
	}
	tr.open()
	defer tr.shut()
	st, err := tr.Ledger.fold(context.Background(), domain.MerchantStream("c"))
	if err != nil {
		t.Fatal(err)
	}
	if n := st.m.Marked(); n > 2*tr.every || st.kept.revision < 0 {
		t.Errorf("%d records wait for a snapshot; the last is at %d", n, st.kept.revision)
	}
	if n := st.m.Idle(); n > 4*tr.every {
		t.Errorf("%d idle records stayed in memory", n)
	}
	tr.check("after a long fold")
}

// The next start folds the few events behind the snapshot, not all.
func TestStartReadsSnapshotAndTail(t *testing.T) {
	counted := &countingStore{}
	h := &harness{t: t, fs: vfs.NewMem(), every: 50, wrap: func(s eventstore.Store) eventstore.Store {
		counted.Store = s
		return counted
	}}
	h.open()
	h.merchant("m", 1_000_000_00, 5_00)
	for i := range 400 {
		h.do(payout("m", fmt.Sprint(i), 1_00))
	}
	h.reopen()
	defer h.shut()
	counted.events = 0
	h.wallet("m")
	if counted.events > 2*50 {
		t.Errorf("%d events were read to look at a merchant with %d", counted.events, h.head(domain.MerchantStream("m"))+1)
	}
}

type countingStore struct {
	eventstore.Store
	events int
}

func (c *countingStore) ReadStream(ctx context.Context, stream string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		for rec, err := range c.Store.ReadStream(ctx, stream, from, o) {
			c.events++
			if !yield(rec, err) {
				return
			}
		}
	}
}
