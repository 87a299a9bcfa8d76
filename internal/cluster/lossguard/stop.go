package lossguard

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"

	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/problem"
)

// Err is the mismatch that has stopped the node, or nil.
func (g *Guard) Err() error {
	if err := g.stop.Load(); err != nil {
		return *err
	}
	return nil
}

// stopOn stops the node if err is a mismatch.
func (g *Guard) stopOn(err error) error {
	if !IsMismatch(err) {
		return err
	}
	stop := stopFor(err)
	if g.stop.CompareAndSwap(nil, &stop) {
		logMismatch("history check: payouts are stopped", err)
	}
	return cmp.Or(g.Err(), stop)
}

func stopFor(mismatch error) error { return fmt.Errorf("%w (%w)", mismatch, epochs.ErrDiverged) }

func logMismatch(message string, mismatch error) {
	p := problem.Of(mismatch)
	slog.Error(message, "code", p.Code, "error", mismatch, "fix", p.Try)
}

// check stops the node on a mismatch, which lasts until a restart, with one exception: a leader
// that is cut off from its cluster briefly serves an outdated log. The node resumes once the log
// has everything again. That never happens if the outdated log acknowledged a write of its own.
func (g *Guard) check(ctx context.Context) {
	stop := g.Err()
	if stop == nil {
		_ = g.stopOn(g.poll(ctx)) // outages are reported by the parts that wait for them
		return
	}
	if errors.Is(stop, ErrLogBehind) {
		g.reconsider(ctx, stop)
	}
}

// reconsider resumes, or logs why not whenever the reason has changed.
func (g *Guard) reconsider(ctx context.Context, stop error) {
	err := g.poll(ctx)
	failedBefore := g.failed
	g.failed = ""
	switch {
	case err == nil:
		g.stop.Store(nil)
		slog.Warn("history check: the log has all events again; payouts resume")
	case IsMismatch(err):
		now := stopFor(err)
		if now.Error() != stop.Error() || failedBefore != "" {
			g.stop.Store(&now)
			logMismatch("history check: payouts stay stopped", err)
		}
	case errors.Is(ctx.Err(), context.Canceled): // the node is closing
	default:
		g.failed = problem.Of(err).Code
		if g.failed != failedBefore {
			slog.Warn("history check: payouts stay stopped until the check succeeds", "code", g.failed, "error", err)
		}
	}
}
