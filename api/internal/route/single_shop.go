package route

import (
	"context"

	"github.com/amends-ledger/amends/api/identity"
	"github.com/amends-ledger/amends/domain"
)

// closingOperations are the steps of a close that need the finance role for all merchants.
var closingOperations = []string{
	"import-statement", "store-statement-chunk", "store-statement-file", "list-statement-files", "list-rails", "close-break", "adjust-wallet",
	"get-bank-reconciliation", "decide-reconciliation", "get-recovery", "close-unassigned-break", "get-funds",
}

// ClosingOperations returns what a merchant's finance staff may use beyond the access table while the
// ledger has no other merchant and its owner is an administrator. The accounts then hold only the owner's
// money; any other owner could refill the wallet with a forged return. API keys get nothing.
func (s *Router) ClosingOperations(ctx context.Context, p identity.Principal) []string {
	if p.Role != domain.RoleFinance || p.Merchant == "" || p.Abilities != "" {
		return nil
	}
	only, err := s.OnlyMerchant(ctx)
	if err != nil {
		s.Log.WarnContext(ctx, "api: cannot count the merchants", "error", SafeDetail(err.Error()))
	}
	if only != p.Merchant {
		return nil
	}
	administers, err := s.OwnerAdministers(ctx, only)
	if err != nil {
		s.Log.WarnContext(ctx, "api: cannot read the owner's roles", "error", SafeDetail(err.Error()))
	}
	if !administers {
		return nil
	}
	return closingOperations
}
