//go:build unix

package fileset

import (
	"errors"
	"os"
	"syscall"
	"time"
)

// ErrBusy says that another process is writing to the destination.
var ErrBusy = errors.New("another backup is being written to this directory")

// lock keeps other processes out. It dies with its holder.
func lock(name string) (unlock func(), err error) {
	f, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	for deadline := time.Now().Add(lockWait); ; time.Sleep(lockWait / 10) {
		err = syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
		if err == nil {
			return func() { f.Close() }, nil
		}
		if err != syscall.EWOULDBLOCK && err != syscall.EINTR {
			f.Close()
			return nil, &os.PathError{Op: "lock", Path: name, Err: err}
		}
		if time.Now().After(deadline) {
			f.Close()
			return nil, ErrBusy
		}
	}
}
