package bucket

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// directory is a Bucket whose objects are files that only their owner can read.
type directory string

// IsDirectory reports whether b is in the file system.
func IsDirectory(b Bucket) bool {
	_, is := b.(directory)
	return is
}

func (d directory) String() string { return string(d) }

func (d directory) path(name string) string {
	return filepath.Join(string(d), filepath.FromSlash(name))
}

func (d directory) Put(_ context.Context, name string, content []byte) error {
	dir := filepath.Dir(d.path(name))
	if err := makeDurableDir(dir); err != nil {
		return err
	}
	f, err := os.CreateTemp(dir, ".partial-")
	if err != nil {
		return err
	}
	_, err = f.Write(content)
	if err = errors.Join(err, f.Sync(), f.Close()); err == nil {
		err = os.Rename(f.Name(), d.path(name))
	}
	if err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return vfs.SyncDir(dir)
}

func makeDurableDir(dir string) error {
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := makeDurableDir(filepath.Dir(dir)); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return vfs.SyncDir(filepath.Dir(dir))
}

func (d directory) Get(_ context.Context, name string) ([]byte, error) {
	if info, err := os.Stat(d.path(name)); err == nil && info.Size() > maxObjectBytes {
		return nil, fmt.Errorf("read %s: %w", d.path(name), errTooLarge)
	}
	return os.ReadFile(d.path(name))
}

func (d directory) List(_ context.Context, dir string) (entries []Entry, err error) {
	files, err := os.ReadDir(d.path(dir))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, f := range files {
		switch info, err := f.Info(); {
		case errors.Is(err, fs.ErrNotExist): // renamed or deleted meanwhile
		case err != nil:
			return nil, err
		case f.IsDir():
			entries = append(entries, Entry{Name: f.Name() + "/"})
		default:
			entries = append(entries, Entry{f.Name(), info.Size()})
		}
	}
	return entries, err
}

func (d directory) Delete(_ context.Context, name string) error {
	if err := os.Remove(d.path(name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if dir := filepath.Dir(d.path(name)); dir != filepath.Clean(string(d)) {
		_ = os.Remove(dir) // succeeds only if it is empty: S3 has no empty directories either
	}
	return nil
}
