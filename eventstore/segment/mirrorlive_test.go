package segment

import (
	"context"
	"errors"
	"strings"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// TestMirrorFallsBehind runs a log without its mirror for a while: with it again,
// the mirror is brought up.
func TestMirrorFallsBehind(t *testing.T) {
	for _, packed := range []bool{false, true} {
		m := newMirrored(t, 5, 10<<10, false)
		fs := m.fs.Clone()
		o := m.withFS(fs)
		o.Mirror, o.Uncompressed = "", !packed
		l, err := Open(m.ctx, o)
		must(t, err)
		for range 40 {
			_, err := l.Append(m.ctx, m.next(3))
			must(t, err)
			m.ack()
		}
		must(t, l.Compact(m.ctx))
		must(t, l.Close())
		l, err = Open(m.ctx, m.withFS(fs))
		must(t, err)
		for r, err := range l.Verify(m.ctx) {
			if err != nil || len(r.Notes) > 0 {
				t.Errorf("%s: %v %v", r.Name, r.Notes, err)
			}
		}
		must(t, l.Close())
		o.Dir = "mirror"
		if l, err = Open(m.ctx, o); err != nil {
			t.Fatal(err)
		}
		if err, silent := m.use(l); err != nil || silent != nil {
			t.Errorf("the mirror alone: %v, %v", err, silent)
		}
		must(t, l.Close())
	}
}

// TestMirrorFails lets each call on the mirror's side fail once: the log is
// poisoned or never opened, and nothing is lost.
func TestMirrorFails(t *testing.T) {
	tried := 0
	for k := 1; ; k += 1 + scaledDown(2) {
		w, fs := newWorkload(9, Options{Mirror: "mirror"}), vfs.NewCrashMem()
		n, failed := 0, false
		fs.Inject(func(op vfs.Op) error {
			if !strings.HasPrefix(op.Name, "mirror") || op.Kind == vfs.OpRead || op.Kind == vfs.OpOpen || op.Kind == vfs.OpRemove {
				return nil
			}
			if n++; n != k {
				return nil
			}
			failed = true
			return syscall.EIO
		})
		l, err := w.open(fs)
		for step := 0; step < 20 && err == nil; step++ {
			l, err = w.step(l, fs)
		}
		if l != nil {
			l.Close()
			if failed && l.Err() == nil {
				t.Fatalf("call %d: the log is not poisoned", k)
			}
		}
		if !failed {
			break
		}
		tried++
		if err != nil && !errors.Is(err, syscall.EIO) && !errors.Is(err, eventstore.ErrUnavailable) {
			t.Fatalf("call %d: %v, want the cause", k, err)
		}
		fs.Inject(nil)
		if err := w.survive(fs.Crash(vfs.Crash{}), w.ackedNow()); err != nil {
			t.Fatalf("call %d: %v", k, err)
		}
	}
	t.Logf("%d calls on the mirror's side failed: 0 lost", tried)
	if tried == 0 {
		t.Error("nothing was tried")
	}
}

// scaledDown leaves some of the cases out of an ordinary run.
func scaledDown(n int) int {
	if torture.Share > 0 {
		return 0
	}
	return n
}

// TestReadsAreMendedLive damages an open log, one copy of it, where it has been
// written and where it is being written.
func TestReadsAreMendedLive(t *testing.T) {
	ctx := context.Background()
	m := newMirrored(t, 8, 12<<10, false)
	fs := m.fs.Clone()
	l, err := Open(ctx, m.withFS(fs))
	must(t, err)
	defer l.Close()
	for range 3 {
		_, err := l.Append(ctx, m.next(3))
		must(t, err)
		m.ack()
	}
	places := 0
	for _, s := range l.segs {
		off := s.file.framesStart()
		for pos := s.first; pos <= s.last; {
			b := fs.Bytes(s.path)
			h, wrong := parseFrameHeader(b[off:], commitMagic, s.file)
			if wrong != "" {
				t.Fatal(wrong)
			}
			fs.Corrupt(s.path, off+frameHeaderBytes+20, 1, func(p []byte) { p[0] ^= 8 })
			places++
			off, pos = off+int64(h.length), pos+uint64(h.count)
		}
	}
	if err, silent := m.use(l); err != nil || silent != nil {
		t.Errorf("%v, %v", err, silent)
	}
	t.Logf("%d places damaged in an open log, %d repairs", places, len(l.Repairs()))
	if len(l.Repairs()) == 0 {
		t.Error("nothing was repaired")
	}
}
