package segment

import (
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"path"
	"time"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Defaults of Options, with their reasons.
const (
	// DefaultSegmentBytes keeps the part of the log that is read at start, and
	// indexed in memory, small; and a file is still worth an index of its own.
	DefaultSegmentBytes = 64 << 20
	// DefaultSectorBytes is the unit that tears on nearly all disks.
	DefaultSectorBytes = 512
	// DefaultZeroAhead is a fraction of a second of the fastest writing.
	DefaultZeroAhead = 8 << 20
	// DefaultReserve is room for four thousand outcomes and more of what was under
	// way when the disk became full. It costs a file some zeros behind its end.
	DefaultReserve = 4 << 20
	// DefaultSealAfter bounds how long the last commit has nothing behind it
	// that proves it was synced.
	DefaultSealAfter = 100 * time.Millisecond
	// DefaultRingBytes lets a live subscriber be some thousand events late
	// before it reads files again.
	DefaultRingBytes = 8 << 20

	// minSegmentBytes leaves room for the front sectors and some frames.
	minSegmentBytes = 4096
	// maxSegmentBytes keeps every offset in 32 bits although the last commit of
	// a segment may go over its size.
	maxSegmentBytes = 2 << 30
	// maxReserve comes on top, and so does overshoot.
	maxReserve = 256 << 20
)

// Options of a log. The zero value of a field takes the default.
type Options struct {
	// Dir holds the log and nothing else. It is made if it is missing.
	Dir string
	// FS is where Dir is; nil is the operating system's.
	FS vfs.FS
	// Mirror is a second directory, best on another disk, that gets a copy of
	// everything: a write is acknowledged when it is durable in both, and what one
	// copy has damaged is written anew from the other. A log without a mirror gets
	// one when it is opened with an empty directory here: Open copies all of it.
	// A failing mirror stops the log as a failing Dir does; to go on with one copy
	// only, open the log without Mirror.
	Mirror string
	// MustExist makes Open fail with fs.ErrNotExist, and touch nothing, when
	// Dir holds no log: for those who want to look, not to begin one.
	MustExist bool
	// SegmentBytes is the size at which a file is full and the next one begins.
	// The last commit of a file may go over it.
	SegmentBytes int64
	// SectorBytes is the alignment of commits in a new log: what the disk writes
	// as a whole. A log keeps the one that it was made with.
	SectorBytes int
	// ZeroAhead is how much room is filled with zeros ahead of the writer, in
	// the background: a sync is faster on a file that does not grow. Negative
	// is none; so is the default on a file system that is not the real one.
	ZeroAhead int64
	// Reserve is how much room is kept for writes that have Reserve set: they are
	// still taken when the disk is full, as long as the reserve lasts. It is part
	// of the log's files. Negative is none; so is the default on a file system
	// that is not the real one.
	Reserve int64
	// SealAfter is the idle time after which a seal is written. Negative is
	// only at Close.
	SealAfter time.Duration
	// RingBytes of recent commits are kept in memory for live subscribers.
	RingBytes int

	// Uncompressed keeps full files as they were written. They can be read either
	// way; those that are compressed already stay so.
	Uncompressed bool
	// Foreground keeps everything that touches files in the writer: nothing is
	// filled with zeros ahead, and full segments are finished before the write
	// that follows. So the order of all calls to the file system depends on the
	// writes alone. It makes the writer pause: for simulations, not for use.
	Foreground bool
	// Random makes the numbers by which files are told apart; nil is crypto/rand.
	// A simulation gives a seeded one, so that the same writes make the same
	// bytes. It is called by one goroutine at a time.
	Random func() uint64

	// For tests: where a frame is closed, how often a full disk is asked for room
	// again, and when the packer begins.
	frameBytes int
	probeEvery time.Duration
	packDelay  time.Duration
}

func (o Options) withDefaults() (Options, error) {
	if o.FS == nil {
		o.FS = vfs.OS
	}
	if o.SegmentBytes == 0 {
		o.SegmentBytes = DefaultSegmentBytes
	}
	if o.SectorBytes == 0 {
		o.SectorBytes = DefaultSectorBytes
	}
	if o.ZeroAhead == 0 && o.FS == vfs.OS {
		o.ZeroAhead = DefaultZeroAhead
	}
	if o.Reserve == 0 && o.FS == vfs.OS {
		o.Reserve = DefaultReserve
	}
	if o.Foreground {
		o.ZeroAhead = -1
	}
	if o.SealAfter == 0 {
		o.SealAfter = DefaultSealAfter
	}
	if o.RingBytes == 0 {
		o.RingBytes = DefaultRingBytes
	}
	if o.Random == nil {
		o.Random = randomNumber
	}
	if o.frameBytes == 0 {
		o.frameBytes = targetFrameBytes
	}
	if o.probeEvery == 0 {
		o.probeEvery = probeEvery
	}
	if o.packDelay == 0 {
		o.packDelay = packDelay
	}
	switch {
	case o.Dir == "":
		return o, fmt.Errorf("open log: no directory given")
	case o.Mirror != "" && path.Clean(o.Mirror) == path.Clean(o.Dir):
		return o, fmt.Errorf("open log %s: the mirror must be a different directory", o.Dir)
	case !validSector(o.SectorBytes):
		return o, fmt.Errorf("open log %s: sector size %d is not a power of two from %d to %d", o.Dir, o.SectorBytes, minSectorBytes, maxSectorBytes)
	case o.Reserve > maxReserve:
		return o, fmt.Errorf("open log %s: reserve of %d bytes exceeds the limit of %d", o.Dir, o.Reserve, int64(maxReserve))
	case o.SegmentBytes < minSegmentBytes || o.SegmentBytes > maxSegmentBytes:
		return o, fmt.Errorf("open log %s: segment size %d must be from %d to %d", o.Dir, o.SegmentBytes, minSegmentBytes, int64(maxSegmentBytes))
	}
	return o, nil
}

func randomNumber() uint64 {
	var b [8]byte
	rand.Read(b[:]) // never fails, see crypto/rand
	return binary.BigEndian.Uint64(b[:])
}
