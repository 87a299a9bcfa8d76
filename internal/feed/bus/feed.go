package bus

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/consumer"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
	"github.com/amends-ledger/amends/internal/feed/published"
	"github.com/amends-ledger/amends/projections"
)

// Stream is the name of the stream that has the events.
const Stream = "AMENDS_EVENTS"

const (
	// asked is how many bundles may wait for the server's answer. An answer takes some hundred
	// microseconds, or across a network milliseconds.
	asked = 4
	// restFor and restAtMost are how long the feed rests for each message that it has just sent,
	// and for all of them: what comes meanwhile goes out together. Who wakes feed and server
	// for each event spends half as much again. Fewer than restFrom messages are no backlog:
	// the feed does not rest behind them, so the events of a lone caller are sent at once.
	restFrom   = 16
	restFor    = 250 * time.Microsecond
	restAtMost = 20 * time.Millisecond
	// serverPatience bounds one question to the server, and the wait for an
	// acknowledgement.
	serverPatience = 10 * time.Second
	// retryFirst and retryMax bound the pause after a fault; it doubles.
	retryFirst = 250 * time.Millisecond
	retryMax   = 10 * time.Second
	// saveEvery is how old the feed's own note of its place may get; see place.
	saveEvery = time.Second
)

// ErrForeign says that the stream has events of another ledger, or events that this one
// lacks and that no restore accounts for.
var ErrForeign = errors.New("stream " + Stream + " does not match this ledger")

// Options are the parts of a Feed. The first three are required.
type Options struct {
	Store eventstore.Store
	// Dial connects to the server. It is called again after a fault.
	Dial func(context.Context) (*nats.Conn, error)
	// Keeper keeps the feed's place for a stream that is empty because all of its
	// messages grew too old.
	Keeper follow.Keeper
	// Keep is how long consumers find an event in the stream, and Bytes how large the
	// stream may grow; the oldest go first. 0: for ever, and without bound.
	Keep  time.Duration
	Bytes int64
	Log   *slog.Logger // default: none
	// Moves translates a cursor that an earlier release stored before the log was moved. Optional.
	Moves *moves.Table
	// Views speed up finding the request of a payout. Optional: the log is searched.
	Views *projections.DB
	// Demand, if set, delays publishing until it is closed; until then the feed only creates and
	// checks the stream. Such a feed skips events that are beyond Keep or Bytes when it gets to them.
	Demand <-chan struct{}
	// CaughtUp, if set, is called once, when the stream has first caught up with the log.
	CaughtUp func()
	// Clock is the one that dated the events; default the machine's.
	Clock clock.Clock
}

// Feed publishes the events of a log. One runs for a stream at a time; a second one
// would be refused each message by the server.
type Feed struct {
	o      Options
	cursor consumer.Cursor

	mu     sync.Mutex
	stats  follow.Stats
	fault  error
	halt   error     // the last fault that waiting does not fix, until the feed works again
	stream time.Time // when the stream that the place is in was made
	seq    uint64    // in it, of the last message that it has taken

	// Unlike fault, these outlast a new connection on which publishing fails again.
	failingSince time.Time
	lastFault    error

	backlogRead bool                // the subscription has reached the end of the log,
	backlogEnd  eventstore.Position // which was here
	caughtUp    func()              // nil once it was called
}

// New is a feed that is ready to Run.
func New(o Options) *Feed {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Clock == nil {
		o.Clock = clock.Real{}
	}
	return &Feed{o: o, cursor: consumer.Cursor{Store: o.Store, Keeper: o.Keeper, Moves: o.Moves}, caughtUp: o.CaughtUp}
}

// Stats tells how far the feed is: Position is the last event that the stream has, and
// Active how many are under way to it.
func (f *Feed) Stats() follow.Stats {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.stats
}

// Fault is why nothing is published at the moment; nil if all is well.
func (f *Feed) Fault() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.fault
}

// Stopped is why the feed cannot go on until an operator acts. It is nil while the feed works,
// or only waits for a server.
func (f *Feed) Stopped() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.halt
}

// Failing returns since when every attempt to publish has failed, and the latest cause. The cause is
// nil while the feed works.
func (f *Feed) Failing() (since time.Time, cause error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.failingSince, f.lastFault
}

// forgetFaults needs f.mu.
func (f *Feed) forgetFaults() { f.halt, f.lastFault, f.failingSince = nil, nil, time.Time{} }

// isPermanent reports whether a fault lasts until an operator acts.
func isPermanent(err error) bool {
	return slices.ContainsFunc([]error{ErrForeign, errNoAck, nats.ErrPermissionViolation, nats.ErrMaxPayload, eventstore.ErrCorrupt, eventstore.ErrPosition},
		func(permanent error) bool { return errors.Is(err, permanent) })
}

// Run publishes until ctx ends or the log closes. A server that is away is waited for.
func (f *Feed) Run(ctx context.Context) error {
	defer func() { // another node may take the feed over
		f.mu.Lock()
		defer f.mu.Unlock()
		f.forgetFaults()
	}()
	return consumer.Runner{Name: Stream, First: retryFirst, Max: retryMax, ResetAfter: retryMax, Failed: f.stumbled}.Run(ctx, f.publish)
}

// stumbled notes a fault, and tells of it once.
func (f *Feed) stumbled(err error) {
	f.mu.Lock()
	before := f.fault
	if f.lastFault == nil {
		f.failingSince = f.o.Clock.Now()
	}
	f.fault, f.lastFault = err, err
	if isPermanent(err) {
		f.halt = err
	}
	f.stats.Active = 0
	f.mu.Unlock()
	if before == nil || before.Error() != err.Error() {
		f.o.Log.Warn("event feed: publishing failed; will resume from the log", "error", err)
	}
}

// publish connects and publishes until something goes wrong.
func (f *Feed) publish(ctx context.Context) error {
	conn, err := f.o.Dial(ctx)
	if err != nil {
		return fmt.Errorf("connect to NATS: %w", err)
	}
	defer conn.Close()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	// What its user may not do, a server doesn't answer: it tells the connection.
	conn.SetErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) {
		if errors.Is(err, nats.ErrPermissionViolation) {
			stop(fmt.Errorf("the event feed's NATS user lacks permissions: %w", err))
		}
	})
	conn.SetClosedHandler(func(*nats.Conn) { stop(errors.New("the NATS connection was closed")) })
	if conn.IsClosed() { // before somebody listened
		return nats.ErrConnectionClosed
	}
	if err := f.follow(ctx, stop, conn); context.Cause(ctx) == nil || errors.Is(context.Cause(ctx), context.Canceled) {
		return err
	}
	return context.Cause(ctx) // what ended everything else
}

// follow publishes over a connection until something goes wrong, or stop is called.
func (f *Feed) follow(ctx context.Context, stop context.CancelCauseFunc, conn *nats.Conn) error {
	js, err := jetstream.New(conn, jetstream.WithDefaultTimeout(serverPatience), jetstream.WithPublishAsyncMaxPending(2*asked), jetstream.WithPublishAsyncTimeout(serverPatience))
	if err != nil {
		return err
	}
	after, restores, err := f.resume(ctx, conn, js)
	if err != nil {
		return err
	}
	waiting, sent := newGathering(), make(chan sending, asked)
	payouts := published.New(f.o.Store, f.o.Views)
	subscribed, ended := context.WithCancel(ctx)
	defer ended()
	var working sync.WaitGroup
	working.Go(func() {
		if err := f.send(ctx, subscribed, conn, js, restores, waiting, sent); err != nil {
			stop(err) // else the last answers are still on their way
		}
	})
	working.Go(func() { stop(f.acknowledge(ctx, sent)) })
	err = f.o.Store.Subscribe(ctx, after, eventstore.Filter{}, func(ctx context.Context, n eventstore.Notice) error {
		switch n.Kind {
		case eventstore.EventNotice:
			after = n.Event.Position
			attributes, err := payouts.Attributes(ctx, &n.Event)
			if err != nil {
				return err
			}
			return waiting.add(ctx, &n.Event, attributes)
		case eventstore.CaughtUpNotice:
			f.endBacklog(after)
		}
		return nil
	})
	ended()
	working.Wait()
	return err
}

// send hands messages to the server, and asks it to acknowledge the last one of each bundle.
// It takes a message only behind the one before it: so none is left out and none changes its
// place, whatever became of answers and connections, and who has the last one has them all.
// When subscribed ends, so does send, behind what waits.
func (f *Feed) send(ctx, subscribed context.Context, conn *nats.Conn, js jetstream.JetStream, restores epochs.List, waiting *gathering, sent chan<- sending) error {
	defer close(sent)
	f.mu.Lock()
	seq := f.seq
	f.mu.Unlock()
	// One message for all: the connection keeps nothing of it.
	m := &nats.Msg{Header: nats.Header{"Content-Type": {ContentType}, jetstream.MsgIDHeader: {""}, jetstream.ExpectedLastSeqHeader: {""}}}
	id, behind := m.Header[jetstream.MsgIDHeader], m.Header[jetstream.ExpectedLastSeqHeader]
	for first := true; ; {
		select {
		case <-waiting.more:
		case <-subscribed.Done():
		}
		last := subscribed.Err() != nil
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		b := waiting.take()
		for i := range b.messages {
			m.Subject, m.Data = b.messages[i].subject, b.event(i)
			id[0], behind[0] = string(b.messages[i].id[:]), strconv.FormatUint(seq, 10)
			restores.Announce(b.messages[i].position, m.Header.Set)
			seq++
			// The first is asked for by itself: if the server takes nothing, its answer says why.
			if !first && i < len(b.messages)-1 {
				if err := conn.PublishMsg(m); err != nil {
					return refused(m, conn, err)
				}
				continue
			}
			first = false
			future, err := js.PublishMsgAsync(cloned(m), jetstream.WithExpectStream(Stream))
			if err != nil {
				return refused(m, conn, err)
			}
			select {
			case sent <- sending{future, b.messages[i].position, seq}:
			case <-ctx.Done():
				return context.Cause(ctx)
			}
		}
		if last {
			return nil
		}
		if len(b.messages) >= restFrom && !waiting.full() {
			_ = clock.Sleep(subscribed, min(time.Duration(len(b.messages))*restFor, restAtMost)) // the next round sends what is left
		}
	}
}

// refused says what to change where a message can't be published.
func refused(m *nats.Msg, conn *nats.Conn, err error) error {
	switch {
	case errors.Is(err, nats.ErrMaxPayload):
		return fmt.Errorf("publish an event of %d bytes plus headers: exceeds the NATS max_payload of %d: %w", len(m.Data), conn.MaxPayload(), err)
	case errors.Is(err, jetstream.ErrNoStreamResponse):
		return fmt.Errorf("publish to %s: stream %s does not include the subject or has no leader: %w", m.Subject, Stream, err)
	}
	return fmt.Errorf("publish: %w", err)
}

// cloned is a message that may be sent again while the next ones are made.
func cloned(m *nats.Msg) *nats.Msg {
	c := &nats.Msg{Subject: m.Subject, Data: bytes.Clone(m.Data), Header: nats.Header{}}
	for name, values := range m.Header {
		c.Header[name] = slices.Clone(values)
	}
	return c
}

// sending is a message that the server has been asked to acknowledge.
type sending struct {
	future   jetstream.PubAckFuture
	position eventstore.Position
	seq      uint64 // that it must get
}

// acknowledge waits for the server's answers, in order, and notes the feed's place.
func (f *Feed) acknowledge(ctx context.Context, sent <-chan sending) error {
	saved := time.Now()
	defer func() { f.save() }()
	for s := range sent {
		select {
		case ack := <-s.future.Ok():
			if ack.Sequence != s.seq {
				return fmt.Errorf("message %d was stored as %d: another client is publishing to %s", s.seq, ack.Sequence, Stream)
			}
		case err := <-s.future.Err():
			return refused(s.future.Msg(), nil, err)
		case <-ctx.Done():
			return ctx.Err()
		}
		f.mu.Lock()
		f.stats.Position, f.stats.Active, f.seq = s.position, len(sent), s.seq
		f.forgetFaults()
		f.reached()
		f.mu.Unlock()
		if time.Since(saved) > saveEvery {
			f.save()
			saved = time.Now()
		}
	}
	return nil
}

// note is what the Keeper keeps.
type note struct {
	Stream   time.Time           `json:"stream"` // when it was made
	Seq      uint64              `json:"seq"`
	Position eventstore.Position `json:"position"` // all that earlier releases know of Event
	Event    moves.Bookmark      `json:"event,omitzero"`
}

// save notes the feed's place. One that can't be saved is no harm: see place.
func (f *Feed) save() {
	f.mu.Lock()
	stream, seq, at := f.stream, f.seq, f.stats.Position
	f.mu.Unlock()
	last, err := moves.MarkAt(context.Background(), f.o.Store, at)
	if err == nil {
		err = f.cursor.Save(note{stream, seq, at, last})
	}
	if err != nil {
		f.o.Log.Warn("event feed: cannot save the checkpoint", "error", err)
	}
}
