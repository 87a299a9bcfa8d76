package runs

import (
	"hash/crc32"

	"github.com/amends-ledger/amends/internal/storage/runs/bloom"
)

const (
	keySize   = 24
	groupSize = 8
	crcSize   = 4
	// HeaderSize is where the blocks of a run begin.
	HeaderSize = 4096
)

// Key says where an entry stands: eight bytes that neighbours have in common, and 16
// that are a hash, or as good as one.
type Key [keySize]byte

// Group is how the keys of some entries begin. Those whose first byte is Grouped are
// found by their group too.
type Group [groupSize]byte

// Grouped begins the keys of entries that are looked up together.
const Grouped = 2

// Group is the key's.
func (k *Key) Group() Group { return Group(k[:]) }

// hash is what a filter remembers of a key, and of a group.
func (k *Key) hash() bloom.Key { return bloom.Key(k[groupSize:]) }

func (g Group) hash() (b bloom.Key) {
	copy(b[:], g[:])
	return b
}

// Entry is a key with what stands under it.
type Entry struct {
	Key     Key
	Value   []byte
	Removed bool // nothing stands there any more, whatever older runs have
}

// Flushes says what a run holds: what the flushes First to Last wrote, counted from 1.
// A fresh run has one, a merged run has those of its inputs.
type Flushes struct{ First, Last uint64 }

// Header describes a run. A codec writes what its store has of it.
type Header struct {
	Flushes
	// After is how far the runs before this one cover what was put, Through how far it
	// does; see Store.Put.
	After, Through uint64
	Shape, Filling uint64 // see Options
	Count          int64  // of entries
	Index, Filter  int64  // where they begin
	Size           int64  // of the file
	IndexSum       uint32
	FilterSum      uint32
	TailSum        uint32 // of index and filter together
}

// follows reports whether the run continues where prev ends.
func (h *Header) follows(prev *Header) bool {
	return h.First == prev.Last+1 && h.Last >= h.First && h.After == prev.Through && h.Through >= h.After &&
		(prev.Last == 0 || h.Filling == prev.Filling)
}

// setSums adds up what is behind the blocks.
func (h *Header) setSums(index, filter []byte) {
	h.IndexSum, h.FilterSum = h.sum(index), h.sum(filter)
	h.TailSum = crc32.Update(h.IndexSum, castagnoli, filter)
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// sum is the checksum of a part, begun with what tells the run and the part from others.
func (h *Header) sum(part []byte, number ...uint64) uint32 {
	begin := uint32(0)
	if h.Filling != 0 {
		begin = addNumber(begin, h.Filling)
	}
	begin = addNumber(addNumber(begin, h.First), h.Last)
	for _, n := range number {
		begin = addNumber(begin, n)
	}
	return crc32.Update(begin, castagnoli, part)
}

// addNumber is crc32.Update with the eight bytes of n, which need no place in memory.
func addNumber(crc uint32, n uint64) uint32 {
	crc = ^crc
	for range 8 {
		crc = castagnoli[byte(crc)^byte(n)] ^ crc>>8
		n >>= 8
	}
	return ^crc
}

// Block is a place in a run: it ends where the next one begins.
type Block struct {
	First Key // of its entries
	At    int64
}

// Form tells the files of one store from another's. They stay as they were released, so
// that a new release goes on with them.
type Form struct {
	Prefix string // of the files' names
	Magic  string // eight bytes; the last two are a version
	Block  int    // so many bytes of entries make a block
	Number uint64 // of the first block
	// Whole has Open read every block, since the store is no good without one. Otherwise
	// a block is verified when it is needed.
	Whole bool
	// Due tells, by the sizes of the runs, from which one on all should become one; their
	// number means that none should. More runs behind them never make it a later one: so
	// the next merge covers whatever one that failed may have left.
	Due func(sizes []int64) int
	Codec
	Damaged, Closed error // what a store says of itself
}

// Codec writes and reads what a store has in its files. What it reads has the right sum.
type Codec interface {
	// Words are the numbers in a header, Header reads them.
	Words(*Header) []uint64
	Header(words []uint64) Header
	// AppendIndex adds a block of so many bytes to the index, Index reads all.
	AppendIndex(index []byte, b *Block, size int64) []byte
	Index([]byte) []Block
	// Append adds an entry to those of a block. Next reads the first of them and tells its
	// length, 0 if it is not whole. Find looks one up.
	Append(entries []byte, e *Entry) []byte
	Next(entries []byte, e *Entry) int
	Find(entries []byte, k Key) (e Entry, ok bool)
	// Pack writes the entries of a block behind b, Unpack reads them; room may be used,
	// and is replaced by a larger one if need be.
	Pack(b, entries []byte) []byte
	Unpack(b []byte, room *[]byte) (entries []byte, ok bool)
}
