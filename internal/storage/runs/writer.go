package runs

import (
	"encoding/binary"
	"errors"
	"runtime"
	"slices"

	"github.com/amends-ledger/amends/internal/storage/runs/bloom"
)

// writeChunk is the size of one write of a run.
const writeChunk = 256 << 10

// errStopped ends a merge when the store closes.
var errStopped = errors.New("merge stopped: the store is closing")

// writer writes a run. The header is known at the end.
type writer struct {
	file    *fileWriter
	r       *run
	entries []byte // of the open block
	first   Key    // of the open block
	group   Group  // that the filter has
	out     []byte // blocks not yet written
}

// write makes the run of h durable, with what the sources have, until stop is closed; a
// nil stop never is. capacity is about how many entries that are. Where nothing is before
// the run, there is nothing that a removed key could hide.
func (s *Store) write(h Header, capacity int, sources []source, oldest bool, stop <-chan struct{}) (*run, error) {
	file, err := s.dir.create(h.Flushes, HeaderSize)
	if err != nil {
		return nil, err
	}
	r := &run{Header: h, s: s, name: s.dir.name(h.Flushes), file: file.file, filter: bloom.New(capacity)}
	r.refs.Store(1)
	w := &writer{file: file, r: r, out: make([]byte, 0, min(writeChunk+writeChunk/8, capacity*keySize+s.o.Form.Block))}
	if err = w.fill(newMerger(sources), oldest, stop); err == nil {
		err = w.finish()
	}
	if err != nil {
		w.file.abandon()
		return nil, err
	}
	s.written.Add(r.Size)
	return r, nil
}

func (w *writer) fill(m *merger, oldest bool, stop <-chan struct{}) error {
	for {
		e, err := m.next()
		if err != nil || e == nil {
			return err
		}
		if e.Removed && oldest {
			continue
		}
		w.add(e)
		if len(w.entries) < w.r.s.o.Form.Block {
			continue // between two blocks is often enough
		}
		if err := w.seal(); err != nil {
			return err
		}
		runtime.Gosched() // who asks for payouts comes first
		select {
		case <-stop:
			return errStopped
		default:
		}
	}
}

// add appends an entry; keys must ascend.
func (w *writer) add(e *Entry) {
	if len(w.entries) == 0 {
		w.first = e.Key
	}
	w.entries = w.r.s.o.Form.Append(w.entries, e)
	w.r.filter.Add(e.Key.hash())
	if g := e.Key.Group(); g[0] == Grouped && g != w.group {
		w.r.filter.Add(g.hash())
		w.group = g
	}
	w.r.Count++
}

// seal ends the open block.
func (w *writer) seal() error {
	form, begin := &w.r.s.o.Form, len(w.out)
	w.out = form.Pack(w.out, w.entries)
	sum := w.r.sum(w.out[begin:], form.Number+uint64(len(w.r.blocks)))
	w.out = binary.LittleEndian.AppendUint32(w.out, sum)
	w.r.blocks = append(w.r.blocks, Block{w.first, w.file.size + int64(begin)})
	w.entries = w.entries[:0]
	if len(w.out) < writeChunk {
		return nil
	}
	return w.flush()
}

func (w *writer) flush() error {
	err := w.file.write(w.out)
	w.out = w.out[:0]
	return err
}

// finish makes the run durable under its name.
func (w *writer) finish() error {
	if len(w.entries) > 0 {
		if err := w.seal(); err != nil {
			return err
		}
	}
	r := w.r
	r.Index = w.file.size + int64(len(w.out))
	begin := len(w.out)
	w.out = slices.Grow(w.out, 2*keySize*len(r.blocks)+r.filter.Bytes())
	for i := range r.blocks {
		w.out = r.s.o.Form.AppendIndex(w.out, &r.blocks[i], r.end(i)-r.blocks[i].At)
	}
	middle := len(w.out)
	w.out = r.filter.Append(w.out)
	r.Filter = r.Index + int64(middle-begin)
	r.Size = r.Index + int64(len(w.out)-begin)
	r.setSums(w.out[begin:middle], w.out[middle:])
	if err := w.flush(); err != nil {
		return err
	}
	return w.file.finish(r.header())
}
