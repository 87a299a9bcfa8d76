package backfill

import (
	"testing"

	"github.com/amends-ledger/amends/internal/policy"
)

func TestEveryAcceptedKeyIsRead(t *testing.T) {
	t.Parallel()
	for _, key := range policyLimits() {
		var to limits
		if err := key.set(&to, []text{{Value: "3"}}, "CNY"); err != nil {
			t.Errorf("%s: %v", key.name, err)
		}
		if !policy.KeyNamed(key.name).Given(&to.policy) {
			t.Errorf("%s is not in the policy", key.name)
		}
	}
}
