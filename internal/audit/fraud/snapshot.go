package fraud

import (
	"bytes"
	"context"
	"encoding/gob"
	"time"

	"github.com/amends-ledger/amends/internal/eventlog/moves"
)

// snapshotVersion must change with what a Watch remembers.
const snapshotVersion = 2

// snapshot is a Watch after an event. Replaying only the longest window would not restore it:
// whether a hit is new depends on the hit before, however far that chain goes back.
type snapshot struct {
	Version    int
	Thresholds Thresholds
	Through    moves.Bookmark
	Merchants  map[string]*settings
	Series     []*series // the most recently used first
}

func (l *Live) saveSnapshot(w *Watch, through moves.Bookmark) {
	if l.Snapshot == nil {
		return
	}
	s := snapshot{Version: snapshotVersion, Thresholds: w.t, Through: through, Merchants: w.merchants}
	for el := w.memory.last.Front(); el != nil; el = el.Next() {
		s.Series = append(s.Series, el.Value.(*series))
	}
	var data bytes.Buffer
	err := gob.NewEncoder(&data).Encode(s)
	if err == nil {
		err = l.Snapshot.Save(data.Bytes())
	}
	if err != nil {
		l.Log.Warn("detectors: cannot save a snapshot; the next start reads more of the log", "error", err)
	}
}

// loadSnapshot returns a Watch and the last event that it has seen: none, if no snapshot fits the log.
func (l *Live) loadSnapshot(ctx context.Context) (w *Watch, none moves.Bookmark) {
	if w = New(Defaults(), nil); l.Snapshot == nil {
		return w, none
	}
	s := snapshot{Merchants: map[string]*settings{}}
	data, err := l.Snapshot.Load()
	if err != nil || gob.NewDecoder(bytes.NewReader(data)).Decode(&s) != nil || s.Version != snapshotVersion || s.Thresholds != w.t {
		return w, none
	}
	through, err := s.Through.Find(ctx, l.Store, l.Moves)
	if err != nil {
		return w, none
	}
	for _, m := range s.Merchants {
		if m.zone, err = time.LoadLocation(m.ZoneName); err != nil {
			return w, none
		}
	}
	w.merchants = s.Merchants
	for _, one := range s.Series {
		w.memory.by[one.Key] = w.memory.last.PushBack(one)
	}
	return w, through
}
