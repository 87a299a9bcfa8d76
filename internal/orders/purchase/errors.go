package purchase

import (
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// Ambiguous is the error for a number that several purchases have, or that may be short for one.
type Ambiguous struct {
	Numbers []string
	Short   string // the number, if it lacks the # or the zeros of the only one
}

func (e *Ambiguous) Error() string {
	if e.Short != "" {
		return "order " + e.Short + " is not stored, and may be another sale than order " + e.Numbers[0]
	}
	return "the number fits several orders: " + strings.Join(e.Numbers, ", ")
}

// SourceFailure is why an order source gave no order.
type SourceFailure int

// The kinds of SourceError.
const (
	SourceUnavailable SourceFailure = iota // a later attempt may succeed
	SourceInvalid                          // its response or its settings are wrong
	SourceLacksOrder
)

// SourceError is the error of an order source, in words that staff may read.
type SourceError struct {
	Kind          SourceFailure
	Message, Hint string
	RetryAfter    time.Duration // 0 unless it is unavailable
}

func (e *SourceError) Error() string { return e.Message }

func sourceUnavailable(cause string) error {
	return &SourceError{
		Kind: SourceUnavailable, Message: "the order source is unavailable: " + cause,
		Hint: "the request had no effect; retry with the same Idempotency-Key", RetryAfter: sourcePause,
	}
}

func invalidAtSource(cause string) error {
	return &SourceError{
		Kind: SourceInvalid, Message: "the order source gave no usable order: " + cause,
		Hint: "the request had no effect; ask the administrator to correct the order source",
	}
}

func missingAtSource(orderNo, hint string) error {
	return &SourceError{Kind: SourceLacksOrder, Message: "the order source has no order " + orderNo, Hint: hint}
}

func invalid(field, why string) error { return &domain.Invalid{Field: field, Why: why} }

// Conflict is the error for a request whose copy of its order contradicts the stored one.
type Conflict struct {
	OrderNo, Field string
	Older          bool // the copy is, so storing it would change nothing
}

func (e *Conflict) Error() string {
	return "order " + e.OrderNo + " has another " + e.Field + " than the request's copy"
}
