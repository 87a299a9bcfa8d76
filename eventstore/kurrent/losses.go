package kurrent

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
)

// Losses returns an ErrCorrupt for each stream of the ledger that is known to be deleted or
// truncated, by its name on the server. It covers the time since the position of the first Subscribe,
// and streams that were used; Check covers everything. It calls the server only after a change or
// a new subscription, so it can be polled. With an error, the result may be incomplete.
func (s *Store) Losses(ctx context.Context) (map[string]error, error) {
	err := s.readMissedMetadata(ctx)
	r, losses := s.retention, map[string]error{}
	r.mu.Lock()
	for name, c := range r.changes {
		if c.loss != nil {
			losses[name] = c.loss
		}
	}
	r.mu.Unlock()
	// Other applications may delete their streams under the prefix, and only $all still shows whose they were.
	written := func(name string) bool {
		head, known := s.heads.get(strings.TrimPrefix(name, s.prefix))
		return known && head >= 0
	}
	unknown := slices.DeleteFunc(slices.Sorted(maps.Keys(losses)), func(name string) bool { return written(name) || s.foreign.has(name) })
	if len(unknown) > 0 {
		err = errors.Join(err, s.findOwners(ctx, unknown))
	}
	maps.DeleteFunc(losses, func(name string, _ error) bool { return !written(name) })
	return losses, err
}

// findOwners learns the heads of those streams that are the ledger's, and notes the others as foreign.
func (s *Store) findOwners(ctx context.Context, names []string) error {
	all, err := s.survey(ctx, 0, names...)
	if err != nil {
		return err
	}
	for _, name := range names {
		if stream := all[name]; stream != nil && stream.events > 0 {
			s.heads.learn(strings.TrimPrefix(name, s.prefix), stream.events-1)
		} else {
			s.foreign.add(name)
		}
	}
	return nil
}

// readMissedMetadata covers the time without a subscription. Catching up cannot: it skips gaps, in
// which metadata lies, so that payouts need not wait for a search of other applications' events.
func (s *Store) readMissedMetadata(ctx context.Context) error {
	r := s.retention
	r.mu.Lock()
	after := r.missed
	r.missed = endOfAll
	r.mu.Unlock()
	if after == endOfAll {
		return nil
	}
	_, err := s.survey(ctx, after, metadataPrefix+s.prefix)
	if err != nil {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.missed = min(r.missed, after)
	}
	return err
}
