package continuous

import (
	"bufio"
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"time"
)

const (
	// smallBytes is the size below which objects are merged, to keep a restore to few requests.
	smallBytes = 256 << 10
	// mergeCount objects of similar span become one, so a record is uploaded at most three times.
	mergeCount = 32
	// deleteAfter is how long an unused object remains for a restore that has already listed it.
	deleteAfter = time.Hour
)

// Maintain checks that no object of the series is missing, merges small objects, deletes unused
// ones, and takes a snapshot if one is due. It may run beside Sync, but not beside itself.
func (s *Shipper) Maintain(ctx context.Context) error {
	s.mu.Lock()
	n := s.session
	if n == nil || n.next != nil || n.head.Point == nil {
		s.mu.Unlock()
		return nil
	}
	h, active := n.head, n.active
	n.active = false
	err := s.checkHead(ctx, h)
	if errors.Is(err, errTakenOver) {
		s.session = nil
	}
	s.mu.Unlock()
	if err == nil {
		err = errors.Join(s.checkMarker(ctx), s.archive.forgetMove(ctx))
	}
	if err != nil {
		return err
	}
	streams, unused, err := s.survey(ctx, &h)
	before := s.lastGap
	if s.lastGap = ""; unreadable(err) {
		s.lastGap = err.Error()
	}
	// A late listing has a gap too, but not the same one at two checks.
	if s.lastGap != "" && (s.lastGap == before || len(s.archive.relist) == 0) {
		s.o.Log.Error("backup: objects are missing; abandoning the series", "error", err)
		s.mu.Lock()
		s.session, s.abandoned = nil, h.Series
		s.mu.Unlock()
	}
	if err != nil {
		return err
	}
	for _, st := range streams {
		for _, group := range mergeable(st.chain) {
			if err := s.archive.merge(ctx, st.dir, group); err != nil {
				return err
			}
		}
	}
	return errors.Join(s.deleteUnused(ctx, unused), s.expireReplaced(ctx, h), s.renewSnapshot(ctx, n, h, active))
}

// survey lists the series. It returns the streams whose objects may be merged, with the data stream
// split at each snapshot, and the objects that no restore point needs.
func (s *Shipper) survey(ctx context.Context, h *head) (streams []stream, unused []string, err error) {
	list := func(dir string, from, to mark) stream {
		var st stream
		if err == nil {
			st, err = s.archive.listStream(ctx, dir, from, to)
		}
		if err == nil {
			_, err = s.archive.intact(st)
		}
		unused = append(unused, st.unused...)
		return st
	}
	streams = append(streams, list(h.logDir(), mark{}, h.Log))
	data := list(h.dataDir(), h.Snapshots[0].From, h.Data)
	ends := map[string]mark{}
	for _, snap := range h.Snapshots {
		ends[h.snapshotDir(snap)] = snap.End
		list(h.snapshotDir(snap), mark{}, snap.End)
		if i := slices.IndexFunc(data.chain, func(o object) bool { return o.from == snap.From }); i > 0 {
			streams = append(streams, stream{dir: data.dir, chain: data.chain[:i]})
			data.chain = data.chain[i:]
		}
	}
	if err != nil {
		return nil, nil, err
	}
	entries, err := s.archive.bucket.List(ctx, h.dir())
	for _, e := range entries {
		if _, inUse := ends[h.dir()+e.Name]; !inUse && strings.HasPrefix(e.Name, snapshotPrefix) {
			list(h.dir()+e.Name, mark{}, mark{})
		}
	}
	return append(streams, data), unused, err
}

// mergeable returns groups of consecutive small objects. The group at the end of the chain waits
// until it is full.
func mergeable(chain []object) (groups [][]object) {
	level := func(o object) (l int) {
		for span := o.to.Number - o.from.Number; span >= mergeCount; span /= mergeCount {
			l++
		}
		return l
	}
	for len(chain) > 0 {
		n := 0
		for n < len(chain) && n < mergeCount && chain[n].size < smallBytes && level(chain[n]) == level(chain[0]) {
			n++
		}
		if n == mergeCount || n > 1 && n < len(chain) && (chain[n].size >= smallBytes || level(chain[n]) > level(chain[0])) {
			groups = append(groups, chain[:n])
		}
		chain = chain[max(n, 1):]
	}
	return groups
}

// merge uploads one object with the records of a group, which listStream then prefers.
func (a *Archive) merge(ctx context.Context, dir string, group []object) error {
	merged := object{from: group[0].from, to: group[len(group)-1].to}
	_, err := a.put(ctx, dir+merged.name(), func(w io.Writer) error {
		for _, o := range group {
			err := a.get(ctx, dir+o.name(), func(r *bufio.Reader) error {
				_, err := r.WriteTo(w)
				return err
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
	return err
}

// deleteUnused deletes the objects that every survey for deleteAfter has found unused.
func (s *Shipper) deleteUnused(ctx context.Context, unused []string) error {
	now, before := s.o.Clock.Now(), s.unusedSince
	s.unusedSince = map[string]time.Time{}
	var err error
	for _, name := range unused {
		since, known := before[name]
		if !known {
			since = now
		}
		if s.unusedSince[name] = since; err == nil && now.Sub(since) >= deleteAfter {
			err = s.archive.bucket.Delete(ctx, name)
		}
	}
	return err
}

// renewSnapshot takes a snapshot so that the previous one can expire: after an erasure, or when
// the changes have outgrown it. The second rule keeps the upload per change constant.
func (s *Shipper) renewSnapshot(ctx context.Context, n *session, h head, active bool) error {
	last := h.Snapshots[len(h.Snapshots)-1]
	if s.o.Clock.Now().Sub(last.MadeAt) < s.o.Keep || !h.Erased && (!active || h.ChangedBytes < last.Bytes) {
		return nil
	}
	all, err := s.o.Databases()
	if err != nil {
		return err
	}
	s.mu.Lock()
	snap, cursors := n.startSnapshot(), n.head.Cursors
	snapshots := n.head.Snapshots
	s.mu.Unlock()
	if len(all) != len(cursors) {
		return errDatabaseLost
	}
	if err := s.uploadSnapshot(ctx, &h, &snap, all); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := n.head.Snapshots; now[len(now)-1].ID == snapshots[len(snapshots)-1].ID { // else Sync has taken a newer one
		n.next = &snap
	}
	return nil
}
