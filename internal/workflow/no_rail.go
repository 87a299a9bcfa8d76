package workflow

import "github.com/amends-ledger/amends/domain"

// NoRail rejects a payout request because the merchant has no rail, or its rail is closed or lacks its settings.
// Correcting the request does not help.
type NoRail struct{ Why string }

func (e NoRail) Error() string { return e.Unwrap().Error() }

// Unwrap is the error that callers of the API and of the ledger see.
func (e NoRail) Unwrap() error { return &domain.Invalid{Field: "payee", Why: e.Why} }
