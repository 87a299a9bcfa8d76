package promise

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// Obstacles returns those failures of a refused step that keep its payout from going on. A wrong code, or the
// wrong person's attempt, does not.
func Obstacles(failures []domain.Failure) []domain.Failure {
	return slices.DeleteFunc(slices.Clone(failures), isAboutAttempt)
}

func isAboutAttempt(f domain.Failure) bool {
	switch f.Rule {
	case domain.RuleOwnerOnly, domain.RuleRoleForbidden, domain.RuleApproverIsRequester, domain.RuleApprovalOutdated, domain.RulePayoutStateForbidden:
		return true
	}
	return strings.HasPrefix(string(f.Rule), "SMS_") || strings.HasPrefix(string(f.Rule), "CLAIM_")
}
