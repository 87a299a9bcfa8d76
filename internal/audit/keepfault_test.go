package audit_test

import (
	"errors"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// A checkpoint that was put in place, but not made durable for an error of the
// disk, is this process's own: the next one takes its place, at whichever call the
// error comes.
func TestSignAfterAnErrorOfTheDisk(t *testing.T) {
	all := synthetic(20)
	for call := 1; ; call++ {
		s, store := newShop(t), &events{all: all.all[:10]}
		c := s.mustOpen(t, store)
		if _, err := c.Sign(t.Context()); err != nil {
			t.Fatal(err)
		}
		calls := 0
		s.fs.Inject(func(op vfs.Op) error {
			if op.Kind != vfs.OpRead && op.Kind != vfs.OpOpen {
				if calls++; calls == call {
					return syscall.EIO
				}
			}
			return nil
		})
		store.all = all.all[:15]
		_, err := c.Sign(t.Context())
		s.fs.Inject(nil)
		if calls < call {
			if call < 6 {
				t.Errorf("only %d calls", calls)
			}
			return
		}
		if err != nil && !errors.Is(err, syscall.EIO) {
			t.Errorf("call %d: %v", call, err)
		}
		// Nor does it matter what comes of the try after that.
		s.fs.Inject(func(op vfs.Op) error {
			if op.Kind == vfs.OpCreate {
				return syscall.EIO
			}
			return nil
		})
		store.all = all.all[:18]
		if _, err := c.Sign(t.Context()); !errors.Is(err, syscall.EIO) {
			t.Errorf("call %d, and then no file can be made: %v", call, err)
		}
		s.fs.Inject(nil)
		store.all = all.all
		if signed, err := c.Sign(t.Context()); err != nil || signed.Size != 20 {
			t.Errorf("call %d failed, and then: %+v, %v", call, signed, err)
		}
		if latest, found, err := audit.ReadLatest(s.fs, "/checkpoints", s.key.Public); err != nil || !found || latest.Size != 20 {
			t.Errorf("call %d failed: %+v, %v, %v is kept", call, latest, found, err)
		}
	}
}
