package distant

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/eventstore"
)

// checkpointEvery is how many events that don't match pass before a subscriber is told how far
// it is.
const checkpointEvery = 1000

// Teller hands events to a subscriber, and tells it how far it is.
type Teller struct {
	At eventstore.Position // of the last event that was looked at

	life   *Life
	filter eventstore.Filter
	handle eventstore.Handler
	told   eventstore.Position // of the last notice
	passed int                 // events since, none of which matched
}

// NewTeller begins behind a position.
func NewTeller(l *Life, after eventstore.Position, f eventstore.Filter, h eventstore.Handler) *Teller {
	return &Teller{life: l, filter: f, handle: h, At: after, told: after}
}

// Deliver hands the next event over, if it matches.
func (t *Teller) Deliver(ctx context.Context, r eventstore.Recorded) error {
	t.At = r.Position
	if Matches(t.filter, &r) {
		t.told, t.passed = t.At, 0
		return t.call(ctx, eventstore.Notice{Kind: eventstore.EventNotice, Event: r, Position: r.Position})
	}
	if t.passed++; t.passed < checkpointEvery {
		return nil
	}
	return t.Tell(ctx, eventstore.CheckpointNotice)
}

// Level tells how far the subscription has looked, if nothing has told so.
func (t *Teller) Level(ctx context.Context) error {
	if t.told == t.At {
		return nil
	}
	return t.Tell(ctx, eventstore.CheckpointNotice)
}

// Tell sends a notice that has no event.
func (t *Teller) Tell(ctx context.Context, kind eventstore.NoticeKind) error {
	t.told, t.passed = t.At, 0
	return t.call(ctx, eventstore.Notice{Kind: kind, Position: t.At})
}

func (t *Teller) call(ctx context.Context, n eventstore.Notice) error {
	if err := t.life.Open(ctx); err != nil {
		return err
	}
	if err := t.handle(ctx, n); err != nil {
		return &handlerError{err}
	}
	return nil
}

// handlerError keeps apart what the handler returned from what went wrong here.
type handlerError struct{ error }

// FromHandler tells whether the subscriber itself returned an error.
func FromHandler(err error) bool {
	var own *handlerError
	return errors.As(err, &own)
}

// Ended is what Subscribe returns.
func Ended(ctx context.Context, after eventstore.Position, err error) error {
	var own *handlerError
	switch {
	case errors.As(err, &own):
		return own.error
	case ctx.Err() != nil:
		return ctx.Err()
	}
	return fmt.Errorf("subscribe after position %d: %w", after, err)
}

// Matches tells whether a filter chooses an event.
func Matches(f eventstore.Filter, r *eventstore.Recorded) bool {
	return strings.HasPrefix(r.Stream, f.StreamPrefix) && (len(f.Types) == 0 || slices.Contains(f.Types, r.Type))
}
