package jetstream

import (
	"context"
	"errors"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

// passing tells whether an error may be over soon: a connection that is cut, a stream that
// has no leader at the moment.
func passing(err error) bool {
	if errors.Is(err, eventstore.ErrDenied) || errors.Is(err, distant.ErrClosed) || errors.Is(err, eventstore.ErrCorrupt) {
		return false
	}
	return errors.Is(err, errNotSent) || errors.Is(err, errNoAnswer) || isAnswer(err, codeNotAvailable, codeNotLeader, codeOff, codeOffAccount)
}

const (
	// firstPatience bounds the first try of a question: a server that is out of the others' reach is
	// still asked until they notice.
	firstPatience = time.Second
	// againPatience bounds the next ones. Servers need up to 9 seconds to agree on another leader, and
	// what they are asked meanwhile gets lost: whoever waits longer for that asks too late again.
	againPatience = 2 * time.Second
	// soonTries is for how many tries that goes on. Then a server that is only slow has cutPatience.
	soonTries = 6
	// deliveryTime lets a response that has arrived reach its caller.
	deliveryTime = 50 * time.Millisecond
	// absentTries is how often, over about three seconds, the stream must be reported as absent.
	absentTries = 20
)

// briefly tries once, after so many tries before.
func briefly(ctx context.Context, tries *int, try func(context.Context) error) error {
	patience := againPatience
	if *tries == 0 {
		patience = firstPatience
	} else if *tries >= soonTries {
		patience = cutPatience
	}
	*tries++
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	return try(ctx)
}

// briefly also waits for the responses that are queued on the connection when the time is over. Asking
// again for one of them would only slow the connection further. ctx must have a deadline.
func (l *link) briefly(ctx context.Context, tries *int, try func(context.Context) error) error {
	return briefly(ctx, tries, func(limited context.Context) error {
		drained, cancel := context.WithCancelCause(ctx)
		defer cancel(nil)
		stop := context.AfterFunc(limited, func() {
			if l.conn.FlushWithContext(drained) == nil { // the pong follows all that the server had queued
				_ = clock.Sleep(drained, deliveryTime)
			}
			cancel(errNoAnswer)
		})
		defer stop()
		return try(drained)
	})
}

// patiently asks a question that changes nothing until it is answered, at most as long as
// the store's patience.
func (s *Store) patiently(ctx context.Context, on *link, ask func(context.Context) error) error {
	tries := 0
	// A cluster that is starting may not know the stream yet; one that keeps saying so has lost it.
	absent := 0
	again := func(err error) bool {
		if isAnswer(err, codeNotFound) {
			absent++
			return absent < absentTries
		}
		return passing(err)
	}
	return s.life.Patiently(ctx, s.o.Patience, again, func(ctx context.Context) error { return on.briefly(ctx, &tries, ask) })
}
