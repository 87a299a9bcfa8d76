package types

// Difference is a line of the month's list: something on which the books and the statements disagree,
// with the step that settles it. Similar items share a line.
type Difference struct {
	ID   string `json:"id" doc:"For accepting its step, opening it, or deciding on all its items. Changes with them"`
	Kind string `json:"kind" doc:"A kind of item, or possible_return, contested_credit, possible_payout, possible_entry, unbooked_top_up, unnumbered_payout, unnumbered_credit, matching_entry, payout_fee, other_business or break"`
	Step string `json:"step,omitempty" doc:"The action accept takes the steps pair, book, explain, return, repayment, assign, reassign and close. The others are taken elsewhere: settle (the break's adjustment), record (on the payout), top_up, upload (a statement), select (the other side) and investigate"`

	Suggested          bool `json:"suggested,omitempty" doc:"Counterparty, amount, day and account leave no other reading, so the step may be accepted together with others"`
	NeedsAdministrator bool `json:"needs_administrator,omitempty" doc:"Finance staff cannot take the step"`

	Books     *Sum `json:"books,omitempty" doc:"Change of the wallets. Omitted if they have no record"`
	Statement *Sum `json:"statement,omitempty" doc:"Change of the accounts. Omitted if they have no record"`
	Amount    Sum  `json:"amount" doc:"What the statements have more than the books at the end of the day"`
	Count     int  `json:"count,omitempty" doc:"Number of items, or of pairs. Omitted for a break without an item"`

	Day       string `json:"day,omitempty" doc:"Of the first item" example:"2026-03-31"`
	Rail      string `json:"rail,omitempty"`
	Text      string `json:"text,omitempty" doc:"The rows' type and remarks; for many rows, the first few wordings"`
	Reference string `json:"reference,omitempty" doc:"Payout number, or the reference of a wallet entry"`
	PayoutNo  string `json:"payout_no,omitempty" doc:"The payout that the step is about"`
	Merchant  string `json:"merchant,omitempty" doc:"Whose wallet it concerns. Omitted if that may be several"`
	Category  string `json:"category,omitempty" doc:"Of the entry that the step book makes. With another step, of an entry that may explain the row"`

	Counterparty string `json:"counterparty,omitempty" doc:"Masked account and name that a single row has"`
	Return       bool   `json:"return,omitempty" doc:"The bank calls one of the rows a return"`

	Candidates []CandidatePayout `json:"candidates,omitempty" doc:"Paid payouts that a credit may be the return of, or those that a debit may be" maxItems:"10"`
	Break      *OpenBreak        `json:"break,omitempty"`
}

// CandidatePayout is a payout that a row without a number may belong to.
type CandidatePayout struct {
	PayoutNo string `json:"payout_no"`
	Merchant string `json:"merchant"`
	OrderNo  string `json:"order_no,omitempty"`
	Day      string `json:"day" example:"2026-03-12"`
	Payee    string `json:"payee,omitempty" doc:"Masked payee account"`
	Unpaid   bool   `json:"unpaid,omitempty" doc:"Whether the books say that the payout was never paid, as after a failure"`
}

// OpenedDifference is a page of the items of a difference.
type OpenedDifference struct {
	ID    string            `json:"id"`
	Items []ReconcilingItem `json:"items" maxItems:"1000"`
	Next  int               `json:"next,omitempty" doc:"The value of skip for the next page"`
}
