package overlay

import (
	"os"

	"golang.org/x/sys/unix"
)

// DropCache gives up the clean pages of the disk's file, so that the disk is read.
func (f *file) DropCache() error {
	if f.disk == nil {
		return nil
	}
	if err := unix.Fadvise(int(f.disk.Fd()), 0, 0, unix.FADV_DONTNEED); err != nil {
		return &os.PathError{Op: "fadvise", Path: f.disk.Name(), Err: err}
	}
	return nil
}
