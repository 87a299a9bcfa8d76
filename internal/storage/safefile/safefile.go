// Package safefile keeps a small file that is a secret, such as keys: replaced as
// a whole, durable before anybody is told, written by one process at a time, and
// readable by its owner alone.
//
// A crash at any point leaves the file as it was or as it was to become. Readers
// take no lock: they see the one or the other.
package safefile

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

const (
	// MaxBytes bounds the file. It is read whole, again and again: what grows
	// over this belongs in a database.
	MaxBytes = 8 << 20
	// lockWait bounds the wait for another writer. One write takes two syncs,
	// so on a slow disk some twenty others may be before us.
	lockWait = 5 * time.Second
	// lockPoll is how often a lock that another process holds is tried again.
	lockPoll = 5 * time.Millisecond
)

// Errors; wrapped with the file's name.
var (
	// ErrExposed: the file's mode lets others read or change it.
	ErrExposed = errors.New("the file is accessible to other users: its mode must be 600")
	// ErrOwner: the file is another user's. Replacing it would take it away
	// from that user, whose server could no longer read it.
	ErrOwner = errors.New("the file belongs to another user: run this as its owner")
	// ErrBusy: another writer held the file for too long. Nothing was done.
	ErrBusy = errors.New("another process is modifying the file; try again")
	// ErrTooLarge: the file is, or would be, larger than MaxBytes.
	ErrTooLarge = errors.New("the file is too large")
)

// File is one such file. Its methods may be called concurrently, also on several
// Files of the same name and in several processes.
type File struct {
	fs   vfs.FS
	name string
	turn chan struct{} // one writer of this process at a time, in order
}

// New names a file; it need not exist, its folder must.
func New(fsys vfs.FS, name string) *File {
	return &File{fs: fsys, name: name, turn: make(chan struct{}, 1)}
}

// Name is the file's path.
func (f *File) Name() string { return f.name }

// Read returns the content. A file that was never written is fs.ErrNotExist.
func (f *File) Read() ([]byte, error) {
	if f.fs == vfs.OS {
		info, err := os.Stat(f.name)
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", f.name, err)
		}
		if Exposed(f.name, info) {
			return nil, fmt.Errorf("read %s: %w", f.name, ErrExposed)
		}
		if info.Size() > MaxBytes {
			return nil, fmt.Errorf("read %s: %w", f.name, ErrTooLarge)
		}
	}
	read := f.read
	if f.fs == vfs.OS { // which opens files to be written as well: the disk may be one that can only be read
		read = func() ([]byte, error) { return os.ReadFile(f.name) }
	}
	b, err := read()
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", f.name, err)
	}
	return b, nil
}

func (f *File) read() (b []byte, err error) {
	file, err := f.fs.Open(f.name)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	size, err := file.Size()
	if err != nil {
		return nil, err
	}
	if size > MaxBytes {
		return nil, ErrTooLarge
	}
	b = make([]byte, size)
	if _, err := io.ReadFull(io.NewSectionReader(file, 0, size), b); err != nil {
		return nil, err
	}
	return b, nil
}

// Change replaces the content by what change makes of it. old is nil when there is
// no file yet; a result of nil leaves everything as it is. When Change returns nil,
// the new content is durable. After an error the file has the old content, but for
// one case: when the folder could not be synced it may have either.
//
// change must not call methods of f. Its error is returned as it is.
func (f *File) Change(ctx context.Context, change func(old []byte) ([]byte, error)) (err error) {
	ctx, cancel := context.WithTimeout(ctx, lockWait)
	defer cancel()
	select {
	case f.turn <- struct{}{}:
		defer func() { <-f.turn }()
	case <-ctx.Done():
		return fmt.Errorf("change %s: %w", f.name, ErrBusy)
	}
	lock, err := f.lock(ctx)
	if err != nil {
		return fmt.Errorf("change %s: %w", f.name, err)
	}
	defer func() {
		if closeErr := lock.Close(); err == nil {
			err = closeErr
		}
	}()
	if f.fs == vfs.OS {
		if err := ownedByUs(f.name); err != nil {
			return fmt.Errorf("change %s: %w", f.name, err)
		}
	}
	old, err := f.Read()
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	content, err := change(old)
	if err != nil || content == nil {
		return err
	}
	if err := f.replace(content); err != nil {
		return fmt.Errorf("change %s: %w", f.name, err)
	}
	return nil
}

// Write replaces a file as atomically and durably as Change, for a caller that already keeps
// other writers out.
func Write(fsys vfs.FS, name string, content []byte) error {
	return New(fsys, name).replace(content)
}

// lock keeps other processes out. The lock file stays: to remove it would let two
// processes lock two files of the same name.
func (f *File) lock(ctx context.Context) (io.Closer, error) {
	for {
		lock, err := f.fs.Lock(f.name+".lock", fmt.Sprintf("process %d", os.Getpid()))
		var held *vfs.HeldError
		if !errors.As(err, &held) {
			return lock, err
		}
		if clock.Sleep(ctx, lockPoll) != nil {
			return nil, fmt.Errorf("%w: held by %s", ErrBusy, held.Holder)
		}
	}
}

// replace writes aside and renames. A crash before the rename is durable leaves
// the old file, and perhaps the one aside, which the next change removes.
func (f *File) replace(content []byte) error {
	if len(content) > MaxBytes {
		return ErrTooLarge
	}
	aside := f.name + ".new"
	if err := f.fs.Remove(aside); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	file, err := f.fs.Create(aside) // mode 600 from its first byte
	if err != nil {
		return err
	}
	_, err = file.WriteAt(content, 0)
	if err == nil {
		err = file.Sync()
	}
	if err = errors.Join(err, file.Close()); err != nil {
		return errors.Join(err, f.fs.Remove(aside))
	}
	if err := f.fs.Rename(aside, f.name); err != nil {
		return errors.Join(err, f.fs.Remove(aside))
	}
	return f.fs.SyncDir(path.Dir(f.name))
}
