package console

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy/defaults"
)

// A key without its rule would be shown as refusing, although the policy lets an approver lift it.
func TestEveryMainLimitHasItsRule(t *testing.T) {
	t.Parallel()
	p := defaults.OwnerPolicy("CNY", "", "en")
	p.PlatformApprovalAbove, p.PayeeNotOnOrder, p.ApprovalRules = p.AmountMax, domain.PayeeRequireApproval, domain.Overridable
	for _, l := range mainLimits(&p) {
		if approvable(&p, l.key) == slices.Contains(thresholds, l.key) {
			t.Errorf("%s must be either in limitRules, with a rule that approval_rules may list, or in thresholds", l.key)
		}
	}
}
