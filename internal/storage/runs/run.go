package runs

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"slices"
	"sort"
	"sync/atomic"

	"github.com/amends-ledger/amends/internal/storage/runs/bloom"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// run is an open run file. It is immutable; refs counts who reads it, and the
// last one closes the file, so that a merge can remove a run under a reader.
type run struct {
	Header
	s      *Store
	name   string
	file   vfs.File
	filter *bloom.Filter
	blocks []Block
	refs   atomic.Int64
	// bad: a block of it could not be read. See condemn.
	bad atomic.Bool
}

// openRun reads what a look-up needs of the run that its name promises: header, index
// and filter.
func (s *Store) openRun(promised Flushes) (*run, error) {
	name := s.dir.name(promised)
	file, err := s.dir.Open(name)
	if err != nil {
		return nil, err
	}
	r := &run{s: s, name: name, file: file}
	r.refs.Store(1)
	if err := r.load(promised); err != nil {
		file.Close()
		return nil, err
	}
	return r, nil
}

// headerWords are FIRST, LAST and what a codec may use.
const headerWords = 16

func (r *run) load(promised Flushes) error {
	form := &r.s.o.Form
	bad := func(format string, args ...any) error {
		return fmt.Errorf(format+": %w", append(args, form.Damaged)...)
	}
	b, err := r.read(nil, 0, HeaderSize)
	if err != nil {
		return err
	}
	if sumOfHeader(b) != binary.LittleEndian.Uint32(b[HeaderSize-crcSize:]) {
		return bad("header")
	}
	if string(b[:len(form.Magic)]) != form.Magic {
		return bad("unsupported file format: %w", ErrOutdated)
	}
	words := make([]uint64, headerWords)
	for i := range words {
		words[i] = binary.LittleEndian.Uint64(b[8+8*i:])
	}
	r.Header = form.Header(words[2:])
	r.Flushes = Flushes{words[0], words[1]}
	size, err := r.file.Size()
	if err != nil {
		return err
	}
	switch {
	case size != r.Size || r.Index < HeaderSize || r.Filter < r.Index || r.Size < r.Filter:
		return bad("file has %d bytes, but its header specifies %d", size, r.Size)
	case r.Flushes != promised:
		return bad("file contains flushes %d to %d", r.First, r.Last)
	case r.Shape != r.s.o.Shape:
		return bad("other states: %w", ErrOutdated)
	case !r.follows(&r.s.end):
		return bad("the previous run is missing or different")
	}
	if b, err = r.read(nil, r.Index, int(r.Size-r.Index)); err != nil {
		return err
	}
	index, filter := b[:r.Filter-r.Index], b[r.Filter-r.Index:]
	r.setSums(index, filter)
	if told := form.Words(&r.Header); !slices.Equal(told, words[2:2+len(told)]) {
		return bad("index or filter checksum mismatch")
	}
	r.blocks = form.Index(index)
	for i, at := 0, int64(HeaderSize); i < len(r.blocks); i, at = i+1, r.end(i) {
		if r.blocks[i].At != at || r.end(i) <= at+crcSize {
			return bad("block %d begins at byte %d", i, r.blocks[i].At)
		}
	}
	if r.filter = bloom.Restore(filter); r.filter == nil {
		return bad("filter of %d bytes", len(filter))
	}
	if form.Whole {
		return r.verify()
	}
	return nil
}

// header is the run's first page.
func (r *run) header() []byte {
	b := append(make([]byte, 0, HeaderSize), r.s.o.Form.Magic...)
	for _, word := range append([]uint64{r.First, r.Last}, r.s.o.Form.Words(&r.Header)...) {
		b = binary.LittleEndian.AppendUint64(b, word)
	}
	b = b[:HeaderSize]
	binary.LittleEndian.PutUint32(b[HeaderSize-crcSize:], sumOfHeader(b))
	return b
}

func sumOfHeader(b []byte) uint32 { return crc32.Checksum(b[:HeaderSize-crcSize], castagnoli) }

// verify reads every block.
func (r *run) verify() error {
	for s := r.scan(); s.block < len(r.blocks); {
		if err := s.load(); err != nil {
			return err
		}
	}
	return nil
}

// read reads n bytes at off, into room if they fit. A file that ends before, or
// whose sectors can't be read, is damaged.
func (r *run) read(room []byte, off int64, n int) ([]byte, error) {
	if cap(room) < n {
		room = make([]byte, n)
	}
	got, err := r.file.ReadAt(room[:n], off)
	if got == n {
		return room[:n], nil
	}
	if err == nil {
		err = io.ErrUnexpectedEOF
	}
	return nil, fmt.Errorf("read byte %d: %w: %w", off+int64(got), r.s.o.Form.Damaged, err)
}

// blockOf is the block that k is in, if it is anywhere; -1 if it is before all.
func (r *run) blockOf(k Key) int {
	return sort.Search(len(r.blocks), func(i int) bool { return bytes.Compare(r.blocks[i].First[:], k[:]) > 0 }) - 1
}

// end is where a block ends.
func (r *run) end(block int) int64 {
	if block+1 < len(r.blocks) {
		return r.blocks[block+1].At
	}
	return r.Index
}

// get reads the one block that may have k. The value is in room, if there is enough.
func (r *run) get(k Key, room []byte) (value []byte, removed, ok bool, err error) {
	i := r.blockOf(k)
	if i < 0 {
		return nil, false, false, nil
	}
	s := r.s.scanners.Get().(*scanner)
	defer r.s.scanners.Put(s)
	s.run, s.block, s.loaded, s.ahead = r, i, nil, 0
	if err := s.load(); err != nil {
		return nil, false, false, r.condemn(err)
	}
	e, ok := r.s.o.Form.Find(s.entries, k)
	return append(room[:0], e.Value...), e.Removed, ok, nil
}

// release gives up a reference.
func (r *run) release() {
	if r.refs.Add(-1) == 0 {
		_ = r.file.Close() // read only, so there is nothing left to lose
	}
}

func release(runs []*run) {
	for _, r := range runs {
		r.release()
	}
}

func (r *run) memory() int64 { return int64(r.filter.Bytes() + len(r.blocks)*(keySize+8)) }

// condemn notes that a run is damaged; err says how, and is returned with its name.
// The run stays in use, since it has what nothing else has, but it is not merged any
// more. Who needs a damaged block is told so, until the next Open drops the run and what
// is behind it: that one reads every block, or finds that the file is gone.
func (r *run) condemn(err error) error {
	err = fmt.Errorf("%s: %w", r.name, err)
	if !errors.Is(err, r.s.o.Form.Damaged) || !r.bad.CompareAndSwap(false, true) {
		return err
	}
	if !r.s.o.Form.Whole {
		_ = r.s.dir.Remove(r.name) // if it stays, it is condemned again by who reads it
		return err
	}
	r.s.mu.Lock()
	defer r.s.mu.Unlock()
	r.s.spoilt = err
	return err
}
