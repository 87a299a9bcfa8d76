// Package clockwatch decides whether a node's clock can be trusted. It remembers jumps across
// restarts, compares the clock with others, and applies the operator's confirmation.
package clockwatch

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
)

const (
	// longPause before a start is a holiday or a fast clock: only another clock can tell which.
	longPause = 24 * time.Hour
	// Probation is how long a clock that nothing vouches for must run before it may delete data.
	Probation = 7 * 24 * time.Hour
	// Grace is how long such a clock expires no payout and dates no restore point. It gives the
	// network time to come up, so that a provider can vouch for the clock.
	Grace = time.Hour

	lookEvery    = 500 * time.Millisecond // for a confirmation
	retryEvery   = 30 * time.Second       // a comparison while in doubt, or a failed correction
	compareEvery = time.Hour
)

var errUnverified = fmt.Errorf("%w or the server was paused, and no other clock has confirmed the time yet", clock.ErrJumped)

// Options describe a node.
type Options struct {
	Home    datadir.Home
	Clock   clock.Clock
	Elapsed func() time.Duration // see clock.GuardOptions; with nil, no pause is doubted

	LastRecorded time.Time // of the log's last event
	Tail         eventstore.Position
	Cluster      bool // another node's clock may have dated that event

	References func(context.Context) []Reference
	Correct    func(context.Context) error // see ledger.Ledger.CorrectTime
}

// Watch is safe for concurrent use.
type Watch struct {
	o Options

	mu     sync.Mutex
	guard  *clock.Guard
	state  datadir.Confirmation
	behind error     // the log, at the start
	latest time.Time // that this node may have recorded since the last confirmation
}

// New reads what is known of the clock. It makes no request and writes nothing.
func New(o Options) *Watch {
	w := &Watch{o: o}
	w.trust(o.Home.Confirmation())
	if o.Tail > 0 && w.state.Position != o.Tail {
		start := clock.NewGuard(clock.GuardOptions{Clock: o.Clock})
		start.Behind(o.LastRecorded)
		w.behind, w.latest = start.Check(), o.LastRecorded
	}
	return w
}

func (w *Watch) trust(c datadir.Confirmation) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.guard, w.state = w.newGuard(), c
	w.behind, w.latest = nil, time.Time{}
}

func (w *Watch) newGuard() *clock.Guard {
	return clock.NewGuard(clock.GuardOptions{Clock: w.o.Clock, Elapsed: w.o.Elapsed})
}

// caughtUp reports whether nothing that was recorded is in the future. It needs w.mu.
func (w *Watch) caughtUp() bool { return w.latest.Sub(w.o.Clock.Now()) <= clock.MaxJump }

// Check returns a clock.ErrJumped while nothing may be decided.
func (w *Watch) Check() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	now := w.o.Clock.Now().Round(0) // before the guard's reading, which thus covers it
	if err := w.guard.Check(); err != nil && w.state.Jump == "" {
		w.state.Jump = err.Error()
		w.save()
	}
	if w.behind != nil && w.caughtUp() {
		w.behind = nil
	}
	err := cmp.Or(w.state.Err(), w.behind)
	if err == nil && now.After(w.latest) {
		w.latest = now
	}
	return err
}

// Doubtful reports whether irreversible work must wait. An unverified clock holds it up to limit.
func (w *Watch) Doubtful(limit time.Duration) bool {
	since := w.current().Unverified
	return w.Check() != nil || !since.IsZero() && w.o.Clock.Now().Sub(since) < limit
}

// CheckVerified is Check for expiry and the dates of restore points. It also fails, for up to Grace,
// while no other clock has vouched for this one after a pause.
func (w *Watch) CheckVerified() error {
	if err := w.Check(); err != nil {
		return err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, since := range []time.Time{w.state.Unverified, w.state.Unanswered} {
		if !since.IsZero() && w.o.Clock.Now().Sub(since) < Grace {
			return errUnverified
		}
	}
	return nil
}

// Await waits while the clock is Doubtful.
func (w *Watch) Await(ctx context.Context, limit time.Duration) error {
	for w.Doubtful(limit) {
		if err := clock.Sleep(ctx, lookEvery); err != nil {
			return err
		}
	}
	return nil
}

func (w *Watch) current() datadir.Confirmation {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.state
}

func (w *Watch) update(change func(*datadir.Confirmation)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	before := w.state
	if change(&w.state); w.state != before {
		w.save()
	}
}

// save needs w.mu. It leaves a newer confirmation in place.
func (w *Watch) save() {
	ctx, cancel := context.WithTimeout(context.Background(), askTimeout)
	defer cancel()
	err := w.o.Home.ChangeConfirmation(ctx, func(stored *datadir.Confirmation) {
		if stored.ID == w.state.ID || stored.ID == "" {
			*stored = w.state
		}
	})
	if err != nil {
		slog.Warn("clock: cannot record its state", "error", err)
	}
}

// Start judges the clock before the node decides anything.
func (w *Watch) Start(ctx context.Context) {
	now, known := w.o.Clock.Now(), w.o.LastRecorded
	if at := w.current().At; at.After(known) {
		known = at
	}
	pause := now.Sub(known)
	if w.o.Tail == 0 || w.o.Elapsed == nil {
		pause = 0
	}
	if pause > Probation || pause > longPause && w.current().Unverified.IsZero() {
		w.update(func(c *datadir.Confirmation) { c.Unverified = now.UTC() })
	}
	vouched := false
	if w.o.Cluster || pause.Abs() > maxSkew || w.Doubtful(Probation) || w.CheckVerified() != nil || w.current().Accepted != 0 {
		vouched = w.compare(ctx)
	}
	if pause > maxSkew && !vouched && len(w.o.References(ctx)) > 0 {
		w.update(func(c *datadir.Confirmation) { c.Unanswered = now.UTC() })
	}
}

// Run follows confirmations, and compares the clock from time to time.
func (w *Watch) Run(ctx context.Context) error {
	compared := time.Now()
	for range clock.Ticks(ctx, lookEvery) {
		if c := w.o.Home.Confirmation(); c.ID != "" && c.ID != w.current().ID {
			c.Pending = !w.corrected(ctx, c) // first, so that no request is decided in the future
			w.trust(c)
			w.mu.Lock()
			w.save()
			w.mu.Unlock()
		}
		urgent := w.Doubtful(Probation) || w.CheckVerified() != nil || w.current().Pending
		if since := time.Since(compared); since > compareEvery || urgent && since > retryEvery {
			w.compare(ctx)
			w.Correct(ctx)
			compared = time.Now()
		}
	}
	return ctx.Err()
}

// Correct takes future dates back, if the last confirmation has not done so yet.
func (w *Watch) Correct(ctx context.Context) {
	if c := w.current(); c.Pending && w.Check() == nil && w.corrected(ctx, c) {
		w.update(func(c *datadir.Confirmation) { c.Pending = false })
	}
}

func (w *Watch) corrected(ctx context.Context, c datadir.Confirmation) bool {
	if c.At.Sub(w.o.Clock.Now()) > clock.MaxJump { // not the clock that was confirmed
		return false
	}
	err := w.o.Correct(ctx)
	if err != nil {
		slog.Warn("clock: cannot correct future dates yet", "error", err)
	}
	return err == nil
}
