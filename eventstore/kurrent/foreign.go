package kurrent

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
)

// decode reads a record of $all. One that the ledger did not write is not ours and no error: a
// link, a tombstone, another application's event. A damaged one is ours and ErrCorrupt.
//
// The ledger's events have two marks, a name-based id and the layout of their metadata. A record
// that fails verification is damaged if it has both, or if it has one and its stream is the
// ledger's.
func (s *Store) decode(ctx context.Context, w wire) (r eventstore.Recorded, ours bool, err error) {
	if strings.HasPrefix(strings.TrimPrefix(w.stream, metadataPrefix), s.prefix) {
		s.retention.observe(w)
	}
	if !strings.HasPrefix(w.stream, s.prefix) {
		return r, false, nil
	}
	r, damage := s.fromWire(w)
	if damage == nil {
		return r, true, nil
	}
	hasID := w.id.Version() == 5
	hasLayout := bytes.Contains(w.meta, []byte(`{"id":"`)) && bytes.Contains(w.meta, []byte(`,"version":`)) ||
		bytes.Contains(w.meta, []byte(`,"recorded_at":`))
	if ours = hasID && hasLayout; hasID != hasLayout {
		ours, err = s.isLedgerStream(ctx, w.stream)
	}
	if ours {
		err = damage
	}
	return eventstore.Recorded{}, ours, err
}

// isLedgerStream reports whether the ledger wrote the first or the last event of a stream.
func (s *Store) isLedgerStream(ctx context.Context, name string) (bool, error) {
	if s.foreign.has(name) {
		return false, nil
	}
	for _, from := range []int64{0, endOfStream} {
		page, err := s.streamPage(ctx, name, from, from == endOfStream, 1)
		if err != nil && !errors.Is(err, eventstore.ErrCorrupt) && !errors.Is(err, eventstore.ErrDenied) { // its owner may delete or protect it
			return false, err
		}
		for _, w := range page {
			if _, err := s.fromWire(w); err == nil {
				return true, nil
			}
		}
	}
	s.foreign.add(name)
	return false, nil
}

func intrusionError(name string) error {
	return &remotelog.StreamDamage{Stream: name, Cause: "has an event of another application, so the ledger cannot append to it"}
}

// maxNames limits a nameSet. A forgotten name costs two reads.
const maxNames = 10_000

type nameSet struct {
	mu    sync.Mutex
	names map[string]bool
}

func (n *nameSet) has(name string) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.names[name]
}

func (n *nameSet) add(name string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.names == nil || len(n.names) >= maxNames {
		n.names = map[string]bool{}
	}
	n.names[name] = true
}
