package sim

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"path"
	"strings"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// rot damages copies of the log at rest, and opens them. Either the damage is
// found, with its place, or it hit nothing that counts and the log is the same to
// the byte; with a mirror it is repaired. Then the story goes on with the undamaged
// disk.
func (w *world) rot() {
	mirrored := len(files(w.disk, mirrorDir)) > 0
	rest := w.disk.Clone()
	l, err := segment.Open(context.Background(), atRest(rest, mirrored))
	if err != nil {
		w.count(func(s *Stats) { s.FalseRefusals++ })
		w.violate("I12", "the log of a dead process can't be opened: %v", err)
		return
	}
	want, err := digest(l)
	if err = errors.Join(err, l.Close()); err != nil { // sealed now: its end is proven
		w.violate("sim", "read the log at rest: %v", err)
		return
	}
	for range 6 {
		w.damage(rest.Clone(), want, false)
		if mirrored {
			w.damage(rest.Clone(), want, true)
		}
	}
	w.turnBack(rest)
}

// atRest opens a log that nobody writes to.
func atRest(disk *vfs.Mem, mirrored bool) segment.Options {
	o := segment.Options{Dir: logDir, FS: disk, Foreground: true}
	if mirrored {
		o.Mirror = mirrorDir
	}
	return o
}

// digest reads a log in full: every event, every file.
func digest(l *segment.Log) (sum [sha256.Size]byte, err error) {
	h, buf := sha256.New(), []byte(nil)
	for e, err := range l.ReadAll(context.Background(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			return sum, err
		}
		buf = eventstore.AppendEnvelope(buf[:0], e)
		h.Write(buf)
	}
	for _, err := range l.Verify(context.Background()) {
		if err != nil {
			return sum, err
		}
	}
	h.Sum(sum[:0])
	return sum, nil
}

// damage spoils one copy and opens the log, with the other copy at hand or not.
func (w *world) damage(disk *vfs.Mem, want [sha256.Size]byte, mirrored bool) {
	dir := logDir
	if mirrored {
		dir = pick(w.rng, logDir, mirrorDir)
	}
	what := w.spoil(disk, dir)
	if what == "" {
		return
	}
	w.count(func(s *Stats) { s.Corruptions++ })
	l, err := segment.Open(context.Background(), atRest(disk, mirrored))
	var got [sha256.Size]byte
	if err == nil {
		got, err = digest(l)
		_ = l.Close() // of a damaged log
	}
	var corrupt *segment.CorruptError
	switch {
	case err == nil && got != want:
		w.violate("I9", "silent damage: the log opens and has other events after: %s", what)
	case err == nil && mirrored:
		w.count(func(s *Stats) { s.CorruptionsRepaired++ })
	case err == nil:
		w.count(func(s *Stats) { s.CorruptionsHarmless++ })
	case mirrored:
		w.violate("I9", "not repaired, although the other copy is whole: %s: %v", what, err)
	case !errors.As(err, &corrupt) || corrupt.File == "":
		w.violate("I9", "the damage is refused, but nobody says where: %s: %v", what, err)
	default:
		w.count(func(s *Stats) { s.CorruptionsRefused++ })
	}
}

// spoil does one of the things that disks do, and says which; "" if there was
// nothing to do it to.
func (w *world) spoil(disk *vfs.Mem, dir string) string {
	r := w.rng
	name := pick(r, files(disk, dir)...)
	content := disk.Bytes(name)
	if len(content) == 0 || strings.HasSuffix(name, "LOCK") {
		return ""
	}
	sectors := len(content) / vfs.SectorSize
	sector := int64(r.IntN(max(1, sectors))) * vfs.SectorSize
	length := min(vfs.SectorSize, int64(len(content))-sector)
	other := int64(r.IntN(max(1, sectors))) * vfs.SectorSize
	switch r.IntN(6) {
	case 0, 1:
		at := r.Int64N(int64(len(content)))
		bit := byte(1) << r.IntN(8)
		disk.Corrupt(name, at, 1, func(p []byte) { p[0] ^= bit })
		return fmt.Sprintf("a bit of byte %d of %s is flipped", at, name)
	case 2: // as if it had never been written
		disk.Corrupt(name, sector, length, func(p []byte) { clear(p) })
		return fmt.Sprintf("sector at %d of %s is zeros", sector, name)
	case 3: // written to the wrong place
		from := bytes.Clone(content[other:min(other+length, int64(len(content)))])
		disk.Corrupt(name, sector, length, func(p []byte) { copy(p, from) })
		return fmt.Sprintf("sector at %d of %s has what is at %d", sector, name, other)
	case 4:
		unreadable(disk, name, sector, length)
		return fmt.Sprintf("sector at %d of %s can't be read", sector, name)
	}
	if !strings.HasSuffix(name, ".seg") || len(content) <= 2*vfs.SectorSize {
		return ""
	}
	f, err := disk.Open(name)
	if err == nil {
		err = errors.Join(f.Truncate(sector), f.Sync(), f.Close())
	}
	if err != nil {
		w.violate("sim", "cut %s: %v", name, err)
	}
	return fmt.Sprintf("%s ends at %d", name, sector)
}

// unreadable lets every read of a sector fail until something is written there, or
// another file takes the place of this one.
func unreadable(disk *vfs.Mem, name string, sector, length int64) {
	bad := true
	disk.Inject(func(op vfs.Op) error {
		hit := op.Name == name && op.Off < sector+length && sector < op.Off+op.Len
		switch {
		case op.Kind == vfs.OpRename && path.Dir(op.Name) == path.Dir(name) && strings.HasPrefix(op.Name, name),
			op.Kind == vfs.OpWrite && hit, op.Kind == vfs.OpRemove && op.Name == name:
			bad = false
		case bad && op.Kind == vfs.OpRead && hit:
			return fmt.Errorf("sector %d is unreadable", sector/vfs.SectorSize)
		}
		return nil
	})
}

// turnBack puts the log as it was some time ago in the place of what it is, as
// somebody does who takes back an old copy. The checkpoint, which is kept apart,
// tells: the log is refused.
func (w *world) turnBack(rest *vfs.Mem) {
	if w.old == nil {
		w.old = rest
		return
	}
	disk := rest.Clone()
	for _, name := range files(disk, logDir) {
		if err := disk.Remove(name); err != nil {
			w.violate("sim", "%v", err)
		}
	}
	for _, name := range files(w.old, logDir) {
		f, err := disk.Create(name)
		if err == nil {
			_, err = f.WriteAt(w.old.Bytes(name), 0)
		}
		if err = errors.Join(err, f.Close()); err != nil {
			w.violate("sim", "%v", err)
		}
	}
	ctx := context.Background()
	l, err := segment.Open(ctx, atRest(disk, false))
	if err != nil {
		w.violate("I12", "an old copy of the log can't be opened: %v", err)
		return
	}
	defer l.Close()
	tail, _ := l.Tail(ctx)
	signed, found, err := audit.ReadLatest(disk, checkDir, w.key.Public)
	if err != nil {
		w.violate("I9", "read the checkpoint at rest: %v", err)
		return
	}
	if !found || signed.Size <= int64(tail) {
		return // nothing of what is lost was signed
	}
	w.count(func(s *Stats) { s.OldCopies++ })
	c, err := audit.Open(ctx, audit.Options{Store: l, FS: disk, Dir: checkDir, Tree: treeDir, Key: w.key})
	if err == nil {
		_ = c.Leave()
	}
	if !errors.Is(err, audit.ErrMismatch) {
		w.violate("I9", "a log of %d events is put in the place of one with a checkpoint over %d: %v", tail, signed.Size, err)
	}
	w.old = rest
}
