package query

import (
	"context"

	"github.com/danielgtaylor/huma/v2"
)

// Fresh is the part of every request that reads a view.
type Fresh struct {
	MinPosition int64 `query:"min_position" minimum:"0" doc:"By default the response includes every write that was acknowledged before the request. With a position, it waits only for the events up to it; with 0, it does not wait and may be stale"`

	given bool // tells 0 from no parameter
}

// Resolve implements huma.Resolver.
func (f *Fresh) Resolve(hc huma.Context) []error {
	f.given = hc.Query("min_position") != ""
	return nil
}

// Wait waits until views hold what the reader asks for.
func (s *Reader) Wait(ctx context.Context, f Fresh, views ...string) error {
	switch {
	case f.MinPosition > 0:
		position, err := s.minPosition(ctx, f.MinPosition)
		if err != nil {
			return err
		}
		return s.WaitFor(ctx, position, views...)
	case f.given:
		return nil
	}
	tail, err := s.Store.Tail(ctx) // it covers the writes of all nodes
	if err != nil {
		return err
	}
	waiting, cancel := context.WithTimeout(ctx, s.WaitLimit(ctx))
	defer cancel()
	return s.Runner.WaitFor(waiting, tail, views...)
}
