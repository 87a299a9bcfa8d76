package query

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
)

// givenPosition is a position from a request, with the events that it may stand for. A number
// can mean several once the log has moved to another engine.
type givenPosition struct {
	Position   eventstore.Position
	Tail       eventstore.Position
	current    bool                  // the log has an event at this position
	Identified bool                  // the caller gave the ID of its event
	events     []eventstore.Recorded // that one first, then those that had the position before a move
}

// lookUp finds what a position stands for. With the ID of an event, it stands for that one alone.
func (s *Reader) lookUp(ctx context.Context, position int64, event string) (g givenPosition, err error) {
	g.Position, g.Identified = eventstore.Position(position), event != ""
	if g.Tail, err = s.Store.Tail(ctx); err != nil {
		return g, err
	}
	if g.current = g.Position == 0; g.current {
		return g, nil
	}
	if g.events, err = s.Moves.Former(ctx, g.Position); err != nil || g.Position > g.Tail && event == "" {
		return g, err
	}
	// The usual request needs no read.
	if len(g.events) == 0 && event == "" && (g.Position == g.Tail || s.Store.Caps().PositionStep <= 1) {
		g.current = true
		return g, nil
	}
	e, err := eventstore.EventAt(ctx, s.Store, g.Position)
	if err == nil {
		g.events = slices.Insert(g.events, 0, e)
	} else if !errors.Is(err, eventstore.ErrPosition) {
		return g, err
	}
	if event != "" {
		g.events = slices.DeleteFunc(g.events, func(e eventstore.Recorded) bool { return !strings.EqualFold(e.ID.String(), event) })
	}
	g.current = len(g.events) > 0 && g.events[0].Position == g.Position
	return g, nil
}

// exact is the one position in this log that g stands for.
func (g givenPosition) exact() (eventstore.Position, error) {
	switch {
	case len(g.events) > 1:
		return 0, g.moved()
	case g.current:
		return g.Position, nil
	case len(g.events) == 1:
		return g.events[0].Position, nil
	case g.Position > g.Tail:
		return 0, positionAhead(g.Tail)
	}
	return 0, route.NewProblem(http.StatusConflict, "POSITION_UNKNOWN", fmt.Sprintf("position %d matches no event in this log, or does not match the given event ID", g.Position),
		"use a position exactly as the ledger returned it, or 0 for the start of the log")
}

// bound is exact for a filter, in which a position past the end of the log is valid.
func (g givenPosition) bound() (eventstore.Position, error) {
	if len(g.events) == 0 && g.Position > g.Tail {
		return g.Position, nil
	}
	return g.exact()
}

// moved tells the caller which events its position may stand for.
func (g givenPosition) moved() *route.Problem {
	var meanings []string
	for _, e := range g.events {
		if e.Position == g.Position {
			meanings = append(meanings, fmt.Sprintf("it currently refers to event %s", e.ID))
		} else {
			meanings = append(meanings, fmt.Sprintf("before the migration it referred to event %s, now at position %d", e.ID, e.Position))
		}
	}
	return route.NewProblem(http.StatusConflict, "POSITION_MOVED",
		fmt.Sprintf("the log was migrated to another event store, so position %d is ambiguous: %s", g.Position, strings.Join(meanings, "; ")),
		"retry with the intended event's ID in after_event (event for a webhook replay); for a list, restart from the first page")
}

// positionAhead is the answer to a position behind the log's end.
func positionAhead(tail eventstore.Position) *route.Problem {
	return route.NewProblem(http.StatusConflict, "POSITION_AHEAD", "the log ends at position "+strconv.FormatInt(int64(tail), 10),
		"the position is past the end of the log: it comes from another ledger, or the log has lost its latest events")
}

// FilterPosition resolves a position that rows are compared with.
func (s *Reader) FilterPosition(ctx context.Context, who Resumer, position int64, event string) (eventstore.Position, error) {
	if position == 0 {
		return 0, nil
	}
	g, err := s.lookUp(ctx, position, event)
	if err != nil {
		return 0, err
	}
	return s.resume(ctx, who, g, givenPosition.bound)
}

// ResolveAsOf resolves as_of_position. It is never translated, because the cursor that goes with it
// holds positions too.
func (s *Reader) ResolveAsOf(ctx context.Context, in AsOf) (eventstore.Position, error) {
	if in.AsOfPosition == 0 {
		return 0, nil
	}
	g, err := s.lookUp(ctx, in.AsOfPosition, "")
	switch {
	case err != nil || g.current:
		return g.Position, err
	case len(g.events) > 0:
		return 0, g.moved()
	}
	return g.bound()
}

// SubscribedStore is a remote store that confirms recent positions without a round trip.
type SubscribedStore interface {
	Received(eventstore.Position) bool
}

// minPosition resolves min_position. Waiting for the latest meaning satisfies all of them.
func (s *Reader) minPosition(ctx context.Context, position int64) (latest eventstore.Position, err error) {
	at := eventstore.Position(position)
	if s.Remote != nil && s.Remote.Received(at) {
		if former, err := s.Moves.Former(ctx, at); err != nil || len(former) == 0 {
			return at, err
		}
	}
	g, err := s.lookUp(ctx, position, "")
	if err != nil {
		return 0, err
	}
	if len(g.events) == 0 {
		return g.exact()
	}
	for _, e := range g.events {
		latest = max(latest, e.Position)
	}
	return latest, nil
}

// FeedStart resolves where a feed resumes.
func (s *Reader) FeedStart(ctx context.Context, who Resumer, in *FeedFilter, changes bool) (after eventstore.Position, g givenPosition, err error) {
	position, event := in.After, cmp.Or(in.AfterEvent, in.AfterEventHeader)
	if in.LastID != "" {
		number, id, _ := strings.Cut(in.LastID, ":")
		if position, err = strconv.ParseInt(number, 10, 64); err != nil || position < 0 {
			return 0, g, route.BadRequest("header.Last-Event-ID", "must be a log position")
		}
		if id != "" || position != in.After {
			event = id
		}
	}
	if g, err = s.lookUp(ctx, position, event); err != nil {
		return 0, g, err
	}
	if changes && in.LastID == "" && g.current { // a page passes the position that it was just given
		g.events = g.events[:min(1, len(g.events))]
	}
	after, err = s.resume(ctx, who, g, givenPosition.exact)
	// Clients drop events at or below the position that they asked for, unless they know of moves.
	if err == nil && after < g.Position && event == "" {
		err = g.moved()
	}
	return after, g, err
}

// EventID is the id of a Server-Sent Event: its position, and its ID too if the position alone
// could also be one from before a move or a restore.
func (s *Reader) EventID(ctx context.Context, all epochs.List, e *eventstore.Recorded) (string, error) {
	id := strconv.FormatInt(int64(e.Position), 10)
	former, err := s.Moves.Former(ctx, e.Position)
	if _, restored := all.Affecting(e.Position).LastLoss(e.Position); restored || len(former) > 0 {
		id += ":" + e.ID.String()
	}
	return id, err
}

// ResumeAt resolves the position that an export continues from.
func (s *Reader) ResumeAt(ctx context.Context, who Resumer, position int64, event string) (eventstore.Position, error) {
	g, err := s.lookUp(ctx, position, event)
	if err != nil {
		return 0, err
	}
	return s.resume(ctx, who, g, givenPosition.exact)
}

// FeedFilter chooses events of a feed.
type FeedFilter struct {
	After  int64    `query:"after" minimum:"0" doc:"Return only events after this position"`
	Type   []string `query:"type" maxItems:"60" doc:"Return only these event types, such as PayoutPaid or io.amends.PayoutPaid.v1. PayoutEnded selects every way that a payout can end"`
	Limit  int      `query:"limit" minimum:"1" maximum:"100000" doc:"NDJSON only: maximum number of events. By default the response ends at the last event stored when the request arrived"`
	Follow bool     `query:"follow" doc:"NDJSON only: keep the connection open and stream new events"`
	LastID string   `header:"Last-Event-ID" maxLength:"57" doc:"SSE only: ID of the last event received before a disconnect. Overrides after"`
	Accept string   `header:"Accept" hidden:"true" maxLength:"256" doc:"application/x-ndjson (the default) or text/event-stream"`

	AfterEvent       string `query:"after_event" maxLength:"36" doc:"ID of the event at position after. Lets the server translate a position from before an event store migration, and verify one after a restore"`
	AfterEventHeader string `header:"Ledger-After-Event" maxLength:"36" doc:"Same as the after_event parameter"`
	Epoch            string `header:"Ledger-Epoch" maxLength:"64" doc:"The Ledger-Epoch header of the response that returned the position, or current for one that was just read. Lets the server detect a restore"`
}
