package segment

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"path"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

const (
	// packDelay is how long after Open full files are left alone: a process that
	// looks something up and ends has no time for this.
	packDelay = 2 * time.Second
	// The packer rests so many times as long as it has worked, while others
	// write and while nobody does.
	packRestBusy = 8
	packRestIdle = 1
)

// packedSync is how much of a compressed file is synced at once: a commit that comes at
// that moment waits for it.
const packedSync = 1 << 20

// errHeld: the file can't be replaced now, because a snapshot is open.
var errHeld = errors.New("a snapshot is open")

// errUnpacked: the packer was told to stop.
var errUnpacked = errors.New("the log is being closed")

// packer compresses full segments in the background, oldest first.
func (l *Log) packer() {
	defer l.helpers.Done()
	for delay := l.opt.packDelay; l.rest(delay) == nil; delay = 0 {
		if err := l.packFull(context.Background(), l.restAfter()); err != nil {
			l.poison(err)
			return
		}
		select {
		case <-l.packWork:
		case <-l.quit:
			return
		}
	}
}

// rest waits; it returns errUnpacked when the log is being closed, or poisoned.
func (l *Log) rest(d time.Duration) error {
	select { // by itself: with a delay of nothing it would be chance what is first
	case <-l.quit:
		return errUnpacked
	default:
	}
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-l.quit:
	case <-l.failed:
	case <-t.C:
		return nil
	}
	return errUnpacked
}

// restAfter returns what to call after each piece of work: it waits in proportion.
func (l *Log) restAfter() func() error {
	begun, tail := time.Now(), l.durable()
	return func() error {
		times := packRestIdle
		if now := l.durable(); now != tail {
			times, tail = packRestBusy, now
		}
		err := l.rest(time.Duration(times) * time.Since(begun))
		begun = time.Now()
		return err
	}
}

// Compact compresses all full segments now, in the caller's goroutine, instead of
// little by little in the background. It returns ErrFull where there is no room
// for both forms of a file.
func (l *Log) Compact(ctx context.Context) error {
	err := l.check(ctx)
	if err == nil {
		err = l.finishFull()
	}
	if err == nil {
		err = l.packFull(ctx, func() error { return l.check(ctx) })
	}
	if vfs.IsFull(err) {
		err = errors.Join(eventstore.ErrFull, err)
	}
	if err != nil {
		return fmt.Errorf("compact log %s: %w", l.opt.Dir, err)
	}
	return nil
}

// packFull compresses the full segments that are not. pause is called after each
// block. Only an error that poisons the log, or pause's own, is an error here: a
// file that can't be compressed now stays as it is.
func (l *Log) packFull(ctx context.Context, pause func() error) error {
	if l.opt.Uncompressed {
		return nil
	}
	l.packing.Lock()
	defer l.packing.Unlock()
	var mended *segment
	for i := 0; ; i++ {
		l.mu.RLock()
		var s *segment
		if i < len(l.segs) && l.segs[i].closed {
			s = l.segs[i]
		}
		held := l.snapshots > 0
		skip := s != nil && (s.packedSize > 0 || s.damaged)
		l.mu.RUnlock()
		if s == nil || held || l.Err() != nil {
			return nil
		}
		if skip {
			continue
		}
		err := l.pack(s, pause)
		var damage *CorruptError
		switch {
		case errors.As(err, &damage):
			if s == mended || !l.healed(ctx, err) {
				l.noteDamage(s, err)
			}
			mended = s
			i-- // again, or past it
		case errors.Is(err, errUnpacked) || err == errHeld:
			return nil
		case err != nil:
			return err
		}
	}
}

// noteDamage remembers that s can't be compressed.
func (l *Log) noteDamage(s *segment, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	s.damaged = true
	if l.damage == nil {
		l.damage = err
	}
}

// Damaged is damage that the work in the background has come upon since Open, or
// nil. Readers meet it too, when they come to that place.
func (l *Log) Damaged() error {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.damage
}

// pack replaces s by its compressed form. The new file is written under another
// name, synced, read back from the disk and compared before it gets the name, so
// at every moment one whole file has it.
func (l *Log) pack(s *segment, pause func() error) (err error) {
	h, err := l.files.acquire(s.path)
	if err != nil {
		return err
	}
	defer l.files.release(h)
	temp := s.path + tempSuffix
	f, err := createTemp(l.opt.FS, temp)
	if err != nil {
		return l.notPacked(err)
	}
	defer func() {
		if err != nil {
			_ = l.opt.FS.Remove(temp) // if that fails too, the next Open does it
		}
	}()
	size, err := l.writePacked(f, s, h, pause)
	if err == nil {
		err = errors.Join(f.Sync(), f.DropCache())
	}
	for _, copied := range copiesOf(f) {
		if err == nil {
			err = l.provePacked(copied, s, h, pause)
		}
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return l.notPacked(err)
	}
	return l.swap(s, temp, size)
}

// notPacked sorts out what a failed write means: a full disk is no error.
func (l *Log) notPacked(err error) error {
	if vfs.IsFull(err) {
		return errUnpacked
	}
	return err
}

// writePacked writes the compressed form of s, and returns its size.
func (l *Log) writePacked(f vfs.File, s *segment, h *handle, pause func() error) (int64, error) {
	hdr := packedHeader{file: s.file, first: s.first, last: s.last, size: s.end}
	hdr.blocks = int((s.end + blockBytes - 1) / blockBytes)
	blocks := make([]block, 0, hdr.blocks)
	raw, out := make([]byte, min(blockBytes, s.end)), []byte(nil)
	off, synced := int64(packedHeaderBytes), int64(0)
	for at := int64(0); at < s.end; at += blockBytes {
		b := raw[:min(blockBytes, s.end-at)]
		if err := readFull(h, b, at); err != nil {
			return 0, unreadableSector(h, s.name, s.file.sector, at, at+int64(len(b)), err)
		}
		out = l.encoder().EncodeAll(b, out[:0])
		if _, err := f.WriteAt(out, off); err != nil {
			return 0, err
		}
		blocks = append(blocks, block{off: off, len: uint32(len(out)), sum: checksum(out)})
		off += int64(len(out))
		if off-synced >= packedSync {
			makeWay()
			if err := f.Sync(); err != nil {
				return 0, err
			}
			synced = off
		}
		if err := pause(); err != nil {
			return 0, err
		}
	}
	hdr.table = off
	table := encodeTable(blocks)
	if _, err := f.WriteAt(table, off); err != nil {
		return 0, err
	}
	_, err := f.WriteAt(hdr.encode(), 0)
	return off + int64(len(table)), err
}

// newEncoder makes one for background work: it keeps to one goroutine. The better
// levels take three times as long and save a fiftieth.
func newEncoder() *zstd.Encoder {
	e, err := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithEncoderConcurrency(1),
		zstd.WithEncoderCRC(false), zstd.WithWindowSize(blockBytes), zstd.WithLowerEncoderMem(true))
	if err != nil {
		panic("segment: options of the encoder: " + err.Error())
	}
	return e
}

// provePacked reads the new file as any reader will: every checksum in it must be
// right. So damage is not wrapped up and put away, whether it was in the original,
// in memory, or came by writing.
func (l *Log) provePacked(f vfs.File, s *segment, h *handle, pause func() error) error {
	p, err := openPacked(f, path.Base(s.path)+tempSuffix, newBlockCache())
	if err != nil {
		return err
	}
	want, got := make([]byte, s.file.framesStart()), make([]byte, s.file.framesStart())
	if err := errors.Join(readFull(h, want, 0), readFull(p, got, 0)); err != nil {
		return err
	}
	if !bytes.Equal(want, got) {
		return p.corrupt(0, "the start of the decompressed file differs from the original")
	}
	if err := l.sound(s, p, pause); err != nil {
		return errors.Join(l.sound(s, h, pause), err) // the original's damage first
	}
	return nil
}

// sound reads all frames of s in file: they must be what is known of s.
func (l *Log) sound(s *segment, file vfs.File, pause func() error) error {
	l.mu.RLock()
	copied := segment{name: s.name, path: s.path, file: s.file, first: s.first, last: s.first - 1, end: s.file.framesStart()}
	end, last := s.end, s.last
	l.mu.RUnlock()
	size, err := file.Size()
	if err != nil {
		return err
	}
	sc, err := scan(file, &found{segment: &copied, size: size}, func(s *segment, fh frameHeader, off int64, frame []byte) error {
		if err := eachEvent(s, fh, off, frame, func(eventstore.Envelope, int64) error { return nil }); err != nil {
			return err
		}
		return pause()
	})
	if err == nil && (copied.end != end || copied.last != last || size != end) {
		err = &CorruptError{File: s.name, Offset: copied.end, Reason: sc.stop}
	}
	return err
}

// swap gives the compressed file the name of s. A crash leaves either of the two;
// they are the same to every reader.
func (l *Log) swap(s *segment, temp string, size int64) error {
	l.swapping.Lock()
	defer l.swapping.Unlock()
	l.mu.RLock()
	held := l.snapshots > 0
	l.mu.RUnlock()
	if held {
		return errHeld
	}
	if err := l.opt.FS.Rename(temp, s.path); err != nil {
		return l.notPacked(err)
	}
	l.files.forget(s.path)
	if err := l.opt.FS.SyncDir(path.Dir(s.path)); err != nil {
		return err
	}
	l.mu.Lock()
	s.packedSize = size
	l.mu.Unlock()
	return nil
}

// openStored opens a file of the log for reading and writing. A compressed segment
// looks like the original.
func openStored(fs vfs.FS, name string, cache *blockCache) (file, stored vfs.File, err error) {
	if file, err = fs.Open(name); err != nil {
		return nil, nil, err
	}
	if path.Ext(name) != segSuffix {
		return file, file, nil
	}
	var magic [4]byte
	if n, err := file.ReadAt(magic[:], 0); err != nil && !errors.Is(err, io.EOF) {
		return nil, nil, errors.Join(unreadableSector(file, path.Base(name), minSectorBytes, 0, int64(len(magic)), err), file.Close())
	} else if n < len(magic) || binary.LittleEndian.Uint32(magic[:]) != packedMagic {
		return file, file, nil
	}
	p, err := openPacked(file, path.Base(name), cache)
	if err != nil {
		return nil, nil, errors.Join(err, file.Close())
	}
	return p, file, nil
}
