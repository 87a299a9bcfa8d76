package promise

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestRiskToCheck(t *testing.T) {
	for names, want := range map[string]string{"closed": "", "closed provider": "provider", "provider restored": "restored"} {
		var over []types.Failure
		for name := range strings.FieldsSeq(names) {
			over = append(over, types.Failure{Rule: string(domain.RuleReplacementAtRisk), Name: name})
		}
		got := ""
		if risk := RiskToCheck(over); risk != nil {
			got = risk.Name
		}
		if got != want {
			t.Errorf("of %s: got %q, want %q", names, got, want)
		}
	}
}
