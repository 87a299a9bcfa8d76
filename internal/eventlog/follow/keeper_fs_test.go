package follow

import (
	"errors"
	"math/rand/v2"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// A kill or a loss of power at any call of the file system leaves the old
// checkpoint or the new one, and the next save works.
func TestFSFileKeepsOldOrNew(t *testing.T) {
	states := 0
	for power := range 2 {
		for last := 1; ; last++ {
			disk := vfs.NewCrashMem()
			if err := disk.MkdirAll("/cursors"); err != nil {
				t.Fatal(err)
			}
			f := FSFile{disk, "/cursors/rails"}
			if data, err := f.Load(); data != nil || err != nil {
				t.Fatalf("without a file: %q, %v", data, err)
			}
			if err := errors.Join(f.Save([]byte("old")), disk.SyncDir("/cursors")); err != nil {
				t.Fatal(err)
			}
			var after *vfs.Mem
			calls := 0
			disk.Inject(func(vfs.Op) error {
				if calls++; calls == last {
					if after = disk.Clone(); power == 1 {
						after = disk.CrashClone(rand.New(rand.NewPCG(uint64(last), 1)))
					}
				}
				if calls >= last {
					return syscall.EIO
				}
				return nil
			})
			err := f.Save([]byte("new, and longer"))
			if after == nil {
				if err != nil {
					t.Fatal(err)
				}
				break
			}
			states++
			f.FS = after
			if data, err := f.Load(); err != nil || string(data) != "old" && string(data) != "new, and longer" {
				t.Errorf("power lost: %d, call %d: %q, %v", power, last, data, err)
			}
			if err := f.Save([]byte("next")); err != nil {
				t.Errorf("power lost: %d, call %d: the next save: %v", power, last, err)
			}
			if data, err := f.Load(); err != nil || string(data) != "next" {
				t.Errorf("power lost: %d, call %d: after the next save: %q, %v", power, last, data, err)
			}
		}
	}
	if states < 8 {
		t.Errorf("only %d states", states)
	}
	disk := vfs.NewMem()
	file, err := disk.Create("/rails")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := file.WriteAt([]byte("something else"), 0); err != nil {
		t.Fatal(err)
	}
	if data, err := (FSFile{disk, "/rails"}).Load(); !errors.Is(err, ErrDamaged) {
		t.Errorf("not a checkpoint: %q, %v", data, err)
	}
}
