package server

import (
	"context"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/node/clockwatch"
)

const (
	// retentionInterval is short beside a retention period, which is counted in days.
	retentionInterval = 24 * time.Hour
	retentionRetry    = 10 * time.Minute
)

// retention erases inactive customers at the start and then daily, on one node.
func (o *Options) retention(m *node.Node, server *api.Server, wall clock.Clock) {
	days := o.Config.Count("privacy.retention_days")
	if days == 0 {
		return
	}
	m.StartOne("retention", m.AfterRecovery(func(ctx context.Context) error {
		for {
			if m.ClockWatch.Doubtful(clockwatch.Probation) {
				slog.Warn("retention: waiting, because the clock is in doubt; if it is right, run amends clock confirm")
			}
			if err := m.ClockWatch.Await(ctx, clockwatch.Probation); err != nil {
				return err
			}
			began, wait := wall.Now(), retentionInterval
			erased, err := server.EraseInactive(ctx, began.AddDate(0, 0, -days))
			if err == nil {
				slog.Info("retention: pass finished", "erased", erased, "days", days)
			} else if ctx.Err() == nil {
				wait = retentionRetry
				slog.Warn("retention: pass failed; retrying", "erased", erased, "error", err)
			}
			if err := clock.Pause(ctx, wall, began, wait); err != nil {
				return err
			}
		}
	}))
}
