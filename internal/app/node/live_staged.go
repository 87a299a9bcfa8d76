package node

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
)

// Staged has the connections that the ledger uses once it goes live, laid out like a data directory.
func (h Home) Staged() Home { return Home(h.Path("staged")) }

// Stages reports whether a real provider that is connected now must wait in Home.Staged: the ledger
// is a sandbox, and its log is one that going live can replace.
func (l *liveState) Stages(ctx context.Context) (bool, error) {
	if err := l.refresh(ctx); err != nil {
		return false, err
	}
	return !l.store.Caps().Shared && l.Sandbox(everybody).Payouts == types.SandboxAll, nil
}
