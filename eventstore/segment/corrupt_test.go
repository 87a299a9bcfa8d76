package segment

import (
	"errors"
	"math/rand/v2"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// TestEveryBitFlip flips each bit of a log. Each flip in an event or in a frame
// must be refused at its place; the rest of a log (seals, indexes, closing
// records) is redundant, and a flip there must change nothing.
func TestEveryBitFlip(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	s := newSpecimen(t, 1, specimenBytes())
	var mu sync.Mutex
	var all tally
	parts := pieces(s.files)
	spread(t, len(parts), func(i int) error {
		p, y := parts[i], tally{}
		defer func() { all.add(&mu, y) }()
		for at := p.from; at < p.end; at++ {
			for bit := range 8 {
				if raceDetector && (8*at+int64(bit))%13 != 0 {
					continue
				}
				err := s.corruption(&y, p.name, at, func(fs *vfs.Mem) {
					fs.Corrupt(p.name, at, 1, func(b []byte) { b[0] ^= 1 << bit })
				})
				if err != nil {
					return err
				}
			}
		}
		return nil
	})
	t.Logf("%d files, %d flips: %d refused at their place, %d of redundant bits, 0 silent", len(s.files), all.tried, all.refused, all.redundant)
}

// TestEverySectorDamaged tries what disks do to whole sectors.
func TestEverySectorDamaged(t *testing.T) {
	s := newSpecimen(t, 2, specimenBytes())
	r := rand.New(rand.NewPCG(1, 1))
	const sector = minSectorBytes
	for kind, harm := range map[string]func(p []byte, content []byte, at int64){
		"zeros":       func(p, _ []byte, _ int64) { clear(p) },
		"garbage":     func(p, _ []byte, _ int64) { fillRandom(r, p) },
		"misdirected": func(p, c []byte, at int64) { copy(p, c[(at+sector)%int64(len(c)):]) },
		"early":       func(p, c []byte, at int64) { copy(p, c[max(0, at-sector):at]) },
	} {
		var y tally
		for name, content := range s.files {
			for at := int64(0); at < int64(len(content)); at += sector {
				n := min(sector, int64(len(content))-at)
				before := string(content[at : at+n])
				changed := true
				err := s.corruption(&y, name, at, func(fs *vfs.Mem) {
					fs.Corrupt(name, at, n, func(p []byte) {
						harm(p, content, at)
						changed = string(p) != before
					})
				})
				if err != nil && changed {
					t.Fatalf("%s: %v", kind, err)
				}
			}
		}
		t.Logf("%s: %d sectors: %d refused at their place, %d redundant, 0 silent", kind, y.tried, y.refused, y.redundant)
	}
}

func fillRandom(r *rand.Rand, p []byte) {
	for i := range p {
		p[i] = byte(r.Uint32())
	}
}

// TestEverySectorUnreadable has the disk refuse to read each sector.
func TestEverySectorUnreadable(t *testing.T) {
	s := newSpecimen(t, 3, specimenBytes())
	var y tally
	for name, content := range s.files {
		for at := int64(0); at < int64(len(content)); at += minSectorBytes {
			err := s.corruption(&y, name, at, func(fs *vfs.Mem) {
				replaced := false // by a new file, in other sectors
				fs.Inject(func(op vfs.Op) error {
					if op.Kind == vfs.OpRename && op.Name == name+tempSuffix {
						replaced = true
					}
					if !replaced && op.Kind == vfs.OpRead && op.Name == name && op.Off < at+minSectorBytes && op.Off+op.Len > at {
						return syscall.EIO
					}
					return nil
				})
			})
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	t.Logf("%d sectors: %d refused at their place, %d redundant, 0 silent", y.tried, y.refused, y.redundant)
}

// TestFilesShortenedOrGone cuts each file at each sector, and takes it away.
func TestFilesShortenedOrGone(t *testing.T) {
	s := newSpecimen(t, 4, specimenBytes())
	tried, refused := 0, 0
	for name, content := range s.files {
		for size := int64(-1); size < int64(len(content)); size += 256 {
			fs := s.fs.Clone()
			if size < 0 {
				if err := fs.Remove(name); err != nil {
					t.Fatal(err)
				}
			} else {
				f, err := fs.Open(name)
				if err == nil {
					err = f.Truncate(size)
				}
				if err != nil {
					t.Fatal(err)
				}
			}
			tried++
			err, silent := s.inspect(fs)
			if silent != nil {
				t.Fatalf("%s cut to %d bytes: %v", name, size, silent)
			}
			if err != nil {
				refused++
				if !errors.Is(err, eventstore.ErrCorrupt) {
					t.Fatalf("%s cut to %d bytes: %v, want ErrCorrupt", name, size, err)
				}
			}
			if (err == nil) != strings.HasSuffix(name, idxSuffix) {
				t.Fatalf("%s cut to %d bytes: %v; a segment must be refused, an index made again", name, size, err)
			}
		}
	}
	t.Logf("%d shortened or missing files: %d refused, the indexes made again", tried, refused)
}
