package promise

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

var restoreRisks = []string{"restored", "gap_unread", "gap_amount", "gap_line"}

// RestoreRisk returns the first risk whose facts a restore has lost, or nil. No page or record helps to
// judge it, so its approver must be told what to check.
func RestoreRisk(over []types.Failure) *types.Failure {
	for i, f := range over {
		if f.Rule == string(domain.RuleReplacementAtRisk) && slices.Contains(restoreRisks, f.Name) {
			return &over[i]
		}
	}
	return nil
}
