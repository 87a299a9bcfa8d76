package checkup

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/app/node"
)

// recoveryMode warns of a restored ledger that was not resumed. It is no failure, because a drill
// stays in that mode.
func recoveryMode(ctx context.Context, store eventstore.Store) (found []types.Checked) {
	for e, err := range store.ReadStream(ctx, domain.RecoveryStream, 0, eventstore.ReadOptions{}) {
		switch {
		case err != nil:
			return []types.Checked{wrong("recovery", err)}
		case e.Type == domain.TypeName(domain.RecoveryStarted{}):
			found = []types.Checked{{Check: "recovery", OK: true, Warning: true, What: node.RecoveryNotice}}
		case e.Type == domain.TypeName(domain.RecoveryEnded{}):
			found = nil
		}
	}
	return found
}
