package segment

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"path"
	"sync"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// store is a backup: files by name, and which of them are known to be complete.
type store struct {
	fs   *vfs.Mem
	tags map[string]string
}

// take copies what it does not have yet.
func (b *store) take(s *Snapshot) (copied int, err error) {
	if err := b.fs.MkdirAll("log"); err != nil {
		return 0, err
	}
	for _, f := range s.Files {
		if f.Tag != "" && b.tags[f.Name] == f.Tag {
			continue
		}
		if err := s.Check(context.Background(), f); err != nil {
			return copied, err
		}
		r, err := s.Open(f)
		if err != nil {
			return copied, err
		}
		content, err := io.ReadAll(r)
		if err = errors.Join(err, r.Close()); err != nil {
			return copied, err
		}
		if int64(len(content)) != f.Size {
			return copied, fmt.Errorf("%s: %d bytes, want %d", f.Name, len(content), f.Size)
		}
		name := path.Join("log", f.Name)
		if b.fs.Bytes(name) != nil {
			if err := b.fs.Remove(name); err != nil {
				return copied, err
			}
		}
		if err := writeFile(b.fs, name, content); err != nil {
			return copied, err
		}
		b.tags[f.Name] = f.Tag
		copied++
	}
	return copied, nil
}

// restored opens the copy and compares it with the log that it is of.
func (b *store) restored(t *testing.T, l *Log, s *Snapshot) {
	t.Helper()
	ctx := context.Background()
	o := Options{Dir: "log", FS: b.fs.Clone(), Foreground: true, SealAfter: -1, MustExist: true}
	c, err := Open(ctx, o)
	if err != nil {
		t.Fatalf("a copy up to %d: %v", s.Position, err)
	}
	defer c.Close()
	if r := c.Recovery(); r.Truncated != 0 || len(r.Notes) > 0 || r.Events != uint64(s.Position) {
		t.Fatalf("a copy up to %d: %+v", s.Position, r)
	}
	for _, err := range c.Verify(ctx) {
		if err != nil {
			t.Fatalf("a copy up to %d: %v", s.Position, err)
		}
	}
	// The copy's end is sealed. A closed file in front of an empty last one may be
	// compressed, and is not read by openLog.
	if last := c.segs[len(c.segs)-1]; !last.empty() {
		o.FS = b.fs.Clone()
		o.FS.(*vfs.Mem).Corrupt(last.path, last.end-1, 1, func(p []byte) { p[0] ^= 1 })
		if _, _, err := openLog(ctx, o); !errors.Is(err, eventstore.ErrCorrupt) {
			t.Fatalf("a copy up to %d, damaged at its end: %v, want ErrCorrupt", s.Position, err)
		}
	}
	n := eventstore.Position(0)
	for want, err := range l.ReadAll(ctx, 0, eventstore.Filter{}, int(s.Position)) {
		if err != nil {
			t.Fatal(err)
		}
		for got, err := range c.ReadAll(ctx, n, eventstore.Filter{}, 1) {
			if err != nil || got.Position != want.Position || !sameEnvelope(got, want) {
				t.Fatalf("a copy up to %d: event %d is %+v, %v", s.Position, n+1, got, err)
			}
		}
		n++
	}
}

func sameEnvelope(a, b eventstore.Recorded) bool {
	return string(eventstore.AppendEnvelope(nil, a)) == string(eventstore.AppendEnvelope(nil, b))
}

// TestSnapshotsWhileWriting takes incremental copies of a log that is being
// written, and opens each of them.
func TestSnapshotsWhileWriting(t *testing.T) {
	for name, o := range map[string]Options{
		"foreground": {Foreground: true},
		"background": {ZeroAhead: 8 << 10},
		// No segment is ever closed: the disk has no room for indexes.
		"no indexes": {Foreground: true, RingBytes: 1},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, fs := context.Background(), vfs.NewMem()
			fs.Inject(func(op vfs.Op) error {
				if name == "no indexes" && op.Kind == vfs.OpCreate && path.Ext(op.Name) == tempSuffix && path.Ext(op.Name[:len(op.Name)-len(tempSuffix)]) == idxSuffix {
					return syscall.ENOSPC
				}
				return nil
			})
			o.Dir, o.FS, o.SegmentBytes = "log", fs, 8<<10
			l, err := Open(ctx, o)
			if err != nil {
				t.Fatal(err)
			}
			defer l.Close()
			quit := make(chan struct{})
			var writers sync.WaitGroup
			writers.Go(func() {
				for n := 0; ; n++ {
					select {
					case <-quit:
						return
					default:
					}
					if _, err := l.Append(ctx, oneWrite(fmt.Sprintf("s%d", n%5), int64(n/5), n+1)); err != nil {
						t.Error(err)
						return
					}
				}
			})
			b := &store{fs: vfs.NewMem(), tags: map[string]string{}}
			r, copied := rand.New(rand.NewPCG(3, 3)), 0
			for tail := eventstore.Position(0); tail < 600; {
				until := tail + eventstore.Position(r.IntN(40))
				for tail < until {
					if tail, err = l.Tail(ctx); err != nil {
						t.Fatal(err)
					}
				}
				s, err := l.Snapshot(ctx)
				if err != nil {
					t.Fatal(err)
				}
				n, err := b.take(s)
				s.Close()
				if err != nil {
					t.Fatal(err)
				}
				copied += n
				b.restored(t, l, s)
				tail = max(tail, s.Position)
			}
			close(quit)
			writers.Wait()
			t.Logf("%d files copied", copied)
		})
	}
}

// TestSnapshotOfDamage: what rots in a log that is open is noticed by who copies it,
// whether the file is full, compressed or being written.
func TestSnapshotOfDamage(t *testing.T) {
	for name, o := range map[string]Options{"compressed": {}, "uncompressed": {Uncompressed: true}} {
		t.Run(name, func(t *testing.T) {
			ctx, fs := context.Background(), vfs.NewMem()
			o.Dir, o.FS, o.Foreground, o.SegmentBytes = "log", fs, true, 8<<10
			l, err := Open(ctx, o)
			must(t, err)
			defer l.Close()
			for n := range 60 {
				_, err := l.Append(ctx, oneWrite("s", int64(n), n+1))
				must(t, err)
			}
			s, err := l.Snapshot(ctx)
			must(t, err)
			defer s.Close()
			tried := 0
			for _, f := range s.Files {
				if path.Ext(f.Name) != segSuffix || f.Size == f.FrontBytes {
					continue // the front of a file that is being written is not read
				}
				must(t, s.Check(ctx, f))
				for at := f.Size / 2; at < f.Size; at += f.Size / 9 {
					flip := func(b []byte) { b[0] ^= 4 }
					fs.Corrupt(path.Join("log", f.Name), at, 1, flip)
					var damage *CorruptError
					if err := s.Check(ctx, f); !errors.As(err, &damage) || damage.File != f.Name || damage.Offset > at {
						t.Errorf("%s, damaged at byte %d: %v", f.Name, at, err)
					}
					fs.Corrupt(path.Join("log", f.Name), at, 1, flip)
					tried++
				}
			}
			if len(s.Files) < 4 || tried == 0 {
				t.Errorf("%d files, %d places: too few to tell", len(s.Files), tried)
			}
		})
	}
}
