package segment

import (
	"context"
	"errors"
	"fmt"
	"path"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// mendSuffix is of files that are being made to replace a damaged copy.
const mendSuffix = ".mend" + tempSuffix

// maxRepairs bounds what Repairs remembers.
const maxRepairs = 1000

// Repairs lists what was damaged in one copy of a mirrored log, and was written
// anew from the other, since Open began. Who watches a ledger should be told of
// each: a disk is failing. It remembers the first thousand.
func (l *Log) Repairs() []Repair {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.repairs[:len(l.repairs):len(l.repairs)]
}

func (l *Log) repaired(r Repair) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.repairs) < maxRepairs {
		l.repairs = append(l.repairs, r)
	}
}

// errDiffer: both copies are whole, and they are not the same.
var errDiffer = errors.New("the two copies of the log differ")

// differ is the error for two copies that were written apart from each other.
func (l *Log) differ(name string, off int64) error {
	return &CorruptError{File: name, Offset: off, Reason: fmt.Sprintf(
		"%v: %s and %s have diverged; keep the correct one and empty the other's directory", errDiffer, l.pair.dir, l.pair.mirror)}
}

// mendClosed makes both copies of a closed segment whole and equal. It reads all of
// both. Damage that is in both at the same place is a *CorruptError.
func (l *Log) mendClosed(ctx context.Context, number, first uint64, c closing) error {
	a, b, err := l.replicas(number)
	if err != nil {
		return err
	}
	defer a.close()
	defer b.close()
	sumA, errA := a.sum(ctx, first, c)
	sumB, errB := b.sum(ctx, first, c)
	for _, err := range []error{errA, errB} {
		if damage := (*CorruptError)(nil); err != nil && !errors.As(err, &damage) {
			return err
		}
	}
	switch {
	case errA == nil && errB == nil && (sumA != sumB || a.segment.file != b.segment.file):
		return l.differ(a.name, a.segment.file.framesStart())
	case errA == nil && errB == nil && a.front != b.front:
		return l.evenSeals(a, b)
	case errA == nil && errB == nil && a.packed() == b.packed():
		return nil
	case errA == nil && (errB != nil || a.packed()):
		return l.replace(b, a, errB)
	case errB == nil:
		return l.replace(a, b, errA)
	}
	return l.merge(ctx, a, b, first, c, errA, errB)
}

// evenSeals makes the copies of a closed segment equal when one has lost a seal: it
// is then as sound as the other, but not the same.
func (l *Log) evenSeals(a, b *replica) error {
	why := &CorruptError{File: a.name, Offset: a.segment.file.offsetOf(firstSeal), Reason: "a seal is missing"}
	if a.seals[0]+a.seals[1] > b.seals[0]+b.seals[1] {
		return l.replace(b, a, why)
	}
	return l.replace(a, b, why)
}

// replicas opens both copies of a segment.
func (l *Log) replicas(number uint64) (a, b *replica, err error) {
	if a, err = openReplica(l.pair.FS, l.pair.dir, number); err != nil {
		return nil, nil, err
	}
	if b, err = openReplica(l.pair.FS, l.pair.mirror, number); err != nil {
		a.close()
		return nil, nil, err
	}
	return a, b, nil
}

// replace puts a copy of good in the place of bad.
func (l *Log) replace(bad, good *replica, why error) error {
	size, err := good.stored.Size()
	if err != nil {
		return err
	}
	if err := l.mayReplace(bad, good.packed()); err != nil {
		return err
	}
	if err := l.rewrite(bad.path, func(f vfs.File) error { return copyTo(f, good.stored, size) }); err != nil {
		return err
	}
	l.replaced(bad, size, good.packed(), why)
	return nil
}

// merge builds a segment of which each copy has some damage, from the places that
// are whole in one of them.
func (l *Log) merge(ctx context.Context, a, b *replica, first uint64, c closing, errA, errB error) error {
	good := a
	if a.bad != nil {
		good = b
	}
	if good.bad != nil {
		return bothBad(errA, errB)
	}
	if err := l.mayReplace(a, false); err != nil {
		return err
	}
	hdr := good.segment.file
	front := make([]byte, hdr.framesStart())
	copy(front, hdr.encode())
	for i := range good.seals {
		if seal := max(a.seals[i], b.seals[i]); seal > 0 {
			copy(front[hdr.offsetOf(firstSeal+i):], encodeSeal(hdr, seal))
		}
	}
	copy(front[hdr.offsetOf(closingSector):], c.encode(hdr))
	err := l.rewrite(a.path, func(f vfs.File) error {
		if _, err := f.WriteAt(front, 0); err != nil {
			return err
		}
		for off, pos := hdr.framesStart(), first; off < c.end; {
			frame, count, err := l.eitherFrame(a, b, off, pos)
			if err == nil && (frame == nil || off+int64(len(frame)) > c.end) {
				err = bothBad(errA, errB)
			}
			if err == nil {
				_, err = f.WriteAt(frame, off)
			}
			if err = errors.Join(err, ctx.Err()); err != nil {
				return err
			}
			off, pos = off+int64(len(frame)), pos+uint64(count)
		}
		return nil
	})
	if err != nil {
		return err
	}
	l.replaced(a, c.end, false, errA)
	mended, err := openReplica(l.pair.FS, l.pair.dir, a.number())
	if err != nil {
		return err
	}
	defer mended.close()
	return l.replace(b, mended, errB)
}

// bothBad is the error for damage that no copy can mend. It names the place in the
// first copy.
func bothBad(a, b error) error {
	return fmt.Errorf("%w; in the mirror: %v", a, b)
}

// eitherFrame returns a frame that is whole in at least one copy, nil if it is in
// none.
func (l *Log) eitherFrame(a, b *replica, off int64, pos uint64) ([]byte, int, error) {
	fa, n, _ := a.frameAt(off, pos)
	fb, m, _ := b.frameAt(off, pos)
	switch {
	case fa != nil && fb != nil && string(fa) != string(fb):
		return nil, 0, l.differ(a.name, off)
	case fa != nil:
		return fa, n, nil
	}
	return fb, m, nil
}

// mayReplace says whether the file of a copy may be replaced now. A snapshot counts
// on its form.
func (l *Log) mayReplace(bad *replica, packed bool) error {
	l.mu.RLock()
	held := l.snapshots > 0
	l.mu.RUnlock()
	if held && !bad.missing() && bad.packed() != packed && bad.path == path.Join(l.pair.dir, bad.name) {
		return fmt.Errorf("repair %s: %w", bad.path, errHeld)
	}
	return nil
}

// rewrite makes a file anew: under another name, synced, renamed. The name is none
// that others use who make the same file at this moment.
func (l *Log) rewrite(name string, fill func(vfs.File) error) error {
	fsys, temp := l.pair.FS, name+mendSuffix
	f, err := createTemp(fsys, temp)
	if err != nil {
		return err
	}
	err = fill(f)
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err == nil {
		err = fsys.Rename(temp, name)
	}
	if err == nil {
		l.files.forget(path.Join(l.pair.dir, path.Base(name)))
		err = fsys.SyncDir(path.Dir(name))
	}
	if err != nil {
		_ = fsys.Remove(temp) // if that fails too, the next Open does it
	}
	return err
}

func copyTo(to, from vfs.File, size int64) error {
	buf := make([]byte, min(readAhead, size))
	for at := int64(0); at < size; at += int64(len(buf)) {
		p := buf[:min(int64(len(buf)), size-at)]
		if err := readFull(from, p, at); err != nil {
			return err
		}
		if _, err := to.WriteAt(p, at); err != nil {
			return err
		}
	}
	return nil
}

// replaced notes that a copy was written anew.
func (l *Log) replaced(r *replica, size int64, packed bool, why error) {
	if why != nil {
		l.repaired(Repair{File: r.path, Offset: placeOf(why), Length: size - placeOf(why), Reason: why.Error()})
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if i := r.number() - 1; r.path == path.Join(l.pair.dir, r.name) && i < uint64(len(l.segs)) {
		l.segs[i].packedSize = 0
		if packed {
			l.segs[i].packedSize = size
		}
	}
}

// number of the segment, by its name: its header may be damaged.
func (r *replica) number() uint64 {
	n, _ := parseName(r.name, segSuffix)
	return n
}

func placeOf(err error) int64 {
	var c *CorruptError
	if errors.As(err, &c) {
		return c.Offset
	}
	return 0
}

// healed says whether the damage that err tells of could be mended from the other
// copy: then it is worth reading again.
func (l *Log) healed(ctx context.Context, err error) bool {
	var c *CorruptError
	if l.pair == nil || !errors.As(err, &c) {
		return false
	}
	n, ok := parseName(c.File, segSuffix)
	if !ok {
		return false
	}
	before := len(l.Repairs())
	l.mu.RLock()
	var s *segment
	if n <= uint64(len(l.segs)) {
		s = l.segs[n-1]
	}
	l.mu.RUnlock()
	return s != nil && l.mend(ctx, s) == nil && (len(l.Repairs()) > before || before == maxRepairs)
}

// mend makes both copies of a segment whole, as far as it is durable.
func (l *Log) mend(ctx context.Context, s *segment) error {
	l.swapping.Lock() // it is as if one form were replaced by the other
	defer l.swapping.Unlock()
	l.mu.RLock()
	c, closed := closing{first: s.first, last: s.last, end: s.end}, s.closed
	l.mu.RUnlock()
	var err error
	if closed {
		err = l.mendClosed(ctx, s.file.number, c.first, c)
	} else {
		err = l.mendOpen(ctx, s.file.number, c)
	}
	if err != nil && !errors.Is(err, eventstore.ErrCorrupt) && !errors.Is(err, errHeld) && ctx.Err() == nil {
		l.poison(err)
	}
	return err
}

// mendOpen makes both copies of a segment that is not closed whole, in place, up to
// c.end. The writer only writes behind that.
func (l *Log) mendOpen(ctx context.Context, number uint64, c closing) error {
	a, b, err := l.replicas(number)
	if err != nil {
		return err
	}
	defer a.close()
	defer b.close()
	if a.bad != nil || b.bad != nil {
		return worse(a.bad, b.bad) // the next Open mends it
	}
	before := len(l.Repairs())
	for off, pos := a.segment.file.framesStart(), c.first; off < c.end; {
		n, count, err := l.evenFrame(a, b, off, pos)
		if err == nil && count == 0 {
			err = &CorruptError{File: a.name, Offset: off, Reason: "both copies are damaged here"}
		}
		if err = errors.Join(err, ctx.Err()); err != nil {
			return err
		}
		off, pos = off+n, pos+uint64(count)
	}
	if len(l.Repairs()) == before {
		return nil
	}
	for _, r := range []*replica{a, b} {
		if err := r.file.Sync(); err != nil {
			return fmt.Errorf("sync %s: %w", r.path, err)
		}
	}
	return nil
}

// recoverRead is what can be done about a read that came upon damage in s: mend the
// segment from its mirror, make its index again. nil: it is worth reading again.
func (l *Log) recoverRead(ctx context.Context, s *segment, err error) error {
	if l.healed(ctx, err) {
		return nil
	}
	if s == nil || !l.hasIndex(s) {
		return err
	}
	err = l.repairIndex(s)
	if err != nil && l.healed(ctx, err) {
		err = l.repairIndex(s)
	}
	return err
}

// mendIndex gives the mirror the index of s again, if it has another. Nothing is
// ever read from it, but for a log that has lost its first directory.
func (l *Log) mendIndex(s *segment) error {
	l.repair.Lock()
	defer l.repair.Unlock()
	l.mu.RLock()
	x := s.index
	there := x != nil && x.mem == nil
	l.mu.RUnlock()
	if !there {
		return nil
	}
	want, err := readWhole(l.pair.FS, x.path)
	if err != nil {
		return nil // whoever needs it finds out, and makes it again
	}
	name := l.pair.other(x.path)
	if got, err := readWhole(l.pair.FS, name); err == nil && string(got) == string(want) {
		return nil
	}
	err = l.rewrite(name, func(f vfs.File) error {
		_, err := f.WriteAt(want, 0)
		return err
	})
	if err == nil {
		l.repaired(Repair{File: name, Length: int64(len(want)), Reason: "index did not match its segment"})
	}
	return err
}

func readWhole(fsys vfs.FS, name string) ([]byte, error) {
	f, err := fsys.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	size, err := f.Size()
	if err != nil {
		return nil, err
	}
	b := make([]byte, size)
	return b, readFull(f, b, 0)
}
