package snapshot

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/storage/runs"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// FuzzRun gives Open a run of any bytes: the store opens, without the run or with it,
// and says of every state what was put, or ErrDamaged.
func FuzzRun(f *testing.F) {
	mem := vfs.NewMem()
	s, err := Open(options(mem, 1<<20))
	if err != nil {
		f.Fatal(err)
	}
	put(f, s, "a", 0, 40)
	put(f, s, "b", 0, 3)
	if err := s.Close(); err != nil {
		f.Fatal(err)
	}
	names, err := mem.List("/snap")
	if err != nil || len(names) != 1 {
		f.Fatal(names, err)
	}
	whole := mem.Bytes("/snap/" + names[0])
	f.Add(whole)
	f.Add(whole[:runs.HeaderSize])
	f.Add(whole[:len(whole)-1])
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, content []byte) {
		fs := vfs.NewMem()
		if err := fs.MkdirAll("/snap"); err != nil {
			t.Fatal(err)
		}
		w, err := fs.Create("/snap/" + names[0])
		if err == nil {
			_, err = w.WriteAt(content, 0)
		}
		if err != nil {
			t.Fatal(err)
		}
		s, err := Open(options(fs, 1<<20))
		if err != nil {
			t.Fatalf("content that is bad is no reason not to open: %v", err)
		}
		for _, stream := range []string{"a", "b", "c"} {
			if _, _, _, err := s.Load(stream); err != nil && !errors.Is(err, ErrDamaged) {
				t.Fatal(err)
			}
			if _, _, err := s.Get(PlaceOf(stream, 1), "payout", "0-1"); err != nil && !errors.Is(err, ErrDamaged) {
				t.Fatal(err)
			}
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	})
}

// FuzzBlock reads the entries, cores and open records of a block of any bytes, as if
// its checksum had been right.
func FuzzBlock(f *testing.F) {
	snap := snapshotAt(1, 5, "core")
	record := Record{Kind: "payout", ID: "p1", Data: []byte("data"), Open: true}
	var k runs.Key
	entryBytes := append(k[:], byte(len(snap.encode())+1))
	f.Add(append(entryBytes, snap.encode()...))
	f.Add(append(record.appendHead(nil), record.Data...))
	record.Kind = strings.Repeat("k", 255)
	f.Add(append(record.appendHead(nil), record.Data...))
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, b []byte) {
		if s, err := decodeSnapshot(b); err == nil && len(s.encode()) != len(b) {
			t.Errorf("a core of %d bytes is written as %d", len(b), len(s.encode()))
		}
		if r, err := decodeOpen(b); err == nil {
			again, err := decodeOpen(append(r.appendHead(nil), r.Data...))
			if err != nil || again.Kind != r.Kind || again.ID != r.ID || string(again.Data) != string(r.Data) {
				t.Errorf("%+v reads back as %+v, %v", r, again, err)
			}
		}
		for left := b; len(left) > 0; {
			var e runs.Entry
			n := codec{}.Next(left, &e)
			if n == 0 {
				return
			}
			if n < 0 || n > len(left) || len(e.Value) > n {
				t.Fatalf("an entry of %d bytes, with a value of %d, of %d", n, len(e.Value), len(left))
			}
			left = left[n:]
		}
	})
}
