package continuous

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

// upload writes a restore point if anything has changed, and returns when the ledger was read.
//
// The order is that of a manual backup: the log is pinned first, so the files and rows that are
// read afterwards include everything that its events refer to.
func (s *Shipper) upload(ctx context.Context) (at time.Time, err error) {
	if s.session != nil && s.datedAhead(&s.session.head) {
		s.session = nil
	}
	fresh := s.session == nil
	if fresh {
		if s.session, err = s.connect(ctx); err != nil {
			return at, err
		}
	}
	n := s.session
	h := n.head
	if err := s.addEvents(ctx, &h); err != nil { // a long backlog comes first, or the point would be old
		return at, err
	}
	if err := s.prepareDatabases(ctx, &h, fresh); err != nil {
		return at, err
	}
	at = s.o.Clock.Now()
	pinned, err := s.o.Pin(ctx)
	if err != nil {
		return at, err
	}
	p := point{MadeAt: s.pointDate(&h, at), Position: pinned.Position, Events: pinned.Events, Checkpoint: string(pinned.Checkpoint), UploadedFirst: s.o.UploadsFirst}
	p.UploadedTo = s.archive.address()
	if p.Folders, err = n.addFiles(ctx, pinned.Files); err != nil {
		return at, err
	}
	if err := s.addRows(ctx, &h); err != nil {
		return at, err
	}
	s.rotateSnapshots(&h, p.MadeAt)
	if !n.dirty && len(n.data.buffer) == 0 && n.data.end == h.Data && p.Position == h.Point.Position && maps.Equal(p.Folders, h.Point.Folders) &&
		p.UploadedFirst == h.Point.UploadedFirst && p.UploadedTo == h.Point.UploadedTo {
		return at, nil
	}
	if err := s.addEvents(ctx, &h); err != nil {
		return at, err
	}
	p.LogEnd = h.LogEnd
	return at, s.commitPoint(ctx, h, p)
}

// addEvents adds the events after h.LogEnd. It commits each full object, so that an interrupted
// upload of a long log is not repeated.
func (s *Shipper) addEvents(ctx context.Context, h *head) error {
	n := s.session
	var data []byte
	for e, err := range s.o.Store.ReadAll(ctx, h.LogEnd, eventstore.Filter{}, 0) {
		if err != nil {
			return err
		}
		data = eventstore.AppendEnvelope(binary.BigEndian.AppendUint64(data[:0], uint64(e.Position)), e)
		if err := n.log.add(ctx, record{kind: eventRecord, data: data}); err != nil {
			return err
		}
		h.LogEnd, h.LastEvent, h.LastRecorded, n.dirty = e.Position, e.ID, e.RecordedAt, true
		if n.log.end != n.head.Log {
			progress := n.head
			progress.Log, progress.LogEnd, progress.LastEvent, progress.LastRecorded = n.log.end, e.Position, e.ID, e.RecordedAt
			if err := s.commit(ctx, progress); err != nil {
				return err
			}
		}
	}
	return nil
}

// rotateSnapshots puts a new snapshot into use, and drops those that no retained point needs.
func (s *Shipper) rotateSnapshots(h *head, now time.Time) {
	n := s.session
	if n.next != nil {
		n.next.MadeAt = now
		h.Snapshots, h.ChangedBytes, h.Erased = append(slices.Clone(h.Snapshots), *n.next), 0, n.erased
		n.next, n.dirty = nil, true
	}
	for len(h.Snapshots) > 1 && now.Sub(h.Snapshots[1].MadeAt) >= s.o.Keep && s.mayExpire() {
		h.Snapshots, n.dirty = h.Snapshots[1:], true
	}
}

func (s *Shipper) commitPoint(ctx context.Context, h head, p point) error {
	n := s.session
	if err := n.log.flush(ctx); err != nil {
		return err
	}
	text, err := json.Marshal(storedPoint{p, &head{
		Series: h.Series, Owner: h.Owner, Replaces: h.Replaces, Snapshots: h.Snapshots,
		Log: n.log.end, LogEnd: h.LogEnd, LastEvent: h.LastEvent, LastRecorded: h.LastRecorded,
	}})
	if err != nil {
		return err
	}
	if err := n.data.add(ctx, record{kind: pointRecord, data: text}); err != nil {
		return err
	}
	if err := n.data.flush(ctx); err != nil {
		return err
	}
	h.Log, h.Data, h.Point = n.log.end, n.data.end, &p
	if last := &h.Snapshots[len(h.Snapshots)-1]; last.MadeAt.Equal(p.MadeAt) {
		last.Bytes += n.data.uploaded // the files are part of what a snapshot costs
	} else {
		h.ChangedBytes += n.data.uploaded
	}
	if err := s.commit(ctx, h); err != nil {
		return err
	}
	n.data.uploaded, n.dirty, n.active = 0, false, true
	for name, db := range s.databases {
		if err := db.changes.Prune(ctx, h.Cursors[name]); err != nil { // the next point tries again
			s.o.Log.Warn("backup: cannot prune recorded changes", "database", name, "error", err)
		}
	}
	return nil
}
