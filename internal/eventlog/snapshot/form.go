package snapshot

import (
	"bytes"
	"encoding/binary"
	"errors"

	"github.com/klauspost/compress/s2"

	"github.com/amends-ledger/amends/internal/storage/runs"
)

const (
	keySize = 24
	// blockSize is how much of entries makes a block: enough to compress, little
	// enough to read for one of them. A longer value has a block of its own.
	blockSize = 8 << 10

	rawBlock = 0
	s2Block  = 1

	// fanIn is how many runs of about the same size there are before they become one:
	// each entry is written about log8 of the size times, and a look-up asks at most
	// seven filters for each of those steps.
	fanIn = 8
)

// ErrDamaged: what is on disk is not what was written. The stream has to be folded
// from its first event.
var ErrDamaged = errors.New("snapshot is damaged")

var form = runs.Form{
	Prefix: "snap-", Magic: "AMSNAP\x01\x00", Block: blockSize, Due: due,
	Codec: codec{}, Damaged: ErrDamaged, Closed: ErrClosed,
}

// due tells from which run on everything should become one. The first of them is at most
// a quarter of the rest together, or it would be written again for little.
func due(sizes []int64) int {
	from, later := len(sizes), int64(0)
	for i := len(sizes) - 1; i >= 0; i-- {
		if len(sizes)-i >= fanIn && 4*sizes[i] <= later {
			from = i
		}
		later += sizes[i]
	}
	return from
}

// codec writes entries as the package comment says.
type codec struct{}

func (codec) Words(h *runs.Header) []uint64 {
	return []uint64{
		h.Shape, uint64(h.Count), uint64(h.Index), uint64(h.Filter), uint64(h.Size),
		uint64(h.IndexSum) | uint64(h.FilterSum)<<32, h.Filling,
	}
}

func (codec) Header(words []uint64) runs.Header {
	return runs.Header{
		Shape: words[0], Count: int64(words[1]), Index: int64(words[2]), Filter: int64(words[3]), Size: int64(words[4]), Filling: words[6],
	}
}

const indexEntry = keySize + 8 + 4

func (codec) AppendIndex(index []byte, b *runs.Block, size int64) []byte {
	index = binary.LittleEndian.AppendUint64(append(index, b.First[:]...), uint64(b.At))
	return binary.LittleEndian.AppendUint32(index, uint32(size))
}

func (codec) Index(b []byte) []runs.Block {
	blocks := make([]runs.Block, 0, len(b)/indexEntry)
	for ; len(b) >= indexEntry; b = b[indexEntry:] {
		blocks = append(blocks, runs.Block{First: runs.Key(b), At: int64(binary.LittleEndian.Uint64(b[keySize:]))})
	}
	return blocks
}

func (codec) Append(entries []byte, e *runs.Entry) []byte {
	return runs.AppendValue(append(entries, e.Key[:]...), nil, e.Value, e.Removed)
}

func (codec) Next(entries []byte, e *runs.Entry) (size int) {
	if len(entries) < keySize {
		return 0
	}
	e.Key = runs.Key(entries)
	if e.Value, e.Removed, size = runs.ReadValue(entries[keySize:]); size == 0 {
		return 0
	}
	return keySize + size
}

func (c codec) Find(entries []byte, k runs.Key) (e runs.Entry, ok bool) {
	for len(entries) > 0 {
		size := c.Next(entries, &e)
		if order := bytes.Compare(e.Key[:], k[:]); size == 0 || order >= 0 {
			return e, size > 0 && order == 0
		}
		entries = entries[size:]
	}
	return e, false
}

// Pack compresses entries, if that makes them fewer.
func (codec) Pack(b, entries []byte) []byte {
	begin := len(b)
	b = append(b, s2Block)
	if n := s2.MaxEncodedLen(len(entries)); cap(b)-len(b) < n {
		b = append(make([]byte, 0, 2*cap(b)+n), b...)
	}
	//lint:ignore SA1019 stored snapshots are in S2
	if packed := s2.Encode(b[begin+1:cap(b)], entries); len(packed) < len(entries) {
		return b[:begin+1+len(packed)]
	}
	return append(append(b[:begin], rawBlock), entries...)
}

func (codec) Unpack(b []byte, room *[]byte) (entries []byte, ok bool) {
	if b[0] == rawBlock {
		return b[1:], true
	}
	n, err := s2.DecodedLen(b[1:])
	if err != nil {
		return nil, false
	}
	if cap(*room) < n {
		*room = make([]byte, n)
	}
	entries, err = s2.Decode((*room)[:n], b[1:])
	return entries, err == nil
}
