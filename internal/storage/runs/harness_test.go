package runs

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

var (
	errDamaged = errors.New("damaged")
	errClosed  = errors.New("closed")
)

// plainCodec writes everything as it is.
type plainCodec struct{}

func (plainCodec) Words(h *Header) []uint64 {
	return []uint64{
		h.After, h.Through, h.Shape, h.Filling, uint64(h.Count), uint64(h.Index), uint64(h.Filter), uint64(h.Size), uint64(h.TailSum),
	}
}

func (plainCodec) Header(w []uint64) Header {
	return Header{
		After: w[0], Through: w[1], Shape: w[2], Filling: w[3], Count: int64(w[4]), Index: int64(w[5]), Filter: int64(w[6]), Size: int64(w[7]),
	}
}

func (plainCodec) AppendIndex(index []byte, b *Block, _ int64) []byte {
	return binary.LittleEndian.AppendUint64(append(index, b.First[:]...), uint64(b.At))
}

func (plainCodec) Index(b []byte) (blocks []Block) {
	for ; len(b) >= keySize+8; b = b[keySize+8:] {
		blocks = append(blocks, Block{Key(b), int64(binary.LittleEndian.Uint64(b[keySize:]))})
	}
	return blocks
}

func (plainCodec) Append(entries []byte, e *Entry) []byte {
	return AppendValue(append(entries, e.Key[:]...), nil, e.Value, e.Removed)
}

func (plainCodec) Next(entries []byte, e *Entry) (size int) {
	if len(entries) < keySize {
		return 0
	}
	e.Key = Key(entries)
	if e.Value, e.Removed, size = ReadValue(entries[keySize:]); size == 0 {
		return 0
	}
	return keySize + size
}

func (c plainCodec) Find(entries []byte, k Key) (e Entry, ok bool) {
	for len(entries) > 0 {
		size := c.Next(entries, &e)
		if size == 0 || e.Key == k {
			return e, size > 0
		}
		entries = entries[size:]
	}
	return e, false
}

func (plainCodec) Pack(b, entries []byte) []byte             { return append(b, entries...) }
func (plainCodec) Unpack(b []byte, _ *[]byte) ([]byte, bool) { return b, true }

func options(fs vfs.FS, whole bool) Options {
	return Options{
		FS: fs, Dir: "runs", Shape: 7, Filling: 5, MemBytes: 1 << 20, Inline: true,
		Form: Form{
			Prefix: "x-", Magic: "AMTEST\x01\x00", Block: 500, Whole: whole, Codec: plainCodec{}, Damaged: errDamaged, Closed: errClosed,
			Due: due,
		},
	}
}

// due wants each run to be larger than all later ones together.
func due(sizes []int64) int {
	from, later := len(sizes), int64(0)
	for i := len(sizes) - 1; i >= 0; i-- {
		if sizes[i] <= later {
			from = i
		}
		later += sizes[i]
	}
	return from
}

func open(t testing.TB, o Options) *Store {
	t.Helper()
	s, err := Open(o)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func key(n int) Key {
	sum := sha256.Sum256(binary.BigEndian.AppendUint64(nil, uint64(n)))
	return Key(sum[:])
}

// put puts the entries [from, to), in one step.
func put(t testing.TB, s *Store, from, to int) {
	t.Helper()
	full, err := s.Put(uint64(to), func(table *Table) {
		for n := from; n < to; n++ {
			table.Put(key(n), binary.BigEndian.AppendUint64(nil, uint64(n)), false)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	if full {
		s.Work()
	}
}

// has looks an entry up; a wrong value fails.
func has(t testing.TB, s *Store, n int) (bool, error) {
	t.Helper()
	value, ok, err := s.Get(key(n), 0, nil)
	if ok && err == nil && int(binary.BigEndian.Uint64(value)) != n {
		t.Fatalf("entry %d is %x", n, value)
	}
	return ok, err
}

// expect wants exactly the entries [0, n).
func expect(t testing.TB, s *Store, n int) {
	t.Helper()
	for i := range n + 50 {
		if ok, err := has(t, s, i); err != nil || ok != (i < n) {
			t.Fatalf("entry %d of %d: %v, %v", i, n, ok, err)
		}
	}
}

func flush(t testing.TB, s *Store) {
	t.Helper()
	if err := s.Flush(); err != nil {
		t.Fatal(err)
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
