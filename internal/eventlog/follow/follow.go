// Package follow carries out the work that events call for: a text message to
// send, a payout to hand to a rail. It reads a store from its own checkpoint,
// keeps the set of open work, and calls a Handler for each piece.
//
// It knows events by stream, revision and type, and no domain.
//
// # Open work
//
// Reading is a fold: an event opens work under a key, ends it, puts it aside, or
// puts what is aside back to work (see Op). Nothing is done before the whole log
// was folded once, so after any pause only that is done whose answer is not in
// the log yet. From then on work is done as its event arrives.
//
// The checkpoint is a position and the work that is open there, as pointers into
// the log. It is saved every SaveEvery and when Run ends, not per event: what a
// crash loses of it is folded again, and answers in the log end the work before
// it is tried. An older checkpoint, or none, is therefore right too, only slower.
//
// # What a handler can rely on
//
// Work is carried out at least once: a crash after the handler acted and before
// its answer was durable brings the same work again, with Fresh false. Work under
// one key is never carried out twice at a time, and an event that comes meanwhile
// waits for the end of what is running. Different keys run side by side. A handler
// that leads to the next event itself may go on with it at once; see Work.GoOn.
package follow

import (
	"context"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
)

// Op is what an event does to open work.
type Op uint8

const (
	Ignore  Op = iota
	Open       // the event calls for work under Key, in place of what was open there
	Park       // the work under Key waits, from this event on, for a Release in its stream
	Close      // the work under Key is over; with a Tag, only if it has that Tag
	Release    // parked work of this event's stream is opened again, for this event
)

// Change is what Handler.Read makes of an event.
type Change struct {
	Op  Op
	Key string
	Tag string // Open: names this work among others of its Key; Close: ends only that
	// Memo is handed to Handle with the work, e.g. the decoded event. It is kept
	// in memory only: after a restart, for parked work, and for work that waited to
	// be tried again, it is nil.
	Memo any
	// After is how long nobody need begin the work that Open calls for. It is kept like
	// work that is to be tried again, and found too early after a restart.
	After time.Duration
}

// Work is one piece of open work.
type Work struct {
	Key   string
	Event eventstore.Recorded // that called for it, or that released it; its bytes are not shared
	Memo  any
	// Fresh says that nobody can have begun this work before: its event came
	// after this process had read the log to its end.
	Fresh   bool
	Attempt int // 0 for the first try of this event in this process
	// GoOn says that Handle may work on the next event of Key at once, if it leads to one
	// itself; see Answer.Also. It does not where the reader is too far behind.
	GoOn bool
}

// Outcome says how a piece of work ended for now.
type Outcome uint8

const (
	Done  Outcome = iota // nothing more to do for this event
	Again                // try again after Answer.After
	Aside                // wait for the next Release in the stream
)

// Answer is what Handle says of a piece of work.
type Answer struct {
	Outcome Outcome
	After   time.Duration // with Again
	// Also, with Work.GoOn, is the revision of a later event of the same Key, which Handle itself
	// led to and has worked on as well: the answer, or the error beside it, is about that event
	// then, and nobody is called for it. It must be one that Read opens work for. 0: there is none.
	Also int64
}

// Handler is what somebody makes of events and of work.
type Handler interface {
	// Read tells what e changes. It is called for one event at a time, in order
	// of position, does no I/O and keeps nothing of e. An error ends Run: an
	// event that can't be read must not be passed over.
	Read(e *eventstore.Recorded) (Change, error)

	// Handle carries out one piece of work. It is called concurrently for
	// different keys. An error is a fault: it is logged and tried again with a
	// growing delay. ctx ends some time after Run was told to stop.
	Handle(ctx context.Context, w Work) (Answer, error)
}

// Beginner is a Handler that keeps no goroutine waiting for each piece of work, of which there
// may be thousands a second.
type Beginner interface {
	Handler

	// Begin is called in place of Handle, for one piece after the other. It takes work up and
	// returns soon. answer gets what Handle would have returned, once, from any goroutine.
	Begin(ctx context.Context, w Work, answer func(Answer, error))
}

// Options are the parts of a Follower. Name, Store and Keeper are required.
type Options struct {
	Name   string // in errors and logs, and in the checkpoint
	Store  eventstore.Store
	Filter eventstore.Filter
	Keeper Keeper
	// Mine tells whether this process does the work of a stream, where several share it: each then keeps
	// all open work, and does its own. It may change its mind, and may be wrong for a while, so work
	// can be done twice, also such that is Fresh. Default: it does all.
	Mine func(stream string) bool
	// Workers is how many pieces of work may be under way; default DefaultWorkers.
	Workers int
	// MaxOpen is how much work may be open, under way or waiting to be tried
	// again, before reading pauses; default DefaultMaxOpen. Parked work does not
	// count: it is a pointer, and only a later event can bring it back. Neither does
	// the work of another process, nor polled work up to ten times MaxOpen: see Follower.MarkPolled.
	MaxOpen int
	// SaveEvery is how old a checkpoint may get while events come; default
	// DefaultSaveEvery.
	SaveEvery time.Duration
	Log       *slog.Logger // default: none
	// Clock is the ledger's; optional. A jump of amends.Options.Clock ends the waits that it skips.
	Clock clock.Clock
}

const (
	// DefaultWorkers lets hundreds of callers share the ledger's and a rail's
	// group commits; a worker is a goroutine that mostly waits.
	DefaultWorkers = 256
	// DefaultMaxOpen bounds memory to some ten megabytes of open events, and how
	// many outcomes a silent rail can leave unknown.
	DefaultMaxOpen = 10_000
	// DefaultSaveEvery costs one sync a second while there is something to save.
	DefaultSaveEvery = time.Second

	// stopGrace is how long work under way may go on after Run was told to stop:
	// an answer that still arrives is better than an unknown outcome.
	stopGrace = 5 * time.Second
	// othersLook is how often somebody looks whether another process's work has become this one's: most
	// of it is over by then.
	othersLook = 2 * time.Second
	// retryBase and retryMax bound the delay after a fault of Handle.
	retryBase = 100 * time.Millisecond
	retryMax  = 30 * time.Second
)
