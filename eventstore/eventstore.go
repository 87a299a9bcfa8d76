package eventstore

import (
	"context"
	"fmt"
	"iter"
	"time"

	"github.com/google/uuid"
)

// Limits that hold on every backend, so that a ledger can be copied from one to
// another. MaxEventBytes is the largest Data+Meta of one event that the
// strictest backend takes; the others follow the JetStream batch limits.
const (
	MaxEventBytes     = 65_535
	MaxEventsPerWrite = 1_000
	MaxStreamName     = 200 // bytes; printable ASCII without space, '*', '>' or '.'
	MaxTypeName       = 64  // bytes
)

// ExpectKind says what must be true of a stream for a Write to be accepted.
type ExpectKind uint8

const (
	NoStream ExpectKind = iota // the stream has no event yet
	Exact                      // the stream's last revision is Expect.Revision
	Exists                     // the stream has at least one event
	Any                        // no condition; imports only, since a retry can't be told from a second write
)

// Expect is the condition of a Write. Revision counts only with Exact.
type Expect struct {
	Kind     ExpectKind
	Revision int64
}

// At expects the stream's last revision to be rev; -1 expects no stream.
func At(rev int64) Expect {
	if rev < 0 {
		return Expect{Kind: NoStream}
	}
	return Expect{Kind: Exact, Revision: rev}
}

// Event is what a writer hands in. RecordedAt is the writer's clock, in
// nanoseconds UTC: it belongs to the event (not to the engine) so that a copy
// of the ledger on another engine has the same bytes and the same Merkle root.
// The store does not keep Data or Meta after Append returns; the writer must
// not change them before.
type Event struct {
	ID         uuid.UUID
	Type       string
	Version    int // of the type's schema, 1 or more
	RecordedAt time.Time
	Data, Meta []byte
}

// Recorded is an event as the store has it. Data and Meta may be shared with
// the store's buffers during an iteration or a handler call: who keeps them
// longer clones them.
type Recorded struct {
	Event
	Stream   string
	Revision int64
	Position Position
}

// Position orders events across all streams.
type Position uint64

// Write appends Events to Stream if Expect holds: all of them or none. Validate
// says whether it is well formed; every backend asks it first.
//
// Reserve marks a write that records what has already happened outside, such as
// the outcome of a payment: a store whose room runs out keeps the last of it for
// such writes and refuses the others with ErrFull. An engine without a reserve
// of its own takes no notice of it.
//
// Follows marks a write that was decided upon the one before it to the same stream
// in a batch: unless that one is stored, this is a *Conflict. Its revision alone
// would not tell, since another process may have written as many events there.
type Write struct {
	Stream  string
	Expect  Expect
	Events  []Event
	Reserve bool
	Follows bool
}

// Commit tells where a write's last event is. Replayed is true when the very
// same events (by id and content) were there already and nothing was added.
type Commit struct {
	Revision int64
	Position Position
	Replayed bool
}

// Result is the outcome of one Write of a batch: a Commit, or an error.
type Result struct {
	Commit
	Err error
}

// ReadOptions bounds a read of a stream. Limit 0 reads to the end.
type ReadOptions struct {
	Backwards bool
	Limit     int
}

// Filter keeps events whose stream begins with StreamPrefix and whose type is
// one of Types; an empty field keeps all.
type Filter struct {
	StreamPrefix string
	Types        []string
}

// NoticeKind says what a subscription is told.
type NoticeKind uint8

const (
	EventNotice      NoticeKind = iota // Notice.Event is the next matching event
	CheckpointNotice                   // no matching event up to Notice.Position: advance the cursor
	CaughtUpNotice                     // everything durable when the tail was reached has been delivered
	FellBehindNotice                   // the subscriber is reading history again
)

// Notice is one message to a subscriber. Position is the event's own, or how
// far the subscription has looked.
type Notice struct {
	Kind     NoticeKind
	Event    Recorded
	Position Position
}

// Handler is called for one notice at a time, in order of position. An error
// ends the subscription.
type Handler func(ctx context.Context, n Notice) error

// Store keeps events. All methods may be called concurrently. Every method
// returns by the deadline of its ctx; after Close they return ErrUnavailable.
type Store interface {
	// Append writes all of w or nothing. When it returns nil, the events are
	// durable: they survive the loss of power at that moment. Writing the same
	// ids with the same content at the same place again answers Replayed; the
	// same ids with other content, or only some of them, is ErrMismatch. A
	// failed condition is *Conflict. ErrUnknownOutcome means that the events
	// may or may not be there: read the stream, never retry with new ids.
	Append(ctx context.Context, w Write) (Commit, error)

	// AppendBatch writes each of ws as Append would, in order, with independent
	// outcomes and as few syncs as the engine allows. Later writes see earlier
	// ones: two writes to one stream may follow each other in a batch.
	AppendBatch(ctx context.Context, ws []Write) []Result

	// ReadStream yields the events of stream from revision from (inclusive) on.
	// Backwards starts at from and goes down; from -1 then means the last. A
	// stream that does not exist yields nothing. The iteration ends after the
	// first error.
	ReadStream(ctx context.Context, stream string, from int64, o ReadOptions) iter.Seq2[Recorded, error]

	// ReadAll yields durable events behind after (exclusive) that match f, in
	// order of position; limit 0 reads to the tail as of the call. An after
	// behind the tail is ErrCorrupt: this store has lost, or never had, events
	// that the caller has seen. With an after below the tail that is neither 0
	// nor an event's position, a store either yields exactly the events with
	// greater positions or fails at once with ErrPosition.
	ReadAll(ctx context.Context, after Position, f Filter, limit int) iter.Seq2[Recorded, error]

	// Subscribe calls h for each durable event behind after (exclusive) that
	// matches f, for ever: first history, then live, without gap or duplicate.
	// It returns when ctx ends (ctx.Err()), h fails (its error), or the store
	// closes (ErrUnavailable). An after behind the tail, or one that is not an
	// event's position, is treated as by ReadAll.
	Subscribe(ctx context.Context, after Position, f Filter, h Handler) error

	// Head is the last revision of stream, or -1. It sees every acknowledged
	// write, those of other callers included.
	Head(ctx context.Context, stream string) (int64, error)

	// Tail is the position of the last durable event, or 0.
	Tail(ctx context.Context) (Position, error)

	// Caps says what the engine can do.
	Caps() Caps

	// Close waits for writes under way and releases everything.
	Close() error
}

// Importer is a Store that takes the events of another log in their order across all streams,
// with fewer questions than a write at a time. A Store without it keeps that order in
// AppendBatch.
type Importer interface {
	// Import appends events that follow each other in another log, each at its revision, and
	// returns when they are durable. After an error the first of them may be there, in order:
	// who goes on looks at Tail first.
	Import(ctx context.Context, events []Recorded) error
}

// Caps describes an engine to operators and to code that must be careful.
type Caps struct {
	Engine     string // "segment", "kurrent", "jetstream"
	Durability string // one sentence for people: when is an acknowledged write safe?
	// MaxWriteBytes is the most that the events of one Write may have together; more is
	// ErrTooLarge. 0: MaxEventsPerWrite of the largest events fit.
	MaxWriteBytes int
	// PositionStep is about how much the position grows with an event. 0: by one.
	PositionStep uint64
	// Shared says that other processes may append to the store while this one has it open.
	Shared bool
}

// Between is how many events there are behind a position up to another: about so many where
// positions grow by more than one. A position itself counts nothing.
func (c Caps) Between(after, to Position) uint64 {
	if to <= after {
		return 0
	}
	step := max(c.PositionStep, 1)
	return (uint64(to-after) + step - 1) / step
}

// Reach is about the position of an event that so many are before, itself included.
func (c Caps) Reach(events uint64) Position { return Position(events * max(c.PositionStep, 1)) }

// Count is how many events s has behind a position up to another. Where positions say only
// about how many there are, it reads them.
func Count(ctx context.Context, s Store, after, to Position) (n int64, err error) {
	if caps := s.Caps(); caps.PositionStep <= 1 {
		return int64(caps.Between(after, to)), nil
	}
	for e, err := range s.ReadAll(ctx, after, Filter{}, 0) {
		if err != nil {
			return n, fmt.Errorf("count events after position %d: %w", after, err)
		}
		if e.Position > to {
			break
		}
		n++
	}
	return n, nil
}
