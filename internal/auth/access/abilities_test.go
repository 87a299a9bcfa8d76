package access

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
)

// backendKey has every ability that can be combined.
func backendKey(merchant string) identity.Principal {
	names := slices.DeleteFunc(AbilityNames(), func(name string) bool { return name == RecordTopUps })
	return identity.Principal{Role: domain.RolePlatform, Subject: "backend", Merchant: merchant, Abilities: identity.Abilities(strings.Join(names, ","))}
}

var actingAs = []domain.Actor{{}, {Role: domain.RoleOwner}, {Role: domain.RoleAgent, ID: "amy"}}

func TestNoBackendKeyFundsAWallet(t *testing.T) {
	t.Parallel()
	for _, operation := range []string{
		"credit-wallet", "adjust-wallet", "record-recovery", "resolve-payout", "import-statement", "close-break", "clear-arrears",
		"decide-reconciliation", "issue-token", "invite-platform-member", "assume-ownership", "reset-password",
	} {
		e := Of(operation)
		merchant := map[Scope]string{Merchant: "m1"}[e.Scope]
		for _, as := range actingAs {
			if e.Decide(backendKey(""), as, merchant) == nil {
				t.Errorf("a key can use %s as %q", operation, as)
			}
		}
	}
	// The platform's own decision of a case can book recovered money.
	for _, operation := range []string{"resolve-dispute", "approve-payout"} {
		if e := Of(operation); e.Decide(backendKey(""), domain.Actor{}, "m1") == nil || e.Decide(backendKey(""), actingAs[1], "m1") != nil {
			t.Errorf("a key must use %s for the owner, and not as the platform", operation)
		}
	}
	for operation, as := range map[string]domain.Actor{"approve-payout": {Role: domain.RoleAgent, ID: "amy"}, "list-tasks": {}, "add-agent": {}} {
		if denial := Of(operation).checkDecider(backendKey(""), cmp.Or(as.Role, domain.RolePlatform)); denial != nil {
			t.Errorf("a key cannot use %s as %q: %v", operation, as, denial)
		}
	}
}

func TestKeyOfOneMerchantReachesNoOther(t *testing.T) {
	t.Parallel()
	for _, e := range entries {
		for _, as := range actingAs {
			reachesOther := e.Scope == Merchant && e.Decide(backendKey("m1"), as, "m2") == nil
			reachesAll := e.Scope == Whole && e.Decide(backendKey("m1"), as, "") == nil
			if reachesOther || reachesAll {
				t.Errorf("%s as %q", e.Operation, as)
			}
		}
	}
}

func TestIsShopsOwn(t *testing.T) {
	for key, want := range map[identity.Abilities]bool{
		RequestPayouts: true, WriteOrders + "," + ReadRecords: true, HandleTasks: true,
		"": false, ReadEvents: false, RecordTopUps: false,
		RequestPayouts + "," + ManageMerchants: false, WriteOrders + "," + ReadMetrics: true,
	} {
		if got := IsShopsOwn(key); got != want {
			t.Errorf("%q: got %v", key, got)
		}
	}
}
