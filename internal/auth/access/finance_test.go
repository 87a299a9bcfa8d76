package access

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
)

// The finance role submits no command except to reconcile, and a merchant's own finance staff none
// but closing a day: an invented statement would refill their wallet.
func TestFinanceCommands(t *testing.T) {
	for merchant, want := range map[string][]string{"": {"ImportStatement", "SealStatement", "CloseBreak", "AdjustWallet", "DecideReconciliation"}, "m1": {"SealStatement"}} {
		p := identity.Principal{Subject: "fay", Role: domain.RoleFinance, Merchant: merchant}
		var got []string
		for _, e := range Entries() {
			if e.Command != "" && (e.Decide(p, domain.Actor{}, "m1") == nil || e.Decide(p, domain.Actor{}, "") == nil) {
				got = append(got, e.Command)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("finance of %q can submit %v, want %v", merchant, got, want)
		}
		if Of("request-payout").Decide(p, domain.Actor{Role: domain.RoleOwner}, "m1") == nil {
			t.Errorf("finance of %q can act for an owner", merchant)
		}
	}
}
