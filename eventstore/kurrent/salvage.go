package kurrent

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
)

// salvage reads streams that somebody deleted, truncated or appended to. Their events stay in $all
// until a scavenge, and the ledger must be able to open meanwhile, or it could not be backed up.
type salvage struct {
	turn    chan struct{} // guards streams
	streams map[string]salvaged
}

func newSalvage() *salvage {
	return &salvage{turn: make(chan struct{}, 1), streams: map[string]salvaged{}}
}

// salvaged is where a stream's events are in $all.
type salvaged struct {
	positions []uint64 // by revision
	through   uint64   // how far $all has been searched
}

// salvagePage is a page of a stream, read from $all. If $all has no event of it, the error is ifNone.
func (s *Store) salvagePage(ctx context.Context, name string, from int64, backwards bool, count int, ifNone error) (page []eventstore.Recorded, err error) {
	positions, err := s.locate(ctx, name)
	if err != nil {
		return nil, err
	}
	if len(positions) == 0 {
		return nil, ifNone
	}
	end, step := int64(len(positions)), int64(1)
	if backwards {
		from, step = min(from, end-1), -1
	}
	for revision := from; revision >= 0 && revision < end && len(page) < count; revision += step {
		w, found, err := s.recordAt(ctx, positions[revision])
		if err != nil {
			return nil, err
		}
		if !found || w.stream != name || w.revision != revision {
			return nil, scavengedError(name, revision)
		}
		r, err := s.fromWire(w)
		if err != nil {
			return nil, err
		}
		page = append(page, r)
	}
	return page, nil
}

// locate lists the positions of the ledger's events in a stream. Only its first call for a stream
// searches all of $all.
func (s *Store) locate(ctx context.Context, name string) (_ []uint64, err error) {
	select {
	case s.salvage.turn <- struct{}{}:
		defer func() { <-s.salvage.turn }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	known := s.salvage.streams[name]
	defer func() {
		interrupted := ctx.Err() != nil || errors.Is(err, eventstore.ErrUnavailable)
		if err != nil && !interrupted { // the log may be another one now
			delete(s.salvage.streams, name)
		}
	}()
	end, _, err := s.recordAt(ctx, endOfAll)
	if err != nil {
		return nil, err
	}
	for c := (&cursor{store: s, at: known.through, prefixes: []string{name}, count: pageEvents}); c.at < end.position; {
		page, err := c.next(ctx)
		if err != nil {
			return nil, err
		}
		if len(page) == 0 {
			break
		}
		for _, w := range page {
			if w.stream != name || w.position > end.position {
				continue
			}
			_, ours, err := s.decode(ctx, w)
			switch next := int64(len(known.positions)); {
			case err != nil:
				return nil, err
			case ours && w.revision != next:
				return nil, scavengedError(name, next)
			case ours:
				known.positions = append(known.positions, w.position)
			}
		}
		known.through = min(c.at, end.position) // a caller that runs out of time leaves its progress to the next
		s.salvage.streams[name] = known
	}
	known.through = end.position
	s.salvage.streams[name] = known
	return known.positions, nil
}

func scavengedError(name string, revision int64) error {
	return fmt.Errorf("revision %d of stream %s is no longer on the server: %w", revision, name, eventstore.ErrCorrupt)
}
