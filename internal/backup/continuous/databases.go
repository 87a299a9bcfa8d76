package continuous

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/internal/storage/rowlog"
)

// errDatabaseLost stops the backup, so that no snapshot without the database replaces one with it.
var errDatabaseLost = errors.New("a database is missing from the data directory: run amends doctor")

// database is a Database whose changes are read.
type database struct {
	Database
	changes *rowlog.Log
	// committed are the last cursors that this process tried to store. It need not verify them, which
	// would fail if the last row was updated since.
	committed [2]string
}

// prepareDatabases takes a snapshot unless the cursors in h lead on from the current one.
func (s *Shipper) prepareDatabases(ctx context.Context, h *head, verify bool) error {
	all, err := s.o.Databases()
	if err != nil {
		return err
	}
	valid := len(h.Snapshots) > 0
	for _, d := range all {
		if s.databases[d.Name] == nil {
			changes, err := rowlog.Open(d.Path, d.Tables)
			if err != nil {
				return fmt.Errorf("open %s: %w", d.Name, err)
			}
			s.databases[d.Name] = &database{Database: d, changes: changes}
		}
	}
	if len(all) < len(s.databases) {
		return errDatabaseLost
	}
	for name, db := range s.databases {
		c, known := h.Cursors[name]
		if valid = valid && known; !valid || !verify || slices.Contains(db.committed[:], c.Check) {
			continue
		}
		if err := db.changes.Verify(ctx, c); errors.Is(err, rowlog.ErrReset) {
			valid = false
		} else if err != nil {
			return fmt.Errorf("read %s: %w", name, err)
		}
	}
	if valid && len(h.Cursors) == len(s.databases) {
		return nil
	}
	h.Cursors = map[string]rowlog.Cursor{}
	for name, db := range s.databases {
		db.committed = [2]string{}
		if h.Cursors[name], err = db.changes.Start(ctx); err != nil {
			return fmt.Errorf("track the changes of %s: %w", name, err)
		}
	}
	snap := s.session.startSnapshot()
	s.session.next = &snap
	return s.uploadSnapshot(ctx, h, &snap, all)
}

// startSnapshot makes the data stream after the current head independent of what precedes it.
func (n *session) startSnapshot() snapshot {
	n.files, n.folders, n.erased = nil, nil, false
	return snapshot{ID: randomID(), From: n.head.Data}
}

// uploadSnapshot does not need s.mu, so restore points are still written during a long one.
func (s *Shipper) uploadSnapshot(ctx context.Context, h *head, snap *snapshot, all []Database) error {
	w := streamWriter{archive: s.archive, dir: h.snapshotDir(*snap)}
	for _, d := range all {
		if _, err := addFile(ctx, &w, s.o.Copy(ctx, d)); err != nil {
			return fmt.Errorf("take a snapshot of %s: %w", d.Name, err)
		}
	}
	err := w.flush(ctx)
	snap.End, snap.Bytes = w.end, w.uploaded
	return err
}

// addRows adds the rows that changed after the cursors in h, and advances them.
func (s *Shipper) addRows(ctx context.Context, h *head) error {
	h.Cursors = maps.Clone(h.Cursors)
	for _, name := range slices.Sorted(maps.Keys(s.databases)) {
		db := s.databases[name]
		before := h.Cursors[name].Check
		for more := true; more; {
			b, err := db.changes.Read(ctx, h.Cursors[name])
			if err != nil {
				db.committed = [2]string{}
				return fmt.Errorf("read the changes of %s: %w", name, err)
			}
			h.Cursors[name], more = b.Next, b.More
			if b.Overwritten && db.Personal {
				h.Erased, s.session.erased = true, true
			}
			if len(b.Rows) == 0 {
				continue
			}
			if err := s.session.data.add(ctx, record{rowsRecord, name, b.Rows}); err != nil {
				return err
			}
		}
		db.committed = [2]string{before, h.Cursors[name].Check}
	}
	return nil
}
