// Package testpolicy has policies for tests that are about something else, and so carry their own limits.
// Tests of the defaults use domain.DefaultPolicy.
package testpolicy

import (
	"encoding/json"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

// Plain is a marketplace's policy with agreement 1, as ledgers of the first releases have it. It has no
// allowance and no limit for supervisors, and a request need not name unsettled payouts.
func Plain(c domain.Currency) domain.Policy {
	p := domain.DefaultPolicy(c)
	p.AgreementVersion, p.ClosedWalletStops, p.NameUnsettled, p.SupervisorApprovalMax = "1", false, false, nil
	p.ExpireApprovalHours, p.ExpireAuthorizedHours = domain.DefaultExpireApprovalHours, domain.DefaultExpireAuthorizedHours
	p.AllowanceReason, p.AllowanceAmount = "", nil
	p.ReasonsAllowed = slices.DeleteFunc(p.ReasonsAllowed, func(r string) bool { return r == domain.ReasonReturnShipping })
	delete(p.ReasonLabels, domain.ReasonReturnShipping)
	return p
}

// JSON is a document that publishes exactly this policy, whatever the previous version has.
func JSON(p domain.Policy) json.RawMessage { return policy.CompleteJSON(p) }

// Only is JSON for a policy in the format of events: every limit that it omits is lifted.
func Only(limits string) json.RawMessage {
	p, err := policy.ReadJSON([]byte(limits))
	if err != nil {
		panic(err)
	}
	return JSON(p)
}
