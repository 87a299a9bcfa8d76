package conditions

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
)

func TestLongSessionIsNoExpiringToken(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	for id, want := range map[string]int{"s_session": 0, "t_program": 1} {
		tokens := &Tokens{Clock: clock.NewManual(now)}
		tokens.note(&identity.Principal{Method: identity.MethodBuiltIn, TokenID: id, IssuedAt: now.AddDate(0, 0, -13), ExpiresAt: now.AddDate(0, 0, 1)})
		if got := len(tokens.inUse()); got != want {
			t.Errorf("%s: %d expiring tokens, want %d", id, got, want)
		}
	}
}
