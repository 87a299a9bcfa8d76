package types

import "time"

// Statuses of a funds check.
const (
	FundsCovered   = "covered"
	FundsShortfall = "shortfall"
	FundsUnknown   = "unknown"
)

// Funds is the result of the funds check.
type Funds struct {
	Accounts []FundsAccount `json:"accounts" doc:"One entry per provider account and currency. Empty while only the sandbox pays"`
}

// FundsAccount compares the balance of a provider account with the wallets that it backs.
type FundsAccount struct {
	Rail     string `json:"rail" doc:"Rail that pays from the account; of several, the first by name" example:"wechat"`
	Pooled   string `json:"pooled_with,omitempty" doc:"Comma-separated rails whose accounts back the same wallets. The balance includes theirs"`
	Currency string `json:"currency,omitempty" example:"CNY"`
	Status   string `json:"status" enum:"covered,shortfall,unknown"`
	Reason   string `json:"reason,omitempty" doc:"Why the status is unknown, or why a shortfall could not be checked again" enum:"NOT_CHECKED,NO_BALANCE,STALE,IN_FLIGHT"`
	Detail   string `json:"detail,omitempty" doc:"The reason in English, with the provider's error"`

	Wallets   *Sum `json:"wallets,omitempty" doc:"Available and held money of the merchants that the account pays for"`
	InFlight  *Sum `json:"in_flight,omitempty" doc:"Held money of submitted payouts that has left the account, or may have"`
	Balance   *Sum `json:"balance,omitempty" doc:"Available balance of the account"`
	Shortfall *Sum `json:"shortfall,omitempty" doc:"wallets - in_flight - balance, if positive"`

	EnteredBy string     `json:"entered_by,omitempty" doc:"Who entered the balance. Absent if the provider reported it"`
	CheckedAt *time.Time `json:"checked_at,omitempty"`
}

// FundsCheck requests a funds check.
type FundsCheck struct {
	Rail    string `json:"rail,omitempty" doc:"Check only this rail's account. Required with balance" maxLength:"64" example:"wechat"`
	Balance *Money `json:"balance,omitempty" doc:"Current available balance of the account, for providers that do not report it"`
}
