package node

import (
	"context"
	"log/slog"

	"github.com/amends-ledger/amends/internal/app/members"
	"github.com/amends-ledger/amends/internal/clock"
)

// RaiseLevel shuts older releases out once none has been seen for four seconds. A service calls it
// once it has started, so that one which fails to start can still be rolled back.
func (m *Node) RaiseLevel(ctx context.Context) {
	try := func(ctx context.Context) (done bool) {
		tail, err := m.Store.Tail(ctx)
		if err == nil && tail == 0 { // nothing to protect yet; the first event that needs the level raises it
			return true
		}
		if _, found := m.Level.OlderNode(); found || m.Members.Lost() {
			return false
		}
		if m.Ledger.Level() > 0 && m.Members.JustJoined() { // a node of the release that recorded it may be restarting
			return false
		}
		if err = m.Clock(); err == nil {
			err = m.Level.Require(ctx, "this release")
		}
		if err != nil {
			slog.Debug("upgrade: cannot raise the ledger's level yet", "error", err)
		}
		return err == nil
	}
	if m.Level.Reached() || try(ctx) {
		return
	}
	m.Start("upgrade", func(ctx context.Context) error {
		for range clock.Ticks(ctx, members.DefaultEvery) {
			if try(ctx) {
				slog.Info("upgrade: finished; older releases can no longer write")
				break
			}
		}
		<-ctx.Done()
		return nil
	})
}
