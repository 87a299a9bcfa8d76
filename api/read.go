package api

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/projections"
)

// Fresh is the part of every request that reads a view.
type Fresh struct {
	MinPosition int64 `query:"min_position" minimum:"0" doc:"Wait up to a few seconds until the response includes all events up to this position. Pass a write's Ledger-Position to read your own write"`
}

// Paged is the part of every request for a list.
type Paged struct {
	Fresh
	Limit  int    `query:"limit" minimum:"1" maximum:"1000" default:"50" doc:"Maximum number of rows to return"`
	Cursor string `query:"cursor" maxLength:"2048" doc:"Pagination cursor: the next value from the previous page"`
}

func (p Paged) page() projections.PageOptions {
	return projections.PageOptions{Limit: p.Limit, Cursor: p.Cursor}
}

// read is the answer to a query.
type read[B any] struct {
	Position int64 `header:"Ledger-Position" doc:"The response includes all events up to this position"`
	Body     B
}

// wait waits until views hold what the reader asks for.
func (s *Server) wait(ctx context.Context, f Fresh, views ...string) error {
	if f.MinPosition <= 0 {
		return nil
	}
	position, err := s.minPosition(ctx, f.MinPosition)
	if err != nil {
		return err
	}
	return s.reader.WaitFor(ctx, position, views...)
}

// AsOf keeps a list that is paged through for long the same list.
type AsOf struct {
	AsOfPosition int64 `query:"as_of_position" minimum:"0" doc:"Return only rows that existed at this position; pass as_of_position from the first page. The rows show their current values"`
}

// paging tells where a page stands.
func paging[R any](p projections.Page[R]) types.Paging {
	return types.Paging{Next: p.Next, Position: int64(p.AsOf)}
}

// time is a moment of the views.
func instant(i projections.Instant) *time.Time { return moment(i.Time()) }

// optionalMoney is an amount of the views that may not be there.
func optionalMoney(n projections.Null, currency string) *types.Money {
	if !n.Valid {
		return nil
	}
	m := money(n.V, currency)
	return &m
}
