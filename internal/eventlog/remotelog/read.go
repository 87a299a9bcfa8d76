package remotelog

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

// ReadStream turns read into the iterator of eventstore.Store's ReadStream. An invalid name is an empty stream.
func ReadStream(ctx context.Context, life *distant.Life, stream string, read distant.Reading) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		err := life.Open(ctx)
		if err == nil && eventstore.ValidateStream(stream) == nil {
			err = read(func(r eventstore.Recorded) bool { return yield(r, nil) })
		}
		if err != nil {
			yield(eventstore.Recorded{}, fmt.Errorf("read %s: %w", stream, err))
		}
	}
}

// ReadAll turns read, which yields every event after a position, into the iterator of eventstore.Store's ReadAll.
func ReadAll(after eventstore.Position, f eventstore.Filter, limit int, read distant.Reading) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		left := limit
		if err := read(func(r eventstore.Recorded) bool {
			if !distant.Matches(f, &r) {
				return true
			}
			left--
			return yield(r, nil) && left != 0
		}); err != nil {
			yield(eventstore.Recorded{}, fmt.Errorf("read all after %d: %w", after, err))
		}
	}
}

// Resubscribe calls follow again whenever it ends because the server is unavailable or has ended the subscription.
func Resubscribe(ctx context.Context, life *distant.Life, follow func(context.Context) error) error {
	var pause time.Duration
	for {
		began := time.Now()
		err := follow(ctx)
		if distant.FromHandler(err) {
			return err
		}
		if ended := life.Open(ctx); ended != nil {
			return ended
		}
		if err != nil && !errors.Is(err, eventstore.ErrUnavailable) {
			return err
		}
		if time.Since(began) > time.Minute { // a new outage
			pause = 0
		}
		if !life.Pause(ctx, &pause) {
			return life.Open(ctx)
		}
	}
}
