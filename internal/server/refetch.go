package server

import (
	"context"
	"log/slog"

	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/orders/refetch"
)

// refetchOrders looks for refunds of paid orders at the start and then at intervals, on one node.
func refetchOrders(m *node.Node, h datadir.Home, server *api.Server, wall clock.Clock) {
	cursors := m.Cursor(h, "refetch")
	m.StartOne("order refetch", m.AfterRecovery(func(ctx context.Context) error {
		for {
			began := wall.Now()
			if err := server.RefetchOrders(ctx, cursors); err != nil && ctx.Err() == nil {
				slog.Warn("refetch: pass failed; retrying", "error", err)
			}
			if err := clock.Pause(ctx, wall, began, refetch.Interval); err != nil {
				return err
			}
		}
	}))
}
