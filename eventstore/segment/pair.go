package segment

import (
	"errors"
	"io"
	"io/fs"
	"path"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// pairFS is a directory and its mirror as one: what changes is changed in both,
// what is read comes from the first. A call returns when both sides have done it;
// they work side by side, so that it takes as long as the slower one.
type pairFS struct {
	vfs.FS
	dir, mirror string
	inTurn      bool // one side after the other: the order of all calls is fixed
}

// other is the name of a file, or of the directory itself, in the mirror.
func (p *pairFS) other(name string) string {
	if name == p.dir {
		return p.mirror
	}
	return path.Join(p.mirror, path.Base(name))
}

// both does one thing on each side.
func (p *pairFS) both(first, second func() error) error {
	if p.inTurn {
		return worse(first(), second())
	}
	c := make(chan error, 1)
	go func() { c <- second() }()
	err := first()
	return worse(err, <-c)
}

// worse is the error that says more: that a disk is full is no damage, and must not
// hide what is.
func worse(a, b error) error {
	if a == nil || b != nil && vfs.IsFull(a) {
		return b
	}
	return a
}

// Create makes the file on both sides, or on none.
func (p *pairFS) Create(name string) (vfs.File, error) {
	var a, b vfs.File
	err := p.both(
		func() (err error) { a, err = p.FS.Create(name); return err },
		func() (err error) { b, err = p.FS.Create(p.other(name)); return err },
	)
	if err == nil {
		return &pairFile{File: a, second: b, fs: p}, nil
	}
	// What was made here is taken back; should that fail, the next Open does it.
	if a != nil {
		_ = errors.Join(a.Close(), p.FS.Remove(name))
	}
	if b != nil {
		_ = errors.Join(b.Close(), p.FS.Remove(p.other(name)))
	}
	return nil, err
}

// Open opens both sides of a segment. An index is never changed in place: that of
// the first side is enough.
func (p *pairFS) Open(name string) (vfs.File, error) {
	a, err := p.FS.Open(name)
	if err != nil || path.Ext(name) != segSuffix {
		return a, err
	}
	b, err := p.FS.Open(p.other(name))
	if err != nil {
		return nil, errors.Join(err, a.Close())
	}
	return &pairFile{File: a, second: b, fs: p}, nil
}

// Rename is done on one side after the other: a crash between them leaves the new
// file on one side only, and the next Open evens that out.
func (p *pairFS) Rename(from, to string) error {
	if err := p.FS.Rename(from, to); err != nil {
		return err
	}
	if err := p.FS.Rename(p.other(from), p.other(to)); err != nil {
		return &halfError{err}
	}
	return nil
}

// halfError is a change that was made on one side and failed on the other. It does
// not count as a full disk: the sides differ now, and only Open can mend that.
type halfError struct{ cause error }

func (e *halfError) Error() string { return e.cause.Error() }

func (e *halfError) Unwrap() error {
	if vfs.IsFull(e.cause) {
		return nil
	}
	return e.cause
}

// Remove takes a file away on both sides; it may be there on one only.
func (p *pairFS) Remove(name string) error {
	a, b := p.FS.Remove(name), p.FS.Remove(p.other(name))
	if a == nil && errors.Is(b, fs.ErrNotExist) {
		return nil
	}
	if b == nil && errors.Is(a, fs.ErrNotExist) {
		return nil
	}
	return worse(a, b)
}

func (p *pairFS) MkdirAll(dir string) error {
	return p.both(
		func() error { return p.FS.MkdirAll(dir) },
		func() error { return p.FS.MkdirAll(p.other(dir)) },
	)
}

func (p *pairFS) SyncDir(dir string) error {
	return p.both(
		func() error { return p.FS.SyncDir(dir) },
		func() error { return p.FS.SyncDir(p.other(dir)) },
	)
}

// Lock locks both directories: another log must not have ours as its mirror.
func (p *pairFS) Lock(name, holder string) (io.Closer, error) {
	a, err := p.FS.Lock(name, holder)
	if err != nil {
		return nil, err
	}
	b, err := p.FS.Lock(p.other(name), holder)
	if err != nil {
		return nil, errors.Join(err, a.Close())
	}
	return closers{a, b}, nil
}

type closers []io.Closer

func (cs closers) Close() error {
	var errs []error
	for _, c := range cs {
		errs = append(errs, c.Close())
	}
	return errors.Join(errs...)
}

// pairFile is a file and its mirror.
type pairFile struct {
	vfs.File
	second vfs.File
	fs     *pairFS
}

func (f *pairFile) WriteAt(b []byte, off int64) (n int, err error) {
	var m int
	err = f.fs.both(
		func() (err error) { n, err = f.File.WriteAt(b, off); return err },
		func() (err error) { m, err = f.second.WriteAt(b, off); return err },
	)
	return min(n, m), err
}

func (f *pairFile) Sync() error      { return f.fs.both(f.File.Sync, f.second.Sync) }
func (f *pairFile) DropCache() error { return f.fs.both(f.File.DropCache, f.second.DropCache) }
func (f *pairFile) Close() error     { return errors.Join(f.File.Close(), f.second.Close()) }
func (f *pairFile) Truncate(size int64) error {
	return f.fs.both(
		func() error { return f.File.Truncate(size) },
		func() error { return f.second.Truncate(size) },
	)
}

// copiesOf is a file, or each side of it in a mirrored log.
func copiesOf(f vfs.File) []vfs.File {
	if p, ok := f.(*pairFile); ok {
		return []vfs.File{p.File, p.second}
	}
	return []vfs.File{f}
}
