package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/consumer"
	"github.com/amends-ledger/amends/internal/storage/epochs"
	"github.com/amends-ledger/amends/rails"
)

// uploadWait is how long a payment waits for its upload: enough for a few retries.
const uploadWait = 10 * time.Second

var errNoUploads = errors.New("the ledger has a continuous backup, so only its service sends payments: run amends serve")

// backupGate holds each payment until the continuous backup has the events that authorize it.
type backupGate struct {
	replaced atomic.Pointer[error]
	refusal  error  // why this process sends no payment
	takeOver string // see Options.TakeOver

	mu              sync.Mutex
	state           BackupState
	uploaded        eventstore.Position // as this process has seen it
	current         time.Time           // when it last heard of a complete upload; zero while none is expected
	changed         chan struct{}       // closed and replaced with every change
	wait            time.Duration
	interval        time.Duration
	lastUnprotected eventstore.Position
	ungated         bool   // there is no continuous backup
	stopped         bool   // the service is shutting down, and uploads no more
	hurry           func() // nil until the service has started the backup
}

// openBackupGate holds a service's payments until it knows its settings. A command uploads nothing,
// so it sends no real payment if the ledger has a continuous backup.
func (m *Node) openBackupGate(ctx context.Context, p Place) error {
	g := &m.backup
	g.changed, g.wait = make(chan struct{}), uploadWait
	if p.Backup != nil {
		g.state, _ = p.Backup() // doctor reports a damaged file, and the next upload replaces it
	}
	history, err := epochs.Read(ctx, m.Store)
	if err != nil {
		return err
	}
	if epoch := history.Current().ID; g.state.Epoch != epoch {
		g.state.Epoch, g.state.ReplacedBy, g.state.Address = epoch, "", ""
	}
	if g.state.ReplacedBy == p.TakeOver {
		g.state.ReplacedBy = ""
	}
	g.takeOver = p.TakeOver
	used := g.state.Folder != "" || g.state.Restored != nil
	g.ungated = !p.BacksUp
	if !p.Serves && used && len(m.rails.all) > 0 {
		g.refusal = errNoUploads
	}
	return nil
}

// update changes the state, and wakes the waiting payments.
func (g *backupGate) update(change func()) {
	g.mu.Lock()
	defer g.mu.Unlock()
	change()
	if g.state.ReplacedBy != "" && g.replaced.Load() == nil {
		p := replacedProblem(g.state.ReplacedBy)
		err := fmt.Errorf("%w (%w: %w)", p, eventstore.ErrUnavailable, epochs.ErrReplaced)
		g.replaced.Store(&err)
		slog.Error("backup: payouts are stopped", "code", p.Code, "error", p.Message, "fix", p.Try)
	}
	close(g.changed)
	g.changed = make(chan struct{})
}

func (g *backupGate) replacedErr() error {
	if err := g.replaced.Load(); err != nil {
		return *err
	}
	return nil
}

// held is why no payout may be submitted.
func (g *backupGate) held() error {
	if err := g.replacedErr(); err != nil {
		return err
	}
	return g.refusal
}

// await implements rails.Options.BeforePay.
func (g *backupGate) await(ctx context.Context, at eventstore.Position) error {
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

// interrupted is why a payment must not be sent now, whatever has been uploaded.
func (g *backupGate) interrupted(ctx context.Context) error {
	if err := errors.Join(g.held(), ctx.Err()); err != nil {
		return fmt.Errorf("%w: %w", rails.ErrNotBegun, err)
	}
	return nil
}

func (g *backupGate) awaitUpload(ctx context.Context, at eventstore.Position) error {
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
		case late && (g.state.Strict || g.hurry == nil):
			g.state.Overdue = true
			return rails.ErrNotBegun
		case !g.state.Strict && (late || g.state.Unprotected > 0): // an outage delays only its first payments
			if g.state.Unprotected++; g.state.Unprotected == 1 {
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
func (g *backupGate) progress(to eventstore.Position) {
	g.uploaded, g.current = to, time.Now()
	// Under load, payments keep passing during an upload; they must wait again once the bucket is back.
	g.state.Unprotected, g.state.Overdue = 0, to < g.lastUnprotected
}

// BackupState is the current state of the continuous backup, whichever node runs it.
func (m *Node) BackupState() BackupState {
	g := &m.backup
	g.mu.Lock()
	defer g.mu.Unlock()
	s := g.state
	s.Overdue = s.Overdue || !g.current.IsZero() && time.Since(g.current) > g.interval+g.wait
	return s
}
