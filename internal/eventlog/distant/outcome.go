package distant

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
)

// Outcome is the error of a write that was given up. What was sent once and has no answer may
// still be stored.
func Outcome(sent bool, err error) error {
	if !sent {
		return err
	}
	return unknownError{err}
}

// unknownError keeps the words of what went wrong, but not its meaning: ErrUnavailable says
// that nothing was written.
type unknownError struct{ because error }

func (e unknownError) Error() string {
	return eventstore.ErrUnknownOutcome.Error() + ": " + e.because.Error()
}

func (e unknownError) Is(target error) bool {
	return target == eventstore.ErrUnknownOutcome ||
		(target == context.Canceled || target == context.DeadlineExceeded) && errors.Is(e.because, target)
}

// NotWritten is the error of a write that was not sent, since one before it failed.
func NotWritten(err error) error {
	if errors.Is(err, eventstore.ErrUnknownOutcome) {
		return fmt.Errorf("%w: the outcome of the previous write is unknown", eventstore.ErrUnavailable)
	}
	return err
}
