package lossguard

import (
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
	stop := fmt.Errorf("%w (%w)", err, epochs.ErrDiverged)
	if g.stop.CompareAndSwap(nil, &stop) {
		slog.Error("history check: payouts are stopped", "code", problem.Of(err).Code, "error", err, "fix", problem.Of(err).Try)
	}
	return *g.stop.Load()
}

// check stops the node on a mismatch, which lasts until a restart, with one exception: a leader
// that is cut off from its cluster briefly serves an outdated log. The node resumes once the log
// has everything again, unless it wrote to the outdated log.
func (g *Guard) check(ctx context.Context) {
	stop := g.stop.Load()
	if stop == nil {
		_ = g.stopOn(g.poll(ctx)) // outages are reported by the parts that wait for them
		return
	}
	if errors.Is(*stop, ErrLogBehind) && g.poll(ctx) == nil && !g.acks.diverged.Load() && g.stop.CompareAndSwap(stop, nil) {
		slog.Warn("history check: the log has all events again; payouts resume")
	}
}
