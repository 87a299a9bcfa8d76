package server

import (
	"context"
	"log/slog"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/health/conditions"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/projections"
)

// Own is the API of a node that a process has opened for itself, for that process alone: see
// api.Server.Owned. table may be nil where nobody asks about orders.
func Own(m *node.Node, h datadir.Home, table *orders.File, wall clock.Clock, version string, formats map[string]func(bom bool) export.Format) *api.Server {
	o := partsOf(m, h, wall, &conditions.Channels{})
	o.Version, o.ExportFormats, o.Log = version, formats, slog.New(slog.DiscardHandler) // answers say what is wrong
	o.Brief = true
	if table != nil {
		o.Orders, o.Shop = table, shopsOf(m)
		if program, err := h.Program(); program.Orders || err != nil {
			o.OrderSource = stoppedOrderSource
		}
		defer m.OrdersReady()
	}
	if m.HasAccess(h) {
		o.Users = func(ctx context.Context) (api.UserStores, error) {
			ring, err := m.OpenRing(ctx, h, wall)
			if err != nil {
				return api.UserStores{}, problem.Saying(err)
			}
			stores, err := m.OpenUsers(ctx, h, ring)
			if err == nil {
				stores.Factors, err = m.OpenFactors(ctx, h, wall)
			}
			return api.UserStores(stores), err
		}
	}
	return api.New(o)
}

// OwnViews is the part of the API about the views of a log that a process has opened for itself.
// Unless it has the runner at work, views are told of as they were left.
func OwnViews(store eventstore.Store, db *projections.DB, runner *projections.Runner, atWork bool, version string) *api.Server {
	o := api.Options{Store: store, Views: db, Runner: runner, Version: version, Log: slog.New(slog.DiscardHandler), Brief: true}
	if !atWork {
		o.Projections = func(ctx context.Context) ([]projections.Status, error) {
			tail, err := store.Tail(ctx)
			if err != nil {
				return nil, err
			}
			return projections.Inspect(ctx, db, runner.Views(), tail)
		}
	}
	return api.New(o)
}
