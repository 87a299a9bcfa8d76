package segment

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"path"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// mirrored is a specimen with a mirror, closed cleanly.
type mirrored struct{ *specimen }

func newMirrored(t *testing.T, seed uint64, bytes int, packed bool) *mirrored {
	s := newSpecimen(t, seed, 2*bytes, func(s *specimen) { s.options.Mirror, s.seals = "mirror", true })
	if packed {
		s.pack(t)
	}
	names, err := s.fs.List("mirror")
	if err != nil {
		t.Fatal(err)
	}
	for _, n := range names {
		name := path.Join("mirror", n)
		s.files[name] = s.fs.Bytes(name)
		if string(s.files[name]) != string(s.files[path.Join("log", n)]) {
			t.Fatalf("%s is not the same on both sides", n)
		}
	}
	return &mirrored{s}
}

// mends damages a clone and tries that everything can be read all the same, that
// Verify finds nothing it could not repair, and that every file is in the end what
// it was.
func (m *mirrored) mends(name string, harm func(*vfs.Mem)) error {
	fs := m.fs.Clone()
	harm(fs)
	l, _, err := openLog(m.ctx, m.withFS(fs))
	if err != nil {
		return fmt.Errorf("open: %w", err)
	}
	defer l.files.close()
	err, silent := m.use(l)
	if silent != nil {
		return fmt.Errorf("SILENT: %w", silent)
	}
	if err != nil {
		return fmt.Errorf("use: %w", err)
	}
	for r, err := range l.Verify(m.ctx) {
		if err != nil {
			return fmt.Errorf("verify %s: %w", r.Name, err)
		}
	}
	for name, want := range m.files {
		if string(fs.Bytes(name)) != string(want) {
			return fmt.Errorf("%s is not what it was; repaired: %+v", name, l.Repairs())
		}
	}
	if len(l.Repairs()) == 0 && l.Recovery().Truncated == 0 && !strings.HasSuffix(name, idxSuffix) {
		return fmt.Errorf("nobody tells of the damage") // an index is made again without a word
	}
	return nil
}

// TestEveryBitFlipIsMended flips bits of a mirrored log, on either side: each in make
// torture, every thirteenth else. The log stays small, since every flip costs a whole
// repair.
func TestEveryBitFlipIsMended(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	size, step := int64(8<<10), int64(13)
	switch {
	case torture.Whole():
		step = 1
	case raceDetector:
		size, step = 2500, 97
	}
	for _, packed := range []bool{false, true} {
		if packed {
			size *= 2
		}
		m := newMirrored(t, 1, int(size), packed)
		var tried atomic.Int64
		parts := pieces(m.files)
		spread(t, len(parts), func(i int) error {
			p := parts[i]
			for bit := (8*p.from + step - 1) / step * step; bit < 8*p.end; bit += step {
				tried.Add(1)
				at := bit / 8
				if err := m.mends(p.name, func(fs *vfs.Mem) {
					fs.Corrupt(p.name, at, 1, func(b []byte) { b[0] ^= 1 << (bit % 8) })
				}); err != nil {
					return fmt.Errorf("%s at byte %d, bit %d: %w", p.name, at, bit%8, err)
				}
			}
			return nil
		})
		t.Logf("compressed %v: %d flips in %d files on both sides: all served and repaired, 0 refused, 0 silent", packed, tried.Load(), len(m.files))
	}
}

// unreadableUntilWritten has the disk refuse to read a sector until it is written, or
// another file takes the place of this one.
func unreadableUntilWritten(fs *vfs.Mem, name string, at int64) {
	var mu sync.Mutex
	good := false
	fs.Inject(func(op vfs.Op) error {
		mu.Lock()
		defer mu.Unlock()
		hit := op.Name == name && op.Off < at+minSectorBytes && op.Off+op.Len > at
		switch {
		case op.Kind == vfs.OpRename && strings.HasPrefix(op.Name, name), op.Kind == vfs.OpWrite && hit, op.Kind == vfs.OpRemove && op.Name == name:
			good = true
		case op.Kind == vfs.OpRead && hit && !good:
			return syscall.EIO
		}
		return nil
	})
}

// TestSectorsAreMended damages sectors in other ways, and takes files and a whole
// side away.
func TestSectorsAreMended(t *testing.T) {
	for _, packed := range []bool{false, true} {
		m := newMirrored(t, 2, 12<<10, packed)
		r := rand.New(rand.NewPCG(1, 1))
		tried := 0
		try := func(what, name string, harm func(*vfs.Mem)) {
			t.Helper()
			tried++
			if err := m.mends(name, harm); err != nil {
				t.Fatalf("compressed %v, %s: %v", packed, what, err)
			}
		}
		for name, content := range m.files {
			if strings.HasSuffix(name, lockName) {
				continue
			}
			for at := int64(0); at < int64(len(content)); at += minSectorBytes {
				n := min(minSectorBytes, int64(len(content))-at)
				if allZero(content[at : at+n]) {
					continue
				}
				try(fmt.Sprintf("zeros in %s at %d", name, at), name, func(fs *vfs.Mem) {
					fs.Corrupt(name, at, n, func(p []byte) { clear(p) })
				})
				try(fmt.Sprintf("garbage in %s at %d", name, at), name, func(fs *vfs.Mem) {
					fs.Corrupt(name, at, n, func(p []byte) { fillRandom(r, p) })
				})
			}
			for at := int64(0); at < int64(len(content)); at += minSectorBytes {
				try(fmt.Sprintf("unreadable sector in %s at %d", name, at), name, func(fs *vfs.Mem) { unreadableUntilWritten(fs, name, at) })
			}
			try("without "+name, name, func(fs *vfs.Mem) { must(t, fs.Remove(name)) })
			try("half of "+name, name, func(fs *vfs.Mem) {
				f, err := fs.Open(name)
				must(t, err)
				must(t, f.Truncate(int64(len(content)/2)))
			})
		}
		for _, side := range []string{"log", "mirror"} {
			try("without all of "+side, side, func(fs *vfs.Mem) {
				names, err := fs.List(side)
				must(t, err)
				for _, n := range names {
					must(t, fs.Remove(path.Join(side, n)))
				}
			})
		}
		t.Logf("compressed %v: %d damaged places: all served and repaired", packed, tried)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// TestDamageOnBothSides damages both copies: in different frames they mend each
// other, in the same frame the log is refused at that place.
func TestDamageOnBothSides(t *testing.T) {
	m := newMirrored(t, 3, 12<<10, false)
	flip := func(fs *vfs.Mem, name string, f [2]int64) {
		fs.Corrupt(name, f[0]+60, 1, func(p []byte) { p[0] ^= 1 })
	}
	mended, refused := 0, 0
	for name, frames := range m.frames {
		other := path.Join("mirror", path.Base(name))
		for i, f := range frames {
			fs := m.fs.Clone()
			flip(fs, name, f)
			flip(fs, other, f)
			err, silent := m.inspect(fs)
			if silent != nil {
				t.Fatal(silent)
			}
			if err := m.exact(err, name, f[0]+60); err != nil {
				t.Fatal(err)
			}
			refused++
			g := frames[(i+1)%len(frames)]
			if g == f {
				continue
			}
			if err := m.mends(name, func(fs *vfs.Mem) {
				flip(fs, name, f)
				flip(fs, other, g)
			}); err != nil {
				t.Fatalf("%s damaged at %d, %s at %d: %v", name, f[0], other, g[0], err)
			}
			mended++
		}
	}
	t.Logf("%d times in the same frame: refused at that place; %d times in two frames: repaired", refused, mended)
}

// TestBothSidesShort cuts one copy off where the other is damaged. What is behind
// that place in the other proves that it is no interrupted commit.
func TestBothSidesShort(t *testing.T) {
	tried := 0
	for _, size := range []int64{minSegmentBytes, 64 << 10} { // in full files, and in the last
		s := newSpecimen(t, 10, 24<<10, func(s *specimen) { s.options.Mirror, s.options.SegmentBytes = "mirror", size })
		for name, frames := range s.frames {
			for _, f := range frames[:len(frames)-1] {
				for _, swap := range []bool{false, true} {
					short, flipped := name, path.Join("mirror", path.Base(name))
					if swap {
						short, flipped = flipped, short
					}
					fs := s.fs.Clone()
					file, err := fs.Open(short)
					must(t, err)
					must(t, file.Truncate(f[0]))
					fs.Corrupt(flipped, f[0]+60, 1, func(p []byte) { p[0] ^= 1 })
					// No seal is to help: it is the frames that prove it.
					for _, side := range []string{short, flipped} {
						fs.Corrupt(side, minSectorBytes, 2*minSectorBytes, func(p []byte) { clear(p) })
					}
					err, silent := s.inspect(fs)
					if silent != nil {
						t.Fatal(silent)
					}
					if err := s.exact(err, name, f[0]+60); err != nil {
						t.Fatalf("%s cut at %d, %s damaged there: %v", short, f[0], flipped, err)
					}
					tried++
				}
			}
		}
	}
	t.Logf("%d times one copy cut where the other is damaged: refused at that place", tried)
	if tried < 10 {
		t.Error("too few")
	}
}

// TestCopiesThatDiffer gives a log a mirror that went on without it.
func TestCopiesThatDiffer(t *testing.T) {
	for _, foreign := range []bool{true, false} {
		a := newSpecimen(t, 6, 16<<10)
		fs := a.fs
		seed, bytes := uint64(7), 16<<10
		if !foreign {
			bytes = 0 // the same log, copied when it was young
		}
		b := newSpecimen(t, seed, bytes)
		if foreign {
			for name, content := range b.files {
				must(t, errors.Join(fs.MkdirAll("mirror"), writeFile(fs, path.Join("mirror", path.Base(name)), content)))
			}
		} else {
			fs = a.apart(t)
		}
		o := a.withFS(fs)
		o.Mirror = "mirror"
		l, _, err := openLog(a.ctx, o)
		if !errors.Is(err, eventstore.ErrCorrupt) {
			t.Errorf("foreign %v: %v, want ErrCorrupt", foreign, err)
		}
		if err == nil {
			l.files.close()
		} else if !foreign && !strings.Contains(err.Error(), "diverged") {
			t.Errorf("%v: want it to say what to do", err)
		}
	}
}

// apart lets both copies of a log go on alone, and differently.
func (s *specimen) apart(t *testing.T) *vfs.Mem {
	fs := s.fs.Clone()
	must(t, fs.MkdirAll("mirror"))
	for name, content := range s.files {
		if strings.HasSuffix(name, segSuffix) {
			must(t, writeFile(fs, path.Join("mirror", path.Base(name)), content))
		}
	}
	for i, dir := range []string{"log", "mirror"} {
		o := s.withFS(fs)
		o.Dir = dir
		l, err := Open(s.ctx, o)
		must(t, err)
		_, err = l.Append(s.ctx, oneWrite("apart", 0, i+1))
		must(t, err)
		must(t, l.Close())
	}
	return fs
}
