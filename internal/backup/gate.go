package backup

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/consumer"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/rails"
)

// uploadWait is how long a payment waits for its upload: enough for a few retries.
const uploadWait = 10 * time.Second

// lateFor is how long uploads fail or lag before that is reported, unless a payment has met it. It counts
// from when it was first seen, so a machine that was paused gets the time to upload.
const lateFor = time.Minute

var errBackupUnavailable = errors.New("the payout waits for the continuous backup, which is unavailable")

var errNoUploads = errors.New("the ledger has a continuous backup, so only its service sends payments: run amends serve")

// Gate holds each payment until the continuous backup has the events that authorize it.
type Gate struct {
	replaced atomic.Pointer[error]
	refusal  error  // why this process sends no payment
	takeOver string // see GateOptions

	mu              sync.Mutex
	state           State
	uploaded        eventstore.Position // as this process has seen it
	current         time.Time           // when it last heard of a complete upload; zero while none is expected
	lateSince       time.Time           // zero while uploads are on time
	changed         chan struct{}       // closed and replaced with every change
	wait            time.Duration
	interval        time.Duration
	lastUnprotected eventstore.Position
	ungated         bool   // there is no continuous backup
	stopped         bool   // the service is shutting down, and uploads no more
	hurry           func() // nil until the service has started the backup
}

// GateOptions describe the process whose payments a gate holds.
type GateOptions struct {
	Recorded     State  // by the last service
	BacksUp      bool   // payments wait for Uploader.Prepare or Uploader.TurnOff
	TakeOver     string // the series whose writer this ledger replaces
	PaysUnserved bool   // a command, and not a service, has real rails
}

// OpenGate holds a service's payments until it knows its settings. A command uploads nothing,
// so it sends no real payment if the ledger has a continuous backup.
func OpenGate(ctx context.Context, store eventstore.Store, o GateOptions) (*Gate, error) {
	g := &Gate{changed: make(chan struct{}), wait: uploadWait, state: o.Recorded}
	history, err := epochs.Read(ctx, store)
	if err != nil {
		return nil, err
	}
	if epoch := history.Current().ID; g.state.Epoch != epoch {
		g.state.Epoch, g.state.ReplacedBy, g.state.Address = epoch, "", ""
	}
	if g.state.ReplacedBy == o.TakeOver {
		g.state.ReplacedBy = ""
	}
	g.takeOver = o.TakeOver
	g.state.TakingOver = g.state.TakingOver || o.TakeOver != ""
	used := g.state.Folder != "" || g.state.Restored != nil
	g.ungated = !o.BacksUp
	if o.PaysUnserved && used {
		g.refusal = errNoUploads
	}
	return g, nil
}

// Enforce stops a server that is recorded as replaced.
func (g *Gate) Enforce() { g.update(func() {}) }

// Close refuses the payments that wait, because nothing more is uploaded.
func (g *Gate) Close() error {
	g.update(func() { g.stopped = true })
	return nil
}

// update changes the state, and wakes the waiting payments.
func (g *Gate) update(change func()) {
	g.mu.Lock()
	defer g.mu.Unlock()
	change()
	if g.state.ReplacedBy != "" && g.replaced.Load() == nil {
		p := replacedProblem(g.state.ReplacedBy, g.state.Behind)
		err := fmt.Errorf("%w (%w: %w)", p, eventstore.ErrUnavailable, epochs.ErrReplaced)
		g.replaced.Store(&err)
		slog.Error("backup: payouts are stopped", "code", p.Code, "error", p.Message, "fix", p.Try)
	}
	close(g.changed)
	g.changed = make(chan struct{})
}

// ReplacedErr is not nil once another copy of the ledger writes the backup.
func (g *Gate) ReplacedErr() error {
	if err := g.replaced.Load(); err != nil {
		return *err
	}
	return nil
}

// CheckSubmit is Held, and also refuses during an outage that a payment would have to wait for. The
// payout then stays authorized, and can be cancelled.
func (g *Gate) CheckSubmit() error {
	if err := g.Held(); err != nil {
		return err
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	lags := !g.lateSince.IsZero() && time.Since(g.lateSince) >= lateFor
	unavailable := g.state.Error != "" || g.state.Overdue || lags
	if g.ungated || !g.state.holds() || !unavailable {
		return nil
	}
	g.state.Overdue = true
	return errBackupUnavailable
}

// Held is why no payment may be sent.
func (g *Gate) Held() error {
	if err := g.ReplacedErr(); err != nil {
		return err
	}
	return g.refusal
}

// Await implements rails.Options.BeforePay.
func (g *Gate) Await(ctx context.Context, at eventstore.Position) error {
	g.mu.Lock()
	ungated := g.ungated
	g.mu.Unlock()
	if !ungated {
		resume := consumer.Yield(ctx) // so that more payments share the upload than may call a rail at once
		err := g.awaitUpload(ctx, at)
		resume()
		if err != nil {
			return err
		}
	}
	return g.interrupted(ctx)
}

// AwaitStrict waits until a strict backup has a position. It does not wait for any other backup, nor
// during a known outage.
func (g *Gate) AwaitStrict(ctx context.Context, at eventstore.Position) error {
	g.mu.Lock()
	unserved := g.refusal != nil // a command uploads nothing
	hasBackup := !g.ungated || unserved
	lacks := g.state.Strict && hasBackup && g.uploaded < at
	overdue := g.state.Overdue
	g.mu.Unlock()
	if !lacks {
		return nil
	}
	if overdue || unserved {
		return epochs.ErrNotBackedUp
	}
	if err := g.awaitUpload(ctx, at); err != nil {
		return epochs.ErrNotBackedUp
	}
	return nil
}

// interrupted is why a payment must not be sent now, whatever has been uploaded.
func (g *Gate) interrupted(ctx context.Context) error {
	if err := errors.Join(g.Held(), ctx.Err()); err != nil {
		return fmt.Errorf("%w: %w", rails.ErrNotBegun, err)
	}
	return nil
}

func (g *Gate) awaitUpload(ctx context.Context, at eventstore.Position) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.state.Waiting++
	defer func() { g.state.Waiting-- }()
	if g.hurry != nil && g.uploaded < at {
		g.hurry()
	}
	limit := time.NewTimer(g.wait)
	defer limit.Stop()
	for late := false; ; {
		switch err := g.interrupted(ctx); {
		case err != nil:
			return err
		case g.ungated || g.uploaded >= at && g.uploaded > 0:
			return nil
		case g.stopped:
			return rails.ErrNotBegun
		case late && (g.state.holds() || g.hurry == nil):
			g.state.Overdue = true
			return rails.ErrNotBegun
		case !g.state.holds() && (late || g.state.Unprotected > 0): // an outage delays only its first payments
			if g.state.Unprotected++; g.state.Unprotected == 1 {
				g.state.UnprotectedAt = time.Now()
				slog.Error("backup: upload overdue; paying without it", "to", g.state.Folder)
				close(g.changed)
				g.changed = make(chan struct{})
			}
			g.state.Overdue, g.lastUnprotected = true, max(g.lastUnprotected, at)
			return nil
		}
		changed := g.changed
		g.mu.Unlock()
		select {
		case <-changed:
		case <-limit.C:
			late = true
		case <-ctx.Done():
		}
		g.mu.Lock()
	}
}

// progress records a complete upload. It needs g.mu.
func (g *Gate) progress(to eventstore.Position) {
	g.uploaded, g.current, g.lateSince = to, time.Now(), time.Time{}
	g.state.TakingOver = false
	// Under load, payments keep passing during an upload; they must wait again once the bucket is back.
	g.state.Unprotected, g.state.Overdue = 0, to < g.lastUnprotected
}

// State is the current state of the continuous backup, whichever node runs it.
func (g *Gate) State() State {
	g.mu.Lock()
	defer g.mu.Unlock()
	s := g.state
	lags := !g.current.IsZero() && time.Since(g.current) > g.interval+g.wait
	fails := s.Error != "" && !s.Unconfirmed && !g.ungated
	switch {
	case !lags && !fails:
		g.lateSince = time.Time{}
	case g.lateSince.IsZero():
		g.lateSince = time.Now()
	case time.Since(g.lateSince) >= lateFor:
		s.Overdue = true
	}
	return s
}
