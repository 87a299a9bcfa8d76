package route

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/users"
)

// closingOperations are the steps of a close that need the finance role for all merchants.
var closingOperations = []string{
	"import-statement", "store-statement-chunk", "store-statement-file", "list-statement-files", "list-rails", "close-break", "adjust-wallet",
	"get-bank-reconciliation", "decide-reconciliation", "get-recovery", "close-unassigned-break", "get-funds",
}

// ClosingOperations returns what a merchant's finance staff may use beyond the access table while one
// administrator owns every merchant. The accounts then hold only that person's money; any other owner
// could refill a wallet with a forged return. API keys get nothing, and neither do tokens if there are
// several merchants, since these operations show all of them.
func (s *Router) ClosingOperations(ctx context.Context, p identity.Principal) []string {
	if !isShopFinance(p) {
		return nil
	}
	if n := s.shopsOfSoleOwner(ctx); n == 1 || n > 1 && users.IsSession(p) {
		return closingOperations
	}
	return nil
}

// KeepsAllBooks reports whether a login of one merchant's finance staff counts as finance staff of all.
// It does while one administrator owns several merchants and nobody else owns any, because one
// statement lists the payouts of them all.
func (s *Router) KeepsAllBooks(ctx context.Context, p identity.Principal) bool {
	return isShopFinance(p) && users.IsSession(p) && s.shopsOfSoleOwner(ctx) > 1
}

// LostAllBooks reports whether a call was admitted by KeepsAllBooks, which no longer holds.
func (s *Router) LostAllBooks(ctx context.Context, c *Call) bool {
	return c.allBooks && s.shopsOfSoleOwner(ctx) == 0
}

func isShopFinance(p identity.Principal) bool {
	return p.Role == domain.RoleFinance && p.Merchant != "" && p.Abilities == ""
}

// shopsOfSoleOwner is 0 if nobody owns every merchant, or that cannot be read.
func (s *Router) shopsOfSoleOwner(ctx context.Context) int {
	_, n, err := s.SoleOwner(ctx)
	if err != nil {
		s.Log.WarnContext(ctx, "api: cannot read who owns the merchants", "error", SafeDetail(err.Error()))
		return 0
	}
	return n
}
