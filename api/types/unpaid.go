package types

import "time"

// Values of Payout.Replaceable and Task.Replaceable.
const (
	Replaceable       = "yes"
	ReplaceableAtRisk = "at_risk"
)

// UnpaidClose names payouts whose customers will not be paid through the ledger.
type UnpaidClose struct {
	Payouts []string `json:"payouts" doc:"Payout numbers, or IDs of upheld underpaid disputes whose rest will not be paid. Those that are not unpaid are ignored" minItems:"1" maxItems:"200"`
	Why     string   `json:"why" doc:"Reason, recorded in the event log" minLength:"1" maxLength:"800" example:"refunded on the marketplace instead"`

	PaidElsewhere bool `json:"paid_elsewhere,omitempty" doc:"Whether the rests were paid outside the ledger, as with a red packet. Only for disputes, whose orders must have records of what was paid elsewhere since the complaint that cover the rest"`
}

// UnpaidClosing is a person's decision that a payout's customer will not be paid.
type UnpaidClosing struct {
	Why string    `json:"why"`
	By  string    `json:"by" example:"agent/amy"`
	At  time.Time `json:"at"`
}

// Owed is what a customer is owed under one payout's number, apart from what is under way.
type Owed struct {
	Money   Money  `json:"money" doc:"The amount to pay again, plus any rest. More is owed if there is a dispute but no rest"`
	Dispute string `json:"dispute,omitempty" doc:"The upheld underpaid dispute whose rest is owed. Pay it with this payout in additional_to, or close it by this ID"`
	Rest    *Money `json:"rest,omitempty" doc:"The part of money that is that rest. Absent if no complaint named an amount"`
}

// ChainPayout is a payout among those that replace one another.
type ChainPayout struct {
	PayoutNo string `json:"payout_no"`
	Status   string `json:"status"`
	Money    Money  `json:"money"`
}
