//go:build unix

package overlay_test

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/internal/storage/vfs/overlay"
)

// Random work on the overlay gives what the same work gives on a real folder, and
// leaves the folder below as it was.
func TestOverlayIsAFileSystem(t *testing.T) {
	for seed := range uint64(60) {
		below, real := t.TempDir(), t.TempDir()
		r := rand.New(rand.NewPCG(seed, 7))
		for _, dir := range []string{below, real} {
			for i, name := range []string{"a", "b", "c"} {
				if err := os.WriteFile(filepath.Join(dir, name), bytes.Repeat([]byte{byte(i + 1)}, 3_000*(i+1)), 0o600); err != nil {
					t.Fatal(err)
				}
			}
		}
		before := snapshot(t, vfs.OS, below)
		over := overlay.New()
		for range 60 {
			work(t, r, []place{{over, below}, {vfs.OS, real}})
			if diff := cmp.Diff(snapshot(t, vfs.OS, real), snapshot(t, over, below)); diff != "" {
				t.Fatalf("seed %d (-real +overlay):\n%s", seed, diff)
			}
		}
		if diff := cmp.Diff(before, snapshot(t, vfs.OS, below)); diff != "" {
			t.Fatalf("seed %d: the disk was changed:\n%s", seed, diff)
		}
	}
}

type place struct {
	fs  vfs.FS
	dir string
}

// work does one thing in each place, which must end alike.
func work(t *testing.T, r *rand.Rand, places []place) {
	t.Helper()
	names := []string{"a", "b", "c", "d", "e"}
	name, other := names[r.IntN(5)], names[r.IntN(5)]
	off, n, kind := r.Int64N(12_000), 1+r.IntN(6_000), r.IntN(6)
	fill := byte(r.Uint32())
	var results []bool
	for _, p := range places {
		path := filepath.Join(p.dir, name)
		var err error
		switch kind {
		case 0:
			var f vfs.File
			if f, err = p.fs.Create(path); err == nil {
				err = f.Close()
			}
		case 1:
			err = p.fs.Remove(path)
		case 2:
			err = p.fs.Rename(path, filepath.Join(p.dir, other))
		default:
			var f vfs.File
			if f, err = p.fs.Open(path); err != nil {
				break
			}
			switch kind {
			case 3:
				err = f.Truncate(off)
			default:
				_, err = f.WriteAt(bytes.Repeat([]byte{fill}, n), off)
			}
			err = errors.Join(err, f.Sync(), f.Close())
		}
		results = append(results, err == nil)
	}
	if results[0] != results[1] {
		t.Fatalf("work %d on %s: overlay %v, real %v", kind, name, results[0], results[1])
	}
}

// snapshot is the content of every file of a folder.
func snapshot(t *testing.T, fsys vfs.FS, dir string) map[string]string {
	t.Helper()
	names, err := fsys.List(dir)
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]string{}
	for _, name := range names {
		f, err := fsys.Open(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		size, err := f.Size()
		if err != nil {
			t.Fatal(err)
		}
		b := make([]byte, size)
		if _, err := io.ReadFull(io.NewSectionReader(f, 0, size), b); err != nil {
			t.Fatal(err)
		}
		if n, err := f.ReadAt(make([]byte, 10), size); n != 0 || err != io.EOF {
			t.Fatalf("%s: read %d bytes behind the end, %v", name, n, err)
		}
		all[name] = string(b)
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

func TestChanges(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"cut", "changed", "removed", "replaced", "read"} {
		if err := os.WriteFile(filepath.Join(dir, name), make([]byte, 9_000), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	o := overlay.New()
	open := func(name string) vfs.File {
		f, err := o.Open(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { f.Close() })
		return f
	}
	made, err := o.Create(filepath.Join(dir, "made"))
	_, writeErr := made.WriteAt([]byte("x"), 0)
	_, changeErr := open("changed").WriteAt([]byte("y"), 5_000)
	aside, asideErr := o.Create(filepath.Join(dir, "aside"))
	if err := errors.Join(err, writeErr, changeErr, asideErr, open("cut").Truncate(4_000), o.Remove(filepath.Join(dir, "removed")),
		aside.Truncate(7), o.Rename(filepath.Join(dir, "aside"), filepath.Join(dir, "replaced"))); err != nil {
		t.Fatal(err)
	}
	open("read")
	got := o.Changes()
	for i := range got {
		got[i].Name = filepath.Base(got[i].Name)
	}
	want := []overlay.Change{
		{Name: "changed", Kind: overlay.Changed, Offset: 5_000, Size: 9_000, Was: 9_000},
		{Name: "cut", Kind: overlay.Cut, Offset: 4_000, Size: 4_000, Was: 9_000},
		{Name: "made", Kind: overlay.Made, Size: 1},
		{Name: "removed", Kind: overlay.Removed, Was: 9_000},
		{Name: "replaced", Kind: overlay.Replaced, Size: 7, Was: 9_000},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// Whoever writes holds the lock, and is told by its own words.
func TestLock(t *testing.T) {
	dir := t.TempDir()
	name := filepath.Join(dir, "LOCK")
	o := overlay.New()
	if l, err := o.Lock(name, "me"); err != nil {
		t.Fatal(err)
	} else if l.Close(); exists(name) {
		t.Fatal("a lock file was made")
	}
	held, err := vfs.OS.Lock(name, "the writer")
	if err != nil {
		t.Fatal(err)
	}
	var who *vfs.HeldError
	if _, err := o.Lock(name, "me"); !errors.As(err, &who) || who.Holder != "the writer" {
		t.Errorf("locked by a writer: %v", err)
	}
	if err := held.Close(); err != nil {
		t.Fatal(err)
	}
	l, err := o.Lock(name, "me")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := vfs.OS.Lock(name, "the writer"); !errors.As(err, &who) {
		t.Errorf("a writer gets the lock that the overlay holds: %v", err)
	}
	if b, err := os.ReadFile(name); err != nil || string(b) != "the writer\n" {
		t.Errorf("the lock file says %q, %v", b, err)
	}
	if err := l.Close(); err != nil {
		t.Error(err)
	}
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return !errors.Is(err, fs.ErrNotExist)
}

// What must not be written can be read.
func TestReadOnly(t *testing.T) {
	dir := t.TempDir()
	name := filepath.Join(dir, "f")
	if err := os.WriteFile(name, []byte("content"), 0o400); err != nil {
		t.Fatal(err)
	}
	o := overlay.New()
	f, err := o.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if _, err := f.WriteAt([]byte("C"), 0); err != nil {
		t.Fatal(err)
	}
	b := make([]byte, 7)
	if _, err := f.ReadAt(b, 0); err != nil || string(b) != "Content" {
		t.Errorf("%q, %v", b, err)
	}
	if err := o.MkdirAll(filepath.Join(dir, "x", "y")); err != nil {
		t.Fatal(err)
	}
	if g, err := o.Create(filepath.Join(dir, "x", "y", "z")); err != nil {
		t.Error(err)
	} else if names, err := o.List(filepath.Join(dir, "x", "y")); err != nil || !slices.Equal(names, []string{"z"}) || g.Close() != nil {
		t.Errorf("%v, %v", names, err)
	}
	if exists(filepath.Join(dir, "x")) {
		t.Error("a folder was made on the disk")
	}
}
