package types

import "time"

// Changed answers a command that is not about a payout. It is made from the command's
// own events, so a repeat of the same Idempotency-Key gets the same one.
type Changed struct {
	Merchant    string    `json:"merchant,omitempty"`
	Position    int64     `json:"position" doc:"Position of the last event; 0 if nothing changed"`
	Revision    int64     `json:"revision" doc:"Revision of the merchant's stream; -1 if nothing changed"`
	EffectiveAt time.Time `json:"effective_at"`
	Events      []Event   `json:"events" doc:"Events that the command produced" maxItems:"1000"`
	Warnings    []string  `json:"warnings,omitempty" doc:"For a merchant: MERCHANT_WITHOUT_RAIL if the ledger is live, but its payouts would be simulated. For a refund: REFUND_ORDER_UNKNOWN, or REFUND_EXCEEDS_TOTAL if the order's refunds exceed its total. Based on the order as it is now, also in a repeated response" maxItems:"10"`
	Loosened    []string  `json:"loosened,omitempty" doc:"For a published policy, the limits that it removes or loosens, in words" maxItems:"200"`
	Notes       []string  `json:"notes,omitempty" doc:"For a published policy, what else may be a mistake, in words" maxItems:"200"`
}

// Values of Changed.Warnings.
const (
	WarningRefundOrderUnknown  = "REFUND_ORDER_UNKNOWN"
	WarningRefundExceedsTotal  = "REFUND_EXCEEDS_TOTAL"
	WarningMerchantWithoutRail = "MERCHANT_WITHOUT_RAIL"
)
