package snapshot

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Runs are merged, and what was replaced does not stay for ever.
func TestSizeIsBounded(t *testing.T) {
	mem := vfs.NewMem()
	s := open(t, options(mem, 64<<10))
	for revision := range int64(400) {
		snap := snapshotAt(1, revision, fmt.Sprint("core of a at ", revision))
		var records []Record
		for i := range 50 {
			records = append(records, Record{Kind: "order", ID: fmt.Sprint(i), Data: bytes.Repeat([]byte{byte(revision), byte(i)}, 50)})
		}
		if err := s.Put("a", snap, records); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Flush(); err != nil {
		t.Fatal(err)
	}
	st := s.Stats()
	if st.WrittenBytes < 8*st.DiskBytes || st.Runs > 16 {
		t.Errorf("%+v: what 400 snapshots of the same 50 records leave is not bounded", st)
	}
	for i := range 50 {
		data, ok, err := s.Get(PlaceOf("a", 1), "order", fmt.Sprint(i))
		if err != nil || !ok || data[0] != 399%256 {
			t.Fatalf("order %d: %v, %v, %v", i, data, ok, err)
		}
	}
}

func TestDue(t *testing.T) {
	for _, x := range []struct {
		sizes []int64
		from  int
	}{
		{nil, 0},
		{[]int64{1}, 1},
		{[]int64{1, 1, 1, 1, 1, 1, 1}, 7},
		{[]int64{1, 1, 1, 1, 1, 1, 1, 1}, 0},
		{[]int64{8, 1, 1, 1, 1, 1, 1, 1}, 8},
		{[]int64{8, 1, 1, 1, 1, 1, 1, 1, 1}, 1},
		{[]int64{8, 8, 8, 8, 8, 8, 8, 8}, 0},
		{[]int64{100, 8, 8, 8, 8, 8, 8, 8, 8}, 1},
		{[]int64{1, 100, 1, 1, 1, 1, 1, 1}, 0},
	} {
		if got := due(x.sizes); got != x.from {
			t.Errorf("%v: from %d on, want %d", x.sizes, got, x.from)
		}
	}
	// However many flushes there are, runs stay few and nothing is written often.
	var sizes []int64
	written := int64(0)
	for range 5_000 {
		sizes = append(sizes, 1)
		for from := due(sizes); from < len(sizes); from = due(sizes) {
			sum := int64(0)
			for _, n := range sizes[from:] {
				sum += n
			}
			sizes, written = append(sizes[:from], sum), written+sum
		}
		if len(sizes) > 36 {
			t.Fatalf("%d runs", len(sizes))
		}
	}
	if written > 5*5_000 {
		t.Errorf("each entry was merged %.1f times", float64(written)/5_000)
	}
}

// A new generation has none of the old one's records.
func TestGenerations(t *testing.T) {
	s := open(t, options(vfs.NewMem(), 1<<20))
	put(t, s, "a", 5, 3)
	if err := s.Drop("a"); err != nil {
		t.Fatal(err)
	}
	if _, _, ok, err := s.Load("a"); ok || err != nil {
		t.Fatalf("dropped, and there: %v", err)
	}
	if err := s.Put("a", snapshotAt(2, 6, "new"), nil); err != nil {
		t.Fatal(err)
	}
	if snap, open, ok, err := s.Load("a"); err != nil || !ok || len(open) != 0 || snap.Generation != 2 {
		t.Errorf("%+v, %v, %v, %v", snap, open, ok, err)
	}
	for _, p := range []Place{PlaceOf("a", 2), PlaceOf("b", 1)} {
		if _, ok, err := s.Get(p, "payout", "5-0"); ok || err != nil {
			t.Errorf("a record of another place: %v, %v", ok, err)
		}
	}
	a, _ := s.NewGeneration("a")
	if b, _ := s.NewGeneration("a"); a == b {
		t.Error("two generations are the same")
	}
}

// A disk that takes nothing makes Put say no in the end; when there is room again
// everything goes on.
func TestFullDisk(t *testing.T) {
	mem := vfs.NewMem()
	s := open(t, options(mem, 16<<10))
	mem.Inject(func(op vfs.Op) error {
		if op.Kind == vfs.OpWrite {
			return syscall.ENOSPC
		}
		return nil
	})
	var err error
	n := 0
	for ; err == nil && n < 10_000; n++ {
		err = s.Put(fmt.Sprint("s", n), snapshotAt(1, 1, strings.Repeat("x", 100)), nil)
	}
	if !errors.Is(err, syscall.ENOSPC) || !errors.Is(s.Ready(), syscall.ENOSPC) || !errors.Is(s.Err(), syscall.ENOSPC) {
		t.Fatalf("after %d puts: %v; ready: %v; err: %v", n, err, s.Ready(), s.Err())
	}
	if held := s.Stats().MemoryBytes; held > 5*16<<10 {
		t.Errorf("%d bytes are held", held)
	}
	if err := s.Drop("s0"); err != nil {
		t.Errorf("a full store keeps a snapshot that is dropped: %v", err)
	}
	mem.Inject(nil)
	if err := s.Flush(); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(s.Ready(), s.Err(), s.Put("last", snapshotAt(1, 1, "x"), nil)); err != nil {
		t.Error(err)
	}
	for i := range n - 1 {
		if _, _, ok, err := s.Load(fmt.Sprint("s", i)); ok != (i > 0) || err != nil {
			t.Fatalf("snapshot %d: %v, %v", i, ok, err)
		}
	}
}

func TestClosed(t *testing.T) {
	s := open(t, options(vfs.NewMem(), 1<<20))
	put(t, s, "a", 1, 1)
	if err := errors.Join(s.Close(), s.Close()); err != nil {
		t.Fatal(err)
	}
	_, _, _, loadErr := s.Load("a")
	_, _, getErr := s.Get(PlaceOf("a", 1), "payout", "open0")
	for _, err := range []error{s.Put("a", Snapshot{}, nil), s.Drop("a"), loadErr, getErr} {
		if !errors.Is(err, ErrClosed) {
			t.Errorf("after Close: %v", err)
		}
	}
}

// Several streams put and read while runs are written and merged behind them.
func TestConcurrent(t *testing.T) {
	o := options(vfs.NewMem(), 100<<10)
	o.Inline = false
	s := open(t, o)
	var all sync.WaitGroup
	for c := range 4 {
		all.Go(func() {
			stream := fmt.Sprint("stream", c)
			rng := rand.New(rand.NewPCG(uint64(c), 1))
			for revision := range int64(60) {
				for s.Ready() != nil {
					_ = s.Flush()
				}
				put(t, s, stream, revision, 8)
				if rng.IntN(3) == 0 {
					expect(t, s, stream, revision, 8)
				}
				if _, ok, err := s.Get(PlaceOf(stream, 1), "payout", "nothing"); ok || err != nil {
					t.Errorf("%v, %v", ok, err)
				}
			}
		})
	}
	all.Wait()
	if err := errors.Join(s.Err(), s.Close()); err != nil {
		t.Fatal(err)
	}
	s = open(t, o)
	for c := range 4 {
		expect(t, s, fmt.Sprint("stream", c), 59, 8)
	}
}

// Values of any length come back, compressible or not.
func TestLargeValues(t *testing.T) {
	rng := rand.New(rand.NewPCG(3, 4))
	mem := vfs.NewMem()
	s := open(t, options(mem, 8<<20))
	want := map[string][]byte{}
	for _, n := range []int{0, 1, blockSize - 1, blockSize, blockSize + 1, 3 << 20} {
		noise := make([]byte, n)
		for i := range noise {
			noise[i] = byte(rng.Uint32())
		}
		want[fmt.Sprint("noise", n)], want[fmt.Sprint("zeros", n)] = noise, make([]byte, n)
	}
	for id, data := range want {
		snap := snapshotAt(1, 1, id)
		snap.Core = data
		if err := s.Put(id, snap, []Record{{Kind: "x", ID: id, Data: data}}); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	s = open(t, options(mem, 1<<20))
	for id, data := range want {
		snap, _, ok, err := s.Load(id)
		if err != nil || !ok || !bytes.Equal(snap.Core, data) {
			t.Errorf("core %s: %v, %v", id, ok, err)
		}
		got, ok, err := s.Get(PlaceOf(id, 1), "x", id)
		if err != nil || !ok || !bytes.Equal(got, data) {
			t.Errorf("record %s: %v, %v", id, ok, err)
		}
	}
}
