package records

import (
	"time"

	"github.com/amends-ledger/amends/domain"
)

// ProviderError is what Record.ProviderError holds as JSON.
type ProviderError struct {
	Cause domain.Cause `json:"cause,omitempty"`
	Code  string       `json:"code,omitempty"`
	Why   string       `json:"why,omitempty"`
	Until time.Time    `json:"until,omitzero"` // as in domain.TransferRefused
}

// foldProviderError keeps the provider's latest objection until the payout has moved on.
func (r *Record) foldProviderError(body domain.Event) error {
	switch b := body.(type) {
	case domain.TransferRefused:
		return marshal(&r.ProviderError, ProviderError{b.Cause, b.Code, b.Why, b.Until})
	case domain.TransferRejected:
		return marshal(&r.ProviderError, ProviderError{Cause: b.Cause, Code: b.Code, Why: b.Why})
	case domain.PayoutFailed:
		return marshal(&r.ProviderError, ProviderError{Cause: b.Cause, Code: b.Code, Why: b.Why})
	case domain.PayoutReturned:
		return marshal(&r.ProviderError, ProviderError{Cause: b.Cause, Code: b.Code, Why: b.Why})
	case domain.TransferRetried:
		if b.InDoubt {
			r.ProviderError = ""
		}
	case domain.PayoutPaid, domain.PayoutOutcomeUnknown, domain.PayeeAsked, domain.PayoutClaimed:
		r.ProviderError = ""
	default:
		if domain.EffectOf(body).Is(domain.EffectStop) {
			r.ProviderError = ""
		}
	}
	return nil
}
