package operate

import (
	"context"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/problem"
)

// recordTimeout limits how long a completed change waits for the log.
const recordTimeout = 10 * time.Second

// record appends access changes to the log of the data directory. Call it before a grant takes effect
// or its secret is printed.
func (a *App) record(ctx context.Context, changes ...types.AccessRecord) error {
	return a.DialHome(ctx, call.Needs{Begins: true}, func(ctx context.Context, s *call.Session) error {
		for _, change := range changes {
			if err := s.RecordAccessChange(ctx, change); err != nil {
				return fmt.Errorf("record access change: %w", err)
			}
		}
		return nil
	})
}

// recordDone records a change that must not depend on the log, such as a revocation.
func (a *App) recordDone(ctx context.Context, changes ...types.AccessRecord) {
	if len(changes) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), recordTimeout)
	defer cancel()
	if err := a.record(ctx, changes...); err != nil {
		fmt.Fprintf(a.Err, "warning: the change is in effect, but is not in the event log: %s\n", problem.OneLine(err.Error()))
	}
}

func factorChange(action domain.AccessAction, who totp.Account) types.AccessRecord {
	return types.AccessRecord{Action: string(action), Role: string(domain.RoleOwner), Merchant: who.Merchant, Account: who.Owner}
}
