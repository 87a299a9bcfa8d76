package kurrent

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/eventstore"
)

// Health is what Check found.
type Health struct {
	Version string // of the leader; Open refuses one that is too old
	Streams int    // of the ledger
	// Damaged has an ErrCorrupt for each stream of the ledger that was deleted, truncated or
	// damaged, or that another application wrote to.
	Damaged []error
	// Denied has an ErrDenied for each permission that the user lacks.
	Denied []error
}

// Check reads all of the ledger's events and the metadata of its streams, and tries the
// permissions that the ledger needs. It stores nothing. ReadAll cannot replace it: $all shows the
// events of a deleted stream until the server scavenges them.
func (s *Store) Check(ctx context.Context) (h Health, err error) {
	all, err := s.survey(ctx, 0, s.prefix, metadataPrefix+s.prefix)
	if err != nil {
		return h, fmt.Errorf("check the streams: %w", err)
	}
	probed := []string{s.prefix + "probe", s.gaps.stream} // the first has the default permissions
	for _, name := range slices.Sorted(maps.Keys(all)) {
		stream := all[name]
		if stream.events == 0 {
			continue
		}
		h.Streams++
		if err := stream.problem(name); err != nil {
			h.Damaged = append(h.Damaged, err)
		} else if stream.metadata != nil { // it may have an ACL of its own
			probed = append(probed, name)
		}
	}
	for _, name := range probed {
		if err := s.tryPermissions(ctx, name); errors.Is(err, eventstore.ErrDenied) {
			h.Denied = append(h.Denied, err)
		} else if err != nil && !errors.Is(err, eventstore.ErrCorrupt) { // the gaps may be deleted
			return h, fmt.Errorf("check the permissions: %w", err)
		}
	}
	err = s.patiently(ctx, func(ctx context.Context) error {
		l, err := s.remote.connected(ctx)
		if err == nil {
			h.Version = l.version
		}
		return err
	})
	return h, err
}

// surveyed is what $all shows of a stream under the ledger's prefix.
type surveyed struct {
	events     int64 // that the ledger wrote
	metadata   []byte
	tombstoned bool
	intruded   bool  // it has a record that the ledger did not write
	damage     error // the first damaged or missing event
}

func (v *surveyed) problem(name string) error {
	switch {
	case v.intruded:
		return intrusionError(name)
	case v.damage != nil:
		return v.damage
	case v.tombstoned:
		return lossError(name, "was deleted")
	}
	return retentionError(name, v.metadata)
}

// survey reads $all without skipping gaps, since metadata lies in them.
func (s *Store) survey(ctx context.Context, after uint64, prefixes ...string) (map[string]*surveyed, error) {
	end, _, err := s.recordAt(ctx, endOfAll)
	if err != nil {
		return nil, err
	}
	all := map[string]*surveyed{}
	c := &cursor{store: s, at: after, prefixes: prefixes, count: pageEvents}
	for c.at < end.position {
		page, err := c.next(ctx)
		if err != nil || len(page) == 0 {
			return all, err
		}
		for _, w := range page {
			name, isMetadata := strings.CutPrefix(w.stream, metadataPrefix)
			if all[name] == nil {
				all[name] = &surveyed{}
			}
			if isMetadata {
				all[name].metadata = w.data
				s.retention.observe(w)
			} else if err := s.note(ctx, all[name], w); err != nil {
				return nil, err
			}
		}
	}
	return all, nil
}

func (s *Store) note(ctx context.Context, v *surveyed, w wire) error {
	_, ours, err := s.decode(ctx, w)
	switch {
	case ours:
		if err == nil && w.revision != v.events {
			err = scavengedError(w.stream, v.events)
		}
		if v.events++; v.damage == nil {
			v.damage = err
		}
	case err != nil:
		return err
	case w.typ == tombstoneType:
		v.tombstoned = true
	default:
		v.intruded = true
	}
	return nil
}

// tryPermissions reads a stream and its metadata, and appends no events after a revision that no
// stream reaches: the server checks the permission before the revision.
func (s *Store) tryPermissions(ctx context.Context, name string) error {
	readable := []string{name}
	if name != s.gaps.stream {
		readable = append(readable, metadataPrefix+name)
	}
	for _, stream := range readable {
		if _, err := s.streamPage(ctx, stream, endOfStream, true, 1); err != nil {
			return err
		}
	}
	err := s.patiently(ctx, func(ctx context.Context) error {
		_, err := s.remote.append(ctx, name, math.MaxInt64/2, nil)
		return err
	})
	if errors.Is(err, errMoved) {
		return nil
	}
	return err
}
