package segment

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// reconcile makes the two copies of a mirrored log equal before anything is read
// from them. After a crash either may be ahead; what is whole in one of them is the
// log. What can't be decided, damage in both at one place, is left to the recovery
// behind it, or refused here when only the mirror shows that it is damage.
func (l *Log) reconcile(ctx context.Context) error {
	a, err := l.segmentNumbers(l.pair.dir)
	if err != nil {
		return err
	}
	b, err := l.segmentNumbers(l.pair.mirror)
	if err != nil {
		return err
	}
	numbers := append(a, b...)
	slices.Sort(numbers)
	numbers = slices.Compact(numbers)
	var last, log uint64
	for i, n := range numbers {
		if n != uint64(i+1) {
			return &CorruptError{File: segName(uint64(i + 1)), Reason: "the file is missing, in the mirror too"}
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		if last, err = l.reconcileFile(ctx, n, last+1, &log); err != nil {
			return err
		}
	}
	if err := l.evenIndexes(); err != nil {
		return err
	}
	return errors.Join(l.pair.FS.SyncDir(l.pair.dir), l.pair.FS.SyncDir(l.pair.mirror))
}

// evenIndexes copies indexes that one side lacks, so that the log opens as fast
// when that side is the only one left. Whether they fit is found out by those who
// use them.
func (l *Log) evenIndexes() error {
	there := map[string]int{}
	for i, dir := range []string{l.pair.dir, l.pair.mirror} {
		names, err := l.pair.FS.List(dir)
		if err != nil {
			return err
		}
		for _, name := range names {
			if _, ok := parseName(name, idxSuffix); ok {
				there[name] |= 1 << i
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(there)) {
		from, to := l.pair.dir, l.pair.mirror
		switch there[name] {
		case 1 | 2:
			continue
		case 2:
			from, to = to, from
		}
		b, err := readWhole(l.pair.FS, path.Join(from, name))
		if err != nil {
			continue // damaged: it is made again
		}
		err = l.rewrite(path.Join(to, name), func(f vfs.File) error {
			_, err := f.WriteAt(b, 0)
			return err
		})
		if err != nil && !vfs.IsFull(err) {
			return err
		}
	}
	return nil
}

// segmentNumbers lists the segments in one directory, and removes half-made files.
func (l *Log) segmentNumbers(dir string) (numbers []uint64, err error) {
	names, err := l.pair.FS.List(dir)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		if n, ok := parseName(name, segSuffix); ok {
			numbers = append(numbers, n)
		} else if strings.HasSuffix(name, tempSuffix) {
			if err := l.pair.FS.Remove(path.Join(dir, name)); err != nil {
				return nil, err
			}
		}
	}
	return numbers, nil
}

// reconcileFile makes the copies of one segment equal, whose first event is first.
// It returns the position of its last one.
func (l *Log) reconcileFile(ctx context.Context, number, first uint64, log *uint64) (last uint64, err error) {
	a, b, err := l.replicas(number)
	if err != nil {
		return 0, err
	}
	defer func() {
		a.close()
		b.close()
	}()
	if a, b, err = l.restoreMissing(a, b); err != nil {
		return 0, err
	}
	if a.bad != nil && b.bad != nil {
		return 0, bothBad(a.bad, b.bad)
	}
	good := a
	if a.bad != nil {
		good = b
	}
	if a.bad == nil && b.bad == nil && a.segment.file != b.segment.file {
		return 0, l.differ(a.name, 0)
	}
	if *log != 0 && *log != good.segment.file.log {
		return 0, &CorruptError{File: a.name, Reason: "the file belongs to another log"}
	}
	*log = good.segment.file.log
	c := a.closing
	if c == nil {
		c = b.closing
	}
	if c == nil {
		return l.union(a, b, first)
	}
	if c.first != first {
		return c.last, nil // something before it is damaged in both copies: the recovery says where
	}
	if a.alike(b) {
		return c.last, nil
	}
	return c.last, l.mendClosed(ctx, number, first, *c)
}

// alike says whether two copies look as if they were the same, without reading them.
func (r *replica) alike(o *replica) bool {
	return r.bad == nil && o.bad == nil && r.closing != nil && o.closing != nil && *r.closing == *o.closing &&
		r.packed() == o.packed() && r.size >= r.closing.end && o.size >= o.closing.end
}

// restoreMissing copies a file that only one side has.
func (l *Log) restoreMissing(a, b *replica) (*replica, *replica, error) {
	lost, other := a, b
	switch {
	case a.missing() && !b.missing():
	case b.missing() && !a.missing():
		lost, other = b, a
	default:
		return a, b, nil
	}
	// What only the cache has must not be served from the copy.
	if err := errors.Join(other.stored.Sync(), other.stored.DropCache()); err != nil {
		return a, b, fmt.Errorf("sync %s: %w", other.path, err)
	}
	if err := l.replace(lost, other, lost.bad); err != nil {
		return a, b, err
	}
	fresh, err := openReplica(l.pair.FS, path.Dir(lost.path), lost.number())
	if err != nil {
		return a, b, err
	}
	if lost == a {
		return fresh, b, nil
	}
	return a, fresh, nil
}

// union makes the copies of a segment that is not closed equal, in place: each gets
// the frames that it lacks. It returns the last position that one of them has.
func (l *Log) union(a, b *replica, first uint64) (last uint64, err error) {
	for _, r := range []*replica{a, b} {
		// As in replayOne: what the disk has counts, not what the cache shows.
		if err := errors.Join(r.file.Sync(), r.file.DropCache()); err != nil {
			return 0, fmt.Errorf("sync %s: %w", r.path, err)
		}
		if r.bad == nil {
			r.readFront(r.number()) // a seal too may have been in the cache alone
		}
	}
	if a.bad != nil && b.bad != nil {
		return 0, bothBad(a.bad, b.bad)
	}
	if err := l.evenFronts(a, b); err != nil {
		return 0, err
	}
	off, pos := a.segment.file.framesStart(), first
	for {
		n, count, err := l.evenFrame(a, b, off, pos)
		if err != nil {
			return 0, err
		}
		if count == 0 {
			break
		}
		off, pos = off+n, pos+uint64(count)
	}
	if pos == first && (a.elsewhere(off, pos) || b.elsewhere(off, pos)) {
		return pos - 1, nil // as in reconcileFile
	}
	if err := l.evenTails(a, b, off, pos-1); err != nil {
		return 0, err
	}
	for _, r := range []*replica{a, b} {
		if err := r.file.Sync(); err != nil {
			return 0, fmt.Errorf("sync %s: %w", r.path, err)
		}
	}
	return pos - 1, nil
}

// elsewhere says whether a whole frame of another position is at off.
func (r *replica) elsewhere(off int64, pos uint64) bool {
	var head [frameHeaderBytes]byte
	if r.bad != nil || readFull(r.file, head[:], off) != nil {
		return false
	}
	h, wrong := parseFrameHeader(head[:], commitMagic, r.segment.file)
	return wrong == "" && h.first != pos
}

// evenFronts gives both copies the front that the whole parts of both make.
func (l *Log) evenFronts(a, b *replica) error {
	hdr := a.segment.file
	if a.bad != nil {
		hdr = b.segment.file
	}
	want := make([]byte, hdr.framesStart())
	copy(want, hdr.encode())
	for i := range a.seals {
		if seal := max(a.seals[i], b.seals[i]); seal > 0 {
			copy(want[hdr.offsetOf(firstSeal+i):], encodeSeal(hdr, seal))
		}
	}
	for _, r := range []*replica{a, b} {
		for sector := range frontSectors {
			off := hdr.offsetOf(sector)
			p, got := want[off:][:hdr.sector], make([]byte, hdr.sector)
			if err := readFull(r.file, got, off); err == nil && string(got) == string(p) {
				continue
			}
			if err := l.patch(r, off, p, "the start of the file differs from the other copy"); err != nil {
				return err
			}
		}
		if r.readFront(r.number()); r.bad != nil {
			return r.bad
		}
	}
	return nil
}

// evenFrame gives both copies the frame at off, if one has it. count 0: neither has.
func (l *Log) evenFrame(a, b *replica, off int64, pos uint64) (length int64, count int, err error) {
	fa, n, wrongA := a.frameAt(off, pos)
	fb, m, wrongB := b.frameAt(off, pos)
	switch {
	case fa == nil && fb == nil:
		return 0, 0, nil
	case fa == nil:
		return int64(len(fb)), m, l.patch(a, off, fb, wrongA)
	case fb == nil:
		return int64(len(fa)), n, l.patch(b, off, fa, wrongB)
	case string(fa) != string(fb):
		return 0, 0, l.differ(a.name, off)
	}
	return int64(len(fa)), n, nil
}

// patch writes p over what a copy has at off. The caller syncs.
func (l *Log) patch(r *replica, off int64, p []byte, wrong string) error {
	if _, err := r.file.WriteAt(p, off); err != nil {
		return fmt.Errorf("repair %s: %w", r.path, err)
	}
	r.size = max(r.size, off+int64(len(p)))
	l.repaired(Repair{File: r.path, Offset: off, Length: int64(len(p)), Reason: wrong})
	return nil
}

// evenTails looks at what is behind the last frame that a copy has, up to position
// last. If it proves in either copy that there was more, that is lost in both.
// Otherwise the mirror's is cut off; the recovery does so with the first copy's.
func (l *Log) evenTails(a, b *replica, off int64, last uint64) error {
	var clean [2]bool
	for i, r := range []*replica{a, b} {
		w := window{f: io.ReaderAt(r.file), limit: r.size, ahead: readAhead}
		evidence, zeros, err := searchEvidence(&w, r.found, off)
		if err != nil {
			return err
		}
		if evidence = max(evidence, r.sealed()); evidence > last {
			return &CorruptError{File: r.name, Offset: off, Reason: fmt.Sprintf(
				"both copies are damaged here; they are readable up to position %d, but %d were durable", last, evidence)}
		}
		clean[i] = zeros
	}
	if clean[0] && clean[1] && a.size == b.size {
		return nil
	}
	if !clean[1] {
		l.repaired(Repair{File: b.path, Offset: off, Length: b.size - off, Reason: "leftover of an interrupted commit"})
	}
	cut := []*replica{b}
	if clean[0] {
		cut = append(cut, a)
	}
	for _, r := range cut {
		if err := r.file.Truncate(off); err != nil {
			return fmt.Errorf("truncate %s: %w", r.path, err)
		}
	}
	return nil
}
