package segment

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// TestEveryBitFlipInCompressedFiles flips each bit: each flip in a compressed file
// must be refused at its place.
func TestEveryBitFlipInCompressedFiles(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	s := packedSpecimen(t, 1, max(specimenBytes(), 10<<10)) // two full files at least
	step := 1
	if raceDetector {
		step = 13
	}
	var y tally
	for name, content := range s.files {
		if !isPacked(content) {
			continue
		}
		for bit := 0; bit < 8*len(content); bit += step {
			at := int64(bit / 8)
			if at >= 96 && at < packedHeaderBytes-4 && bit%8 != 0 && torture.Share == 0 {
				continue // the unused part of the header
			}
			err := s.corruption(&y, name, at, func(fs *vfs.Mem) {
				fs.Corrupt(name, at, 1, func(p []byte) { p[0] ^= 1 << (bit % 8) })
			})
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	t.Logf("%d flips: %d refused at their place, 0 silent", y.tried, y.refused)
	if y.refused != y.tried {
		t.Errorf("%d flips were not refused", y.tried-y.refused)
	}
}

// TestCompressedSectorsDamaged tries what disks do to sectors of compressed files.
func TestCompressedSectorsDamaged(t *testing.T) {
	s := packedSpecimen(t, 2, 64<<10)
	r := rand.New(rand.NewPCG(1, 1))
	const sector = minSectorBytes
	for kind, harm := range map[string]func(p []byte, fs *vfs.Mem, name string, at int64){
		"zeros":   func(p []byte, _ *vfs.Mem, _ string, _ int64) { clear(p) },
		"garbage": func(p []byte, _ *vfs.Mem, _ string, _ int64) { fillRandom(r, p) },
		"unreadable": func(p []byte, fs *vfs.Mem, name string, at int64) {
			fs.Inject(func(op vfs.Op) error {
				if op.Kind == vfs.OpRead && op.Name == name && op.Off < at+sector && op.Off+op.Len > at {
					return syscall.EIO
				}
				return nil
			})
		},
	} {
		var y tally
		for name, content := range s.files {
			if !isPacked(content) {
				continue
			}
			for at := int64(0); at < int64(len(content)); at += sector {
				n := min(sector, int64(len(content))-at)
				err := s.corruption(&y, name, at, func(fs *vfs.Mem) {
					fs.Corrupt(name, at, n, func(p []byte) { harm(p, fs, name, at) })
				})
				if err != nil && !strings.HasPrefix(err.Error(), "damage in") { // it may begin at a later byte of the sector
					t.Fatalf("%s: %v", kind, err)
				}
			}
		}
		t.Logf("%s: %d sectors: %d refused, 0 silent", kind, y.tried, y.refused)
		if y.refused != y.tried || y.tried == 0 {
			t.Errorf("%s: %d of %d sectors refused", kind, y.refused, y.tried)
		}
	}
}

// TestCompressedFilesAreZstd has a stock decoder turn compressed files back into
// those that were written.
func TestCompressedFilesAreZstd(t *testing.T) {
	s := newSpecimen(t, 3, 300<<10, func(s *specimen) { s.options.SegmentBytes = 128 << 10 })
	before := map[string][]byte{}
	for name, content := range s.files {
		before[name] = content
	}
	s.pack(t)
	saved := 0
	for name, content := range s.files {
		if !isPacked(content) {
			continue
		}
		d, err := zstd.NewReader(bytes.NewReader(content))
		if err != nil {
			t.Fatal(err)
		}
		got, err := io.ReadAll(d)
		d.Close()
		if err != nil || !bytes.Equal(got, before[name]) {
			t.Errorf("%s: %d bytes, %v; want the %d bytes that were written", name, len(got), err, len(before[name]))
		}
		saved += len(before[name]) - len(content)
	}
	if saved <= 0 {
		t.Errorf("compressing saved %d bytes", saved)
	}
	if err, silent := s.inspect(s.fs); err != nil || silent != nil {
		t.Error(err, silent)
	}
}

// TestCompressedWhileRead compresses files while readers are in the middle of them.
func TestCompressedWhileRead(t *testing.T) {
	ctx := context.Background()
	s := newSpecimen(t, 4, 200<<10, func(s *specimen) { s.options.SegmentBytes = 32 << 10 })
	o := s.withFS(s.fs)
	o.Uncompressed = false
	l, err := Open(ctx, o)
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	var readers, begun sync.WaitGroup
	for range 8 {
		begun.Add(1)
		readers.Go(func() {
			n := 0
			for r, err := range l.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
				if n++; n == 20 {
					begun.Done()
				}
				if err != nil || r.ID != s.issued[n-1].ID || string(r.Data) != string(s.issued[n-1].Data) {
					t.Errorf("event %d: %v", n, err)
					return
				}
			}
			if n != len(s.issued) {
				t.Errorf("%d events, want %d", n, len(s.issued))
			}
		})
	}
	begun.Wait()
	if err := l.Compact(ctx); err != nil {
		t.Fatal(err)
	}
	readers.Wait()
	if err, silent := s.use(l); err != nil || silent != nil {
		t.Error(err, silent)
	}
	files := 0
	for r, err := range l.Verify(ctx) {
		if err != nil {
			t.Fatal(err)
		}
		if r.Compressed.Header > 0 {
			files++
		}
		if got := int64(len(s.fs.Bytes(path.Join("log", r.Name)))); got != r.Size() {
			t.Errorf("%s: %d bytes accounted for, it has %d", r.Name, r.Size(), got)
		}
	}
	if files < 3 {
		t.Errorf("%d compressed files", files)
	}
}

// TestDamageIsNotCompressed damages a full file before it is compressed: it must
// stay as it is, and the damage be told.
func TestDamageIsNotCompressed(t *testing.T) {
	s := newSpecimen(t, 5, 20<<10)
	name := path.Join("log", segName(2))
	frame := s.frames[name][1]
	s.fs.Corrupt(name, frame[0]+100, 1, func(p []byte) { p[0] ^= 4 })
	o := s.withFS(s.fs)
	o.Uncompressed = false
	l, err := Open(s.ctx, o)
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if err := l.Compact(s.ctx); err != nil {
		t.Fatal(err)
	}
	if err := s.exact(l.Damaged(), name, frame[0]+100); err != nil {
		t.Error(err)
	}
	if isPacked(s.fs.Bytes(name)) || !isPacked(s.fs.Bytes(path.Join("log", segName(1)))) {
		t.Error("want the first file compressed, and the damaged one not")
	}
}

// TestSnapshotsHoldCompression opens a snapshot: until it is closed its files stay.
func TestSnapshotsHoldCompression(t *testing.T) {
	s := newSpecimen(t, 6, 20<<10)
	o := s.withFS(s.fs)
	o.Uncompressed = false
	l, err := Open(s.ctx, o)
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	b := &store{fs: vfs.NewMem(), tags: map[string]string{}}
	var copies [2]int
	for i := range copies {
		snap, err := l.Snapshot(s.ctx)
		if err != nil {
			t.Fatal(err)
		}
		if err := l.Compact(s.ctx); err != nil {
			t.Fatal(err)
		}
		if copies[i], err = b.take(snap); err != nil {
			t.Fatal(err)
		}
		b.restored(t, l, snap)
		snap.Close()
		if err := l.Compact(s.ctx); err != nil {
			t.Fatal(err)
		}
	}
	if full := len(s.frames) - 1; copies[1] != full+1 {
		t.Errorf("%d files copied after compression, want the %d compressed ones and the last", copies[1], full)
	}
}

// TestSnapshotAmidCompression opens a snapshot while a file is being compressed.
func TestSnapshotAmidCompression(t *testing.T) {
	s := newSpecimen(t, 6, 12<<10)
	o := s.withFS(s.fs)
	o.Uncompressed, o.Foreground, o.packDelay = false, false, time.Hour // only when it is asked to
	l, err := Open(s.ctx, o)
	must(t, err)
	defer l.Close()
	var (
		amid atomic.Bool
		snap *Snapshot
	)
	s.fs.Inject(func(op vfs.Op) (err error) { // whoever reads the log calls it too, at the same time
		if op.Kind == vfs.OpSync && strings.HasSuffix(op.Name, segName(1)+tempSuffix) && amid.CompareAndSwap(false, true) {
			snap, err = l.Snapshot(s.ctx)
		}
		return err
	})
	must(t, l.Compact(s.ctx))
	name := path.Join("log", segName(1))
	if snap == nil || isPacked(s.fs.Bytes(name)) {
		t.Error("a file was replaced under an open snapshot")
	}
	b := &store{fs: vfs.NewMem(), tags: map[string]string{}}
	if _, err := b.take(snap); err != nil {
		t.Fatal(err)
	}
	b.restored(t, l, snap)
	snap.Close()
	must(t, l.Compact(s.ctx))
	if !isPacked(s.fs.Bytes(name)) {
		t.Error("the file is not compressed once the snapshot is closed")
	}
}

// TestGoldenCompressed reads a compressed log that an earlier version wrote.
func TestGoldenCompressed(t *testing.T) {
	const dir = "testdata/v1-compressed"
	if *update {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(os.RemoveAll(dir), os.CopyFS(dir, os.DirFS(goldenDir))); err != nil {
			t.Fatal(err)
		}
		l, err := Open(t.Context(), Options{Dir: dir, Foreground: true})
		if err == nil {
			err = errors.Join(l.Compact(t.Context()), l.Close(), os.Remove(filepath.Join(dir, lockName)))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	content, err := os.ReadFile(filepath.Join(dir, segName(1)))
	if err != nil || !isPacked(content) {
		t.Fatalf("%s is not compressed: %v", segName(1), err)
	}
	readGolden(t, dir, goldenEvents())
}

// BenchmarkReadCompressed is what one event of a full file costs to read, and what
// all of them do.
func BenchmarkReadCompressed(b *testing.B) {
	ctx := b.Context()
	for _, plain := range []bool{true, false} {
		l, err := Open(ctx, Options{Dir: b.TempDir(), SegmentBytes: 8 << 20, Foreground: true, Uncompressed: plain})
		if err != nil {
			b.Fatal(err)
		}
		const batch, count = 1000, 200
		for n := range count {
			var ws []eventstore.Write
			for i := range batch {
				e := someEvent(n*batch + i + 1)
				e.Data = fmt.Appendf(nil, `{"payout_no":"P%020d","money":{"amount":"%d.00","currency":"CNY"},"reason":"shipping","order_no":"order-%d"}`, n*7919+i, i, n*batch+i)
				ws = append(ws, eventstore.Write{Stream: benchNames[i], Expect: eventstore.At(int64(n - 1)), Events: []eventstore.Event{e}})
			}
			for _, r := range l.AppendBatch(ctx, ws) {
				if r.Err != nil {
					b.Fatal(r.Err)
				}
			}
		}
		r := rand.New(rand.NewPCG(1, 1))
		name := map[bool]string{true: "plain", false: "compressed"}[plain]
		b.Run("one/"+name, func(b *testing.B) {
			for b.Loop() {
				for _, err := range l.ReadStream(ctx, benchNames[r.IntN(batch)], r.Int64N(count*9/10), eventstore.ReadOptions{Limit: 1}) {
					if err != nil {
						b.Fatal(err)
					}
				}
			}
		})
		b.Run("all/"+name, func(b *testing.B) {
			n := 0
			for b.Loop() {
				for _, err := range l.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
					if err != nil {
						b.Fatal(err)
					}
					n++
				}
			}
			b.ReportMetric(float64(n)/b.Elapsed().Seconds()/1000, "kevents/s")
		})
		l.Close()
	}
}

// isPacked reports whether a file that begins with b is compressed.
func isPacked(b []byte) bool {
	return len(b) >= 4 && binary.LittleEndian.Uint32(b) == packedMagic
}
