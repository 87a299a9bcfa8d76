package workflow

import (
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// WireMoney is an amount as the API has it.
func WireMoney(m domain.Money) *types.Money {
	return &types.Money{Amount: m.Amount(), Currency: string(m.Currency)}
}

// OptionalTime is a time in UTC, or nil for the zero time.
func OptionalTime(t time.Time) *time.Time {
	if t.IsZero() {
		return nil
	}
	return new(t.UTC())
}
