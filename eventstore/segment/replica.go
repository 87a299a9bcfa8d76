package segment

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"path"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Repair is a place in one copy of a mirrored log that was written anew from the
// other copy.
type Repair struct {
	File   string // with its directory
	Offset int64  // in bytes
	Length int64
	Reason string // what was there instead
}

// replica is one side's copy of a segment, outside of the log's own bookkeeping.
type replica struct {
	*found
	path         string
	file, stored vfs.File // as it was written, and as it lies on the disk; nil: it is not there
	bad          error    // why its front can't be used
	front        string   // the bytes in front of the frames, once sum has read them
}

// openReplica opens one side's copy of segment number. A copy that is missing or
// damaged in front is no error here.
func openReplica(fsys vfs.FS, dir string, number uint64) (*replica, error) {
	name := segName(number)
	r := &replica{path: path.Join(dir, name)}
	r.found = &found{segment: &segment{name: name, path: r.path}}
	var damage *CorruptError
	var err error
	switch r.file, r.stored, err = openStored(fsys, r.path, newBlockCache()); {
	case errors.Is(err, fs.ErrNotExist):
		r.bad = &CorruptError{File: name, Reason: "the file is missing"}
		return r, nil
	case errors.As(err, &damage): // a compressed file with a damaged header or table, or a first sector that can't be read
		r.bad = err
		if r.stored, err = fsys.Open(r.path); err != nil {
			return nil, err
		}
		r.file = r.stored
		if r.size, err = r.file.Size(); err != nil {
			return nil, errors.Join(err, r.file.Close())
		}
		return r, nil
	case err != nil:
		return nil, err
	}
	if r.size, err = r.file.Size(); err != nil {
		return nil, errors.Join(err, r.file.Close())
	}
	r.readFront(number)
	return r, nil
}

func (r *replica) missing() bool { return r.file == nil }

// packed says whether this copy is compressed.
func (r *replica) packed() bool { return r.file != r.stored }

func (r *replica) close() {
	if r.file != nil {
		r.file.Close()
	}
}

// readFront reads the sectors in front of the frames.
func (r *replica) readFront(number uint64) {
	r.closing, r.seals = nil, [2]uint64{}
	front, hdr, wrong, err := readFront(r.file, r.size)
	switch {
	case err != nil:
		r.bad = unreadable(r.file, r.found, 0, err)
	case wrong != "":
		r.bad = &CorruptError{File: r.name, Reason: wrong}
	case hdr.number != number:
		r.bad = &CorruptError{File: r.name, Reason: fmt.Sprintf("header has segment number %d", hdr.number)}
	case r.size < hdr.framesStart():
		r.bad = &CorruptError{File: r.name, Offset: r.size, Reason: "file is truncated"}
	default:
		r.bad, r.segment.file = nil, hdr
		for i := range r.seals {
			b := front[hdr.offsetOf(firstSeal+i):][:hdr.sector]
			if h, wrong := parseFrameHeader(b, sealMagic, hdr); wrong == "" && bytes.Equal(b, encodeSeal(hdr, h.durable)) {
				r.seals[i] = h.durable
			}
		}
		if c, wrong := parseClosing(front[hdr.offsetOf(closingSector):][:hdr.sector], hdr); wrong == "" {
			r.closing = &c
		}
	}
}

// sum reads all frames of a closed copy, from position first on, and returns a
// checksum of their bytes. Whatever is wrong with the copy is a *CorruptError.
func (r *replica) sum(ctx context.Context, first uint64, c closing) (uint32, error) {
	if r.bad != nil {
		return 0, r.bad
	}
	if r.closing == nil || *r.closing != c {
		return 0, &CorruptError{File: r.name, Offset: r.segment.file.offsetOf(closingSector), Reason: "closing record is missing or different"}
	}
	if err := r.soundFront(); err != nil {
		return 0, err
	}
	f := &found{segment: &segment{name: r.name, path: r.path, file: r.segment.file, first: first, last: first - 1, end: r.segment.file.framesStart()}, size: r.size, closing: &c}
	sum, t := uint32(0), newTables()
	sc, err := scan(r.file, f, func(s *segment, fh frameHeader, off int64, frame []byte) error {
		sum = crc32.Update(sum, castagnoli, frame)
		return errors.Join(ctx.Err(), t.addFrame(s, fh, off, frame))
	})
	if err == nil && (f.last != c.last || f.end != c.end) {
		err = &CorruptError{File: r.name, Offset: f.end, Reason: sc.stop}
	}
	if err == nil && !r.packed() && r.size != c.end {
		err = &CorruptError{File: r.name, Offset: c.end, Reason: "trailing bytes after the last frame of a closed file"}
	}
	return sum, err
}

// soundFront checks what scanning does not: seals, and that the rest is zeros.
func (r *replica) soundFront() error {
	front := make([]byte, r.segment.file.framesStart())
	if err := readFull(r.file, front, 0); err != nil {
		return unreadable(r.file, r.found, 0, err)
	}
	r.front = string(front)
	hdr := r.segment.file
	if !bytes.Equal(front[:hdr.sector], hdr.encode()) {
		return &CorruptError{File: r.name, Reason: "file header"}
	}
	for i := range r.seals {
		off := hdr.offsetOf(firstSeal + i)
		b := front[off:][:hdr.sector]
		if want := encodeSeal(hdr, r.seals[i]); !allZero(b) && !bytes.Equal(b, want) {
			return &CorruptError{File: r.name, Offset: off, Reason: fmt.Sprintf("seal %d", i)}
		}
	}
	return nil
}

// frameAt reads the frame at off if it is one that begins with position pos. It
// returns nil and the reason otherwise: also when the disk can't read it.
func (r *replica) frameAt(off int64, pos uint64) (frame []byte, count int, wrong string) {
	if r.bad != nil {
		return nil, 0, r.bad.Error()
	}
	head := make([]byte, frameHeaderBytes)
	if err := readFull(r.file, head, off); err != nil {
		return nil, 0, notRead(err)
	}
	h, wrong := parseFrameHeader(head, commitMagic, r.segment.file)
	switch {
	case wrong != "":
		return nil, 0, wrong
	case h.first != pos:
		return nil, 0, fmt.Sprintf("a frame of position %d where %d was expected", h.first, pos)
	}
	frame = make([]byte, h.length)
	if err := readFull(r.file, frame, off); err != nil {
		return nil, 0, notRead(err)
	}
	if checksum(frame[frameHeaderBytes:]) != h.body {
		return nil, 0, "frame checksum mismatch"
	}
	return frame, h.count, ""
}

func notRead(err error) string {
	if err == io.ErrUnexpectedEOF {
		return "unexpected end of file"
	}
	return err.Error()
}
