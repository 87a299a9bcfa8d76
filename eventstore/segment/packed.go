package segment

import (
	"encoding/binary"
	"fmt"
	"io"

	"github.com/klauspost/compress/zstd"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// A full segment may be kept in compressed form, under the same name. The file is
// a sequence of frames as RFC 8878 (Zstandard) defines them, so that any zstd tool
// turns it back into the very file that was written: a skippable frame with our
// header, one data frame for each block of the original, and a skippable frame
// with the table that says where each block is and what its checksum is. The byte
// tables are in docs/reference/segment-format.md.
const (
	packedMagic   = 0x184d2a5a // of the skippable frame in front; little-endian, as all of zstd
	tableMagic    = 0x184d2a5b
	packedName    = "AMENDPAK"
	packedVersion = 1

	packedHeaderBytes = 512
	skippableHeader   = 8
	tableEntryBytes   = 8

	// blockBytes is how much of the original a block holds: who wants one event
	// decompresses a block, in some fifty microseconds, and larger ones would save
	// little room (4 % for twice as much).
	blockBytes = 64 << 10
	// maxPackedBlock bounds what a block can take in the file: zstd stores what
	// does not compress as it is, and adds less than this.
	maxPackedBlock = blockBytes + 1024
)

// packedHeader is the front of a compressed segment.
type packedHeader struct {
	file        fileHeader
	first, last uint64 // positions
	size        int64  // of the original
	blocks      int
	table       int64 // where the table is
}

func (h packedHeader) encode() []byte {
	b := make([]byte, packedHeaderBytes)
	le, be := binary.LittleEndian, binary.BigEndian
	le.PutUint32(b[0:], packedMagic)
	le.PutUint32(b[4:], packedHeaderBytes-skippableHeader)
	copy(b[8:], packedName)
	be.PutUint32(b[16:], packedVersion)
	be.PutUint32(b[20:], uint32(h.file.sector))
	be.PutUint64(b[24:], h.file.number)
	be.PutUint64(b[32:], h.file.salt)
	be.PutUint64(b[40:], h.file.log)
	be.PutUint64(b[48:], uint64(h.file.full))
	be.PutUint64(b[56:], h.first)
	be.PutUint64(b[64:], h.last)
	be.PutUint64(b[72:], uint64(h.size))
	be.PutUint32(b[80:], blockBytes)
	be.PutUint32(b[84:], uint32(h.blocks))
	be.PutUint64(b[88:], uint64(h.table))
	be.PutUint32(b[packedHeaderBytes-4:], checksum(b[:packedHeaderBytes-4]))
	return b
}

// parsePacked reads the header. It returns what is wrong, or "".
func parsePacked(b []byte) (h packedHeader, wrong string) {
	be := binary.BigEndian
	switch {
	case len(b) < packedHeaderBytes:
		return h, fmt.Sprintf("file has only %d bytes", len(b))
	case be.Uint32(b[packedHeaderBytes-4:]) != checksum(b[:packedHeaderBytes-4]):
		return h, "header checksum mismatch in a compressed file"
	case string(b[8:16]) != packedName || be.Uint32(b[16:]) != packedVersion || be.Uint32(b[80:]) != blockBytes:
		return h, "unsupported compressed file format"
	}
	h = packedHeader{
		file: fileHeader{
			sector: int(be.Uint32(b[20:])), number: be.Uint64(b[24:]), salt: be.Uint64(b[32:]),
			log: be.Uint64(b[40:]), full: int64(be.Uint64(b[48:])),
		},
		first: be.Uint64(b[56:]), last: be.Uint64(b[64:]), size: int64(be.Uint64(b[72:])),
		blocks: int(be.Uint32(b[84:])), table: int64(be.Uint64(b[88:])),
	}
	if int64(h.blocks) != (h.size+blockBytes-1)/blockBytes || h.size <= 0 || h.size > 1<<32 {
		return h, "invalid block count in a compressed file"
	}
	return h, ""
}

// block is where one is in the file.
type block struct {
	off int64
	len uint32
	sum uint32 // checksum of its compressed bytes
}

// encodeTable makes the table of blocks, a skippable frame.
func encodeTable(blocks []block) []byte {
	n := skippableHeader + tableEntryBytes*len(blocks) + 4
	b := make([]byte, 0, n)
	b = binary.LittleEndian.AppendUint32(b, tableMagic)
	b = binary.LittleEndian.AppendUint32(b, uint32(n-skippableHeader))
	for _, x := range blocks {
		b = binary.BigEndian.AppendUint32(b, x.len)
		b = binary.BigEndian.AppendUint32(b, x.sum)
	}
	return binary.BigEndian.AppendUint32(b, checksum(b))
}

// packed reads a compressed segment as if it were the original. It is a vfs.File
// that can't be written.
type packed struct {
	vfs.File
	name   string // for errors
	header packedHeader
	blocks []block
	end    int64 // of the file as it lies on the disk
	cache  *blockCache
}

// openPacked reads the header and the table of a compressed segment. The error is
// a *CorruptError where they are damaged.
func openPacked(f vfs.File, name string, cache *blockCache) (*packed, error) {
	p := &packed{File: f, name: name, cache: cache}
	var err error
	if p.end, err = f.Size(); err != nil {
		return nil, err
	}
	front := make([]byte, min(packedHeaderBytes, p.end))
	if err := p.readStored(front, 0); err != nil {
		return nil, err
	}
	var wrong string
	if p.header, wrong = parsePacked(front); wrong != "" {
		return nil, p.corrupt(0, wrong)
	}
	table := make([]byte, skippableHeader+tableEntryBytes*p.header.blocks+4)
	if p.header.table+int64(len(table)) != p.end {
		return nil, p.corrupt(min(p.header.table, p.end), "invalid length of a compressed file")
	}
	if err := p.readStored(table, p.header.table); err != nil {
		return nil, err
	}
	n := len(table) - 4
	if binary.BigEndian.Uint32(table[n:]) != checksum(table[:n]) {
		return nil, p.corrupt(p.header.table, "block table checksum mismatch")
	}
	off := int64(packedHeaderBytes)
	for b := table[skippableHeader:n]; len(b) > 0; b = b[tableEntryBytes:] {
		x := block{off: off, len: binary.BigEndian.Uint32(b), sum: binary.BigEndian.Uint32(b[4:])}
		p.blocks = append(p.blocks, x)
		off += int64(x.len)
	}
	if off != p.header.table {
		return nil, p.corrupt(p.header.table, "invalid block lengths")
	}
	return p, nil
}

func (p *packed) corrupt(off int64, reason string) error {
	return &CorruptError{File: p.name, Offset: off, Reason: reason}
}

// readStored reads the file as it lies on the disk.
func (p *packed) readStored(b []byte, off int64) error {
	err := readFull(p.File, b, off)
	switch {
	case err == nil:
		return nil
	case err == io.ErrUnexpectedEOF:
		return p.corrupt(off, "file is truncated")
	}
	return unreadableSector(p.File, p.name, minSectorBytes, off, off+int64(len(b)), err)
}

// Size is that of the original.
func (p *packed) Size() (int64, error) { return p.header.size, nil }

// WriteAt is not possible: a compressed segment never changes.
func (p *packed) WriteAt([]byte, int64) (int, error) { panic("segment: write to a compressed file") }

// Truncate is not possible either.
func (p *packed) Truncate(int64) error { panic("segment: truncate a compressed file") }

// ReadAt reads from the original.
func (p *packed) ReadAt(b []byte, off int64) (int, error) {
	done := 0
	for done < len(b) && off < p.header.size {
		i, at := int(off/blockBytes), int(off%blockBytes)
		n := 0
		if want := p.lengthOf(i); at == 0 && len(b)-done >= want && !p.cache.has(p, i) {
			// All of the block is wanted: no need to keep it.
			if _, err := p.load(i, b[done:done:done+want]); err != nil {
				return done, err
			}
			n = want
		} else {
			data, err := p.cached(i)
			if err != nil {
				return done, err
			}
			n = copy(b[done:], data[at:])
		}
		done += n
		off += int64(n)
	}
	if done < len(b) {
		return done, io.EOF
	}
	return done, nil
}

// lengthOf is how much of the original block i holds.
func (p *packed) lengthOf(i int) int {
	return int(min(blockBytes, p.header.size-int64(i)*blockBytes))
}

// cached returns block i, and keeps it for those who want more of it.
func (p *packed) cached(i int) ([]byte, error) {
	if data := p.cache.get(p, i); data != nil {
		return data, nil
	}
	data, err := p.load(i, make([]byte, 0, p.lengthOf(i)))
	if err != nil {
		return nil, err
	}
	p.cache.put(p, i, data)
	return data, nil
}

// load reads block i and decompresses it into dst, whose capacity is its length.
func (p *packed) load(i int, dst []byte) ([]byte, error) {
	x := p.blocks[i]
	if x.len > maxPackedBlock {
		return nil, p.corrupt(x.off, "invalid block length")
	}
	b := p.cache.buffer(x.len)
	defer p.cache.giveBack(b)
	if err := p.readStored(b, x.off); err != nil {
		return nil, err
	}
	if checksum(b) != x.sum {
		return nil, p.corrupt(x.off, "block checksum mismatch")
	}
	data, err := p.cache.decoder().DecodeAll(b, dst)
	if err != nil || len(data) != cap(dst) {
		return nil, p.corrupt(x.off, fmt.Sprintf("a block does not decompress to %d bytes: %v", cap(dst), err))
	}
	return data, nil
}

// newDecoder makes one that takes blocks of ours: any number of goroutines may use
// it at once.
func newDecoder() *zstd.Decoder {
	d, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(0), zstd.WithDecodeAllCapLimit(true),
		zstd.WithDecoderMaxMemory(2*blockBytes), zstd.WithDecoderLowmem(true), zstd.IgnoreChecksum(true))
	if err != nil {
		panic("segment: options of the decoder: " + err.Error())
	}
	return d
}
