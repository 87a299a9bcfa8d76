package promise

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

var restoreRisks = []string{"restored", "gap_unread", "gap_amount", "gap_line"}

// RiskToCheck returns a risk whose facts a restore has lost, or else one that only a provider knows about, or
// nil. No page or record helps to judge it, so its approver must be told what to check.
func RiskToCheck(over []types.Failure) *types.Failure {
	for _, names := range [][]string{restoreRisks, {"provider"}} {
		for i, f := range over {
			if f.Rule == string(domain.RuleReplacementAtRisk) && slices.Contains(names, f.Name) {
				return &over[i]
			}
		}
	}
	return nil
}
