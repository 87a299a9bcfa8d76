package payout

import (
	"encoding/json"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/records"
)

// fixers are who can remove each cause. An unknown one takes a question to the provider.
var fixers = map[domain.Cause]string{
	domain.CausePayee: "customer", domain.CauseUnconfirmed: "customer", domain.CauseAmount: "requester", domain.CausePayeeLimit: "requester",
	domain.CauseFunds: "operator", domain.CauseSettings: "operator", domain.CauseLimit: "operator", "": "operator",
}

// ProviderError is a provider's objection to a payout in some state, as the API shows it.
func ProviderError(e records.ProviderError, state domain.PayoutState) *types.ProviderError {
	return &types.ProviderError{
		Cause: string(e.Cause), FixedBy: fixers[e.Cause], Code: e.Code, Why: e.Why,
		Retrying: state == domain.Submitted, RetryUntil: workflow.OptionalTime(e.Until),
	}
}

// ProviderErrorOf is the ProviderError of a record, or nil.
func ProviderErrorOf(r *records.Record) *types.ProviderError {
	if r.ProviderError == "" {
		return nil
	}
	var e records.ProviderError
	if json.Unmarshal([]byte(r.ProviderError), &e) != nil || e == (records.ProviderError{}) || e.Code == byHand {
		return nil
	}
	return ProviderError(e, domain.PayoutState(r.Status))
}

// byHand is the code of an outcome that a person recorded without one.
const byHand = "BY_HAND"
