//go:build unix

// Package overlay is a file system on which a program can be run without anything
// happening to the disk: it reads files of the operating system, which it opens for
// reading only, and keeps everything that is written, renamed or removed in memory.
// Afterwards Changes tells what would have become of the files.
//
// It is for looking at data whose reader repairs on opening.
package overlay

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"syscall"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// maxHolder bounds what is read from a lock file that somebody else wrote.
const maxHolder = 4096

// FS implements vfs.FS. All methods may be called concurrently.
type FS struct {
	mu    sync.Mutex
	nodes map[string]*node // that are not as on the disk; nil: removed
	dirs  map[string]bool  // made here
}

// New is an overlay over the operating system's files as they are.
func New() *FS { return &FS{nodes: map[string]*node{}, dirs: map[string]bool{}} }

// find returns the node of a file. It needs f.mu.
func (f *FS) find(op, name string) (*node, error) {
	if n, ok := f.nodes[name]; ok {
		if n == nil {
			return nil, &fs.PathError{Op: op, Path: name, Err: syscall.ENOENT}
		}
		return n, nil
	}
	info, err := os.Stat(name)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, &fs.PathError{Op: op, Path: name, Err: syscall.EISDIR}
	}
	n := &node{path: name, was: info.Size(), size: info.Size(), under: info.Size(), first: -1}
	f.nodes[name] = n
	return n, nil
}

// Create makes an empty file, in memory.
func (f *FS) Create(name string) (vfs.File, error) {
	name = path.Clean(name)
	f.mu.Lock()
	defer f.mu.Unlock()
	if _, err := f.find("create", name); err == nil {
		return nil, &fs.PathError{Op: "create", Path: name, Err: syscall.EEXIST}
	} else if !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if !f.isDir(path.Dir(name)) {
		return nil, &fs.PathError{Op: "create", Path: name, Err: syscall.ENOENT}
	}
	n := &node{made: true, first: 0}
	f.nodes[name] = n
	return &file{node: n}, nil
}

// Open opens a file of the disk or of memory.
func (f *FS) Open(name string) (vfs.File, error) {
	name = path.Clean(name)
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.find("open", name)
	if err != nil {
		return nil, err
	}
	if n.made {
		return &file{node: n}, nil
	}
	disk, err := os.Open(n.path)
	if err != nil {
		return nil, err
	}
	return &file{node: n, disk: disk}, nil
}

// Rename moves a file and replaces what is there, in memory.
func (f *FS) Rename(from, to string) error {
	from, to = path.Clean(from), path.Clean(to)
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.find("rename", from)
	if err != nil {
		return err
	}
	f.nodes[from], f.nodes[to] = nil, n
	return nil
}

// Remove removes a file, in memory.
func (f *FS) Remove(name string) error {
	name = path.Clean(name)
	f.mu.Lock()
	defer f.mu.Unlock()
	if _, err := f.find("remove", name); err != nil {
		return err
	}
	f.nodes[name] = nil
	return nil
}

// List returns the sorted names of dir.
func (f *FS) List(dir string) ([]string, error) {
	dir = path.Clean(dir)
	f.mu.Lock()
	defer f.mu.Unlock()
	entries, err := os.ReadDir(dir)
	if err != nil && !(f.dirs[dir] && errors.Is(err, fs.ErrNotExist)) {
		return nil, err
	}
	var names []string
	for _, e := range entries {
		if n, ok := f.nodes[path.Join(dir, e.Name())]; !ok || n != nil {
			names = append(names, e.Name())
		}
	}
	for name, n := range f.nodes {
		if n != nil && path.Dir(name) == dir && !slices.Contains(names, path.Base(name)) {
			names = append(names, path.Base(name))
		}
	}
	slices.Sort(names)
	return names, nil
}

// isDir needs f.mu.
func (f *FS) isDir(dir string) bool {
	if f.dirs[dir] {
		return true
	}
	info, err := os.Stat(dir)
	return err == nil && info.IsDir()
}

// MkdirAll makes dir, in memory.
func (f *FS) MkdirAll(dir string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	for dir = path.Clean(dir); !f.isDir(dir); dir = path.Dir(dir) {
		f.dirs[dir] = true
	}
	return nil
}

// SyncDir does nothing: nothing here is durable.
func (f *FS) SyncDir(string) error { return nil }

// Lock takes the lock on the disk if there is a lock file and it may be opened:
// whoever would write holds it. It does not write down who we are.
func (f *FS) Lock(name, _ string) (io.Closer, error) {
	lock, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
		return io.NopCloser(nil), nil
	}
	if err != nil {
		return nil, err
	}
	for {
		err = syscall.Flock(int(lock.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
		if err != syscall.EINTR {
			break
		}
	}
	if errors.Is(err, syscall.EWOULDBLOCK) {
		b, _ := io.ReadAll(io.LimitReader(lock, maxHolder)) // a name is better than none
		lock.Close()
		return nil, &vfs.HeldError{Name: name, Holder: strings.TrimSpace(string(b))}
	}
	if err != nil {
		lock.Close()
		return nil, &fs.PathError{Op: "lock", Path: name, Err: err}
	}
	return lock, nil
}

// Change is what would have happened to a file of the disk.
type Change struct {
	Name string
	Kind Kind
	// Offset is the first byte that differs, for Changed and Cut.
	Offset int64
	// Size is what the file would have had, and Was what it has.
	Size, Was int64
}

// Kind of a Change.
type Kind string

// Kinds of changes.
const (
	Made     Kind = "made"     // there is no such file on the disk
	Replaced Kind = "replaced" // another file was put in its place
	Removed  Kind = "removed"
	Changed  Kind = "changed"
	Cut      Kind = "cut" // only its end
)

// Changes lists what differs from the disk, by name.
func (f *FS) Changes() (all []Change) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for name, n := range f.nodes {
		info, err := os.Lstat(name)
		onDisk := err == nil
		switch {
		case n == nil && onDisk:
			all = append(all, Change{Name: name, Kind: Removed, Was: info.Size()})
		case n == nil:
		case !onDisk:
			all = append(all, Change{Name: name, Kind: Made, Size: n.length()})
		case n.path != name:
			all = append(all, Change{Name: name, Kind: Replaced, Size: n.length(), Was: info.Size()})
		default:
			if c, changed := n.change(); changed {
				c.Name = name
				all = append(all, c)
			}
		}
	}
	slices.SortFunc(all, func(a, b Change) int { return strings.Compare(a.Name, b.Name) })
	return all
}
