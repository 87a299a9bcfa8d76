//go:build unix

package vfs

import (
	"path/filepath"
	"syscall"
	"testing"
)

func TestLockIsReleasedWhileItsFileIsShared(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{dir, filepath.Join(dir, "lock")} {
		for range 2 {
			lock, err := OS.Lock(name, "test")
			if err != nil {
				t.Fatal(err)
			}
			inherited, err := syscall.Dup(int(lock.(heldLock).f.Fd())) // as a fork does
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = syscall.Close(inherited) })
			if err := lock.Close(); err != nil {
				t.Fatal(err)
			}
		}
	}
}
