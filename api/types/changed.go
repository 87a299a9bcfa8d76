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
	Warnings    []string  `json:"warnings,omitempty" doc:"For closing the service or emptying the wallet: WORK_OUTSTANDING. For a refund: REFUND_ORDER_UNKNOWN, or REFUND_EXCEEDS_TOTAL if the order's refunds exceed its total. For what was paid elsewhere: RECORD_EXCEEDS_TOTAL. STOP_LIFTED if the request has enabled a quota with keep_disabled false, added a removed agent, or reopened a service or wallet; the first note says which. Based on how things stand now, also in a repeated response" maxItems:"10"`
	Loosened    []string  `json:"loosened,omitempty" doc:"For a published policy, the limits that it removes or loosens, in words" maxItems:"200"`
	Notes       []string  `json:"notes,omitempty" doc:"For a published policy, what else may be a mistake, in words. For a change of owner or a removed agent, what remains of that person, and how to end it" maxItems:"200"`

	Outstanding *Outstanding `json:"outstanding,omitempty" doc:"With the warning WORK_OUTSTANDING, what remains. Omitted if that could not be determined"`
}

// Outstanding is what a merchant's customers are still waiting for.
type Outstanding struct {
	OpenPayouts OutstandingTotal `json:"open_payouts"`
	Unpaid      OutstandingTotal `json:"unpaid" doc:"What customers are owed for payouts that have ended, and for upheld disputes, apart from simulated"`
	OpenCases   OutstandingTotal `json:"open_cases" doc:"Disputes that are open, with the amounts of their payouts"`

	Simulated OutstandingTotal `json:"simulated,omitzero" required:"false" doc:"What customers may be owed for payouts that were only simulated on a live ledger. Omitted if there are none"`
}

// OutstandingTotal counts one kind of outstanding work.
type OutstandingTotal struct {
	Count int   `json:"count"`
	Money Money `json:"money"`
}

// Any reports whether anything is outstanding.
func (o Outstanding) Any() bool {
	return o.OpenPayouts.Count+o.Unpaid.Count+o.OpenCases.Count+o.Simulated.Count > 0
}

// Values of Changed.Warnings.
const (
	WarningRefundOrderUnknown = "REFUND_ORDER_UNKNOWN"
	WarningRefundExceedsTotal = "REFUND_EXCEEDS_TOTAL"
	WarningRecordExceedsTotal = "RECORD_EXCEEDS_TOTAL"
	WarningWorkOutstanding    = "WORK_OUTSTANDING"
	WarningStopLifted         = "STOP_LIFTED"
)
