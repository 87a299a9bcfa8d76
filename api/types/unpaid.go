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
}

// UnpaidClosing is a person's decision that a payout's customer will not be paid.
type UnpaidClosing struct {
	Why string    `json:"why"`
	By  string    `json:"by" example:"agent/amy"`
	At  time.Time `json:"at"`
}

// ChainPayout is a payout among those that replace one another.
type ChainPayout struct {
	PayoutNo string `json:"payout_no"`
	Status   string `json:"status"`
	Money    Money  `json:"money"`
}
