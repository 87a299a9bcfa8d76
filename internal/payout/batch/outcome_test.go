package batch

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestAdministratorsCodeReplacesTheApproval(t *testing.T) {
	t.Parallel()
	for administrator, want := range map[string]bool{"": true, "root": false} {
		requested := domain.PayoutRequested{Excess: &[]domain.Failure{{Rule: domain.RuleAmountAboveMax}}}
		requested.Administrator = administrator
		if got := needsApproval([]domain.Event{requested}); got != want {
			t.Errorf("with the administrator %q: %t", administrator, got)
		}
	}
}
