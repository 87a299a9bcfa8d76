package continuous

import (
	"bufio"
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

// objectBytes is the uncompressed size at which an object is full. It is held in memory.
const objectBytes = 8 << 20

// mark is a position between two objects of a stream; the zero mark is its start. The random ID
// keeps the objects of an interrupted upload from being confused with their replacements.
type mark struct {
	Number uint64 `json:"number"`
	ID     uint64 `json:"id"`
}

func randomID() uint64 {
	var b [8]byte
	rand.Read(b[:]) // never fails
	return binary.BigEndian.Uint64(b[:])
}

// object holds the records between two marks. A merged object spans several numbers.
type object struct {
	from, to mark
	size     int64
}

const objectName = "%012d-%012d-%016x-%016x"

func (o object) name() string {
	return fmt.Sprintf(objectName, o.from.Number, o.to.Number, o.from.ID, o.to.ID)
}

func parseObject(e bucket.Entry) (object, bool) {
	o := object{size: e.Size}
	_, err := fmt.Sscanf(e.Name, objectName, &o.from.Number, &o.to.Number, &o.from.ID, &o.to.ID)
	return o, err == nil && o.name() == e.Name && o.from.Number < o.to.Number
}

// recordKind says what a record of a stream holds.
type recordKind byte

const (
	eventRecord     recordKind = 'e' // position and envelope
	rowsRecord      recordKind = 'r' // a batch of rowlog for the named database
	fileStartRecord recordKind = 'F' // a new, empty version of the named file
	fileBytesRecord recordKind = 'f' // its next bytes
	folderRecord    recordKind = 'd' // the files of the named directory with their hashes, as JSON
	pointRecord     recordKind = 'p' // a restore point, as JSON
)

type record struct {
	kind recordKind
	name string
	data []byte
}

// streamWriter appends records to a stream.
type streamWriter struct {
	archive  *Archive
	dir      string
	end      mark // of the uploaded objects
	buffer   []byte
	uploaded int64
}

// add uploads an object whenever one is full.
func (w *streamWriter) add(ctx context.Context, r record) error {
	w.buffer = append(binary.AppendUvarint(append(w.buffer, byte(r.kind)), uint64(len(r.name))), r.name...)
	w.buffer = append(binary.AppendUvarint(w.buffer, uint64(len(r.data))), r.data...)
	if len(w.buffer) < objectBytes {
		return nil
	}
	return w.flush(ctx)
}

func (w *streamWriter) flush(ctx context.Context) error {
	if len(w.buffer) == 0 {
		return nil
	}
	o := object{from: w.end, to: mark{w.end.Number + 1, randomID()}}
	size, err := w.archive.putBytes(ctx, w.dir+o.name(), w.buffer)
	if err != nil {
		return err
	}
	w.end, w.buffer = o.to, w.buffer[:0]
	w.uploaded += size
	return nil
}

// stream is the listing of a stream between two marks.
type stream struct {
	dir      string
	from, to mark
	chain    []object // in order; it has gaps if objects are missing
	unused   []string // merged, expired or uncommitted objects
}

// listStream finds the fewest objects that lead from one mark to another. It lists again before it
// believes a gap: Tencent COS, for one, may omit an object that was just uploaded.
func (a *Archive) listStream(ctx context.Context, dir string, from, to mark) (stream, error) {
	for attempt := 0; ; attempt++ {
		s, err := a.listOnce(ctx, dir, from, to)
		if _, gap := a.intact(s); err != nil || gap == nil || attempt == len(a.relist) {
			return s, err
		}
		if err := clock.Sleep(ctx, a.relist[attempt]); err != nil {
			return s, err
		}
	}
}

func (a *Archive) listOnce(ctx context.Context, dir string, from, to mark) (stream, error) {
	s := stream{dir: dir, from: from, to: to}
	entries, err := a.bucket.List(ctx, dir)
	if err != nil {
		return s, err
	}
	ending := map[mark]object{}
	for _, e := range entries {
		o, ok := parseObject(e)
		if !ok {
			continue
		}
		if best, found := ending[o.to]; from.Number <= o.from.Number && (!found || o.from.Number < best.from.Number) {
			ending[o.to] = o
		}
	}
	used := map[string]bool{}
	for at := to; at.Number > from.Number; {
		o, found := ending[at]
		if !found { // what precedes the gap is still needed for earlier restore points
			for end, earlier := range ending {
				if end.Number < at.Number && end.Number > o.to.Number {
					o = earlier
				}
			}
			if o == (object{}) {
				break
			}
		}
		s.chain, at, used[o.name()] = append(s.chain, o), o.from, true
	}
	slices.Reverse(s.chain)
	for _, e := range entries {
		if !used[e.Name] {
			s.unused = append(s.unused, dir+e.Name)
		}
	}
	return s, nil
}

// intact returns the objects before the first gap, and an error if there is one.
func (a *Archive) intact(s stream) ([]object, error) {
	at, n := s.from, 0
	for ; n < len(s.chain) && s.chain[n].from == at; n++ {
		at = s.chain[n].to
	}
	if at != s.to {
		return s.chain[:n], a.damaged(s.dir, fmt.Errorf("the object that starts with %012d is missing", at.Number))
	}
	return s.chain, nil
}

// errStop ends readStream early.
var errStop = errors.New("stop reading")

// readStream passes the records between two marks to f, until f returns errStop.
func (a *Archive) readStream(ctx context.Context, dir string, from, to mark, f func(record) error) error {
	s, err := a.listStream(ctx, dir, from, to)
	if err != nil {
		return err
	}
	objects, gap := a.intact(s)
	for _, o := range objects {
		err := a.readObject(ctx, dir+o.name(), f)
		if errors.Is(err, errStop) {
			return nil
		}
		if err != nil {
			return err
		}
	}
	return gap
}

func (a *Archive) readObject(ctx context.Context, path string, f func(record) error) error {
	return a.get(ctx, path, func(content *bufio.Reader) error {
		for ctx.Err() == nil {
			kind, err := content.ReadByte()
			if err == io.EOF {
				return nil
			}
			name, nameErr := readField(content)
			data, dataErr := readField(content)
			if err = errors.Join(err, nameErr, dataErr); err != nil {
				return a.damaged(path, err)
			}
			if err := f(record{recordKind(kind), string(name), data}); err != nil {
				return err
			}
		}
		return ctx.Err()
	})
}

func readField(r *bufio.Reader) ([]byte, error) {
	size, err := binary.ReadUvarint(r)
	if err != nil {
		return nil, err
	}
	field := make([]byte, size) // the object is authenticated, so the size is one that add wrote
	_, err = io.ReadFull(r, field)
	return field, err
}
