package server

import (
	"context"
	"errors"
	"log/slog"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit/fraud"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/ledger"
)

// detectors starts what raises findings while payouts are made, if the settings say so.
func (o *Options) detectors(m *node.Node, h datadir.Home) {
	if o.Config.Text("audit.detect") != "on" {
		return
	}
	live := &fraud.Live{
		Store: m.Store, Keeper: m.Cursor(h, "detectors"), Snapshot: h.DetectorsSnapshot(), Moves: h.Moves(m.Store), Log: slog.Default(),
		Raise: func(ctx context.Context, hit *fraud.Hit) error {
			_, err := m.Ledger.Do(ctx, ledger.Request{
				Merchant: hit.Merchant, Key: "detect:" + hit.Finding(), Actor: domain.Actor{Role: domain.RoleAuditor, ID: "detectors"},
				Command: domain.RaiseFinding{Finding: hit.Finding(), About: hit.About, Why: hit.Why},
			})
			if errors.Is(err, ledger.ErrKeyReused) { // amends audit detect --raise was first
				return nil
			}
			return err
		},
	}
	m.StartOne("detectors", live.Run)
}
