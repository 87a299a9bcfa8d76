package keyindex

import (
	"bytes"
	"encoding/binary"
	"errors"
	"sort"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/internal/storage/runs"
)

const (
	// pageSize is the unit of reading: one page.
	pageSize     = 4096
	idSize       = 16
	revisionSize = 8
	entrySize    = idSize + revisionSize
	// pageEntries is how many entries leave room for count and CRC.
	pageEntries = (pageSize - 16) / entrySize
	countAt     = pageEntries * entrySize
	crcAt       = pageSize - 4

	// mergeRatio times all later ones together is what a run must outweigh. 2 keeps
	// a look-up at about log3 of the size in filters, for writing each key about as
	// many times.
	mergeRatio = 2
)

// errDamaged: a run is not what was written. Opening the index again drops it.
var errDamaged = errors.New("damaged")

var form = runs.Form{
	Prefix: "keys-", Magic: "AMKEYS\x02\x00", Block: countAt, Number: 1, Whole: true, Due: due,
	Codec: codec{}, Damaged: errDamaged, Closed: ErrClosed,
}

// due tells from which run on everything should become one.
func due(sizes []int64) int {
	from, later := len(sizes), int64(0)
	for i := len(sizes) - 1; i >= 0; i-- {
		if i < len(sizes)-1 && sizes[i] <= mergeRatio*later {
			from = i
		}
		later += sizes[i]
	}
	return from
}

// keyOf is where an id stands: all of them are in the group of zeros, which is not written.
func keyOf(id []byte) (k runs.Key) {
	copy(k[len(k)-idSize:], id)
	return k
}

func idOf(k *runs.Key) uuid.UUID { return uuid.UUID(k[len(k)-idSize:]) }

func revision(value []byte) int64 { return int64(binary.LittleEndian.Uint64(value)) }

// codec writes keys as the package comment says.
type codec struct{}

func (codec) Words(h *runs.Header) []uint64 {
	return []uint64{h.After, h.Through, uint64(h.Count), uint64(h.Size - h.Filter), uint64(h.TailSum)}
}

func (codec) Header(words []uint64) runs.Header {
	h := runs.Header{After: words[0], Through: words[1], Count: int64(words[2]), TailSum: uint32(words[4])}
	pages := int64((words[2] + pageEntries - 1) / pageEntries)
	h.Index = pageSize * (1 + pages)
	h.Filter = h.Index + idSize*pages
	h.Size = h.Filter + int64(words[3])
	return h
}

func (codec) AppendIndex(index []byte, b *runs.Block, _ int64) []byte {
	return append(index, b.First[len(b.First)-idSize:]...)
}

func (codec) Index(b []byte) []runs.Block {
	blocks := make([]runs.Block, len(b)/idSize)
	for i := range blocks {
		blocks[i] = runs.Block{First: keyOf(b[i*idSize:][:idSize]), At: pageSize * int64(1+i)}
	}
	return blocks
}

func (codec) Append(entries []byte, e *runs.Entry) []byte {
	return append(append(entries, e.Key[len(e.Key)-idSize:]...), e.Value...)
}

func (codec) Next(entries []byte, e *runs.Entry) int {
	copy(e.Key[len(e.Key)-idSize:], entries)
	e.Value = entries[idSize:entrySize]
	return entrySize
}

func (codec) Find(entries []byte, k runs.Key) (e runs.Entry, ok bool) {
	id, n := k[len(k)-idSize:], len(entries)/entrySize
	i := sort.Search(n, func(i int) bool { return bytes.Compare(entries[i*entrySize:][:idSize], id) >= 0 })
	if i == n || !bytes.Equal(entries[i*entrySize:][:idSize], id) {
		return e, false
	}
	return runs.Entry{Key: k, Value: entries[i*entrySize+idSize:][:revisionSize]}, true
}

func (codec) Pack(b, entries []byte) []byte {
	b = append(b, entries...)
	b = append(b, make([]byte, countAt-len(entries))...)
	b = binary.LittleEndian.AppendUint16(b, uint16(len(entries)/entrySize))
	return append(b, make([]byte, crcAt-countAt-2)...)
}

func (codec) Unpack(b []byte, _ *[]byte) (entries []byte, ok bool) {
	n := int(binary.LittleEndian.Uint16(b[countAt:]))
	if n > pageEntries {
		return nil, false
	}
	return b[:n*entrySize], true
}
