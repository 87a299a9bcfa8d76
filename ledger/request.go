package ledger

import (
	"context"
	"errors"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// Request is a command with its stamp. Personal values in it are already
// pseudonyms; order facts come from a trusted source.
type Request struct {
	// Merchant routes the command to that merchant's stream. Commands of the
	// platform (PublishPolicy) leave it empty; a RequestPayout without merchant
	// is refused in the unrouted stream.
	Merchant string
	// Phone is the keyed hash that names a phone's stream, where CountPhoneSend
	// and UncountPhoneSend are decided; every other command leaves it empty.
	Phone string
	// Key is the idempotency key, in the scope of the merchant, for ever: the
	// same key gets the same answer, refusals included. At most MaxKeyBytes.
	Key   string
	Actor domain.Actor
	// Via is the platform account that acts on behalf of Actor: see domain.Meta. It is not part of
	// the fingerprint, so a retry may come through another account, or from Actor itself.
	Via string
	// Person and Credential say who is behind Actor: see domain.Meta. They are not part of the
	// fingerprint either, so a retry may use a new token.
	Person, Credential string
	// EffectiveAt is business time; zero means the clock. What follows from history carries
	// the effective time of the event that it answers.
	EffectiveAt time.Time
	Command     domain.Command
	// Said is what the caller wrote of the things that Command has looked up (see
	// domain.AppendSaid): the same key and words get the same answer whatever became of
	// those things since. It is hashed and not kept. nil: nothing in Command was looked
	// up, and all of it must come again.
	Said *string
	// Again makes Command anew as it was when it led to answer, with what was looked up
	// then. It is asked when the fingerprints differ, for example because the key was answered
	// before there was Said. nil: as domain.AsAnswered does.
	Again Remaker
	// BindKey stores the answer even if there is nothing to do, as a domain.NothingChanged event
	// that the receipt does not list. Without it such a command leaves its key unused, and is
	// decided again when it is repeated: timers and dispatchers rely on that.
	BindKey bool
	// Veto is returned instead of deciding a RequestPayout, unless its key already has an answer.
	Veto error
}

// Remaker makes a command anew from the events that it led to.
type Remaker interface {
	Remake(answer []domain.Event) (domain.Command, bool)
}

// RemakerFunc is a function that is a Remaker.
type RemakerFunc func(answer []domain.Event) (domain.Command, bool)

// Remake calls the function.
func (f RemakerFunc) Remake(answer []domain.Event) (domain.Command, bool) { return f(answer) }

// MaxKeyBytes bounds an idempotency key: room for two UUIDs and a purpose.
const MaxKeyBytes = 128

// Receipt is the durable answer to a command. It is made from the events that
// the command led to, on the first call and on every repeat alike.
type Receipt struct {
	Merchant string
	Stream   string
	ID       uuid.UUID // of the command
	// First and Last are the revisions of the command's events; Last is -1 when
	// there was nothing to do.
	First, Last int64
	Position    eventstore.Position // of the last event, 0 when there is none
	Events      []domain.Event
	Repeated    bool // the key, or the reference of the money, was used before; this is the stored answer
	EffectiveAt time.Time
	RecordedAt  time.Time
}

// hideMarker turns the receipt of a domain.NothingChanged event into that of a command
// that had nothing to do.
func (r *Receipt) hideMarker() {
	if len(r.Events) != 1 {
		return
	}
	if _, ok := r.Events[0].(domain.NothingChanged); ok {
		r.Events, r.Last, r.Position = nil, -1, 0
	}
}

// Refusal is the business "no" in the receipt, or nil.
func (r Receipt) Refusal() *domain.Refusal {
	for _, e := range r.Events {
		switch e := e.(type) {
		case domain.PayoutRefused:
			return &domain.Refusal{Failures: e.Failures, Remedy: e.Remedy}
		case domain.CommandRefused:
			return &domain.Refusal{Failures: e.Failures, Remedy: e.Remedy}
		}
	}
	return nil
}

// RefusedFor is the payout that a command was refused for, "" for none: of several that
// share a code it may be another one than was named.
func (r Receipt) RefusedFor() string {
	for _, e := range r.Events {
		if refused, ok := e.(domain.CommandRefused); ok {
			return refused.Payout
		}
	}
	return ""
}

// OrderOf is the order of a payout; "" if none is known.
func (l *Ledger) OrderOf(ctx context.Context, merchant, payout string) (order string) {
	if payout == "" {
		return ""
	}
	_ = l.ViewPayouts(ctx, merchant, []string{payout}, func(m *domain.Merchant) { // words do without it
		if p := m.Payouts[payout]; p != nil {
			order = p.Order
		}
	})
	return order
}

// Payout is the number of the payout that a RequestPayout led to, refused or not.
func (r Receipt) Payout() string {
	if r.Repeated && len(r.Events) > 0 { // the booking of a lost payout answers its request, under another ID
		if requested, ok := r.Events[0].(domain.PayoutRequested); ok {
			return requested.Payout
		}
	}
	return domain.PayoutNo(r.ID)
}

// Result is the outcome of one Request of a batch.
type Result struct {
	Receipt Receipt
	Err     error
}

// Errors of Do. Errors of the store are wrapped, see eventstore.
var (
	// ErrKeyReused: the key was used before with another command or content.
	// Nothing was done.
	ErrKeyReused = errors.New("idempotency key was used for another request")
	// ErrKeyMissing: every command needs a key.
	ErrKeyMissing = errors.New("idempotency key is missing or too long")
	// ErrBusy: the queue is full; nothing was done, the same key is safe.
	ErrBusy = errors.New("ledger is busy, try again with the same key")
	// ErrClosed: the ledger is shutting down; the same key is safe.
	ErrClosed = errors.New("ledger is closed")
)
