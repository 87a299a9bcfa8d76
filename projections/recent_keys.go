package projections

import (
	"hash/maphash"
	"slices"
	"sync/atomic"
)

// recentKeys remembers the keys of the latest rows by their unique value, such as a payout's
// number. Those rows are read most, and SQLite reads a row by its key in a fraction of the time
// that the full-text index takes. A key is only a guess: the query still compares the value, and
// the index is used if it finds nothing. So rollbacks, rebuilds and collisions need no handling.
type recentKeys [1 << 12]struct {
	hash atomic.Uint64
	key  atomic.Int64
}

var recentSeed = maphash.MakeSeed()

// uniqueWord returns the column whose value identifies a row through the full-text index.
func (s *Schema) uniqueWord() (column string, ok bool) {
	if len(s.Unique) == 0 || len(s.Unique[0]) != 1 {
		return "", false
	}
	return s.Unique[0][0], s.worded(s.Unique[0])
}

func (r *recentKeys) remember(s *Schema, rows [][]any) {
	column, ok := s.uniqueWord()
	if !ok {
		return
	}
	value, key := s.index(column), s.index(s.Key[0])
	for _, row := range rows {
		hash := maphash.String(recentSeed, textIn(row[value]))
		slot := &r[hash%uint64(len(r))]
		slot.hash.Store(hash)
		slot.key.Store(integerIn(row[key]))
	}
}

// guess returns the likely key of the one row that w can choose.
func (r *recentKeys) guess(s *Schema, w *Where) (key int64, ok bool) {
	column, ok := s.uniqueWord()
	at := slices.IndexFunc(w.sought, func(one sought) bool {
		return len(one.columns) == 1 && one.columns[0] == column && len(one.values) == 1
	})
	if !ok || at < 0 {
		return 0, false
	}
	hash := maphash.String(recentSeed, w.sought[at].values[0])
	slot := &r[hash%uint64(len(r))]
	return slot.key.Load(), slot.hash.Load() == hash
}

// first returns the first limit rows that w chooses.
func (l *List[R]) first(r *Reader, w Where, limit int) ([]R, error) {
	if key, ok := r.recent.guess(l.Table, &w); ok && r.d.words {
		byKey := w
		byKey.bound(l.Table.Key[0]+" = ?", key)
		if rows, err := Collect(Select(r, l.Fields, l.query(l.Table.Name, byKey), byKey.Args...)); err != nil || len(rows) > 0 {
			return rows, err
		}
	}
	return Collect(l.rows(r, w, limit))
}
