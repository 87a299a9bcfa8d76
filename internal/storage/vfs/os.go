//go:build unix

package vfs

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// OS is the file system of the operating system.
var OS FS = osFS{}

// maxHolder bounds what is read from a lock file that somebody else wrote.
const maxHolder = 4096

type osFS struct{}

func (osFS) Create(name string) (File, error) {
	return openOS(name, os.O_RDWR|os.O_CREATE|os.O_EXCL)
}

func (osFS) Open(name string) (File, error) { return openOS(name, os.O_RDWR) }

func openOS(name string, flag int) (File, error) {
	f, err := os.OpenFile(name, flag, 0o600)
	if err != nil {
		return nil, err
	}
	return &osFile{f}, nil
}

func (osFS) Rename(from, to string) error { return os.Rename(from, to) }
func (osFS) Remove(name string) error     { return os.Remove(name) }

func (osFS) List(dir string) ([]string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	names := make([]string, len(entries))
	for i, e := range entries {
		names[i] = e.Name()
	}
	return names, nil
}

// MkdirAll makes one level at a time and syncs the parent after each: a
// directory whose own entry is lost takes all its files with it.
func (o osFS) MkdirAll(dir string) error {
	dir = filepath.Clean(dir)
	if info, err := os.Stat(dir); err == nil {
		if !info.IsDir() {
			return &fs.PathError{Op: "mkdir", Path: dir, Err: syscall.ENOTDIR}
		}
		return nil
	}
	parent := filepath.Dir(dir)
	if parent != dir {
		if err := o.MkdirAll(parent); err != nil {
			return err
		}
	}
	if err := os.Mkdir(dir, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	return o.SyncDir(parent)
}

func (osFS) SyncDir(dir string) error { return SyncDir(dir) }

func (osFS) Lock(name, holder string) (io.Closer, error) {
	f, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE, 0o600)
	if errors.Is(err, syscall.EISDIR) {
		return lockDir(name)
	}
	if err != nil {
		return nil, err
	}
	if err := flock(f); err != nil {
		defer f.Close()
		if !errors.Is(err, syscall.EWOULDBLOCK) {
			return nil, fmt.Errorf("lock %s: %w", name, err)
		}
		b, _ := io.ReadAll(io.LimitReader(f, maxHolder)) // a name is better than none
		return nil, &HeldError{Name: name, Holder: strings.TrimSpace(string(b))}
	}
	// The lock is ours already: what the file says only helps people, so a full
	// disk does not matter here.
	if err := errors.Join(f.Truncate(0), writeString(f, holder+"\n")); err != nil && !IsFull(err) {
		f.Close()
		return nil, fmt.Errorf("lock %s: %w", name, err)
	}
	return heldLock{f}, nil
}

// lockDir locks a directory itself. A file system that makes flock out of locks of
// bytes (NFS) can't do that: there the lock file has to be enough.
func lockDir(name string) (io.Closer, error) {
	d, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	switch err := flock(d); {
	case errors.Is(err, syscall.EWOULDBLOCK):
		d.Close()
		return nil, &HeldError{Name: name}
	case err != nil && !errors.Is(err, syscall.EBADF) && !errors.Is(err, errors.ErrUnsupported):
		d.Close()
		return nil, fmt.Errorf("lock %s: %w", name, err)
	}
	return heldLock{d}, nil
}

type heldLock struct{ f *os.File }

// Close unlocks first. A child process shares the open file until its exec, and would keep the lock.
func (l heldLock) Close() error {
	_ = syscall.Flock(int(l.f.Fd()), syscall.LOCK_UN) // closing releases it too
	return l.f.Close()
}

func flock(f *os.File) error {
	for {
		err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
		if err != syscall.EINTR {
			return err
		}
	}
}

func writeString(f *os.File, s string) error {
	_, err := f.WriteAt([]byte(s), 0)
	return err
}

type osFile struct{ f *os.File }

func (o *osFile) ReadAt(p []byte, off int64) (int, error)  { return o.f.ReadAt(p, off) }
func (o *osFile) WriteAt(p []byte, off int64) (int, error) { return o.f.WriteAt(p, off) }
func (o *osFile) Truncate(size int64) error                { return o.f.Truncate(size) }
func (o *osFile) Close() error                             { return o.f.Close() }

func (o *osFile) Size() (int64, error) {
	info, err := o.f.Stat()
	if err != nil {
		return 0, err
	}
	return info.Size(), nil
}
