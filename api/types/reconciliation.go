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
	Statement string     `json:"statement,omitempty" doc:"Omitted if the rail reported the difference outside a statement"`
	Rail      string     `json:"rail"`
	RailID    string     `json:"rail_id,omitempty" doc:"The rail's transaction ID"`
	SettledAt *time.Time `json:"settled_at,omitempty" doc:"Time according to the rail"`
	OpenedAt  time.Time  `json:"opened_at"`
}

// ClosedDay is a day whose balances were recorded. It covers all earlier days too.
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
	State   string `json:"state" enum:"running,due,closed" doc:"A month is due when it is over and has activity that no close covers"`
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
