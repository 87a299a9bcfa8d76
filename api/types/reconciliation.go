package types

import "time"

// Reconciliation is the state of a merchant's books.
type Reconciliation struct {
	Rails       []StatementRail `json:"rails" doc:"Rails that are configured or have had a payout of the merchant" maxItems:"1000"`
	Breaks      []OpenBreak     `json:"breaks" doc:"Open breaks, oldest first" maxItems:"10000"`
	ClosedDays  []ClosedDay     `json:"closed_days" doc:"The latest closed days, newest first" maxItems:"1000"`
	Months      []BookMonth     `json:"months" doc:"The latest months since the merchant was registered, newest first" maxItems:"1000"`
	Today       string          `json:"today" doc:"Current date in the merchant's time zone" example:"2026-03-02"`
	TodayClosed bool            `json:"today_closed" doc:"Whether today was closed early"`
	DueDay      string          `json:"due_day,omitempty" doc:"The last completed day, if there is activity up to it that no close covers"`
}

// StatementRail is a rail that a statement can be imported for.
type StatementRail struct {
	Rail        string   `json:"rail"`
	SameAccount []string `json:"same_account,omitempty" doc:"Other rails that pay from its account, whose payouts appear in its statements" maxItems:"1000"`
}

// OpenBreak is a break with both of its sides, as they were when it was opened.
type OpenBreak struct {
	BreakLine
	Statement  string      `json:"statement,omitempty" doc:"Omitted if the rail reported the difference outside a statement"`
	Rail       string      `json:"rail"`
	RailID     string      `json:"rail_id,omitempty" doc:"The rail's transaction ID"`
	SettledAt  *time.Time  `json:"settled_at,omitempty" doc:"Time according to the rail"`
	OpenedAt   time.Time   `json:"opened_at"`
	Settlement *Settlement `json:"settlement,omitempty" doc:"Omitted if no adjustment settles the break, or its payout must be resolved first"`
}

// Settlement is the adjustment that settles a break.
type Settlement struct {
	Money      Money    `json:"money"`
	Categories []string `json:"categories" doc:"The categories to choose from, the usual one first" maxItems:"7"`
}

// ClosedDay is a closed day with the balances at its end. It covers all earlier days too.
type ClosedDay struct {
	Day       string    `json:"day" example:"2026-03-02"`
	Early     bool      `json:"early,omitempty" doc:"Whether the day was closed before it was over"`
	Available Money     `json:"available"`
	Held      Money     `json:"held"`
	ClosedAt  time.Time `json:"closed_at"`
	ClosedBy  string    `json:"closed_by" example:"finance/fay"`
}

// BookMonth is a month of a merchant's books.
type BookMonth struct {
	Month   string `json:"month" example:"2026-03"`
	LastDay string `json:"last_day" doc:"Close this day to close the month" example:"2026-03-31"`
	State   string `json:"state" enum:"running,due,closed" doc:"A month is due when it is over and the books are not closed through its last day"`
}

// DayClose closes a day, and with it all earlier days.
type DayClose struct {
	Day   string `json:"day" doc:"Date in the merchant's time zone" pattern:"^[0-9]{4}-[0-9]{2}-[0-9]{2}$" maxLength:"10" example:"2026-03-02"`
	Early bool   `json:"early,omitempty" doc:"Allow closing the current day. The next close covers what is booked afterwards"`
}

// SandboxStatement lists a merchant's payments in the sandbox rail's own records.
type SandboxStatement struct {
	Lines []StatementLine `json:"lines" maxItems:"30000"`
}

// BankReconciliation (余额调节表) compares the paying accounts with all wallets of one currency at
// the end of a day. Books, the items and Unexplained add up to Statement.
type BankReconciliation struct {
	Accounts    []AccountBalance  `json:"accounts" doc:"Empty if no statement with balances begins by that day; nothing is compared then" maxItems:"1000"`
	Statement   Sum               `json:"statement" doc:"Sum of the accounts' balances"`
	Books       Sum               `json:"books" doc:"Sum of the wallets: available plus held, minus owed"`
	Items       []ReconcilingItem `json:"items" doc:"Oldest first. Beyond the first 200, items are summed by kind" maxItems:"1000"`
	Unexplained Sum               `json:"unexplained" doc:"Statement minus books minus items. Zero if the books are reconciled"`
	Unknown     []ReconcilingItem `json:"unknown" doc:"Debits on the statements that match nothing. They are part of unexplained" maxItems:"1000"`
}

// AccountBalance is an account's balance according to its statements.
type AccountBalance struct {
	Rail    string `json:"rail"`
	Day     string `json:"day" doc:"Date of the last transaction that the balance includes" example:"2026-03-31"`
	Balance Sum    `json:"balance"`
}

// ReconcilingItem is money that only the statements or only the books have.
type ReconcilingItem struct {
	Kind      string `json:"kind" doc:"An outstanding item is booked but on no statement; an unbooked one is the opposite" enum:"outstanding_top_up,outstanding_payout,outstanding_entry,unbooked_credit,unbooked_fee,payout_difference,unknown_debit"`
	Day       string `json:"day,omitempty" doc:"Omitted for a sum of several items" example:"2026-03-31"`
	Reference string `json:"reference,omitempty" doc:"Payout number, or the reference of a wallet entry"`
	Amount    Sum    `json:"amount" doc:"What the statements have more than the books"`
}
