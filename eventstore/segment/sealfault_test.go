package segment

import (
	"errors"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// A seal whose sync failed is in the page cache and not on the disk. The next
// process must not take it for written: without a seal, damage to the last commit
// would be cut off as if it had never been acknowledged.
func TestSealWhoseSyncFailedIsWrittenAgain(t *testing.T) {
	fs := vfs.NewCrashMem()
	o := Options{Dir: "log", FS: fs, SealAfter: -1, Foreground: true}
	l, err := Open(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := l.Append(t.Context(), oneWrite("s", 0, 1)); err != nil {
		t.Fatal(err)
	}
	fs.Inject(func(op vfs.Op) error {
		if op.Kind == vfs.OpSync {
			return syscall.EIO
		}
		return nil
	})
	if err := l.Seal(t.Context()); err == nil {
		t.Fatal("sealed without a disk")
	}
	killed := fs.Clone()
	l.Close()

	o.FS = killed
	if l, err = Open(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	after := killed.Crash(vfs.Crash{}) // the power fails: what was not synced is gone
	name := "log/" + segName(1)
	after.Corrupt(name, int64(len(after.Bytes(name)))-DefaultSectorBytes+frameHeaderBytes, 1, func(p []byte) { p[0] ^= 1 })
	o.FS = after
	if l, err = Open(t.Context(), o); !errors.Is(err, eventstore.ErrCorrupt) {
		t.Errorf("the last commit is damaged: %v, want it refused", err)
	}
	if l != nil {
		l.Close()
	}
}

// The operating system reports a write error to one sync only. If that is the background sync of
// preallocated space, the commit whose data it dropped must not be acknowledged.
func TestCommitFailsWithConcurrentSync(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fs := vfs.NewCrashMem()
		l, err := Open(t.Context(), Options{Dir: "log", FS: fs, SealAfter: -1, Foreground: true})
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		s := l.segs[0]
		h, err := l.files.acquire(s.path)
		if err != nil {
			t.Fatal(err)
		}
		defer l.files.release(h)

		var syncs atomic.Int32
		fail := make(chan struct{})
		fs.Inject(func(op vfs.Op) error {
			if op.Kind != vfs.OpSync || syncs.Add(1) > 1 {
				return nil
			}
			<-fail
			return syscall.EIO
		})
		go l.syncRoom(h, s)
		synctest.Wait()
		appended := make(chan error, 1)
		go func() {
			_, err := l.Append(t.Context(), oneWrite("s", 0, 1))
			appended <- err
		}()
		synctest.Wait()
		close(fail)
		if err := <-appended; !errors.Is(err, eventstore.ErrUnknownOutcome) {
			t.Errorf("append returned %v, want ErrUnknownOutcome", err)
		}
	})
}
