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
	Step       string      `json:"step,omitempty" doc:"What settles it, as in a difference: settle, record, upload or investigate"`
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
	Accounts    []AccountBalance   `json:"accounts" doc:"Empty if no statement with balances begins by that day; nothing is compared then" maxItems:"1000"`
	Statement   Sum                `json:"statement" doc:"Sum of the accounts' balances"`
	Books       Sum                `json:"books" doc:"Sum of the wallets: available plus held, minus owed"`
	Items       []ReconcilingItem  `json:"items" doc:"Oldest first. Of more than 200, those that may pair come first, and the last are summed by kind" maxItems:"1000"`
	Unexplained Sum                `json:"unexplained" doc:"Statement minus books minus items."`
	Unknown     []ReconcilingItem  `json:"unknown" doc:"What unexplained consists of: debits that match nothing, opening balances that differ, and gaps between statements" maxItems:"1000"`
	Decisions   []BankDecisionMade `json:"decisions,omitempty" doc:"The latest 200 pairings and explanations that apply to items up to that day, newest first" maxItems:"1000"`

	Reconciled bool `json:"reconciled" doc:"The statements equal the books, apart from items that a later statement, a later entry or a person has accounted for"`
	OpenItems  int  `json:"open_items,omitempty" doc:"Number of items that nobody has accounted for"`
	// StatementsEnd prevents Reconciled, since fees and returns after it would go unnoticed.
	StatementsEnd string `json:"statements_end,omitempty" doc:"Set if the statements of an account that holds money end before the day: the last day that they cover" example:"2026-02-28"`

	Differences []Difference      `json:"differences,omitempty" doc:"The open items and the open breaks as one list, each with the step that settles it" maxItems:"1000"`
	Open        Sum               `json:"open,omitzero" required:"false" doc:"Sum of the differences. Books, open and accounted add up to statement"`
	Accounted   []Difference      `json:"accounted,omitempty" doc:"What was explained, or reached the other side after the day, by kind" maxItems:"100"`
	Opened      *OpenedDifference `json:"opened,omitempty" doc:"The items of the difference that the parameter open names"`
}

// AccountBalance is an account's balance according to its statements.
type AccountBalance struct {
	Rail    string `json:"rail"`
	Day     string `json:"day" doc:"Date of the last transaction that the balance includes" example:"2026-03-31"`
	Balance Sum    `json:"balance"`
	Account string `json:"account,omitempty" doc:"End of the account number, if the statements of the rail name several"`
}

// ReconcilingItem is money that only the statements or only the books have.
type ReconcilingItem struct {
	Kind       string         `json:"kind" doc:"An outstanding item is booked but on no statement; an unbooked one is the opposite" enum:"outstanding_top_up,outstanding_payout,outstanding_entry,unbooked_credit,unbooked_fee,payout_difference,unknown_debit,opening_balance,opening_books,statement_gap,explained"`
	Day        string         `json:"day,omitempty" doc:"Omitted for a sum of several items" example:"2026-03-31"`
	Reference  string         `json:"reference,omitempty" doc:"Payout number, or the reference of a wallet entry"`
	Amount     Sum            `json:"amount" doc:"What the statements have more than the books"`
	ID         string         `json:"id,omitempty" doc:"For pairing, explaining or booking it. Omitted if it needs no decision"`
	Rail       string         `json:"rail,omitempty"`
	Text       string         `json:"text,omitempty" doc:"The row's type and remarks"`
	Count      int            `json:"count,omitempty" doc:"Number of items in a sum"`
	ClearedOn  string         `json:"cleared_on,omitempty" doc:"The later day on which it was booked, or appeared on a statement" example:"2026-04-02"`
	Suggestion *SuggestedItem `json:"suggestion,omitempty" doc:"An open wallet entry of the same amount, possibly of a later day. One whose reference the row names comes first"`

	Counterparty string `json:"counterparty,omitempty" doc:"Masked account and name that the row has"`
	Return       bool   `json:"return,omitempty" doc:"The bank calls the row a return"`
}

// SuggestedItem is a wallet entry that a statement's row may be paired with.
type SuggestedItem struct {
	ID        string `json:"id"`
	Day       string `json:"day" example:"2026-04-02"`
	Reference string `json:"reference,omitempty"`
}

// BankDecision is a person's decision in the bank reconciliation.
type BankDecision struct {
	Action   string   `json:"action" enum:"pair,explain,withdraw,undo,accept" doc:"Accept takes the steps of differences. Paired items must add up to zero. Explain what will never have another side, such as sales; a payout cannot be explained" example:"explain"`
	Items    []string `json:"items" doc:"IDs of items or differences; for withdraw, of statement files; for undo, of decisions" minItems:"1" maxItems:"1000"`
	Why      string   `json:"why,omitempty" doc:"Required to explain or withdraw" maxLength:"500" example:"sales"`
	Day      string   `json:"day,omitempty" doc:"Of the reconciliation that lists the items. Required to accept, pair or explain" maxLength:"10" example:"2026-03-31"`
	Currency string   `json:"currency,omitempty" doc:"Required with day" maxLength:"3" example:"CNY"`
	PayoutNo string   `json:"payout_no,omitempty" doc:"With accept: the payout that the one selected credit belongs to" maxLength:"64"`
	Wallet   string   `json:"wallet,omitempty" doc:"With accept: the merchant whose wallet takes the entries of differences that name none" maxLength:"128"`
}

// BankDecisionMade is a pairing or an explanation that applies.
type BankDecisionMade struct {
	ID     string    `json:"id"`
	Action string    `json:"action" enum:"pair,explain"`
	Why    string    `json:"why,omitempty"`
	Count  int       `json:"count" doc:"Number of items"`
	Amount Sum       `json:"amount" doc:"Sum of the explained items, or of one side of a pairing"`
	By     string    `json:"by" example:"finance/fay"`
	At     time.Time `json:"at"`
	Booked bool      `json:"booked,omitempty" doc:"The rows were booked as an entry, which undoing the decision reverses"`
}

// BankItems selects items of the bank reconciliation of a day.
type BankItems struct {
	Day   string   `json:"day" maxLength:"10" example:"2026-03-31"`
	Items []string `json:"items" doc:"IDs of the items" minItems:"1" maxItems:"1000"`
}
