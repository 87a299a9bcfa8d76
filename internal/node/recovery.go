package node

import (
	"context"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
)

// RecoveryNotice describes recovery mode to an operator.
const RecoveryNotice = "the ledger is in recovery mode and sends nothing: run amends recover, then amends recover --resume"

// resumePoll is how soon the waiting components start after the ledger was resumed.
const resumePoll = 200 * time.Millisecond

// AfterRecovery delays a component that sends something, or that acts on the passing of time, until
// the ledger is not in recovery mode.
func (m *Node) AfterRecovery(run func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error {
		for {
			if state, err := m.Ledger.Recovery(ctx); err == nil && !state.Active {
				return run(ctx)
			}
			if err := clock.Sleep(ctx, resumePoll); err != nil {
				return err
			}
		}
	}
}

// announceRecovery warns the operator of a service that starts in recovery mode.
func (m *Node) announceRecovery(ctx context.Context, serves bool) error {
	state, err := m.Ledger.Recovery(ctx)
	if err == nil && state.Active && serves {
		slog.Warn(RecoveryNotice)
	}
	return err
}

// RevokeRestoredTokens revokes the tokens from before the latest recovery. The key ring may have been
// put back after the restore, or be in a database, so every start of a service does this.
func (m *Node) RevokeRestoredTokens(ctx context.Context, ring *identity.Ring) error {
	state, err := m.Ledger.Recovery(ctx)
	if err != nil || state.StartedAt.IsZero() {
		return err
	}
	// Token times are whole seconds, and one issued right after the restore must stay valid.
	return ring.RevokeUpTo(ctx, state.StartedAt.Add(-time.Second))
}
