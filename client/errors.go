package client

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// Problem is an answer that is an error (RFC 9457). Find it with errors.As: its Code is
// stable, its Failures are all rules that refused a command.
type Problem = types.Problem

// OutcomeUnknown says that a command may have been taken, and that nobody has said
// what became of it. Ask again with the same key: the answer comes, and nothing is done
// twice. Never ask again with a new key.
type OutcomeUnknown struct {
	Operation string // such as "request payout"
	Key       string // Idempotency-Key to ask again with
	Tries     int
	Err       error // of the last try
}

func (e *OutcomeUnknown) Error() string {
	return fmt.Sprintf("%s: outcome unknown after %s; retry with idempotency key %s: %v", e.Operation, tries(e.Tries), e.Key, e.Err)
}

// Unwrap is the error of the last try.
func (e *OutcomeUnknown) Unwrap() error { return e.Err }

// Unavailable says that a call had no answer and that nothing was done: a server that
// can't be reached, or that sends callers away for now.
type Unavailable struct {
	Operation string
	Key       string // Idempotency-Key of a command, to retry with
	Tries     int
	Err       error // of the last try: a *Problem if the server said no
}

func (e *Unavailable) Error() string {
	return fmt.Sprintf("%s: not applied after %s: %v", e.Operation, tries(e.Tries), e.Err)
}

// Unwrap is the error of the last try.
func (e *Unavailable) Unwrap() error { return e.Err }

func tries(n int) string {
	if n == 1 {
		return "1 attempt"
	}
	return fmt.Sprintf("%d attempts", n)
}

// Redirected says that the server wants to be asked elsewhere. A token goes to the
// server that it was given for and to no other, so nobody is asked.
type Redirected struct {
	Status   int
	Location string
}

func (e *Redirected) Error() string {
	return fmt.Sprintf("the server returned a %d redirect to %q; redirects are not followed because they would expose the token", e.Status, e.Location)
}

// ErrTooLarge says that an answer is longer than Options.MaxAnswer.
var ErrTooLarge = errors.New("the response is too large")

// ErrInvalid says that a call can't be made of its arguments. Nothing was sent.
var ErrInvalid = errors.New("invalid argument")

// IsRefusal tells whether an error is the ledger's own "no", with its rules. It is
// stored: the same key gets it again.
func IsRefusal(err error) bool {
	p, ok := errors.AsType[*Problem](err)
	return ok && len(p.Failures) > 0
}

// IsNotFound tells whether what a call is about is not there, or none of the caller's
// business.
func IsNotFound(err error) bool {
	p, ok := errors.AsType[*Problem](err)
	return ok && p.Status == http.StatusNotFound && len(p.Failures) == 0
}

// IsFinal reports whether err is the ledger's answer to the request itself, so that sending it again
// is pointless: a refusal, an invalid request, or one about something unknown. A worker acknowledges
// its message after nil or a final error, and keeps it after any other: an outage, an unknown outcome,
// a wrong token or address, or a proxy's answer says nothing about the message.
func IsFinal(err error) bool {
	if _, unknown := errors.AsType[*OutcomeUnknown](err); unknown { // it wraps the answer to the last try only
		return false
	}
	p, ok := errors.AsType[*Problem](err)
	if !ok || p.NeedsRetry() || p.Type == "about:blank" { // the ledger's problems have a type
		return false
	}
	switch p.Code {
	case "INVALID_REQUEST", "REQUEST_TOO_LARGE", "NOT_FOUND":
		return true
	}
	return IsRefusal(err) || p.Status == http.StatusUnprocessableEntity
}
