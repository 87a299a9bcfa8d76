package snapshot

import (
	"fmt"

	"github.com/amends-ledger/amends/internal/storage/runs"
)

// Get looks up a record that is not open. One that was never put costs no read.
// The caller must not change what it gets. ErrDamaged means that it can't be known.
func (s *Store) Get(p Place, kind, id string) (data []byte, ok bool, err error) {
	data, ok, err = s.store.Get(p.record(restClass, kind, id), p.since, nil)
	if err != nil {
		return nil, false, fmt.Errorf("look up %s %s: %w", kind, id, err)
	}
	return data, ok, nil
}

// Load returns the latest snapshot of a stream and its open records, in no order
// that means anything. ErrDamaged means that something of it can't be read.
func (s *Store) Load(stream string) (snap Snapshot, open []Record, ok bool, err error) {
	core, ok, err := s.store.Get(coreKey(stream), 0, nil)
	if err == nil && ok {
		snap, err = decodeSnapshot(core)
	}
	if err == nil && snap.Open > 0 {
		open, err = s.loadOpen(PlaceOf(stream, snap.Generation), snap.Open)
	}
	if err != nil {
		return Snapshot{}, nil, false, fmt.Errorf("load snapshot of %s: %w", stream, err)
	}
	return snap, open, ok, nil
}

// maxRoom bounds the room that is made for what a damaged number may claim.
const maxRoom = 1 << 16

// loadOpen reads the open records of a place, of which there are n.
func (s *Store) loadOpen(at Place, n int) ([]Record, error) {
	records := make([]Record, 0, min(n, maxRoom))
	err := s.store.Group(at.group(openClass), func(e *runs.Entry) error {
		r, err := decodeOpen(e.Value)
		if err != nil || at.record(openClass, r.Kind, r.ID) != e.Key {
			return err // the key is of another stream whose group is the same
		}
		r.Data = append([]byte(nil), r.Data...)
		records = append(records, r)
		return nil
	})
	if err == nil && len(records) != n {
		err = fmt.Errorf("%d open records of %d: %w", len(records), n, ErrDamaged)
	}
	return records, err
}
